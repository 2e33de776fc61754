/// Builds the graphs of a temporal property's machine, breadth first, from memoised steps.
module internal Mommie.Checking.Liveness.Explorer

open System
open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Liveness.Rows
open Mommie.Checking.Liveness.Graph
open Mommie.Checking.Liveness.Memoised
open Mommie.Checking.Liveness.PackedStates
open Mommie.Checking.Liveness.NodeSteps

/// What the graphs of one machine share.
[<NoEquality; NoComparison>]
type private Engine =
    {
        Started: Started
        Store: Store
        Log: ReadLog
        Stepper: Stepper
        /// the conjuncts of BOUND
        Bounds: Memoised<StateConditions.Truth>[]
    }

/// A graph while it grows. A state is identified by the sum of its groups' shares, and `among` says which may be reached.
[<Sealed>]
type private Builder(engine: Engine, among: uint64 -> bool) =
    let world: World = engine.Started.World
    let store: Store = engine.Store
    let stepper: Stepper = engine.Stepper
    let states = PackedStates(store, engine.Log)
    let numbers = Dictionary<uint64, int>()

    /// The sums of the states that have yet to be expanded.
    let waiting = Queue<uint64>()

    let edges = Rows<Edge>()
    let owed = Rows<int>()

    /// Duties are numbered as this graph meets them, so that its counterexample does not depend on other graphs.
    let duties = List<Moves.Duty>()

    let dutyNumbers = List<int>()

    let fired: int64[][] =
        world.Instances
        |> Array.map (fun node -> Array.zeroCreate node.Plan.Transitions.Length)

    let byNode: NodeSteps[] = Array.zeroCreate world.Instances.Length
    let next: int[] = Array.zeroCreate store.Layout.Width
    let edgeRow = List<Edge>()
    let owedRow = List<int>()
    let mutable initial = 0
    let mutable cut = false
    let mutable stopped: string option = None

    let stop (why: string) : unit =
        if stopped.IsNone then
            stopped <- Some why

    let dutyNumber (index: int) : int =
        while dutyNumbers.Count <= index do
            dutyNumbers.Add -1

        if dutyNumbers[index] < 0 then
            dutyNumbers[index] <- duties.Count
            duties.Add stepper.Duties[index]

        dutyNumbers[index]

    /// The state before the step is within BOUND, so a conjunct that has read none of the `changed` groups still holds.
    let isWithin (vector: int[]) (changed: uint64) : bool =
        let mutable within = true

        for bound in engine.Bounds do
            if within && (changed = UInt64.MaxValue || bound.Groups &&& changed <> 0UL) then
                match bound.At(vector).Value with
                | StateConditions.Truth.True -> ()
                | StateConditions.Truth.False -> within <- false
                | StateConditions.Truth.NoValue failure ->
                    stop ("BOUND is undefined: " + failure.Message)
                    within <- false

        within

    /// The number of a state that has none yet, or -1 if it is left out.
    let add (vector: int[]) (sum: uint64) (changed: uint64) : int =
        if not (among sum) then
            -1
        elif isWithin vector changed then
            numbers[sum] <- states.Length
            states.Add vector
            waiting.Enqueue sum
            states.Length - 1
        else
            cut <- true
            -1

    let apply (vector: int[]) (change: Change) : uint64 =
        Array.Copy(vector, next, next.Length)
        stepper.Apply(change, next)

    let follow (vector: int[]) (sum: uint64) (change: Change) : int =
        let hasUpdates = change.Updates.Length > 0
        let target = sum + (if hasUpdates then apply vector change else change.Delta)
        let mutable number = 0

        if numbers.TryGetValue(target, &number) then
            number
        elif hasUpdates then
            add next target UInt64.MaxValue
        else
            apply vector change |> ignore
            add next target change.Bits

    member _.Count: int = states.Length
    member _.Expanded: int = edges.Length
    member _.IsDone: bool = waiting.Count = 0 || stopped.IsSome
    member _.Stop(why: string) : unit = stop why

    member _.AddInitial(state: State) : unit =
        let vector = store.Encode state
        let sum = store.Sum vector

        if not (numbers.ContainsKey sum) then
            add vector sum UInt64.MaxValue |> ignore
            initial <- states.Length

    /// Expands the next state.
    member _.Expand() : unit =
        let vector = states.Vector edges.Length
        let sum = waiting.Dequeue()
        stepper.All(vector, byNode)
        edgeRow.Clear()
        owedRow.Clear()

        for node in 0 .. byNode.Length - 1 do
            for step in byNode[node].Steps do
                let target = follow vector sum step.Change

                if target >= 0 then
                    edgeRow.Add(Edge(target, (if step.Does < 0 then -1 else dutyNumber step.Does), step.Untimely))

            for struct (transition, count) in byNode[node].Fired do
                fired[node][transition] <- fired[node][transition] + int64 count

            match byNode[node].Failure with
            | Some failure -> stop ("a step is undefined: " + failure.Message)
            | None -> ()

        let byStart = stepper.OwedByStart vector

        if byStart >= 0 then
            owedRow.Add(dutyNumber byStart)

        for node in byNode do
            // A due action without a step would make every run unfair, and every property hold. Only START and TIMELY remove steps.
            if node.IsStuck && byStart < 0 then
                stop "an action is due but has no step, which is a bug in the checker"

            for duty in node.Owed do
                owedRow.Add(dutyNumber duty)

        edges.Add edgeRow
        owed.Add owedRow

    member _.Graph: Graph =
        let firings =
            [
                for node, counts in Array.zip world.Instances fired do
                    for t, count in Seq.zip node.Plan.Transitions counts ->
                        (node.Plan.Node.Role, t.Transition.Name), count
            ]

        {
            States = states
            Initial = initial
            Edges = edges
            Owed = owed
            Duties = duties.ToArray()
            Fired = addFirings firings Map.empty
            Cut = cut
            Stopped = stopped
        }

/// About this many states are expanded from the caches in the time that the reference machine takes for one.
let private speedUp: int64 = 32L

/// Once the graphs that an explorer keeps have this many states, it builds further ones again when they are needed.
let private mostKept: int64 = 2_000_000L

/// Explores one machine, on one thread, and keeps its complete graphs. Raises `NoValue`, `TooLarge` and `Interrupted`, and is then of no
/// further use.
[<Sealed>]
type Explorer(started: Started) =
    let engine: Engine =
        let store, log =
            Store(Layout(started.World, Encoding.IdleQueues.find started)), ReadLog()

        {
            Started = started
            Store = store
            Log = log
            Stepper = Stepper(started, store, log)
            Bounds =
                StateConditions.bounds started (context started)
                |> Array.map (fun bound -> Memoised(store, log, bound))
        }

    /// By placement: its graph, and the sizes with which `enough` was asked.
    let complete = Dictionary<Value * Value, Graph * int list>()

    let mutable kept = 0L
    let mutable expanded = 0L

    let build
        (among: uint64 -> bool)
        (enough: int -> bool)
        (options: Options, limit: int64)
        (placement: Value * Value)
        : Graph =
        let builder = Builder(engine, among)
        initial started [ placement ] builder.AddInitial

        while not builder.IsDone do
            if isProgressDue (int64 builder.Expanded) then
                reportProgress
                    options
                    (started.World.Model.Name, "PROPERTY")
                    (int64 builder.Count, int64 (builder.Count - builder.Expanded))

            builder.Expand()
            expanded <- expanded + 1L

            if builder.Expanded &&& 1023 = 0 then
                if options.Cancel.IsCancellationRequested then
                    builder.Stop "cancelled"
                elif enough builder.Count then
                    builder.Stop "enough was found"

            if int64 builder.Count >= limit then
                builder.Stop $"the limit of {limit} states was reached in the liveness search"

        builder.Graph

    member _.Started: Started = started

    /// The work so far, in states that the reference machine could have expanded instead.
    member _.Work: int64 = engine.Stepper.Work + expanded / speedUp

    /// The graph of a placement of faults, with fewer than `limit` states or else stopped. `enough` is asked now and then, with the
    /// number of states, in the same way whether or not the graph is already there.
    member _.Explore (enough: int -> bool) (options: Options, limit: int64) (placement: Value * Value) : Graph =
        match complete.TryGetValue placement with
        | true, (graph, sizes) when int64 graph.States.Length < limit ->
            { graph with
                Stopped =
                    if List.exists enough sizes then
                        Some "enough was found"
                    else
                        None
            }
        | _ ->
            let sizes = List<int>()

            let asking (size: int) : bool =
                sizes.Add size
                enough size

            let graph = build (fun _ -> true) asking (options, limit) placement

            if graph.Stopped.IsNone && kept < mostKept then
                kept <- kept + int64 graph.States.Length
                complete[placement] <- graph, List.ofSeq sizes

            graph

    /// The part of a graph that is reached through these states alone. They have one placement.
    member _.Among(options: Options, limit: int64, states: State list) : Graph =
        let wanted = HashSet(List.map (engine.Store.Encode >> engine.Store.Sum) states)
        build wanted.Contains (fun _ -> false) (options, limit) (states.Head[Place.byz], states.Head[Place.mayCrash])
