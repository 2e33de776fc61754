/// Decides claims for every size: a quick search for violations, the prover, a longer search for what it left open, and a second
/// solver's check of the proofs.
module internal Mommie.Api.InvariantProofs

open System
open System.Threading
open Mommie.Core
open Mommie.Core.Text
open Mommie.Checking
open Mommie.Proof
open Mommie.Induction

/// A program, and how to work on it.
type Job =
    {
        Source: SourceText
        Written: Syntax.Tree.Program
        Typed: Model.Tree.Program
        Options: ProveOptions
        Progress: IProgress<Progress>
        Cancel: CancellationToken
    }

// The last search for violations gets this part of the time limit: 10 s by default.
[<Literal>]
let private SearchShare = 60.0

let private invariantNames (program: Model.Tree.Program) : string list =
    program.Properties |> List.filter _.IsInvariant |> List.map _.Name

/// One error for each name in the options that is no INVARIANT.
let unknownInvariants (source: SourceText) (program: Model.Tree.Program) (options: ProveOptions) : Diagnostic list =
    let known = invariantNames program

    let hint (name: string) =
        match program.Properties |> List.exists (fun p -> p.Name = name), Typing.Suggest.nearest known name with
        | true, _ -> $"{name} is a temporal PROPERTY, which `mommie verify` checks. "
        | false, Some nearest -> $"Did you mean {nearest}? "
        | false, None -> ""

    [
        for name in Seq.distinct options.Invariants do
            for error in Load.unknown "MOM8016" "INVARIANT" source.Path known [ name ] do
                error |> Diagnostic.withMend (hint name + defaultArg error.Mend "")
    ]

let private requested (job: Job) : Outcome.Claim list =
    let isAll = job.Options.Invariants.Count = 0

    [
        for name in invariantNames job.Typed do
            if isAll || Seq.contains name job.Options.Invariants then
                Outcome.Claim.Invariant name
        if isAll then
            Outcome.Claim.NoErrors
    ]

let private workers (job: Job) : int =
    if job.Options.Workers > 0 then
        job.Options.Workers
    else
        Environment.ProcessorCount

let private show (job: Job) (status: string) : unit =
    job.Progress.Report(Mommie.Api.Progress.Status status)

let private without (refuted: Refutations.Found list) (claims: Outcome.Claim list) : Outcome.Claim list =
    claims |> List.except (refuted |> List.map _.Refutes)

let private attempt
    (job: Job)
    (solver: Solver.ISolver)
    (samples: Sample.Sample list)
    (claims: Outcome.Claim list)
    : Outcome.Result =
    show job "proving"

    Prover.prove
        solver
        job.Typed
        {
            Claims = claims
            Lemmas =
                match Option.ofObj job.Options.StoredLemmas with
                | Some text -> Outcome.Lemmas.Stored(text.Replace("\r\n", "\n"))
                | None when job.Options.Infer -> Outcome.Lemmas.Inferred(fun () -> samples)
                | None -> Outcome.Lemmas.WrittenOnly
            TimeLimit = job.Options.TimeLimit
            Workers = workers job
            Cancel = job.Cancel
            Report =
                fun p -> show job $"proving {ClaimReports.describe p.Claim}: {p.Lemmas} lemmas, {p.Queries} queries"
        }

let private proofsOf (result: Outcome.Result) : (Outcome.Claim * Outcome.Proof) list =
    result.Verdicts
    |> List.choose (fun (claim, verdict, _) ->
        match verdict with
        | Outcome.Verdict.Proved proof -> Some(claim, proof)
        | Outcome.Verdict.Undecided _ -> None)

/// The INVARIANTs that counterexamples to induction suggest as lemmas.
let private suggested (result: Outcome.Result) : Outcome.Claim list =
    [
        for _, verdict, _ in result.Verdicts do
            match verdict with
            | Outcome.Verdict.Proved _ -> ()
            | Outcome.Verdict.Undecided failure ->
                for suggestion in failure.Counterexample |> Option.toList |> List.collect _.Suggestions do
                    match suggestion with
                    | Outcome.Suggestion.Invariant name -> Outcome.Claim.Invariant name
                    | Outcome.Suggestion.Lemma _ -> ()
    ]

/// Searches for violations of the open goals, and of the suggested INVARIANTs, which may not have been asked for.
let private searchAgain
    (job: Job)
    (goals: Outcome.Claim list)
    (result: Outcome.Result)
    (known: Refutations.Found list)
    : Refutations.Found list =
    show job "searching for violations of the undecided claims"
    let unasked = suggested result |> List.except goals |> without known

    let refuted =
        if unasked.IsEmpty then
            known
        else
            known @ fst (Refutations.quick job.Cancel job.Source job.Typed unasked)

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
    let goals = List.distinct (claims @ [ Outcome.Claim.NoErrors ])

    if isNull job.Options.StoredLemmas then
        show job "searching for violations"

        let quick, samples =
            Refutations.quick job.Cancel job.Source job.Typed (without known goals)

        let refuted = known @ quick
        let result = attempt job solver samples (without refuted claims)

        if
            (proofsOf result).Length = result.Verdicts.Length
            || job.Cancel.IsCancellationRequested
        then
            result, refuted
        else
            result, searchAgain job goals result refuted
    else
        attempt job solver [] (without known claims), known

/// A proof establishes its written lemmas too. If a run violates one, the prover or the checker is unsound.
let private ensureConsistent (proofs: (Outcome.Claim * Outcome.Proof) list) (refuted: Refutations.Found list) : unit =
    let established =
        [
            for claim, proof in proofs do
                claim

                for lemma in proof.Lemmas do
                    if lemma.IsWritten then
                        Outcome.Claim.Invariant lemma.Name
        ]

    for found in refuted do
        if List.contains found.Refutes established then
            invalidOp $"{ClaimReports.describe found.Refutes} was proved, but MODEL {found.By.Model} violates it"

/// None if the solver is not installed.
let private secondOpinions
    (job: Job)
    (name: string)
    (proofs: (Outcome.Claim * Outcome.Proof) list)
    : Map<Outcome.Claim, Confirmation.Opinion> option =
    Solver.find (Solver.Program name)
    |> Result.toOption
    |> Option.map (fun found ->
        use second = found
        show job $"confirming the proofs with {name}"

        proofs
        |> List.map (fun (_, proof) -> proof.Script)
        |> Confirmation.opinions second (workers job) job.Cancel
        |> List.zip (List.map fst proofs)
        |> Map.ofList)

let private unconfirmed (job: Job) (second: string) (opinions: Map<Outcome.Claim, Confirmation.Opinion>) =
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

let private certificate (job: Job) (result: Outcome.Result) (proofs: (Outcome.Claim * Outcome.Proof) list) =
    // A partial result must not replace complete files.
    if proofs.IsEmpty || job.Cancel.IsCancellationRequested then
        []
    else
        InvariantCertificate.Files(
            job.Written,
            proofs |> List.map (fun (claim, proof) -> claim, proof.Script),
            defaultArg (Option.ofObj job.Options.StoredLemmas) result.StoredLemmas
        )

let private conclude
    (job: Job)
    (solver: Solver.ISolver)
    (result: Outcome.Result, refuted: Refutations.Found list)
    : InductionReport * Diagnostic list =
    let proofs = proofsOf result
    ensureConsistent proofs refuted
    let second = Confirmation.secondTo solver
    let asked = secondOpinions job second proofs
    let opinions = defaultArg asked Map.empty
    let subject = ClaimReports.subject job.Source job.Typed

    let ofProver (claim: Outcome.Claim, verdict: Outcome.Verdict, time: TimeSpan) : ClaimReport =
        match verdict, opinions.TryFind claim with
        | Outcome.Verdict.Undecided failure, _ ->
            ClaimReports.undecided job.Options (refuted |> List.map _.Refutes) (subject claim time) failure
        | Outcome.Verdict.Proved _, Some(Confirmation.Opinion.Contradicts question) ->
            ClaimReports.contradicted (subject claim time) solver.Name second question
        | Outcome.Verdict.Proved proof, Some Confirmation.Opinion.Confirms ->
            ClaimReports.proved (subject claim time) proof [ second ]
        | Outcome.Verdict.Proved proof, _ -> ClaimReports.proved (subject claim time) proof []

    let report (claim: Outcome.Claim) : ClaimReport option =
        match refuted |> List.tryFind (fun found -> found.Refutes = claim) with
        | Some found -> Some(ClaimReports.refuted (subject claim found.After) found.By)
        | None ->
            result.Verdicts
            |> List.tryFind (fun (c, _, _) -> c = claim)
            |> Option.map ofProver

    let accepted =
        proofs
        |> List.filter (fun (claim, _) -> not (opinions.TryFind claim |> Option.exists _.IsContradicts))

    {
        Invariants = requested job |> List.filter _.IsInvariant |> List.choose report |> List.toArray
        NoErrors = Option.toObj (report Outcome.Claim.NoErrors)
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
    @ List.map (ClaimReports.hazard job.Typed) result.Hazards
    @ unconfirmed job second opinions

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
        let report, remarks = decide job solver known |> conclude job solver
        Some report, remarks
