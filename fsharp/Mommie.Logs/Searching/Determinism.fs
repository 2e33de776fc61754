/// Checks that the application is deterministic, as every verdict on the program assumes: after the same stateful calls, a call has the
/// same result at every node and in every life. The logs fix each node's calls, so this needs no search.
module internal Mommie.Checking.Logs.Determinism

open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.Events

/// A call whose result differs from that of an earlier one.
[<NoEquality; NoComparison>]
type Divergence =
    {
        Call: Answer
        Earlier: Value
        EarlierLine: Line
    }

[<Sealed>]
type Histories(world: World) =
    // A history is a number. The empty one is 0, and each call after a history leads to the one that is stored with its result.
    let calls = Dictionary<struct (int * Value), struct (int * Value * Line)>()
    let snapshots = Dictionary<Value, HashSet<int>>()
    let current = Dictionary<Value, int>()

    let take (node: Value) (line: Line) (struct (name, given, result) as call: Answer) : Divergence option =
        let kind = (kindOf world name).Value

        let history =
            if kind.IsRestores || not (current.ContainsKey node) then
                0
            else
                current[node]

        let key = struct (history, tuple [| ofString name; yield! given |])
        calls.TryAdd(key, struct (calls.Count + 1, result, line)) |> ignore
        let struct (next, earlier, earlierLine) = calls[key]

        if kind.IsReads then
            snapshots.TryAdd(result, HashSet()) |> ignore
            snapshots[result].Add history |> ignore
        else
            // A value that was read after several histories does not say which one it restores.
            current[node] <-
                if
                    kind.IsRestores
                    && snapshots.ContainsKey given[0]
                    && snapshots[given[0]].Count = 1
                then
                    Seq.head snapshots[given[0]]
                else
                    next

        if earlier = result then
            None
        else
            Some
                {
                    Call = call
                    Earlier = earlier
                    EarlierLine = earlierLine
                }

    /// Takes a node's next event.
    member _.Take(node: Value, entry: Entry) : Divergence option =
        let changes =
            [
                for name, call in entry.Outputs do
                    if name = application then
                        struct (call.Items[0].Text, call.Items[1].Items, call.Items[2])
            ]

        if Array.contains Input.Restart entry.Inputs then
            current[node] <- 0

        // The sort is stable, so a READS stays before the stateful call that has its number.
        List.ofArray entry.Results @ List.indexed changes
        |> List.sortBy fst
        |> List.tryPick (fun (_, call) -> take node entry.Line call)
