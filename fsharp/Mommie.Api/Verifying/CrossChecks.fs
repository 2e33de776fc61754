/// Runs the cross-check of a MODEL and reports how far it got.
module internal Mommie.Api.CrossChecks

open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Search

let private describe (attempt: CrossCheck.Attempt) : CrossCheckSearch =
    let outcome, reason =
        match attempt.Outcome with
        | CrossCheck.Outcome.Exhausted -> CrossCheckOutcome.Exhausted, None
        | CrossCheck.Outcome.Incomplete reason -> CrossCheckOutcome.Incomplete, Some reason
        | CrossCheck.Outcome.Violated _ -> CrossCheckOutcome.Violated, None

    {
        Property = Option.toObj attempt.Property
        Off = Convert.strings attempt.Off
        Outcome = outcome
        Reason = Option.toObj reason
        DistinctStates = attempt.States
        Depth = Option.toNullable attempt.Depth
    }

let private violation (attempt: CrossCheck.Attempt) : Result.ModelResult option =
    match attempt.Outcome with
    | CrossCheck.Outcome.Violated result -> Some result
    | CrossCheck.Outcome.Exhausted
    | CrossCheck.Outcome.Incomplete _ -> None

/// The MODEL's result after the cross-check, if the options ask for one. The last violation found is that with the fewest reductions off.
let run
    (options: VerifyOptions)
    (request: Result.Options)
    (program: Program)
    (model: Model)
    (first: Result.ModelResult)
    : Result.ModelResult * (CrossCheckReport | null) =
    if options.CrossCheck then
        let attempts =
            if first.Verdict.IsHolds then
                CrossCheck.run
                    options.CrossCheckStates
                    {
                        Options = request
                        Program = program
                        Model = model
                        Result = first
                    }
            else
                []

        let report: CrossCheckReport =
            {
                MaxStates = options.CrossCheckStates
                Exhausted =
                    first.Verdict.IsHolds
                    && not request.Cancel.IsCancellationRequested
                    && List.forall (fun (a: CrossCheck.Attempt) -> a.Outcome.IsExhausted) attempts
                Searches = Convert.list describe attempts
            }

        attempts |> List.choose violation |> List.tryLast |> Option.defaultValue first, report
    else
        first, null
