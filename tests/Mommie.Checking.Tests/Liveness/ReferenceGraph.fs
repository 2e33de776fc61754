/// The state graph of a temporal property's machine, from the reference semantics alone. It is the oracle of `Explorer`.
module internal Mommie.Checking.Tests.ReferenceGraph

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Checking.StateConditions

/// A step to another state (or the same): by index, what it does of what is fair (-1: nothing), and whether it is untimely.
[<Struct>]
type Edge =
    {
        Target: int
        Does: int
        Untimely: bool
    }

/// A graph; states, and duties, by index. The initial states come first.
type Graph =
    {
        States: State[]
        Initial: int
        Edges: Edge[][]
        /// sorted
        Owed: int[][]
        Duties: Duty[]
        /// by role and name: how often a transition fired
        Fired: Map<string * string, int64>
        /// BOUND left out some state
        Cut: bool
        /// why it is not the whole graph, or cannot be relied upon
        Stopped: string option
    }

/// The graph of a placement of faults. Raises `NoValue`, `TooLarge`, `Interrupted`.
let explore (limit: int64) (started: Started) (placement: Value * Value) : Graph =
    let machine = LiveMachine started
    machine.Watch()
    let ctx = context started
    let world = started.World

    let bounded =
        not (List.isEmpty world.Model.Bounds && List.isEmpty world.Model.GlobalBounds)

    let within = bound started ctx
    let numbers = Dictionary<uint64, int>()
    let states = List<State>()
    let edges = List<Edge[]>()
    let owed = List<int[]>()
    let duties = Dictionary<Duty, int>()

    let fired =
        world.Instances
        |> Array.map (fun i -> Array.zeroCreate<int64> i.Plan.Transitions.Length)

    let mutable cut = false
    let mutable stopped = None

    let stop why =
        if Option.isNone stopped then
            stopped <- Some why

    let dutyNumber d =
        match duties.TryGetValue d with
        | true, n -> n
        | _ ->
            duties[d] <- duties.Count
            duties.Count - 1

    // The number of a state, -1 outside BOUND.
    let reach (state: State) =
        let hash = fingerprint state

        match numbers.TryGetValue hash with
        | true, n -> n
        | _ ->
            let inside =
                not bounded
                || (match within (Plain state) with
                    | Truth.True -> true
                    | Truth.False -> false
                    | Truth.NoValue failure ->
                        stop ("BOUND is undefined: " + failure.Message)
                        false)

            if inside then
                numbers[hash] <- states.Count
                states.Add(Array.copy state)
                states.Count - 1
            else
                cut <- true
                -1

    initial started [ placement ] (fun s -> reach s |> ignore)
    let initials = states.Count
    let mutable next = 0
    let found = HashSet<struct (int * int * bool)>()
    let taken = HashSet<Duty>()

    let isTimely (duty: Duty) : bool =
        duty.Kind.IsTransition
        && Timeouts.isTimely world.Plan world.Instances[duty.Instance].Plan.Transitions[duty.Transition].Transition

    // A due action without a step would make every run unfair, and every property hold. Only TIMELY removes steps.
    let checkDue (duty: Duty) : unit =
        if not (taken.Contains duty || isTimely duty) then
            stop "an action is due but has no step, which is a bug in the checker"

    while next < states.Count && stopped.IsNone do
        let state = states[next]
        found.Clear()
        taken.Clear()

        machine.Successors(
            state,
            MoveVisit(fun move successor failure ->
                match failure with
                | Some f -> stop ("a step is undefined: " + f.Message)
                | None ->
                    move.Does |> ValueOption.iter (taken.Add >> ignore)
                    let target = reach successor

                    if move.Id.Kind.IsTransition then
                        fired[move.Id.Instance][move.Id.Transition] <- fired[move.Id.Instance][move.Id.Transition] + 1L

                    if target >= 0 then
                        let does =
                            match move.Does with
                            | ValueSome d -> dutyNumber d
                            | ValueNone -> -1

                        found.Add(struct (target, does, move.Untimely)) |> ignore)
        )

        edges.Add
            [|
                for struct (target, does, untimely) in found do
                    {
                        Target = target
                        Does = does
                        Untimely = untimely
                    }
            |]

        let mine = SortedSet<int>()

        machine.Owed(
            state,
            fun d ->
                if not (isInOpening world state) then
                    checkDue d

                mine.Add(dutyNumber d) |> ignore
        )

        owed.Add(Array.ofSeq mine)
        next <- next + 1

        if int64 states.Count >= limit then
            stop (sprintf "the limit of %d states was reached in the liveness search" limit)

    let table: Duty[] = Array.zeroCreate duties.Count

    for pair in duties do
        table[pair.Value] <- pair.Key

    {
        States = states.ToArray()
        Initial = initials
        Edges = edges.ToArray()
        Owed = owed.ToArray()
        Duties = table
        Fired =
            Mommie.Checking.Liveness.Graph.addFirings
                [
                    for node, counts in Array.zip world.Instances fired do
                        for t, count in Seq.zip node.Plan.Transitions counts ->
                            (node.Plan.Node.Role, t.Transition.Name), count
                ]
                Map.empty
        Cut = cut
        Stopped = stopped
    }
