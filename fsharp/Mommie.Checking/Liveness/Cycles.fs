/// Fair cycles: the product of a state graph with an automaton, its strongly connected components, and in one of them a cycle that
/// is fair and accepted. Every state may be repeated for ever (stuttering): a run that ends is a cycle.
/// In the machines of docs/internals/semantics.md these are the only ones, since no step leads back to a state; the search does not rely on it.
///
/// All conditions on a cycle are of the form "somewhere on it": an EVENTUALLY is not put off, what is owed is done or is
/// not owed. So a component has such a cycle exactly if it meets them all, and no smaller one needs to be tried.
module internal Mommie.Checking.Liveness.Cycles

open System
open System.Collections
open System.Collections.Generic
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Graph

/// A transition of a lasso: the state it leads to, and what it does (-1: nothing that is owed; -2: nothing at all).
[<Struct>]
type Hop = { To: int; Does: int }

/// A run: the state it starts in, the way to the cycle, the cycle (from the last state of the way, back to it).
type Lasso =
    {
        Start: int
        Way: Hop list
        Cycle: Hop list
    }

/// The states that a lasso passes, from its start to the end of its cycle.
let statesOf (graph: Graph) (lasso: Lasso) : Mommie.Core.Semantics.World.State list =
    graph.States[lasso.Start]
    :: [ for hop in lasso.Way @ lasso.Cycle -> graph.States[hop.To] ]

let private stutter = -2

/// Appends the hops from a node to a list.
type private Follow = int -> List<Hop> -> unit

/// A strongly connected component, during its visit: the top of the stack of Tarjan's algorithm.
[<Sealed>]
type private Component(stack: List<int>, positions: int[]) =
    member val First: int = 0 with get, set
    member this.Count: int = stack.Count - this.First

    member this.Item
        with get (i: int): int = stack[this.First + i]

    member this.Contains(node: int) : bool = positions[node] > this.First

/// Visits the strongly connected components that `roots` reach, each after those that it reaches, by Tarjan's algorithm without recursion.
/// Nodes are below `size`.
let private eachComponent (size: int) (follow: Follow) (roots: int seq) (found: Component -> unit) : unit =
    // By node: 0 before its visit, then its position on the stack plus 1, and -1 once its component has been found.
    let positions: int[] = Array.zeroCreate size
    let stack = List<int>()
    let inside = Component(stack, positions)

    // For each node of the search's path: its position, the lowest that it reaches, and where its hops begin in `pending`.
    let frames = Stack<struct (int * int * int)>()
    let pending = List<Hop>()

    let enter (node: int) : unit =
        stack.Add node
        positions[node] <- stack.Count
        frames.Push(struct (stack.Count, stack.Count, pending.Count))
        follow node pending

    let leave (position: int) : unit =
        inside.First <- position - 1
        found inside

        for i in 0 .. inside.Count - 1 do
            positions[inside[i]] <- -1

        stack.RemoveRange(inside.First, inside.Count)

    for root in roots do
        if positions[root] = 0 then
            enter root

        while frames.Count > 0 do
            let struct (position, lowest, firstHop) = frames.Pop()
            let mutable low = lowest
            let mutable unvisited = -1

            while unvisited < 0 && pending.Count > firstHop do
                let other = pending[pending.Count - 1].To
                pending.RemoveAt(pending.Count - 1)

                match positions[other] with
                | 0 -> unvisited <- other
                | -1 -> ()
                | onStack -> low <- min low onStack

            if unvisited >= 0 then
                frames.Push(struct (position, low, firstHop))
                enter unvisited
            elif low = position then
                leave position
            else
                let struct (above, itsLow, itsHop) = frames.Pop()
                frames.Push(struct (above, min itsLow low, itsHop))

/// Whether each duty is done by a hop within a component, or is not owed at one of its nodes. A node is `width` times its state, plus less.
let private isFair (graph: Graph) (width: int) (follow: Follow) : Component -> bool =
    let due = List<int>()
    let hops = List<Hop>()

    fun inside ->
        due.Clear()

        for duty in graph.Owed[inside[0] / width] do
            due.Add duty

        let mutable i = 0

        while due.Count > 0 && i < inside.Count do
            let owed = graph.Owed[inside[i] / width]

            for k in due.Count - 1 .. -1 .. 0 do
                if not (MemoryExtensions.Contains(ReadOnlySpan.op_Implicit owed, due[k])) then
                    due.RemoveAt k

            hops.Clear()
            follow inside[i] hops

            for hop in hops do
                if inside.Contains hop.To then
                    due.Remove hop.Does |> ignore

            i <- i + 1

        due.Count = 0

/// By state: whether a fair run passes through it. Such a run ends in a component of timely steps that does all that is due throughout it.
let onFairRuns (graph: Graph) : bool[] =
    let size = graph.States.Length
    let states = seq { 0 .. size - 1 }
    let marked = Array.create size false

    let follow (timelyOnly: bool) : Follow =
        fun state hops ->
            for e in graph.Edges[state] do
                if not (timelyOnly && e.Untimely) then
                    hops.Add { To = e.Target; Does = e.Does }

    let markIf (isWanted: Component -> bool) (inside: Component) : unit =
        if isWanted inside then
            for i in 0 .. inside.Count - 1 do
                marked[inside[i]] <- true

    let reachesMarked (inside: Component) : bool =
        let mutable reaches = false

        for i in 0 .. inside.Count - 1 do
            for e in graph.Edges[inside[i]] do
                reaches <- reaches || marked[e.Target]

        reaches

    eachComponent size (follow true) states (markIf (isFair graph 1 (follow true)))
    eachComponent size (follow false) states (markIf reachesMarked)
    marked

/// Whether no EVENTUALLY is put off at every node of a component. A node is a multiple of `width`, plus its way.
let private meetsEventualities (automaton: Automaton) (width: int) : Component -> bool =
    let putOff: bool[][] =
        [|
            for f in automaton.Eventualities -> automaton.Ways |> Array.map _.PutOff.Contains(f)
        |]

    fun inside ->
        let mutable meets = true

        for isPutOff in putOff do
            let mutable i = 0

            while i < inside.Count && isPutOff[inside[i] % width] do
                i <- i + 1

            meets <- meets && i < inside.Count

        meets

/// By way: whether an accepted run of the automaton can take it infinitely often.
let private recurrent (automaton: Automaton) : bool[] =
    let ways = automaton.Ways
    let found = Array.create ways.Length false
    let meets = meetsEventualities automaton (max 1 ways.Length)

    let follow: Follow =
        fun way hops ->
            for next in automaton.Of[ways[way].Next] do
                hops.Add { To = next; Does = stutter }

    eachComponent ways.Length follow (seq { 0 .. ways.Length - 1 }) (fun inside ->
        for i in 0 .. inside.Count - 1 do
            found[inside[i]] <- meets inside)

    found

/// The shortest path of at least one hop inside a component, from a node to a hop that is wanted.
let private shortestPath
    (successors: int -> List<Hop>)
    (inside: HashSet<int>)
    (from: int)
    (wanted: Hop -> bool)
    : Hop list =
    let came = Dictionary<int, struct (int * Hop)>()
    let queue = Queue<int>([ from ])
    let mutable result = None

    let rec back node (acc: Hop list) =
        if node = from && not acc.IsEmpty then
            acc
        else
            let struct (previous, hop) = came[node]

            if previous = from then
                hop :: acc
            else
                back previous (hop :: acc)

    while result.IsNone && queue.Count > 0 do
        let node = queue.Dequeue()

        for h in successors node do
            if result.IsNone && inside.Contains h.To then
                if wanted h then
                    result <- Some((if node = from then [] else back node []) @ [ h ])
                elif h.To <> from && not (came.ContainsKey h.To) then
                    came[h.To] <- struct (node, h)
                    queue.Enqueue h.To

    result |> Option.defaultValue []

/// A lasso that the automaton accepts and that is fair; None: there is none.
let find (graph: Graph) (conditions: Condition[]) (automaton: Automaton) : Lasso option =
    let n = graph.States.Length
    let ways = automaton.Ways
    let width = max 1 ways.Length
    let size = Checked.(*) n width

    let tests =
        conditions
        |> Array.map (fun condition -> lazy (graph.States.Test condition, Array.zeroCreate<sbyte> n))

    let holds condition state =
        let test, truths = tests[condition].Value

        if truths[state] = 0y then
            truths[state] <- if test state then 1y else -1y

        truths[state] > 0y

    // By node: 1 if its way fits its state, -1 if not, and 0 until that is asked.
    let fitting = Array.zeroCreate<sbyte> size

    let judge state (w: int) =
        let fits = ways[w].Now |> Array.forall (fun (c, wanted) -> holds c state = wanted)
        fitting[state * width + w] <- if fits then 1y else -1y
        fits

    let inline fits state (w: int) =
        match fitting[state * width + w] with
        | 0y -> judge state w
        | known -> known > 0y

    let stateOf node = node / width
    let wayOf node = node % width

    // The nodes that follow, by a step or by stuttering, with what the step does. `after` has the ways that may follow each.
    let follow (timelyOnly: bool) (after: int[][]) : Follow =
        let add (hops: List<Hop>) (next: int[]) target does =
            for w in next do
                if fits target w then
                    hops.Add { To = target * width + w; Does = does }

        fun node hops ->
            let s = stateOf node
            let next = after[wayOf node]

            for e in graph.Edges[s] do
                if not (timelyOnly && e.Untimely) then
                    add hops next e.Target e.Does

            add hops next s stutter

    let listed (follow: Follow) (node: int) : List<Hop> =
        let hops = List<Hop>()
        follow node hops
        hops

    let after = ways |> Array.map (fun way -> automaton.Of[way.Next])
    let isRecurrent = recurrent automaton
    let onWay = follow false after

    let onCycle =
        follow true (after |> Array.map (Array.filter (Array.get isRecurrent)))

    // Reachable nodes, breadth first, and their parents.
    let parent = Array.create size -1
    let order = List<int>()

    for s in 0 .. graph.Initial - 1 do
        for w in automaton.Of[0] do
            if fits s w then
                let node = s * width + w

                if parent[node] = -1 then
                    parent[node] <- -2
                    order.Add node

    let hops = List<Hop>()
    let mutable at = 0

    while at < order.Count do
        let node = order[at]
        at <- at + 1
        hops.Clear()
        onWay node hops

        for h in hops do
            if parent[h.To] = -1 then
                parent[h.To] <- node
                order.Add h.To

    // What is owed in every state of the nodes and done by no step between them; the EVENTUALLYs put off at all of them.
    let continuously (nodes: seq<int>) =
        let mutable common: HashSet<int> option = None
        let seen = HashSet<int>()

        for node in nodes do
            let s = stateOf node

            if seen.Add s then
                match common with
                | None -> common <- Some(HashSet<int>(graph.Owed[s]))
                | Some c -> c.IntersectWith graph.Owed[s]

        match common with
        | Some c -> c
        | None -> HashSet<int>()

    let putOff (nodes: seq<int>) =
        automaton.Eventualities
        |> List.filter (fun f -> nodes |> Seq.forall (fun node -> ways[wayOf node].PutOff.Contains f))

    let meets = meetsEventualities automaton width
    let isFair = isFair graph width onCycle

    // A node's way fits its state, so it follows itself by stuttering if the automaton allows that.
    let repeats = after |> Array.mapi Array.contains
    let accepted = BitArray size

    eachComponent size onCycle (order |> Seq.filter (fun node -> isRecurrent[wayOf node])) (fun inside ->
        if (inside.Count > 1 || repeats[wayOf inside[0]]) && meets inside && isFair inside then
            for i in 0 .. inside.Count - 1 do
                accepted[inside[i]] <- true)

    order
    |> Seq.tryFind accepted.Get
    |> Option.map (fun start ->
        let members = HashSet<int>()

        eachComponent size onCycle [ start ] (fun inside ->
            if inside.Contains start then
                members.UnionWith(Seq.init inside.Count (fun i -> inside[i])))

        let towards = shortestPath (listed onCycle) members
        let cycle = List<Hop>()

        let nodes () =
            Seq.append [ start ] (cycle |> Seq.map _.To)

        let last () =
            if cycle.Count = 0 then start else cycle[cycle.Count - 1].To

        let mutable go = true

        while go do
            match putOff (nodes ()) with
            | f :: _ -> cycle.AddRange(towards (last ()) (fun h -> not (ways[wayOf h.To].PutOff.Contains f)))
            | [] ->
                let left = continuously (nodes ())
                left.ExceptWith(cycle |> Seq.map _.Does)

                match Seq.sort left |> Seq.tryHead with
                | Some d ->
                    cycle.AddRange(
                        towards (last ()) (fun h -> h.Does = d || not (Seq.contains d graph.Owed[stateOf h.To]))
                    )
                | None -> go <- false

        if cycle.Count = 0 || last () <> start then
            cycle.AddRange(towards (last ()) (fun h -> h.To = start))

        let rec prefix node acc =
            if parent[node] = -2 then
                stateOf node, acc
            else
                let hop = listed onWay parent[node] |> Seq.find (fun h -> h.To = node)
                prefix parent[node] ({ hop with To = stateOf node } :: acc)

        let first, way = prefix start []

        {
            Start = first
            Way = way |> List.filter (fun h -> h.Does <> stutter)
            Cycle =
                cycle
                |> Seq.filter (fun h -> h.Does <> stutter)
                |> Seq.map (fun h -> { h with To = stateOf h.To })
                |> List.ofSeq
        })
