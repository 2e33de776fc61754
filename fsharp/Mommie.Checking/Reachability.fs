/// Searches for the witnesses of REACHABLEs.
module Mommie.Checking.Reachability

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking.Result
open Mommie.Checking.Runs

/// What is known of a REACHABLE in one MODEL.
[<RequireQualifiedAccess>]
type Answer =
    /// a run that ends in such a state
    | Reached of Trace.Recording
    | Unreachable
    | Undecided of reason: string
    /// the search met a failed ASSERT or an evaluation error first
    | Failed of ModelResult

let private witness (program: Program) (goal: Reachable) (counterexample: Trace.Recording) : Trace.Recording =
    { counterexample with
        Violated =
            Some
                {
                    Kind = "witness"
                    Property = goal.Name
                    Conjunct = ""
                    Message = Show.expr program goal.Condition
                    Span = goal.Condition.Span
                    Values = []
                }
    }

let private search (options: Options) (file: string) (program: Program) (model: Model) (goal: Reachable) : Answer =
    let negated, checking = Negation.ofReachable program model goal

    let result =
        Checker.check
            { options with
                ContinueAfterViolation = false
                SafetyOnly = true
                Checkpoint = None
                Resume = None
            }
            negated
            checking

    match result.Verdict, result.Violation with
    | _, Some v when v.Kind.IsInvariant ->
        let run =
            Recording.ofViolation file options.Program program model result v
            |> witness program goal

        match Replay.replayToEnd ignore program run with
        | Ok(Replay.Outcome.Accepted, _) -> Answer.Reached run
        | _ -> Answer.Undecided "a run was found, but it does not replay"
    | Verdict.Holds, _ -> Answer.Unreachable
    | Verdict.Undecided reason, _ -> Answer.Undecided reason
    | Verdict.Violated, _ -> Answer.Failed result

/// Searches once for each REACHABLE that the MODEL checks. `file` names the program in the recordings.
let check (options: Options) (file: string) (program: Program) (model: Model) : (Reachable * Answer) list =
    [
        for goal in Negation.goalsOf program model -> goal, search options file program model goal
    ]
