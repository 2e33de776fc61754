/// Searches for runs that violate claims.
module Mommie.Induction.Violations

open System
open System.Diagnostics
open System.Threading
open Mommie.Core.Model.Tree
open Mommie.Checking

/// A run that refutes a claim.
[<NoEquality; NoComparison>]
type Found =
    {
        Searched: Program
        Run: Refutation.Refuted
        /// how long the search took
        After: TimeSpan
        Refutes: Claims.Claim
    }

/// That no trigger uses a retired statement. Only runs decide it.
[<Literal>]
let RetireName = "(RETIRE)"

let private goal (claim: Claims.Claim) : Refutation.Goal =
    match claim with
    | Claims.Claim.Invariant RetireName -> Refutation.Goal.Retire
    | Claims.Claim.Invariant name -> Refutation.Goal.Invariant name
    | Claims.Claim.NoErrors -> Refutation.Goal.NoErrors

/// These searches judge states and steps. `verify` finds the runs that violate a PROPERTY.
let private goals (program: Program) (claims: Claims.Claim list) : Refutation.Goal list =
    claims
    |> List.filter (fun claim -> not (List.contains claim.Title program.Pursued))
    |> List.map goal

/// The claim that a goal of the checker stands for.
let claim (goal: Refutation.Goal) : Claims.Claim =
    match goal with
    | Refutation.Goal.Invariant name -> Claims.Claim.Invariant name
    | Refutation.Goal.NoErrors -> Claims.Claim.NoErrors
    | Refutation.Goal.Retire -> Claims.Claim.Invariant RetireName

let private found (program: Program) (time: TimeSpan) (run: Refutation.Refuted) : Found =
    {
        Searched = program
        Run = run
        After = time
        Refutes = claim run.Goal
    }

/// A short search, and the states that it visited.
let internal quick
    (cancel: CancellationToken)
    (limit: TimeSpan)
    (program: Program)
    (claims: Claims.Claim list)
    : Found list * Sample.Sample list =
    let clock = Stopwatch.StartNew()
    use stop = Outcome.limited cancel limit
    let refuted, samples = Refutation.quick stop.Token program (goals program claims)
    refuted |> List.map (found program clock.Elapsed), samples

/// A search of up to `budget`.
let internal thorough
    (cancel: CancellationToken)
    (budget: TimeSpan)
    (program: Program)
    (claims: Claims.Claim list)
    : Found list =
    let clock = Stopwatch.StartNew()
    let refuted = Refutation.thorough cancel budget program (goals program claims)
    refuted |> List.map (found program clock.Elapsed)
