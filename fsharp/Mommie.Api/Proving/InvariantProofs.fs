/// Decides claims for every size: a quick search for violations, the prover, a longer search for what it left open, and a second
/// solver's check of the proofs.
module internal Mommie.Api.InvariantProofs

open System
open Mommie.Core
open Mommie.Core.Text
open Mommie.Checking
open Mommie.Proof
open Mommie.Induction
open Mommie.Api.ProofJobs
open Mommie.Api.ProofAttempts

// The last search for violations gets this part of the time limit: 10 s by default.
[<Literal>]
let private SearchShare = 60.0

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

let private retire: Claims.Claim = Claims.Claim.Invariant Refutations.RetireName

/// The first RETIRE of a record that a trigger of the same node uses.
let private firstRetire (program: Model.Tree.Program) : Span option =
    List.tryHead
        [
            for node in program.Nodes do
                for statement in Model.Walk.nodeStatements node do
                    match statement.Node with
                    | Model.Tree.Retire retired when
                        node.Transitions
                        |> List.collect _.When
                        |> List.exists (Model.Views.matches retired.Record)
                        ->
                        statement.Span
                    | _ -> ()
        ]

/// The INVARIANTs that counterexamples to induction suggest as lemmas.
let private suggested (result: Outcome.Result) : Claims.Claim list =
    [
        for _, failure in failuresOf result do
            for suggestion in failure.Counterexample |> Option.toList |> List.collect _.Suggestions do
                match suggestion with
                | Outcome.Suggestion.Invariant name -> Claims.Claim.Invariant name
                | Outcome.Suggestion.Lemma _ -> ()
    ]

/// Searches for violations of the open goals, and of the suggested INVARIANTs, which may not have been asked for.
let private searchAgain
    (job: Job)
    (goals: Claims.Claim list)
    (result: Outcome.Result)
    (known: Refutations.Found list)
    : Refutations.Found list =
    show job "searching for violations of the undecided claims"

    let unasked =
        suggested result @ awaited result |> List.except goals |> without known

    let refuted =
        if unasked.IsEmpty then
            known
        else
            known
            @ fst (Refutations.quick job.Cancel (Outcome.allowance job.Options.TimeLimit) job.Source job.Typed unasked)

    let rest =
        without refuted (goals @ unasked)
        |> List.except (proofsOf result |> List.map fst)

    refuted
    @ Refutations.thorough job.Cancel (job.Options.TimeLimit / SearchShare) job.Source job.Typed rest

/// The prover's result, and the claims that runs refute. An error refutes even if its absence was not asked for.
let private decide
    (job: Job)
    (solver: Solver.ISolver)
    (known: Refutations.Found list)
    : Outcome.Result * Refutations.Found list =
    let claims = requested job

    let goals =
        List.distinct (
            claims
            @ [
                Claims.Claim.NoErrors
                if (firstRetire job.Typed).IsSome then
                    retire
            ]
        )

    if not (isNull job.Options.StoredLemmas) || not job.Options.Refute || isPartial job then
        first job solver [] known, known
    elif job.Typed.Proof.IsSome then
        // A written proof usually holds, and then no run needs to be sought.
        let result = first job solver [] known

        let undecided = List.map fst (failuresOf result)

        if undecided.IsEmpty || job.Cancel.IsCancellationRequested then
            result, known
        else
            show job "searching for violations of the undecided claims"

            result,
            known
            @ fst (
                Refutations.quick job.Cancel (Outcome.allowance job.Options.TimeLimit) job.Source job.Typed undecided
            )
    else
        show job "searching for violations"

        let quick, samples =
            Refutations.quick
                job.Cancel
                (Outcome.allowance job.Options.TimeLimit)
                job.Source
                job.Typed
                (without known goals)

        let refuted = known @ quick
        let result = first job solver samples refuted

        if
            (proofsOf result).Length = result.Verdicts.Length
            || job.Cancel.IsCancellationRequested
        then
            result, refuted
        else
            let found = searchAgain job goals result refuted
            let isMisled = without found (awaited result) <> List.distinct (awaited result)

            (if isMisled then first job solver samples found else result), found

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
            invalidOp $"{ClaimReports.describe found.Refutes} was proved, but MODEL {found.By.Model} violates it"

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
                    $"{second} did not confirm the proof of {ClaimReports.describe claim}: {reason}"
            | Confirmation.Opinion.Confirms
            | Confirmation.Opinion.Contradicts _ -> ()
    ]

let private certificate (job: Job) (result: Outcome.Result) (proofs: (Claims.Claim * Outcome.Proof) list) =
    // A partial result must not replace complete files.
    if
        proofs.IsEmpty
        || job.Cancel.IsCancellationRequested
        || result.Obligations |> List.exists _.Status.IsUnchanged
    then
        []
    else
        let scripts = proofs |> List.map (fun (claim, proof) -> claim, proof.Script)

        let proved =
            proofs
            |> List.map fst
            |> List.filter (isListed job)
            |> List.map ClaimReports.describe

        match job.Options.Proof with
        | null ->
            InvariantCertificate.Files(
                job.Written,
                proved,
                scripts,
                defaultArg (Option.ofObj job.Options.StoredLemmas) result.StoredLemmas
            )
            @ [
                if
                    proofs
                    |> List.exists (fun (_, proof) -> proof.Lemmas |> List.exists (fun lemma -> not lemma.IsWritten))
                then
                    {
                        Name = InferredProofs.nameOf job.Typed
                        Text = InferredProofs.write job.Written job.Typed (List.map snd proofs)
                    }
            ]
        | proof ->
            List.truncate
                1
                (InvariantCertificate.Files(job.Written, proved, scripts, InvariantCertificate.LemmasOf proof))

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

let private conclude
    (job: Job)
    (solver: Solver.ISolver)
    (result: Outcome.Result, refuted: Refutations.Found list)
    : InductionReport * Diagnostic list =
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
             secondOpinions
                 job
                 second
                 [
                     for index, script in List.indexed result.Pending -> Claims.Claim.Invariant $"{index}", script
                 ])
        |> Option.fold (fun _ found -> List.ofSeq found.Values) []

    let subject = ClaimReports.subject job.Source job.Typed

    let ofProver (claim: Claims.Claim, verdict: Outcome.Verdict, time: TimeSpan) : ClaimReport =
        match verdict, opinions.TryFind claim with
        | Outcome.Verdict.Undecided failure, _ ->
            ClaimReports.undecided job.Options (refuted |> List.map _.Refutes) (subject claim time) failure
        | Outcome.Verdict.Proved _, Some(Confirmation.Opinion.Contradicts question) ->
            ClaimReports.contradicted (subject claim time) solver.Name second question
        | Outcome.Verdict.Proved proof, Some Confirmation.Opinion.Confirms ->
            ClaimReports.proved (subject claim time) proof [ second ]
        | Outcome.Verdict.Proved proof, _ -> ClaimReports.proved (subject claim time) proof []

    let report (claim: Claims.Claim) : ClaimReport option =
        match refuted |> List.tryFind (fun found -> found.Refutes = claim) with
        | Some found -> Some(ClaimReports.refuted (subject claim found.After) found.By)
        | None ->
            result.Verdicts
            |> List.tryFind (fun (c, _, _) -> c = claim)
            |> Option.map ofProver

    let isConfirmed =
        asked.IsNone
        || Seq.forall (fun (opinion: Confirmation.Opinion) -> opinion.IsConfirms) (Seq.append opinions.Values pending)

    let accepted =
        proofs
        |> List.filter (fun (claim, _) -> not (opinions.TryFind claim |> Option.exists _.IsContradicts))

    {
        Invariants =
            requested job
            |> List.filter (isListed job)
            |> List.choose report
            |> List.toArray
        NoErrors = Option.toObj (report Claims.Claim.NoErrors)
        Retire =
            match report retire, firstRetire job.Typed with
            | None, Some place when isEverything job ->
                ClaimReports.retire
                    { subject retire TimeSpan.Zero with
                        Place = place
                    }
            | found, _ -> Option.toObj found
        OpenLemmas =
            [
                for claim, _, _ in result.Verdicts do
                    if claim.IsInvariant && not (isListed job claim) then
                        claim
            ]
            |> List.choose report
            |> List.filter (fun lemma -> lemma.Verdict <> ProofVerdict.Proved && lemma.WaitsFor.Count = 0)
            |> List.toArray
        Obligations =
            (if job.Typed.Proof.IsSome || isPartial job then
                 result.Obligations
             else
                 [])
            |> List.map (fun found -> ClaimReports.obligation job.Source.Path [] (found, None))
            |> fun found -> List.toArray (found @ untouched job result)
        IsPartial = isPartial job
        Uses = result.Uses
        Cache =
            if isConfirmed && not job.Cancel.IsCancellationRequested then
                result.Cache
            else
                null
        Temporal =
            job.Typed.Properties
            |> List.filter (fun p -> not p.IsInvariant)
            |> Convert.list _.Name
        Solver = $"{solver.Name} {solver.Version}"
        SecondSolver = second
        HasSecondSolver = asked.IsSome
        Certificate = certificate job result accepted |> List.toArray
    },
    ClaimReports.impossibleSteps job.Typed (List.map snd accepted)
    @ ClaimReports.doubtful result
    @ List.map (ClaimReports.hazard job.Typed) result.Hazards
    @ unconfirmed job second (opinions |> Map.filter (fun claim _ -> claim.IsNoErrors || isListed job claim))

/// The verdicts and the remarks on them; no verdicts if there is no solver. `known` claims are refuted already.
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

        let report, remarks =
            decide job solver known |> Fallbacks.recover job solver |> conclude job solver

        Some report, remarks
