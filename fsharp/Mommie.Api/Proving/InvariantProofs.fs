/// Has the prover decide claims, has a second solver check the proofs, and reports the outcome.
module internal Mommie.Api.InvariantProofs

open System
open Mommie.Core
open Mommie.Core.Text
open Mommie.Proof
open Mommie.Induction
open Mommie.Induction.ProofAttempts
open Mommie.Api.ProofJobs

/// The claims that have a row whether or not they are proved: the program's own, and those that were named.
let private isListed (job: Job) (claim: Claims.Claim) : bool =
    let isOwn (name: string) (declaration: Syntax.Tree.Declaration) : bool =
        match declaration with
        | Syntax.Tree.Invariant(declared, _, _, _) -> declared.Text = name
        | _ -> false

    match claim with
    | Claims.Claim.Invariant name ->
        List.contains claim (requested job)
        && (not (isEverything job) || List.exists (isOwn name) job.Written.Declarations)
    | Claims.Claim.NoErrors -> false

/// A proof establishes its written lemmas too. If a run violates one, the prover or the checker is unsound.
let private ensureConsistent (proofs: (Claims.Claim * Outcome.Proof) list) (refuted: Refutations.Found list) : unit =
    let isRestoration (premise: Claims.Premise) : bool =
        premise.Text.StartsWith(Claims.RestorationPrefix, StringComparison.Ordinal)

    let established =
        [
            // A MODEL's EXTERNs need not restore faithfully.
            for claim, proof in proofs |> List.filter (snd >> _.Needs >> List.exists isRestoration >> not) do
                claim

                for lemma in proof.Lemmas do
                    if lemma.IsWritten then
                        Claims.Claim.Invariant lemma.Name
        ]

    for found in refuted do
        if List.contains found.Refutes established then
            invalidOp $"{found.Refutes.Description} was proved, but MODEL {found.By.Model} violates it"

/// None if the solver is not installed.
let private secondOpinions
    (job: Job)
    (name: string)
    (proofs: (Claims.Claim * Claims.Script) list)
    : Map<Claims.Claim, Confirmation.Opinion> option =
    Solver.find (Solver.Program name)
    |> Result.toOption
    |> Option.map (fun found ->
        use second = found
        show job $"confirming the proofs with {name}"

        proofs
        |> List.map snd
        |> Confirmation.opinions second (workers job) job.Cancel (Outcome.allowance job.Options.TimeLimit)
        |> List.zip (List.map fst proofs)
        |> Map.ofList)

/// The opinion of a whole proof is the worst of those of its parts.
let private combined
    (proofs: (Claims.Claim * Outcome.Proof) list)
    (opinions: Map<Claims.Claim, Confirmation.Opinion>)
    : Map<Claims.Claim, Confirmation.Opinion> =
    let severity (opinion: Confirmation.Opinion) : int =
        match opinion with
        | Confirmation.Opinion.Confirms -> 0
        | Confirmation.Opinion.Unknown _ -> 1
        | Confirmation.Opinion.Contradicts _ -> 2

    Map
        [
            for claim, proof in proofs ->
                claim,
                claim :: proof.Parts
                |> List.map (fun part -> opinions[part])
                |> List.maxBy severity
        ]

let private unconfirmed (job: Job) (second: string) (opinions: Map<Claims.Claim, Confirmation.Opinion>) =
    [
        for KeyValue(claim, opinion) in opinions do
            match opinion with
            | Confirmation.Opinion.Unknown reason ->
                Diagnostic.info
                    "MOM8111"
                    (ClaimReports.subject job.Source job.Typed claim TimeSpan.Zero).Place
                    $"{second} did not confirm the proof of {claim.Description}: {reason}"
            | Confirmation.Opinion.Confirms
            | Confirmation.Opinion.Contradicts _ -> ()
    ]

let private certificate (job: Job) (result: Outcome.Result) (proofs: (Claims.Claim * Outcome.Proof) list) =
    let listed = requested job |> List.filter (isListed job)

    let proved =
        proofs |> List.map fst |> List.filter (isListed job) |> List.map _.Description

    // The absence of errors, and lemmas that the user did not write, make no certificate for the claims.
    if
        (if listed.IsEmpty then proofs.IsEmpty else proved.IsEmpty)
        || job.Cancel.IsCancellationRequested
        || result.Obligations |> List.exists _.Status.IsUnchanged
    then
        []
    else
        let scripts = proofs |> List.map (fun (claim, proof) -> claim, proof.Script)

        match job.Options.Proof with
        | null ->
            InvariantCertificate.Files(
                job.Written,
                proved,
                assumed job,
                scripts,
                InvariantCertificate.Naming(
                    assumed job,
                    defaultArg (Option.ofObj job.Options.StoredLemmas) result.StoredLemmas
                )
            )
        | proof ->
            List.truncate
                1
                (InvariantCertificate.Files(
                    job.Written,
                    proved,
                    assumed job,
                    scripts,
                    InvariantCertificate.LemmasOf proof
                ))

/// The inferred lemmas as a proof file, even if the proof is unfinished.
let private inferred
    (job: Job)
    (result: Outcome.Result, refuted: Claims.Claim list)
    (proofs: Outcome.Proof list)
    : EmittedFile list =
    let claims, failures =
        failuresOf result
        |> List.filter (fun (claim, _) -> not (List.contains claim refuted))
        |> List.unzip

    let goals = claims |> List.filter (isListed job) |> List.map _.Title

    let unfinished =
        failures
        |> List.filter (fun failure -> not (failure.Inductive.IsEmpty && failure.Conjectures.IsEmpty))

    let hasDerived =
        proofs
        |> List.collect _.Lemmas
        |> List.exists (fun lemma -> not lemma.IsWritten)

    [
        if isNull job.Options.Proof && (hasDerived || not unfinished.IsEmpty) then
            {
                Name = InferredProofs.nameOf job.Typed
                Text = InferredProofs.write job.Written (job.Typed, assumed job) proofs unfinished goals
            }
    ]

/// A row for each selected lemma that has no obligation at the selected steps.
let private untouched (job: Job) (result: Outcome.Result) : LemmaObligation list =
    let isChecked (name: string) : bool =
        result.Obligations |> List.exists (fun found -> found.Lemma = name)
        || failuresOf result |> List.exists (fst >> _.Title >> (=) name)

    [
        for name in Seq.distinct job.Options.Lemmas do
            if not (isChecked name) then
                for step in
                    (if job.Options.Step = "" then
                         [ "" ]
                     else
                         StepNames.selectedBy job.Typed job.Options.Step) ->
                    ClaimReports.withoutObligation job.Typed name step
    ]

/// After an interrupt, a higher time limit is no fix for an unfinished search.
let private impossibleSteps (job: Job) (proofs: Outcome.Proof list) : Diagnostic list =
    proofs
    |> List.filter (fun proof -> proof.ImpossibleSteps.IsSome || not job.Cancel.IsCancellationRequested)
    |> ClaimReports.impossibleSteps
        (Load.wholeFile job.Source.Path)
        (job.Typed, assumed job, StatedGaps.subjects _.IsUnfired job.Written)

/// The last search may refute an INVARIANT that an unfinished proof has relied on.
let private withoutRefuted (refuted: Claims.Claim list) (result: Outcome.Result) : Outcome.Result =
    let isPossible (lemma: Outcome.Lemma) : bool =
        not (List.contains (Claims.Claim.Invariant lemma.Name) refuted)

    let cleared (verdict: Outcome.Verdict) : Outcome.Verdict =
        match verdict with
        | Outcome.Verdict.Proved _ -> verdict
        | Outcome.Verdict.Undecided failure ->
            Outcome.Verdict.Undecided
                { failure with
                    Conjectures = List.filter isPossible failure.Conjectures
                }

    { result with
        Verdicts = [ for claim, verdict, time in result.Verdicts -> claim, cleared verdict, time ]
    }

/// The program's own claims that the options leave out, and no run has refuted. The proof of a PROPERTY includes the absence of errors.
let private unattempted (job: Job) (violated: Claims.Claim list) : string list =
    let attempted = requested job |> List.map _.Title

    [
        yield! job.Alone.Properties |> List.map _.Name
        if job.Typed.Pursued.IsEmpty && not (List.contains Claims.Claim.NoErrors violated) then
            Claims.NoErrorsName
    ]
    |> List.except attempted

let private conclude
    (job: Job)
    (solver: Solver.ISolver)
    (decided: Outcome.Result, refuted: Refutations.Found list)
    : InductionReport * Diagnostic list =
    let violated = refuted |> List.map _.Refutes
    let result = withoutRefuted violated decided
    let proofs = proofsOf result
    ensureConsistent proofs refuted
    let second = Confirmation.secondTo solver

    let asked =
        secondOpinions job second [ for claim, proof in proofs -> claim, proof.Script ]

    let opinions = asked |> Option.fold (fun _ -> combined proofs) Map.empty

    // The obligations that hold of lemmas without a proof are confirmed too, before they enter the cache.
    let pending =
        (if result.Pending.IsEmpty then
             None
         else
             secondOpinions job second result.Pending)
        |> Option.defaultValue Map.empty

    let disputed: Map<Claims.Claim, Claims.Question> =
        Map
            [
                for KeyValue(claim, opinion) in Seq.append pending opinions do
                    match opinion with
                    | Confirmation.Opinion.Contradicts question -> claim, question
                    | _ -> ()
            ]

    let reportOn (found: Outcome.ObligationResult) : LemmaObligation =
        let row = ClaimReports.obligation job.Source.Path [] (found, None)

        // The second solver stops at its first objection, so it has not confirmed the lemma's other obligations either.
        if
            not row.IsOpen
            && disputed.Keys |> Seq.exists (fun claim -> claim.Title = found.Lemma)
        then
            { row with
                Status = "disputed"
                IsOpen = true
            }
        else
            row

    let subject = ClaimReports.subject job.Source job.Typed

    let ofProver (claim: Claims.Claim, verdict: Outcome.Verdict, time: TimeSpan) : ClaimReport =
        match verdict, Overflows.objection job result claim with
        | Outcome.Verdict.Undecided failure, _ ->
            ClaimReports.undecided job.Options violated (subject claim time) failure
        | Outcome.Verdict.Proved _, Some objection -> ClaimReports.withheld (subject claim time) objection
        | Outcome.Verdict.Proved proof, None when opinions.TryFind claim |> Option.exists _.IsConfirms ->
            ClaimReports.proved job.Assumed (subject claim time) proof [ second ]
        | Outcome.Verdict.Proved proof, None -> ClaimReports.proved job.Assumed (subject claim time) proof []

    let timeOf (claim: Claims.Claim) : TimeSpan =
        result.Verdicts
        |> List.fold (fun total (other, _, time) -> if other = claim then time else total) TimeSpan.Zero

    let report (claim: Claims.Claim) : ClaimReport option =
        match refuted |> List.tryFind (fun found -> found.Refutes = claim) with
        | Some found -> Some(ClaimReports.refuted (subject claim found.After) found.By)
        | None when disputed.ContainsKey claim ->
            Some(ClaimReports.contradicted (subject claim (timeOf claim)) solver.Name second disputed[claim])
        | None ->
            result.Verdicts
            |> List.tryFind (fun (c, _, _) -> c = claim)
            |> Option.map ofProver

    let isConfirmed =
        asked.IsNone
        || Seq.forall
            (fun (opinion: Confirmation.Opinion) -> opinion.IsConfirms)
            (Seq.append opinions.Values pending.Values)

    // Selected obligations are reported to hold although they make no proof.
    let reported =
        if isPartial job then
            Map.foldBack Map.add pending opinions
        else
            opinions

    let accepted =
        proofs
        |> List.filter (fun (claim, _) -> not (opinions.TryFind claim |> Option.exists _.IsContradicts))
        |> List.filter (fun (claim, _) -> (Overflows.objection job result claim).IsNone)

    {
        Invariants =
            requested job
            |> List.filter (isListed job)
            |> List.choose report
            |> List.toArray
        NoErrors = Option.toObj (report Claims.Claim.NoErrors)
        Retire =
            match report Deciding.retire, Deciding.firstRetire job.Typed with
            | None, Some place when isEverything job ->
                ClaimReports.retire
                    { subject Deciding.retire TimeSpan.Zero with
                        Place = place
                    }
            | found, _ -> Option.toObj found
        OpenLemmas =
            [ for claim, _, _ in result.Verdicts -> claim ] @ List.ofSeq disputed.Keys
            |> List.distinct
            |> List.filter (fun claim -> claim.IsInvariant && not (isListed job claim))
            |> List.choose report
            |> List.filter (fun lemma -> lemma.Verdict <> ProofVerdict.Proved && lemma.WaitsFor.Count = 0)
            |> List.toArray
        Obligations =
            (if job.Typed.Proof.IsSome || isPartial job then
                 result.Obligations
             else
                 [])
            |> List.map reportOn
            |> fun found -> List.toArray (found @ untouched job result)
        IsPartial = isPartial job
        Assumed = Convert.strings (assumed job)
        Uses = result.Uses
        Cache =
            if isConfirmed && not job.Cancel.IsCancellationRequested then
                result.Cache
            else
                null
        Temporal = propertyNames job.Typed |> List.except job.Typed.Pursued |> Convert.strings
        Unattempted = unattempted job violated |> Convert.strings
        Solver = $"{solver.Name} {solver.Version}"
        SecondSolver = second
        HasSecondSolver = asked.IsSome
        Certificate =
            certificate job result accepted
            @ inferred job (result, violated) (List.map snd accepted)
            |> List.toArray
    },
    impossibleSteps job (List.map snd accepted)
    @ ClaimReports.doubtful result
    @ Overflows.warnings job result
    @ unconfirmed job second (reported |> Map.filter (fun claim _ -> claim.IsNoErrors || isListed job claim))

/// The verdicts and the remarks on them; no verdicts without a solver, or an instance of the assumptions.
/// `known` claims are refuted already.
let run (job: Job) (known: Refutations.Found list) : InductionReport option * Diagnostic list =
    let choice =
        if job.Options.Solver = "" then
            Solver.InProcess
        else
            Solver.Program job.Options.Solver

    match Solver.find choice with
    | Error message ->
        None,
        [
            Diagnostic.error "MOM3130" (Load.wholeFile job.Source.Path) message
            |> Diagnostic.withMend Solver.missingMend
        ]
    | Ok found ->
        use solver = found

        match AssumptionChecks.unsatisfied job solver with
        | Some problem -> None, [ problem ]
        | None ->
            let result, violations =
                Deciding.decide (forProver job (known |> List.map _.Refutes)) solver

            let report, remarks =
                conclude job solver (result, known @ List.map (Refutations.ofSearch job.Source) violations)

            Some report, remarks @ AssumptionChecks.uncovered job solver
