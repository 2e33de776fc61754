/// Random runs of the reference machine without reductions, in which deliveries, calls and lies are steps.
module internal Mommie.Soundness.Tests.Logs.RandomRuns

open System
open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Checking.Runs

/// A step of an honest node.
[<NoEquality; NoComparison>]
type Happening =
    {
        Id: Firing.StepId
        Details: Firing.Details
        /// the calls of EXTERNs, in order
        Calls: (string * Value[] * Value) list
        Before: State
        After: State
    }

[<NoEquality; NoComparison>]
type Run =
    {
        Started: Start.Started
        Initial: State
        /// the calls of EXTERNs in initial values
        InitialCalls: (string * Value[] * Value) list
        Steps: Happening list
    }

/// So many of a move's successors are considered.
let private mostSuccessors: int = 200

/// The MODEL's LOSSES and DUPLICATES, which a log shows only for messages.
let linkFaults (program: Program) : Map<Mommie.Core.Syntax.Tree.RunBudget, Expr> =
    program.Models.Head.Budgets
    |> Map.filter (fun budget _ -> not program.Links.IsEmpty && (budget.IsLosses || budget.IsDuplicates))

let isMessage (world: World) (u: Context.Used) : bool =
    Mommie.Core.Model.Links.isLinked world.Program u.Record

/// Real runs repeat no statement and have no script, and their deadlines pass in any order.
let private machineOf (program: Program) : Start.Started option =
    let model = program.Models.Head

    let free =
        { RunClaims.checkingAll program model with
            Budgets =
                Map
                    [
                        Mommie.Core.Syntax.Tree.RunBudget.Restarts,
                        Mommie.Core.Model.Build.make Mommie.Core.Model.Types.TInt (IntLiteral 3L)
                        yield! Map.toList (linkFaults program)
                    ]
            Inputs =
                [
                    for node in program.Nodes do
                        for port in node.Inputs ->
                            node.Role,
                            port.Name,
                            Mommie.Core.Model.Build.make Mommie.Core.Model.Types.TInt (IntLiteral 4L)
                ]
            InputsOf = []
            Opening = None
        }

    let plan =
        ResolvedModel.planOf
            ResolvedModel.Check.Runs
            Set.empty
            { program with
                Clock = { program.Clock with Assumed = [] }
            }
            free

    if plan.Problems.IsEmpty then
        Result.toOption (Start.start plan)
        |> Option.filter (Start.assumptions >> List.isEmpty)
    else
        None

let private initialOf (random: Random) (started: Start.Started) : (State * (string * Value[] * Value) list) option =
    let states = List()
    let calls = List<string * Value[] * Value>()
    let ctx = Start.context started
    ctx.OnCall <- ValueSome(fun name given result -> calls.Add((name, given, result)))

    for placements in Result.toList (Start.placements started) do
        let byzantine, _ = placements[random.Next placements.Length]

        Start.initialIn ctx started [ byzantine, emptySet ] (fun state ->
            states.Add((Array.copy state, List.distinct (List.ofSeq calls)))
            calls.Clear()

            if states.Count = mostSuccessors then
                raise Enough)

    if states.Count = 0 then
        None
    else
        Some states[random.Next states.Count]

let private walk (random: Random) (length: int) (started: Start.Started) (initial: State) : Happening list =
    let machine = Step.Machine(started, Tracing = true, Running = true)
    machine.Context.ListsRestores <- true
    let calls = List<int * (string * Value[] * Value)>()

    let kindOf (name: string) : Mommie.Core.Syntax.Tree.ExternKind =
        (started.World.Program.Externs |> List.find (fun e -> e.Name = name)).Kind

    let stateful () : (string * Value[] * Value) list =
        machine.Details.Answers
        |> List.filter (fun (name, _, _) -> (kindOf name).IsStateful || (kindOf name).IsRestores)

    // The machine runs a loop again in other orders, and only its own list has each stateful call once.
    machine.Context.OnCall <-
        ValueSome(fun name given result ->
            if not (kindOf name).IsStateful then
                calls.Add(((stateful ()).Length, (name, given, result))))

    let successor (state: State) (move: Firing.StepId) : Happening option =
        let found = List<Happening>()
        calls.Clear()

        let visit (id: Firing.StepId) (view: View) (_: Firing.Failure option) : unit =
            let duplicates =
                started.World.Counters.Of Mommie.Core.Syntax.Tree.RunBudget.Duplicates

            match view with
            | :? Plain as next when
                duplicates.IsPresent
                && next.Values[duplicates.At] <> state[duplicates.At]
                && not (
                    machine.Details.Used
                    |> List.exists (fun u ->
                        isMessage started.World u
                        && u.Issuer <> started.World.Instances[id.Instance].Principal)
                )
                ->
                ()
            | :? Plain as next when next.Values |> Array.forall (fun v -> isAbsent v || v.Items.Length < 200) ->
                found.Add
                    {
                        Id = id
                        Details = machine.Details
                        Calls =
                            List.distinct (List.ofSeq calls) @ List.indexed (stateful ())
                            |> List.sortBy fst
                            |> List.map snd
                        Before = state
                        After = Array.copy next.Values
                    }
            | _ -> ()

            // The results of PURE calls hold for the whole run, and a trigger's may precede several firings.
            calls.RemoveAll(fun (_, (name, _, _)) -> not (kindOf name).IsPure) |> ignore

            if found.Count = mostSuccessors then
                raise Enough

        try
            machine.Move(move, Plain state, Step.ViewVisit visit)
        with Enough ->
            ()

        if found.Count = 0 then
            None
        else
            Some found[random.Next found.Count]

    let isTried (move: Firing.StepId) : bool =
        match move.Kind with
        | Trace.StepKind.Crash
        | Trace.StepKind.Amnesia -> false
        | Trace.StepKind.Restart -> random.Next 12 = 0
        | Trace.StepKind.Loss
        | Trace.StepKind.Lie -> random.Next 3 = 0
        | _ -> true

    initial
    |> Seq.unfold (fun state ->
        let moves = Array.filter isTried machine.Moves
        random.Shuffle moves

        moves
        |> Array.tryPick (successor state)
        |> Option.map (fun step -> step, step.After))
    |> Seq.truncate length
    |> Seq.filter (fun step -> not (step.Id.Kind.IsLie || step.Id.Kind.IsLoss))
    |> List.ofSeq

/// None if the program's first MODEL is too large to list, or has no initial state.
let ofProgram (random: Random) (length: int) (program: Program) : Run option =
    try
        machineOf program
        |> Option.bind (fun started ->
            started.Compiler.OneLieForAll <- false

            initialOf random started
            |> Option.map (fun (initial, calls) ->
                {
                    Started = started
                    Initial = initial
                    InitialCalls = calls
                    Steps = walk random length started initial
                }))
    with
    | TooLarge _
    | NoValue _ -> None
