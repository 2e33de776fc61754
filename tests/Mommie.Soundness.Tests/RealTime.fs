/// Runs of a program with a clock: each DURATION is a number of seconds, and a deadline passes exactly when its time is up. The order
/// that `Deadlines.ordered` keeps plays no part here.
module internal Mommie.Soundness.Tests.RealTime

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.StateConditions

/// Random lengths that satisfy the ASSUMEs, most of them only just.
let lengths (random: System.Random) (program: Program) : Map<string, int> =
    let lengthen (current: Map<string, int>) (o: DurationOrder) : Map<string, int> =
        current.Add(o.Longer, max current[o.Longer] (current[o.Shorter] + 1))

    let drawn = Map [ for name in program.Durations -> name, 1 + random.Next 3 ]

    // No chain is longer than the list of assumptions.
    List.fold lengthen drawn (List.collect (fun _ -> program.Clock.Assumed) program.Clock.Assumed)

/// The program without its assumptions about durations. Its deadlines pass in any order.
let unordered (program: Program) : Program =
    { program with
        Clock = { program.Clock with Assumed = [] }
    }

let private markOf (deadline: string) : string = deadline + "WasSet"

/// The unordered program, in which each setting of a deadline leaves a mark. Setting one that is running may change nothing else.
let marked (program: Program) : Program =
    let truth (value: bool) : Expr =
        Build.make Types.TBool (BoolLiteral value)

    let inNode (node: Node) : Node =
        let names =
            [
                for d in program.Clock.Deadlines do
                    if d.Owner = node.Role then
                        d.DeadlineName
            ]

        let mark (s: Statement) : Statement list =
            match s.Node with
            | Assign(name, { Node = EnumMember(_, state) }) when
                List.contains name names && state <> program.Clock.States.Value.Members.Head
                ->
                [
                    s
                    { s with
                        Node = Assign(markOf name, truth true)
                    }
                ]
            | _ -> [ s ]

        let declare (name: string) : Variable =
            {
                Name = markOf name
                Type = Types.TBool
                Initial = truth false
                Ghost = false
                Stable = false
                Doc = []
                Span = Span.none
            }

        { Editing.node { Editing.keep with Statement = mark } node with
            Variables = node.Variables @ List.map declare names
        }

    { unordered program with
        Nodes = List.map inNode program.Nodes
    }

/// One deadline of one node.
type private Alarm =
    {
        /// the place of its variable
        At: int
        MarkAt: int
        /// the seconds of each state in which it is running
        Seconds: (Value * int) list
    }

/// A state, and the seconds that each alarm has left. None if it has passed.
type private Moment = State * int option list

/// A run has reached an evaluation error or a failed ASSERT.
exception FailedException of string

/// Searches the timed runs of a `marked` program's machine.
[<Sealed>]
type Clocked(started: Start.Started, lengths: Map<string, int>) =
    let world: World = started.World
    let machine = Step.Machine started
    let isWithinBound: View.View -> Truth = bound started (Start.context started)
    let states: Enum = world.Program.Clock.States.Value

    let valueOf (name: string) : Value =
        world.Enums[states.Name][List.findIndex ((=) name) states.Members]

    let passed: Value = valueOf states.Members.Head

    let alarms: Alarm list =
        [
            for instance in world.Instances do
                let placeOf (name: string) : int =
                    instance.Base
                    + (instance.Plan.Node.Variables |> List.findIndex (fun v -> v.Name = name))

                for d in world.Program.Clock.Deadlines do
                    if d.Owner = instance.Plan.Node.Role then
                        {
                            At = placeOf d.DeadlineName
                            MarkAt = placeOf (markOf d.DeadlineName)
                            Seconds = [ for duration, state in d.Settings -> valueOf state, lengths[duration] ]
                        }
        ]

    let isPassing (move: Firing.StepId) : bool =
        move.Kind.IsTransition
        && world.Instances[move.Instance].Plan.Transitions[move.Transition].Transition.Passes.IsSome

    let known = Dictionary<uint64, (bool * State) list>()

    /// The successors of a state, each with whether a deadline passes. Many moments share them.
    let successors (state: State) : (bool * State) list =
        let key = fingerprint state

        if not (known.ContainsKey key) then
            let found = List<bool * State>()

            let visit (move: Firing.StepId) (next: State) (failure: Firing.Failure option) : unit =
                match failure with
                | Some error -> raise (FailedException error.Message)
                | None -> found.Add((isPassing move, Array.copy next))

            machine.Successors(state, Step.Visit visit)
            known[key] <- List.ofSeq found

        known[key]

    /// The moment after a step: the alarms that it has set start, and their marks are erased.
    let after (left: int option list) (reached: State) : Moment =
        let state = Array.copy reached

        let update (alarm: Alarm) (seconds: int option) : int option =
            // A Byzantine node has no variables.
            if obj.ReferenceEquals(state[alarm.At], null) || state[alarm.At] = passed then
                None
            elif isTrue state[alarm.MarkAt] then
                state[alarm.MarkAt] <- ofBool false
                Some(alarm.Seconds |> List.find (fst >> (=) state[alarm.At]) |> snd)
            else
                seconds

        let updated = List.map2 update alarms left
        state, updated

    /// No deadline passes early. Time stands still until those that are due have passed, even at a crashed node. Only the machine can
    /// follow the script of a START, so there its passing steps are taken.
    let next (state: State, left: int option list) : Moment list =
        let isOnTime (reached: State) : bool =
            (alarms, left)
            ||> List.forall2 (fun alarm seconds -> reached[alarm.At] = state[alarm.At] || seconds = Some 0)

        let isScripted = isInOpening world state

        [
            for passes, reached in successors state do
                if not passes || isScripted && isOnTime reached then
                    after left reached
            for alarm, seconds in List.zip alarms left do
                if seconds = Some 0 && not isScripted then
                    after left (Array.updateAt alarm.At passed state)
            if not (List.contains (Some 0) left) then
                state, List.map (Option.map (fun seconds -> seconds - 1)) left
        ]

    /// Visits the states of the first `limit` moments, nearest first. Raises `FailedException`.
    member _.Search(limit: int, visit: State -> unit) : unit =
        let seen, visited = HashSet<uint64 * int option list>(), HashSet<uint64>()
        let queue = Queue<Moment>()

        let reach (state: State, left: int option list) : unit =
            let key = fingerprint state

            if visited.Add key then
                visit state

            if seen.Add((key, left)) && (isWithinBound (View.Plain state)).IsTrue then
                queue.Enqueue((state, left))

        let placements = Start.placements started |> Result.defaultValue []
        Start.initial started placements (after [ for _ in alarms -> None ] >> reach)

        while queue.Count > 0 && seen.Count < limit do
            List.iter reach (next (queue.Dequeue()))
