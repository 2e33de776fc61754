/// Single runs of the prover.
module internal Mommie.Api.ProofAttempts

open Mommie.Checking
open Mommie.Proof
open Mommie.Induction
open Mommie.Api.ProofJobs

/// A cached obligation counts as confirmed, so the cache depends on the second solver.
let aids (job: Job) (solver: Solver.ISolver) (refuted: Refutations.Found list) : Outcome.Aids =
    let second =
        match Solver.find (Solver.Program(Confirmation.secondTo solver)) with
        | Ok found ->
            use installed = found
            installed.Version
        | Error _ -> ""

    let isSelected (step: string) : bool =
        job.Options.Step = ""
        || List.contains step (StepNames.selectedBy job.Typed job.Options.Step)

    { Outcome.unaided with
        Uses = job.Options.Uses
        Cache = job.Options.Cache
        Salt =
            $"{typeof<Outcome.Aids>.Module.ModuleVersionId} {solver.Name} {solver.Version} {second} {job.Options.Seed}"
        Only = Some isSelected |> Option.filter (fun _ -> isPartial job)
        Seed = job.Options.Seed
        Refuted = [ for found in refuted -> ClaimReports.describe found.Refutes ]
    }

/// A request with the job's limits. `activity` begins its progress lines.
let request (job: Job) (activity: string) (claims: Claims.Claim list) (lemmas: Outcome.Lemmas) : Outcome.Request =
    {
        Claims = claims
        Lemmas = lemmas
        TimeLimit = job.Options.TimeLimit
        Workers = workers job
        Explains = true
        Cancel = job.Cancel
        Report = fun p -> show job $"{activity} {ClaimReports.describe p.Claim}: {p.Lemmas} lemmas, {p.Queries} queries"
    }

/// Whether the first attempt checks written obligations one at a time.
let isWritten (job: Job) : bool =
    job.Typed.Proof.IsSome
    || isPartial job
    || isNull job.Options.StoredLemmas && not job.Options.Infer

/// The attempt that the options ask for.
let first
    (job: Job)
    (solver: Solver.ISolver)
    (samples: Sample.Sample list)
    (refuted: Refutations.Found list)
    : Outcome.Result =
    show job "proving"

    let lemmas =
        match Option.ofObj job.Options.StoredLemmas with
        | _ when isWritten job -> Outcome.Lemmas.Written(aids job solver refuted)
        | Some text -> Outcome.Lemmas.Stored(text.Replace("\r\n", "\n"))
        | None -> Outcome.Lemmas.Inferred(fun () -> samples)

    Prover.prove solver job.Typed (request job "proving" (without refuted (requested job)) lemmas)

/// The claims that a result proves.
let proofsOf (result: Outcome.Result) : (Claims.Claim * Outcome.Proof) list =
    result.Verdicts
    |> List.choose (fun (_, verdict, _) ->
        match verdict with
        | Outcome.Verdict.Proved proof -> Some(proof.Theorem.Claim, proof)
        | Outcome.Verdict.Undecided _ -> None)

/// The claims that it leaves undecided.
let failuresOf (result: Outcome.Result) : (Claims.Claim * Outcome.Failure) list =
    result.Verdicts
    |> List.choose (fun (claim, verdict, _) ->
        match verdict with
        | Outcome.Verdict.Proved _ -> None
        | Outcome.Verdict.Undecided failure -> Some(claim, failure))

/// The lemmas with open obligations that other claims wait for.
let awaited (result: Outcome.Result) : Claims.Claim list =
    [
        for _, failure in failuresOf result do
            match failure.Obstacle with
            | Outcome.Obstacle.Waiting names -> yield! List.map Claims.Claim.Invariant names
            | _ -> ()
    ]
