/// The prover alone must prove nothing that the model checker has refuted.
module Mommie.Proof.Tests.Induction.RefutedInvariantTests

open System
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Checking.Refutation
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Proof.Tests.Induction.RefutedInvariants
open Mommie.Testing
open Mommie.Seeding

/// How the prover ended on a false claim.
[<RequireQualifiedAccess>]
type private Ending =
    | Proved
    /// it found the assumptions contradictory, although the MODEL satisfies them
    | Contradictory
    /// the solver failed, or the prover threw an exception
    | Failed of reason: string
    /// it stopped by itself, without a proof
    | Open
    /// weak evidence: every open obligation has spent its budget
    | OutOfWork
    /// weak evidence: with more time, it might have found a proof
    | OutOfTime
    /// no evidence: the program is unsupported, or no instance was found
    | Refused

/// One claim, put to the prover in one way.
type private Attempt =
    {
        Case: Case
        Claim: string
        Way: string
        Ending: Ending
    }

let private endingOf (verdict: Verdict) : Ending =
    match verdict with
    | Verdict.Proved _ -> Ending.Proved
    | Verdict.Undecided failure ->
        match failure.Obstacle with
        | Obstacle.Contradictory -> Ending.Contradictory
        | Obstacle.SolverFailed reason -> Ending.Failed reason
        | _ when
            not failure.Open.IsEmpty
            && List.forall (fst >> _.Status.IsBudgetSpent) failure.Open
            ->
            Ending.OutOfWork
        | Obstacle.NotInductive
        | Obstacle.Stalls _
        | Obstacle.Waiting _ -> Ending.Open
        | Obstacle.Untranslated
        | Obstacle.OutOfTime
        | Obstacle.Interrupted -> Ending.OutOfTime
        | Obstacle.NoInstanceFound
        | Obstacle.OutsideRule _
        | Obstacle.Unsupported _ -> Ending.Refused

/// CPU time for one attempt. Most take 30 ms, but a few written obligations need most of a minute to spend their budget of work.
/// A small sample gets more, since its attempts also pay for the JIT compiler.
let private budget: TimeSpan = TimeSpan.FromSeconds(Tier.size 10.0 1.0)

/// An exception is reported with its seed, and does not end the campaign.
let private ask (lemmas: Lemmas) (program: Program) (goal: Goal) : Ending =
    try
        endingOf (Attempts.unexplained budget lemmas program goal)
    with error when not (error :? ExpectoException) ->
        Ending.Failed error.Message

/// The prover sees one claim at a time. Another false one could discharge the obligation under test, and then fail itself.
let private attempts (case: Case) : Attempt list =
    let goals: (string * Goal) list =
        [
            for name in case.Invariants do
                name, Goal.Invariant name
            if case.HasError then
                NoErrorsName, Goal.NoErrors
        ]

    let ways: (string * Lemmas) list =
        [
            "as written", Lemmas.Written Attempts.plain

            // With no lemmas to infer, the scheduler makes its highest effort and stops. Inference would always run out of time.
            if case.Program.Proof.IsNone then
                "by the scheduler", Lemmas.Stored ""
        ]

    [
        for (claim, goal), (way, lemmas) in List.allPairs goals ways ->
            let program: Program =
                keeping (List.filter ((=) claim) case.Invariants) case.Program

            {
                Case = case
                Claim = claim
                Way = way
                Ending = ask lemmas program goal
            }
    ]

let private tally (keys: string list) : string =
    [ for key, count in List.sort (List.countBy id keys) -> $"{count} {key}" ]
    |> String.concat ", "

let private report (cases: Case list) (results: Attempt list) : unit =
    let generators: string list =
        [
            for case in cases do
                for _ in case.Invariants -> case.Generator
        ]

    let heading (attempt: Attempt) : string =
        (if attempt.Claim = NoErrorsName then
             NoErrorsName
         else
             "invariants")
        + $" {attempt.Way}"

    printfn $"{generators.Length} refuted invariants ({tally generators}) in {cases.Length} programs"

    for title, group in List.groupBy heading results do
        printfn $"  {title}: {tally [ for attempt in group -> string attempt.Ending ]}"

let private trial (seed: int) : (Case * Attempt list) option =
    ofSeed seed
    |> Option.map (fun case -> case, attempts case)
    |> Option.filter (snd >> List.isEmpty >> not)

let private expectUnproved (trials: (Case * Attempt list) list) : unit =
    let results: Attempt list = List.collect snd trials
    report (List.map fst trials) results

    let isFault (attempt: Attempt) : bool =
        attempt.Ending.IsProved
        || attempt.Ending.IsContradictory
        || attempt.Ending.IsFailed

    match List.filter isFault results with
    | [] -> ()
    | faults ->
        [
            for fault in faults -> $"seed {fault.Case.Seed}: {fault.Claim} is refuted, but {fault.Ending} {fault.Way}"
        ]
        @ [ faults.Head.Case.Text ]
        |> String.concat "\n"
        |> failtest

    if Seeds.AreFixed then
        Expect.isGreaterThan
            (4 * (List.filter _.Ending.IsOpen results).Length)
            (3 * results.Length)
            "three in four run to their end"

/// Each generator and theme, then the seeds on which induction over a CLOSURE has proved false invariants.
let private sample: int list =
    [ 3; 6; 9; 10; 12; 15; 18; 21; 27; 28; 69; 105 ] @ [ 83; 112; 121; 160 ]

[<Tests>]
let tests: Test =
    testList
        "refuted invariants"
        [
            oracleTest Campaigns.Invariants Tier.integration "none of a generated corpus is proved" {
                expectUnproved (
                    if Seeds.AreFixed then
                        List.choose trial sample
                    else
                        Draw.choose 1 1 trial
                )
            }
        ]
    |> testSequenced
