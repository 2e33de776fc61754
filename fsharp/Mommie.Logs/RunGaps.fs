/// What a check of a real run knows that it has left unchecked (docs/adr/0112-gaps-of-real-runs.md).
module Mommie.Checking.Logs.RunGaps

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Runs

/// A gap makes the result undecided, unless the section [unchecked] of the map has its key.
type Gap = { Key: string; Warning: Diagnostic }

/// The gap that a claim leaves, if any. `leftOut` is what the budgets have cut from its check.
let ofClaim (leftOut: Budgets.Shortfall list) (claim: Property, verdict: RunClaims.Verdict<'place>) : Gap option =
    match verdict, leftOut with
    | RunClaims.Verdict.Unchecked _, _ ->
        RunClaims.diagnostic (fun _ -> claim.Span) (claim, verdict)
        |> Option.map (fun warning ->
            {
                Key = $"claim {claim.Name}"
                Warning = warning
            })
    | RunClaims.Verdict.Holds, _ :: _ ->
        Some
            {
                Key = $"orders of {claim.Name}"
                Warning =
                    Diagnostic.warning
                        "MOM4140"
                        claim.Span
                        $"{claim.Name} was evaluated in only some of the orders that the logs allow"
                    |> Diagnostic.withMend "Check shorter runs, or raise the --budget of `mommie replay`."
            }
    | _ -> None
