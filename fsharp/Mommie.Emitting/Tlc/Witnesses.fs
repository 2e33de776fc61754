/// Searches for the witnesses of REACHABLEs with TLC.
module Mommie.Checking.Tlc.Witnesses

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Core.Tla
open Mommie.Checking
open Mommie.Checking.Reachability
open Mommie.Checking.Tlc.Invocation

/// A witness within the script of a START. TLC cannot tell a dead end there, so the checker that found the script searches that far.
let private withinScript
    (request: Result.Options)
    (file: string)
    (resolved: ResolvedModel)
    (goal: Reachable)
    : Answer option =
    Openings.resolution resolved.Model
    |> Option.map (fun found ->
        let steps =
            found.Scripts |> List.fold (fun most script -> max most script.Beats.Length) 0

        search { request with MaxDepth = steps } file resolved goal)
    |> Option.filter _.IsReached

/// What is known of one REACHABLE. `request` has the program's text, and `file` names it. The MODEL's START must be resolved.
let search
    (options: TlcOptions, tools: Tools.Tools)
    (request: Result.Options)
    (file: string)
    (resolved: ResolvedModel)
    (goal: Reachable)
    : Answer =
    // As in `verify`, this search stops at its first witness, and is not checkpointed. Only one process prints a whole run.
    let alone =
        { options with
            ContinueAfterViolation = false
            Distributed = None
            Checkpoint = None
            Recover = false
        }

    match withinScript request file resolved goal, Emit.emitGoal resolved goal file with
    | Some reached, _ -> reached
    | None, Error errors -> Answer.Undecided errors.Head.Message
    | None, Ok emitted ->
        match Tlc.check alone tools emitted, Checker.unresolved resolved.Model with
        | { Verdict = Result.Verdict.Holds }, Some why -> Answer.Undecided why
        | result, _ -> answerOf (file, request.Program) resolved goal result
