/// The search for fair cycles on a `ReferenceGraph`, with sets and lists. It is the oracle of `Cycles`.
module internal Mommie.Checking.Tests.ReferenceCycles

open System.Collections.Generic
open Mommie.Core.Semantics.View
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Cycles
open Mommie.Checking.Tests.ReferenceGraph

let private stutter = -2

/// Visits the strongly connected components that `roots` reach, by Tarjan's algorithm without recursion. Nodes are below `size`.
let private eachComponent
    (size: int)
    (successors: int -> List<Hop>)
    (roots: int seq)
    (found: HashSet<int> -> unit)
    : unit =
    let index = Array.create size -1
    let low = Array.zeroCreate<int> size
    let onStack = System.Collections.BitArray size
    let stack = Stack<int>()
    let mutable counter = 0

    let visit root =
        let frames = Stack<struct (int * List<Hop> * int)>()

        let openNode node =
            index[node] <- counter
            low[node] <- counter
            counter <- counter + 1
            stack.Push node
            onStack[node] <- true
            frames.Push(struct (node, successors node, 0))

        openNode root

        while frames.Count > 0 do
            let struct (node, next, i) = frames.Pop()

            if i < next.Count then
                frames.Push(struct (node, next, i + 1))
                let other = next[i].To

                if index[other] = -1 then
                    openNode other
                elif onStack[other] then
                    low[node] <- min low[node] index[other]
            else
                if low[node] = index[node] then
                    let component' = HashSet<int>()
                    let mutable go = true

                    while go do
                        let member' = stack.Pop()
                        onStack[member'] <- false
                        component'.Add member' |> ignore
                        go <- member' <> node

                    found component'

                if frames.Count > 0 then
                    let struct (above, _, _) = frames.Peek()
                    low[above] <- min low[above] low[node]

    for node in roots do
        if index[node] = -1 then
            visit node

/// By state: whether a fair run passes through it. Such a run ends in a component of timely steps that does all that is due throughout it.
let onFairRuns (graph: Graph) : bool[] =
    let isFair = Array.create graph.States.Length false
    let waiting = Stack<int>()

    let timely (state: int) : List<Hop> =
        List
            [
                for e in graph.Edges[state] do
                    if not e.Untimely then
                        { To = e.Target; Does = e.Does }
            ]

    let mark (state: int) : unit =
        if not isFair[state] then
            isFair[state] <- true
            waiting.Push state

    eachComponent graph.States.Length timely (seq { 0 .. graph.States.Length - 1 }) (fun inside ->
        let due = HashSet graph.Owed[Seq.head inside]

        for state in inside do
            due.IntersectWith graph.Owed[state]
            due.ExceptWith(timely state |> Seq.filter (_.To >> inside.Contains) |> Seq.map _.Does)

        if due.Count = 0 then
            Seq.iter mark inside)

    let predecessors: int list[] = Array.create graph.States.Length []

    for source, edges in Seq.indexed graph.Edges do
        for e in edges do
            predecessors[e.Target] <- source :: predecessors[e.Target]

    while waiting.Count > 0 do
        List.iter mark predecessors[waiting.Pop()]

    isFair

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
    let truths = conditions |> Array.map (fun _ -> Array.zeroCreate<sbyte> n)

    let holds condition state =
        match truths[condition][state] with
        | 0y ->
            let v = conditions[condition](Plain graph.States[state])
            truths[condition][state] <- (if v then 1y else -1y)
            v
        | v -> v > 0y

    let fits state (w: int) =
        ways[w].Now |> Array.forall (fun (c, wanted) -> holds c state = wanted)

    let stateOf node = node / width
    let wayOf node = node % width

    // The nodes that follow, by a step or by stuttering, with what the step does.
    let successors timelyOnly (node: int) : List<Hop> =
        let s = stateOf node
        let result = List<Hop>()
        let next = automaton.Of[ways[wayOf node].Next]

        let add target does =
            for w in next do
                if fits target w then
                    result.Add { To = target * width + w; Does = does }

        for e in graph.Edges[s] do
            if not (timelyOnly && e.Untimely) then
                add e.Target e.Does

        add s stutter
        result

    // Reachable nodes, breadth first: parents, and the hop that led to each.
    let parent = Array.create (n * width) -1
    let by = Array.zeroCreate<int>(n * width)
    let order = List<int>()

    for s in 0 .. graph.Initial - 1 do
        for w in automaton.Of[0] do
            if fits s w then
                let node = s * width + w

                if parent[node] = -1 then
                    parent[node] <- -2
                    order.Add node

    let mutable at = 0

    while at < order.Count do
        let node = order[at]
        at <- at + 1

        for h in successors false node do
            if parent[h.To] = -1 then
                parent[h.To] <- node
                by[h.To] <- h.Does
                order.Add h.To

    let rank = Array.create (n * width) -1
    order |> Seq.iteri (fun i node -> rank[node] <- i)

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

    let accepted (inside: HashSet<int>) =
        let closes =
            inside.Count > 1
            || (let node = Seq.head inside in successors true node |> Seq.exists (fun h -> h.To = node))

        closes
        && (putOff inside).IsEmpty
        && (let left = continuously inside

            if left.Count > 0 then
                for node in inside do
                    for h in successors true node do
                        if h.Does >= 0 && inside.Contains h.To then
                            left.Remove h.Does |> ignore

            left.Count = 0)

    let mutable best: (int * HashSet<int>) option = None

    eachComponent (n * width) (successors true) order (fun component' ->
        let first = component' |> Seq.map (fun m -> rank[m]) |> Seq.min

        if
            (match best with
             | Some(r, _) -> first < r
             | None -> true)
            && accepted component'
        then
            best <- Some(first, component'))

    best
    |> Option.map (fun (first, inside) ->
        let start = order[first]

        let towards = shortestPath (successors true) inside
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
                        towards (last ()) (fun h ->
                            h.Does = d || System.Array.BinarySearch(graph.Owed[stateOf h.To], d) < 0)
                    )
                | None -> go <- false

        if cycle.Count = 0 || last () <> start then
            cycle.AddRange(towards (last ()) (fun h -> h.To = start))

        let rec prefix node acc =
            if parent[node] = -2 then
                stateOf node, acc
            else
                prefix parent[node] ({ To = stateOf node; Does = by[node] } :: acc)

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
