/// The consistent cuts of a run: the global states that some order of its events passes through, if each receipt follows its send.
module internal Mommie.Checking.Logs.Cuts

open System.Collections.Generic

/// An event that changes what is observed of its node.
[<NoEquality; NoComparison>]
type Change<'view> =
    {
        /// its position in the merged order
        Position: int
        /// its vector clock: by node, how many events precede it or are it
        Clock: int[]
        View: 'view
    }

/// The vector clock of each event in the merged order. `causes` are as `Merger.Causes`.
let clocks (nodes: int) (order: int seq) (causes: IReadOnlyList<struct (int * int * int)>) : int[] seq =
    seq {
        let history = Array.init nodes (fun _ -> List<int[]> [ Array.zeroCreate nodes ])
        let mutable next = 0

        for position, node in Seq.indexed order do
            let clock = Array.copy history[node].[history[node].Count - 1]
            clock[node] <- clock[node] + 1

            while next < causes.Count && (let struct (at, _, _) = causes[next] in at = position) do
                let struct (_, issuer, count) = causes[next]

                history[issuer][count]
                |> Array.iteri (fun k known -> clock[k] <- max clock[k] known)

                next <- next + 1

            history[node].Add clock
            yield clock
    }

/// All consistent cuts, those with the fewest changes first. `changes` has each node's, after one that stands for its start. A cut has the
/// index of each node's latest change.
let all (changes: Change<'view>[][]) : int[] seq =
    let mayAdvance (cut: int[]) (node: int) : bool =
        let isPending (other: int) : bool = cut[other] + 1 < changes[other].Length

        isPending node
        && Seq.init cut.Length id
           |> Seq.forall (fun other ->
               other = node
               || not (isPending other)
               || changes[other].[cut[other] + 1].Clock[other] > changes[node].[cut[node] + 1].Clock[other])

    seq {
        let mutable level: int[] seq = [ Array.zeroCreate changes.Length ]

        while not (Seq.isEmpty level) do
            let next = HashSet<int[]>(HashIdentity.Structural)

            for cut in level do
                yield cut

                for node in 0 .. cut.Length - 1 do
                    if mayAdvance cut node then
                        next.Add(Array.updateAt node (cut[node] + 1) cut) |> ignore

            level <- next
    }

/// The nodes that have a change.
let changing (changes: Change<'view>[][]) : int list =
    [ 0 .. changes.Length - 1 ]
    |> List.filter (fun node -> changes[node].Length > 1)

/// For any two nodes, and any two of their changes that some consistent cut has as the latest, the least such cut.
let pairs (changes: Change<'view>[][]) : int[] seq =
    // The node's latest change that precedes an event with this clock, which every cut with that event has.
    let required (node: int) (clock: int[]) : int =
        let rec search (low: int) (high: int) : int =
            let middle = (low + high + 1) / 2

            if low = high then
                low
            elif changes[node].[middle].Clock[node] <= clock[node] then
                search middle high
            else
                search low (middle - 1)

        search 0 (changes[node].Length - 1)

    let cutsWith (a: int, i: int) (b: int) : int[] seq =
        let clock = changes[a].[i].Clock

        seq { required b clock .. changes[b].Length - 1 }
        |> Seq.takeWhile (fun j -> required a changes[b].[j].Clock <= i)
        |> Seq.map (fun j ->
            let both = Array.map2 max clock changes[b].[j].Clock

            Array.init changes.Length (fun node ->
                if node = a then i
                elif node = b then j
                else required node both))

    seq {
        for a, b in List.allPairs (changing changes) (changing changes) do
            if a < b then
                for i in 0 .. changes[a].Length - 1 do
                    yield! cutsWith (a, i) b
    }

/// The cuts that the merged order passes through.
let merged (changes: Change<'view>[][]) : int[] seq =
    [
        for node, own in Array.indexed changes do
            for change in Array.tail own -> change.Position, node
    ]
    |> List.sort
    |> Seq.scan
        (fun (cut: int[]) (_, node) -> Array.updateAt node (cut[node] + 1) cut)
        (Array.zeroCreate changes.Length)
