/// The steps and duties of each node in an encoded state of a temporal property's machine.
///
/// As in the search for invariants, there are two layers. Each part of the reference machine is memoised by what it reads, and a
/// `LocalCache` holds what all the parts of a node come to. The reference machine runs only if both miss.
module internal Mommie.Checking.Liveness.NodeSteps

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation
open Mommie.Checking.Memoisation.ReadSequences
open Mommie.Checking.Memoisation.LocalCache
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Memoisation.Successors
open Mommie.Checking.Liveness.Memoised

/// A step. `Does` is an index into `Stepper.Duties`, or -1.
[<Struct; NoEquality; NoComparison>]
type Step =
    {
        Change: Change
        Does: int
        Untimely: bool
    }

/// What a node can do in a state, and what it owes.
[<Sealed; AllowNullLiteral>]
type NodeSteps(steps: Step[], fired: struct (int * int)[], owed: int[], failure: Failure option, isStuck: bool) =
    /// In the order of the reference machine, each once.
    member _.Steps: Step[] = steps

    /// The transitions that fire, by index, and in how many ways.
    member _.Fired: struct (int * int)[] = fired

    member _.Owed: int[] = owed

    /// Of the first step that is undefined.
    member _.Failure: Failure option = failure

    /// Whether an action is due and has no step, although TIMELY does not explain that.
    member _.IsStuck: bool = isStuck

/// One way to take a part's steps, as what it writes.
[<Struct; NoEquality; NoComparison>]
type private Way =
    {
        Writes: Outcome
        Duty: int
        IsUntimely: bool
    }

/// The ways of a part, and the groups that they write.
[<Sealed>]
type private Ways(all: Way[], written: int[]) =
    member _.All: Way[] = all
    member _.Written: int[] = written

/// Whether two steps from one state are the same edge.
let private sameStep: IEqualityComparer<Step> =
    HashIdentity.FromFunctions (fun step -> step.Change.Delta.GetHashCode() * 31 + step.Does) (fun a b ->
        a.Does = b.Does && a.Untimely = b.Untimely && a.Change.Same b.Change)

/// Finds steps and duties, on one thread. Raises `NoValue`, `TooLarge` and `Interrupted`, and is then of no further use.
[<Sealed>]
type Stepper(started: Started, store: Store, log: ReadLog) =
    let world: World = started.World
    let layout = store.Layout
    let machine = LiveMachine started

    let changes =
        SuccessorGenerator(SharedSuccessors(store, [||], (fun _ -> false), 0, []), started)

    let duties = List<Duty>()
    let dutyIndex = Dictionary<Duty, int>()
    let alike = Alike()
    let impossible = Ways([||], [||])
    do machine.Watch()

    let indexOf (duty: Duty) : int =
        if dutyIndex.TryAdd(duty, duties.Count) then
            duties.Add duty

        dutyIndex[duty]

    let waysOf (part: Live.Part) (busy: bool) (state: View) : Ways =
        let found = List<Way>()
        let written = HashSet<int>()

        let note (move: Move) (next: View) (failure: Failure option) : unit =
            let writes = alike.Of(MoveEvaluator.outcome move.Id next failure)

            for struct (place, _) in writes.Places do
                written.Add(layout.GroupOf place) |> ignore

            for struct (_, statement) in writes.Statements do
                written.Add(layout.OwnerOf(Pool.issuer statement)) |> ignore

            found.Add
                {
                    Writes = writes
                    Duty = ValueOption.fold (fun _ duty -> indexOf duty) -1 move.Does
                    IsUntimely = move.Untimely
                }

        part.Visit busy state (LiveVisit note)

        if found.Count = 0 then
            impossible
        else
            Ways(found.ToArray(), Seq.toArray written)

    let owedBy (node: int) (state: View) : int[] =
        let found = List<int>()
        machine.OwedBy(node, state, indexOf >> found.Add)
        found |> Seq.distinct |> Seq.toArray

    let byNode (make: int -> 'a) : 'a[] = Array.init world.Instances.Length make

    let cacheOf (node: int) : LocalCache<'r> =
        let own = layout.OwnerOf world.Instances[node].Principal
        LocalCache(SharedCache<'r>(store.Footprints, own, layout.Width), store.NewReads)

    let whenIdle: Memoised<Ways>[][] =
        machine.Parts
        |> Array.map (Array.map (fun part -> Memoised(store, log, waysOf part false)))

    let whenBusy: Memoised<Ways>[][] =
        (machine.Parts, whenIdle)
        ||> Array.map2 (
            Array.map2 (fun part idle ->
                if part.IsTimely then
                    Memoised(store, log, waysOf part true)
                else
                    idle)
        )

    let owed: Memoised<int[]>[] = byNode (fun node -> Memoised(store, log, owedBy node))

    let work: Memoised<bool>[] =
        byNode (fun node -> Memoised(store, log, (fun state -> machine.IsBusy(node, state))))

    let opening: Memoised<int> =
        Memoised(store, log, machine.OwedByStart >> Option.fold (fun _ duty -> indexOf duty) -1)

    let idleCaches: LocalCache<NodeSteps>[] = byNode cacheOf

    let busyCaches: LocalCache<NodeSteps>[] =
        byNode (fun node ->
            if machine.Parts[node] |> Array.exists _.IsTimely then
                cacheOf node
            else
                idleCaches[node])

    let wholes: Sequence[] =
        Array.init layout.Width (fun group -> store.Sequences.Of(List [ store.Whole group ]))

    let isTimely (duty: Duty) : bool =
        duty.Kind.IsTransition
        && machine.Parts[duty.Instance].[duty.Transition].IsTimely

    let distinct = HashSet<Step>(sameStep)
    let taken = HashSet<int>()

    let evaluate (node: int) (parts: Memoised<Ways>[]) (cache: LocalCache<NodeSteps>) (vector: int[]) : NodeSteps =
        let steps = List<Step>()
        let fired = List<struct (int * int)>()
        let mutable failure = None
        distinct.Clear()
        taken.Clear()

        for part in parts do
            let ways = part.At vector
            cache.Note ways.Reads

            // A change names the new value of a whole group, so it depends on the old one even if the step has read none of it.
            for group in ways.Value.Written do
                cache.Note wholes[group]

            let mutable firings = 0

            for way in ways.Value.All do
                if way.Writes.Failure.IsSome then
                    failure <- Option.orElse way.Writes.Failure failure
                else
                    let step: Step =
                        {
                            Change = changes.Change(vector, way.Writes)
                            Does = way.Duty
                            Untimely = way.IsUntimely
                        }

                    taken.Add way.Duty |> ignore

                    if way.Writes.Id.Kind.IsTransition then
                        firings <- firings + 1

                    if distinct.Add step then
                        steps.Add step

            if firings > 0 then
                fired.Add(struct (ways.Value.All[0].Writes.Id.Transition, firings))

        let due = owed[node].At vector
        cache.Note due.Reads

        let isStuck =
            due.Value
            |> Array.exists (fun duty -> not (taken.Contains duty || isTimely duties[duty]))

        let found = NodeSteps(steps.ToArray(), fired.ToArray(), due.Value, failure, isStuck)
        cache.Add(vector, found)
        found

    /// The duties that have occurred.
    member _.Duties: List<Duty> = duties

    /// The work of the reference machine so far, in states that it could have expanded instead.
    member _.Work: int64 =
        let parts = Array.concat whenIdle
        (parts |> Array.sumBy (_.Evaluations >> int64)) / int64 (max 1 parts.Length)

    /// The duty of a state within the scenario of a START, or -1.
    member _.OwedByStart(vector: int[]) : int = opening.At(vector).Value

    /// Writes the steps and duties of each node.
    member _.All(vector: int[], into: NodeSteps[]) : unit =
        let busy =
            world.Model.Timely.IsSome
            && work |> Array.exists (fun node -> node.At(vector).Value)

        for node in 0 .. into.Length - 1 do
            let cache = (if busy then busyCaches else idleCaches)[node]

            into[node] <-
                match cache.Find vector with
                | null -> evaluate node ((if busy then whenBusy else whenIdle)[node]) cache vector
                | known -> known

    /// Makes `next`, a copy of the vector, the successor. Gives what that adds to the sum of its shares.
    member _.Apply(change: Change, next: int[]) : uint64 = changes.Apply(change, next)
