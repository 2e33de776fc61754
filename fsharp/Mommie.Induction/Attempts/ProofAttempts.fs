/// Single runs of the prover.
module Mommie.Induction.ProofAttempts

open System
open System.Diagnostics
open System.Threading
open Mommie.Core
open Mommie.Checking
open Mommie.Proof

/// The claims to decide, and the means to use.
[<NoEquality; NoComparison>]
type Job =
    {
        /// with its proof file, if it has one
        Typed: Model.Tree.Program
        /// without it
        Alone: Model.Tree.Program
        /// the text of all the program's files
        WholeText: string
        Requested: Claims.Claim list
        /// the claims that a checked MODEL has refuted
        Known: Claims.Claim list
        /// whether only selected obligations are checked
        IsPartial: bool
        /// whether all claims are requested
        IsEverything: bool
        /// the steps whose obligations are checked; empty for all
        Step: string
        Infer: bool
        Refute: bool
        StoredLemmas: string option
        Uses: string
        Cache: string
        Seed: uint32
        TimeLimit: TimeSpan
        Workers: int
        /// reports progress
        Show: string -> unit
        Cancel: CancellationToken
    }

/// The INVARIANTs and lemmas.
let invariantNames (program: Model.Tree.Program) : string list =
    program.Properties |> List.filter _.IsInvariant |> List.map _.Name

/// The INVARIANTs, lemmas and loop invariants, and the pursued PROPERTYs.
let goalNames (program: Model.Tree.Program) : string list =
    invariantNames program
    @ List.map fst (Model.Proofs.loops program)
    @ program.Pursued

let private refutedClaims (job: Job) (refuted: Violations.Found list) : Claims.Claim list =
    job.Known @ (refuted |> List.map _.Refutes)

/// The claims that no run refutes.
let internal without (job: Job) (refuted: Violations.Found list) (claims: Claims.Claim list) : Claims.Claim list =
    List.except (refutedClaims job refuted) claims

/// A short search for violations of the claims, and the states that it visited.
let internal quickSearch
    (job: Job)
    : Model.Tree.Program -> Claims.Claim list -> Violations.Found list * Sample.Sample list =
    Violations.quick job.Cancel (Outcome.allowance job.TimeLimit)

/// A cached obligation counts as confirmed, so the cache depends on the second solver.
let internal aids (job: Job) (solver: Solver.ISolver) (refuted: Violations.Found list) : Outcome.Aids =
    let second =
        match Solver.find (Solver.Program(Confirmation.secondTo solver)) with
        | Ok found ->
            use installed = found
            installed.Version
        | Error _ -> ""

    let isSelected (step: string) : bool =
        job.Step = "" || List.contains step (StepNames.selectedBy job.Typed job.Step)

    { Outcome.unaided with
        Uses = job.Uses
        Cache = job.Cache
        Salt = $"{typeof<Outcome.Aids>.Module.ModuleVersionId} {solver.Name} {solver.Version} {second} {job.Seed}"
        Only = Some isSelected |> Option.filter (fun _ -> job.IsPartial)
        Seed = job.Seed
        Refuted = [ for claim in refutedClaims job refuted -> claim.Description ]
    }

let private describe (progress: Outcome.Progress) : string =
    [
        $"{progress.Claim.Description}: {progress.Lemmas} lemmas, {progress.Queries} queries"
        if progress.Inductive > 0 then
            $"{progress.Inductive} inductive so far"
        if not progress.Proved.IsEmpty then
            "proved " + String.concat ", " (progress.Proved |> List.map _.Title)
    ]
    |> String.concat "; "

/// A request with the job's limits. `activity` begins its progress lines.
let internal request
    (job: Job)
    (activity: string)
    (refuted: Violations.Found list)
    (claims: Claims.Claim list)
    (lemmas: Outcome.Lemmas)
    : Outcome.Request =
    {
        Claims = claims
        Lemmas = lemmas
        Refuted = refutedClaims job refuted
        TimeLimit = job.TimeLimit
        Workers = job.Workers
        Explains = true
        Cancel = job.Cancel
        Report = fun progress -> job.Show $"{activity} {describe progress}"
    }

/// Whether the first attempt checks written obligations one at a time.
let internal isWritten (job: Job) : bool =
    job.Typed.Proof.IsSome
    || job.IsPartial
    || job.StoredLemmas.IsNone && not job.Infer

/// The attempt that the options ask for.
let internal first
    (job: Job)
    (solver: Solver.ISolver)
    (samples: Sample.Sample list)
    (refuted: Violations.Found list)
    : Outcome.Result =
    job.Show "proving"

    let lemmas =
        match job.StoredLemmas with
        | _ when isWritten job -> Outcome.Lemmas.Written(aids job solver refuted)
        | Some text -> Outcome.Lemmas.Stored(text.Replace("\r\n", "\n"))
        | None -> Outcome.Lemmas.Inferred(fun () -> samples)

    Prover.prove solver job.Typed (request job "proving" refuted (without job refuted job.Requested) lemmas)

/// The time for all attempts after the first, which took `spent`: the rest of the limit, or a tenth of it if that is more.
[<Sealed>]
type internal Budget(job: Job, spent: TimeSpan) =
    let mutable left: TimeSpan = max (job.TimeLimit - spent) (job.TimeLimit / 10.0)
    let mutable hasStarved: bool = false

    /// Whether some attempt got less than a quarter of the time that it asked for, so that its failure shows little.
    member _.HasStarved: bool = hasStarved

    /// Runs an attempt whose search asks for `wanted`. It shares what is left equally with the `later` ones, and is cancelled
    /// at the end of its share.
    member _.Spend(wanted: TimeSpan, later: int, attempt: Job -> 'a) : 'a =
        let share = left / float (later + 1)
        let clock = Stopwatch.StartNew()
        use deadline = Outcome.limited job.Cancel share
        hasStarved <- hasStarved || share < wanted / 4.0

        let result =
            attempt
                { job with
                    TimeLimit = min wanted share
                    Cancel = deadline.Token
                }

        left <- max TimeSpan.Zero (left - clock.Elapsed)
        result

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
let internal awaited (result: Outcome.Result) : Claims.Claim list =
    [
        for _, failure in failuresOf result do
            match failure.Obstacle with
            | Outcome.Obstacle.Waiting names -> yield! List.map Claims.Claim.Invariant names
            | _ -> ()
    ]
