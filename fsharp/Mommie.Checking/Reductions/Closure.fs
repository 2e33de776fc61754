/// Reduction *lazy*: what firings that are put off lead to at one principal (docs/internals/semantics.md).
///
/// A *late* transition is not among a state's successors. A principal's *tail* is the local states that its late firings alone lead to.
module internal Mommie.Checking.Reductions.Closure

open System
open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Checking
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Memoisation.LocalCache
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Memoisation.Successors

/// No more tails than these are remembered to be met again.
let private mostMet = 200_000

/// A tail longer than this is none.
let longest = 256

/// What late firings alone lead to from a local state of a principal, with the others as they are.
[<AllowNullLiteral; Sealed>]
type Closure
    (
        owner: int,
        group: int,
        states: int[],
        edges: struct (int * int * int)[],
        fired: struct (int * int)[],
        blamed: int[],
        last: int,
        hash: int
    ) =
    /// the principal, by index in `SharedClosures.Owners`
    member _.Owner = owner
    /// its group
    member _.Group = group
    /// the numbers of the local states, that of the state itself first
    member _.States = states
    /// a hash of its states and edges
    member _.Hash = hash
    /// from, to, by which late move
    member _.Edges = edges
    /// by move, how many firings there are
    member _.Fired = fired
    /// late moves that cannot be put off here
    member _.Blamed = blamed

    /// A number for what the others see of it in the end; -1 where that cannot be told. They see what it has published and, in lies about values
    /// that EXTERNs return, its histories. In the end there is no more than all that it publishes on any way, and the longest history where that goes
    /// on from all others.
    member _.Last = last

/// The transition of a move.
let private nameOf (world: World) (m: StepId) : Deferrable.Name =
    let plan = world.Instances[m.Instance].Plan
    plan.Node.Role, plan.Transitions[m.Transition].Transition.Name

/// Whether the move is a firing that is put off.
let isLate (world: World) (late: Set<Deferrable.Name>) (m: StepId) =
    m.Kind = Trace.StepKind.Transition && late.Contains(nameOf world m)

/// The moves of one principal.
type Owner =
    {
        Group: Group
        /// the families of the moves that are not late
        Main: int[]
        /// the families of the late ones, of one move each
        Late: int[][]
        /// its closures
        Cache: SharedCache<Closure>
        /// by late move: how its firings look at the slots of the group
        Touches: Dictionary<int, Deferrable.Touch[]>
        /// the slots that are histories of EXTERN calls
        Histories: int[]
        /// the slots with the calls that are kept beside a history, and with recorded results
        Answered: int[]
    }

/// What the threads share.
[<Sealed>]
type SharedClosures(store: Store, shared: SharedSuccessors, late: Set<Deferrable.Name>) =
    let moves = shared.Moves
    let layout = store.Layout
    let world = layout.World

    let isLate = isLate world late

    let owners =
        [| 0 .. shared.Families.Length - 1 |]
        |> Array.groupBy (fun f -> layout.OwnerOf world.Instances[moves[shared.Families[f].[0]].Instance].Principal)
        |> Array.map (fun (group, own) ->
            let late, main =
                own |> Array.partition (fun f -> isLate moves[shared.Families[f].[0]])

            let g = layout.Groups[group]
            let touches = Dictionary<int, Deferrable.Touch[]>()

            for f in late do
                let i = shared.Families[f].[0]
                let m = moves[i]
                let places = Deferrable.touches world.Instances[m.Instance] m.Transition

                touches[i] <-
                    Array.init g.Slots (fun slot ->
                        if slot < g.Places.Length then
                            places
                            |> Map.tryFind g.Places[slot]
                            |> Option.defaultValue Deferrable.Touch.Never
                        else
                            Deferrable.Touch.Never)

            {
                Group = g
                Main = main
                Late = late |> Array.map Array.singleton
                Cache = SharedCache(store.Footprints, group, layout.Width)
                Touches = touches
                Histories =
                    world.Instances
                    |> Array.filter (fun i -> layout.OwnerOf i.Principal = group && i.History >= 0)
                    |> Array.map (fun i -> layout.SlotOf i.History)
                Answered =
                    Seq.append (world.Instances |> Seq.map _.Answered) (Seq.concat world.ReturnedAt.Values)
                    |> Seq.filter (fun place -> place >= 0 && layout.GroupOf place = group)
                    |> Seq.map layout.SlotOf
                    |> Array.ofSeq
            })

    member _.Store = store
    member _.Moves = moves
    member _.Owners: Owner[] = owners

    /// Drops the cached closures.
    member _.Forget() =
        for o in owners do
            o.Cache.Forget()

    member _.IsLate(move: int) = isLate moves[move]

    /// The move of a family of late moves.
    member _.MoveOf(family: int) = shared.Families[family].[0]

    /// The late transition of a move.
    member _.NameOf(move: int) = nameOf world moves[move]

/// Whether one history goes on from the other.
let goesOn (before: Value) (after: Value) =
    before.Items.Length <= after.Items.Length
    && Seq.forall2 (fun a b -> Value.Same(a, b)) before.Items after.Items

/// Whether a change is one of a group alone.
let isOnly (g: Group) (c: Change) =
    c.Updates.Length = 0 && c.Groups.Length = 1 && c.Groups[0] = g.Index

/// Finds tails. One per thread.
[<Sealed>]
type ClosureFinder(shared: SharedClosures, generator: SuccessorGenerator) =
    let store = shared.Store
    let work: int[] = Array.zeroCreate store.Layout.Width
    let states = List<int>()
    let edges = List<struct (int * int * int)>()
    let fired = List<struct (int * int)>()
    let blamed = List<int>()

    let value (o: Owner) (n: int) = store.Interner(o.Group.Index).Value n

    // What the others see in the end (`Closure.Last`).
    let last (o: Owner) : int =
        if states.Count = 1 then
            states[0]
        else
            let ends =
                states.FindAll(fun u -> not (edges.Exists(fun (struct (v, _, _)) -> v = u)))

            if ends.Count = 1 then
                ends[0]
            elif ends.Count = 0 then
                -1
            else
                let joined = Array.copy (value o ends[0])

                for u in states do
                    for slot in Seq.append o.Answered (seq { o.Group.Places.Length .. joined.Length - 1 }) do
                        joined[slot] <- union joined[slot] (value o u).[slot]

                let mutable comparable = true

                for slot in o.Histories do
                    let histories = states |> Seq.map (fun u -> (value o u).[slot]) |> List.ofSeq
                    let longest = histories |> List.maxBy _.Items.Length

                    comparable <- comparable && histories |> List.forall (fun h -> goesOn h longest)

                    joined[slot] <- longest

                if comparable then
                    store.Interner(o.Group.Index).Number joined
                else
                    -1

    let caches: LocalCache<Closure>[] =
        shared.Owners |> Array.map (fun o -> LocalCache(o.Cache, store.NewReads))

    // Fills the lists with the tail from the vector, and notes in the cache what it read.
    let explore (o: Owner) (cache: LocalCache<Closure>) (vector: int[]) =
        let g = o.Group.Index
        Array.Copy(vector, work, vector.Length)
        states.Clear()
        edges.Clear()
        fired.Clear()
        blamed.Clear()
        states.Add vector[g]
        let mutable next = 0

        while next < states.Count && blamed.Count = 0 do
            work[g] <- states[next]

            for family in o.Late do
                let move = shared.MoveOf family[0]
                let s = generator.Few(family, work)
                cache.Note(generator.Footprint(family[0], work))

                if isNull s then
                    blamed.Add move
                elif s.Generated > 0 || s.Failures.Length > 0 then
                    fired.AddRange s.Fired

                    if s.Failures.Length > 0 then
                        blamed.Add move

                    for c in s.Changes do
                        if not (isOnly o.Group c) || states.Count > longest then
                            blamed.Add move
                        else
                            edges.Add(struct (states[next], c.Numbers[0], move))

                            if not (states.Contains c.Numbers[0]) then
                                states.Add c.Numbers[0]

            next <- next + 1

    // Closures met before, by a hash of what they are: there are far fewer than situations that lead to them.
    let met = Dictionary<int, Closure>()

    let isMet (t: Closure) (owner: int) =
        let mutable same =
            t.Owner = owner
            && t.States.Length = states.Count
            && t.Edges.Length = edges.Count
            && t.Fired.Length = fired.Count

        for i in 0 .. states.Count - 1 do
            same <- same && t.States[i] = states[i]

        for i in 0 .. edges.Count - 1 do
            same <- same && edges[i].Equals t.Edges[i]

        for i in 0 .. fired.Count - 1 do
            same <- same && fired[i].Equals t.Fired[i]

        same

    let find (owner: int) (vector: int[]) : Closure =
        let o = shared.Owners[owner]
        explore o caches[owner] vector
        let mutable hash = HashCode()
        hash.Add owner

        for u in states do
            hash.Add u

        for struct (_, u, move) in edges do
            hash.Add u
            hash.Add move

        let hash = hash.ToHashCode()

        match met.TryGetValue hash with
        | true, t when blamed.Count = 0 && isMet t owner -> t
        | _ ->
            let tail =
                Closure(
                    owner,
                    o.Group.Index,
                    states.ToArray(),
                    edges.ToArray(),
                    fired.ToArray(),
                    blamed.ToArray(),
                    (if blamed.Count > 0 then -1 else last o),
                    hash
                )

            if blamed.Count = 0 then
                if met.Count = mostMet then
                    met.Clear()

                met[hash] <- tail

            tail

    /// The tail of an owner, by index, from the vector: the others stay as they are in it.
    member _.Closure(owner: int, vector: int[]) : Closure =
        match caches[owner].Find vector with
        | null ->
            let tail = find owner vector

            // A move with too many successors was abandoned, so its reads are unknown.
            if tail.Blamed.Length = 0 then
                caches[owner].Add(vector, tail)

            tail
        | tail -> tail

    /// Whether the closures found so far from an owner's local state in the vector may depend on which of two numbers a group has.
    member _.Distinguishes(owner: int, group: int, a: int, b: int, vector: int[]) : bool =
        shared.Owners[owner].Cache.Footprint(vector).Distinguishes(group, a, b)
