/// Compares the reference semantics, the embedded checker and TLC on the temporal property of a program.
module internal Mommie.Checking.Tests.TemporalComparison

open System.Collections.Generic
open System.Text.RegularExpressions
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.View
open Mommie.Core.Tla
open Mommie.Checking
open Mommie.Checking.Liveness
open Mommie.Checking.Result
open Mommie.Checking.StateConditions
open Mommie.Checking.Tests

/// Larger machines take TLC too long.
let private mostStates: int64 = 1_200L

/// A program whose property the embedded checker decides.
type Decided =
    {
        Text: string
        Program: Program
        Emitted: Emit.ModelEmission
        Answer: Temporal.Answer
        /// the size of the checker's graphs of all placements; its search may end earlier
        States: int64
        /// the reference semantics' count
        Reference: int64
    }

/// The states of the property's machine within BOUND, told apart by value rather than by fingerprint.
let private countStates (started: Start.Started) (placements: (Value.Value * Value.Value) list) : int64 =
    let machine = Live.LiveMachine started
    let within = bound started (Start.context started)
    let seen = HashSet Reference.byValue
    let queue = Queue()

    let reach (state: Value.Value[]) : unit =
        if (within (Plain state)).IsTrue && seen.Add state then
            queue.Enqueue state

    Start.initial started placements (Array.copy >> reach)

    while queue.Count > 0 do
        machine.Successors(queue.Dequeue(), Live.MoveVisit(fun _ next _ -> reach (Array.copy next)))

    int64 seen.Count

let private countGraphs (started: Start.Started) (placements: (Value.Value * Value.Value) list) : int64 option =
    let add (total: int64 option) (placement: Value.Value * Value.Value) : int64 option =
        total
        |> Option.bind (fun before ->
            let graph =
                Graph.explore (fun _ -> false) defaults (mostStates - before) started placement

            if graph.Stopped.IsNone then
                Some(before + int64 graph.States.Length)
            else
                None)

    List.fold add (Some 0L) placements

let private emit (program: Program) : Emit.ModelEmission =
    match Emit.emit program [] "T.mommie" with
    | Ok emitted -> emitted.Models |> List.filter _.Plan.Live.IsSome |> List.exactlyOne
    | Error diagnostics -> failtestf "not emitted: %A" diagnostics

/// The program, if its machine is neither trivial nor large and the embedded checker decides its property.
let decide (text: string) : Decided option =
    let program = Programs.typed text
    let model = program.Models.Head
    let property = program.Properties |> List.find (fun p -> not p.IsInvariant)

    let options =
        { defaults with
            MaxStates = Some mostStates
        }

    let answer = Stages.check options program model property

    let complete (emitted: Emit.ModelEmission) : Decided option =
        Reference.starting (fun _ -> emitted.Plan) Plan.stateReductions program model
        |> Option.bind (fun (started, placements) ->
            countGraphs started placements
            |> Option.filter (fun states -> states > 1L)
            |> Option.map (fun states ->
                {
                    Text = text
                    Program = program
                    Emitted = emitted
                    Answer = answer
                    States = states
                    Reference = countStates started placements
                }))

    if answer.Verdict.IsUndecided then
        None
    else
        complete (emit program)

/// The module without its property, so that TLC counts all states even if it is violated.
let private withoutProperty (emitted: Emit.ModelEmission) : Emit.ModelEmission =
    let strip (name: string, text: string) : string * string =
        if name = emitted.Root + ".cfg" then
            name, Regex.Replace(text, @"(?m)^PROPERTY .*\n", "")
        else
            name, text

    { emitted with
        Files = List.map strip emitted.Files
    }

/// Whether the reference semantics accepts the counterexample as a fair run that falsifies the property.
let private replays (program: Program) (result: ModelResult) : bool =
    match
        Runs.Recording.violation "T.mommie" "" program result
        |> Option.map (Replay.replay program)
    with
    | Some(Ok Replay.Outcome.Accepted) -> true
    | _ -> false

let private compare (decided: Decided) (theirs: ModelResult) (theirStates: int64) : string list =
    let ours =
        { theirs with
            Verdict = decided.Answer.Verdict
            Violation = decided.Answer.Violation
        }

    [
        if theirs.Verdict <> ours.Verdict then
            $"TLC says {Programs.word theirs}, the checker {Programs.word ours}: %A{theirs.Diagnostics}"
        for who, result, states in [ "the checker", ours, decided.States; "TLC", theirs, theirStates ] do
            if states <> decided.Reference then
                $"{who} has {states} states, the reference semantics {decided.Reference}"

            if result.Verdict.IsViolated && not (replays decided.Program result) then
                $"the reference semantics rejects the counterexample of {who}"
    ]

/// The disagreements; None if TLC does not finish, or finds a cycle that starves an instance of an EVERY transition (MOM5205).
let differences (tlc: Emit.ModelEmission -> ModelResult option) (decided: Decided) : string list option =
    let isStarving (result: ModelResult) : bool =
        decided.Text.Contains "EVERY"
        && result.Diagnostics |> List.exists (fun d -> d.Code = "MOM5205")

    let states (result: ModelResult) : int64 option =
        if result.Verdict.IsViolated && result.DistinctStates < decided.Reference then
            tlc (withoutProperty decided.Emitted) |> Option.map _.DistinctStates
        else
            Some result.DistinctStates

    tlc decided.Emitted
    |> Option.filter (isStarving >> not)
    |> Option.bind (fun result -> states result |> Option.map (compare decided result))
