/// Searches for the witnesses of REACHABLEs.
module Mommie.Checking.Reachability

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.ResolvedModel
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

/// What the result of a search for the goal's negation says about it. `file` and `text` are the program's, for the recording.
let internal answerOf
    (file: string, text: string)
    (resolved: ResolvedModel)
    (goal: Reachable)
    (result: ModelResult)
    : Answer =
    match result.Verdict, result.Violation with
    | _, Some v when v.Kind.IsInvariant ->
        let run =
            Recording.ofViolation file text resolved.Program resolved.Model result v
            |> witness resolved.Program goal

        match Replay.objection resolved run with
        | None -> Answer.Reached run
        | Some why -> Answer.Undecided $"a run was found, but it does not replay, which is a bug in the checker: {why}"
    | Verdict.Holds, _ -> Answer.Unreachable
    | Verdict.Undecided reason, _ -> Answer.Undecided reason
    | Verdict.Violated, _ -> Answer.Failed(Checker.confirmed resolved result)

/// Searches for a witness of one REACHABLE. The MODEL's START must be resolved. `file` names the program in the recording.
let search (options: Options) (file: string) (resolved: ResolvedModel) (goal: Reachable) : Answer =
    let request =
        { renamed (fun _ -> $"REACHABLE {goal.Name}") options with
            ContinueAfterViolation = false
            SafetyOnly = true
            Checkpoint = None
            Resume = None
        }

    Checker.search request resolved (Check.Reachable goal)
    |> answerOf (file, options.Program) resolved goal

/// Searches once for each REACHABLE that the MODEL checks.
let check (options: Options) (file: string) (program: Program) (model: Model) : (Reachable * Answer) list =
    if model.Reaches.IsEmpty then
        []
    else
        let resolved =
            ResolvedModel(program, fst (Scenarios.Resolving.resolve options program model))

        [ for goal in resolved.Goals -> goal, search options file resolved goal ]
