/// Runs that refute claims: from the MODELs that `verify` checked, and from the prover's own searches.
module internal Mommie.Api.Refutations

open System
open System.Diagnostics
open System.Threading
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Induction

/// A refuted claim.
type Found =
    {
        Refutes: Claims.Claim
        By: RefutingRun
        /// how long the search took
        After: TimeSpan
    }

/// That no trigger uses a retired statement. Only runs decide it.
[<Literal>]
let RetireName = "(RETIRE)"

let private goal (claim: Claims.Claim) : Refutation.Goal =
    match claim with
    | Claims.Claim.Invariant RetireName -> Refutation.Goal.Retire
    | Claims.Claim.Invariant name -> Refutation.Goal.Invariant name
    | Claims.Claim.NoErrors -> Refutation.Goal.NoErrors

let private claim (goal: Refutation.Goal) : Claims.Claim =
    match goal with
    | Refutation.Goal.Invariant name -> Claims.Claim.Invariant name
    | Refutation.Goal.NoErrors -> Claims.Claim.NoErrors
    | Refutation.Goal.Retire -> Claims.Claim.Invariant RetireName

let private found (source: SourceText) (program: Program) (time: TimeSpan) (refuted: Refutation.Refuted) : Found =
    let withModel =
        { program with
            Models = [ refuted.Model ]
        }

    let report = Convert.model source withModel time.TotalSeconds refuted.Result

    {
        Refutes = claim refuted.Goal
        By =
            {
                Model = report.Name
                ModelText = Option.toObj refuted.Source
                Violation = nonNull report.Violated
                IsFromModelCheck = false
            }
        After = time
    }

/// A short search, and the states that it visited.
let quick
    (cancel: CancellationToken)
    (limit: TimeSpan)
    (source: SourceText)
    (program: Program)
    (claims: Claims.Claim list)
    : Found list * Sample.Sample list =
    let clock = Stopwatch.StartNew()
    use stop = Outcome.limited cancel limit
    let refuted, samples = Refutation.quick stop.Token program (List.map goal claims)
    refuted |> List.map (found source program clock.Elapsed), samples

/// A search of up to `budget`.
let thorough
    (cancel: CancellationToken)
    (budget: TimeSpan)
    (source: SourceText)
    (program: Program)
    (claims: Claims.Claim list)
    : Found list =
    let clock = Stopwatch.StartNew()
    let refuted = Refutation.thorough cancel budget program (List.map goal claims)
    refuted |> List.map (found source program clock.Elapsed)

/// The claim that a checked MODEL refutes, if any.
let ofModel (program: Program) (report: ModelReport) (result: Result.ModelResult) : Found option =
    program.Models
    |> List.tryFind (fun model -> model.Name = result.Name)
    |> Option.bind (fun model -> Refutation.refutes program model result)
    |> Option.map (fun refuted ->
        {
            Refutes = claim refuted
            By =
                {
                    Model = report.Name
                    ModelText = null
                    Violation = nonNull report.Violated
                    IsFromModelCheck = true
                }
            After = TimeSpan.FromSeconds report.Seconds
        })
