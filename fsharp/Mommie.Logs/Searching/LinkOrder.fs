/// Finds an order of all events in which each message reaches the receipt that it is paired with.
///
/// A restart empties the node's incoming queues. So a message that it receives afterwards is sent after the restart, and one that the
/// restart loses is sent before. Logs have no clocks, so any order with these properties makes a run of the program. The search for one is
/// incomplete, and its failure refutes nothing.
module internal Mommie.Checking.Logs.LinkOrder

open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Checking.Logs.Events
open Mommie.Checking.Logs.Channels

/// The events in an order, as `Merger.Order` and `Merger.Causes`.
[<NoEquality; NoComparison>]
type Ordered =
    {
        Order: List<int>
        Causes: List<struct (int * int * int)>
    }

/// An event follows this many events of a node.
[<NoEquality; NoComparison>]
type private Wait =
    {
        Node: int
        Count: int
        /// the channel, receipt and send that ask for this, if it is a wait of that send for the restart before that receipt
        ForRestart: (Channel * int * int) option
    }

/// By channel and receipt: the first send that may follow the restart before that receipt.
type private Floors = Dictionary<struct (Value * int), int>

/// Each round pairs the messages anew, with what the previous one has learnt about restarts.
let private mostRounds: int = 8

/// The floors if the lines of a shared file are in the order of real time.
let private floorsOfLines (channels: Channel list) : Floors =
    let floors = Floors()

    for c in channels do
        let mutable sent = 0

        for i, receipt in Seq.indexed c.Receipts do
            for restart in Option.toList receipt.Restart do
                while sent < c.Sends.Count
                      && c.Sends[sent].Moment.At.Source.Path = restart.At.Source.Path
                      && c.Sends[sent].Moment.At.Number < restart.At.Number do
                    sent <- sent + 1

                floors[struct (c.Key, i)] <- sent

    floors

/// One attempt to order the events. `firedAt` gives the ordinal of the event in which a logged send's firing happens.
[<Sealed>]
type private Round(nodes: int, merged: Ordered, firedAt: Ticket -> int, floors: Floors) =
    let positions: List<int>[] = Array.init nodes (fun _ -> List())
    let waits: List<Wait list>[] = Array.init nodes (fun _ -> List())
    let placed: int[] = Array.zeroCreate nodes
    let mutable hasRaisedFloors: bool = false

    let wait (node: int, ordinal: int) (other: int, count: int) (forRestart: (Channel * int * int) option) : unit =
        waits[node].[ordinal] <-
            {
                Node = other
                Count = count
                ForRestart = forRestart
            }
            :: waits[node].[ordinal]

    let firingOf (c: Channel) (send: int) : int =
        firedAt { Channel = c.Key; Index = send }

    let followRestart (c: Channel, i: int, send: int) : unit =
        wait (c.Issuer, firingOf c send) (c.Verifier, c.Receipts[i].Restart.Value.Ordinal + 1) (Some(c, i, send))

    let constrain (c: Channel) (sends: int[]) : unit =
        for i, send in Array.indexed sends do
            wait (c.Verifier, c.Receipts[i].Moment.Ordinal) (c.Issuer, c.Sends[send].Moment.Ordinal + 1) None

            for restart in Option.toList c.Receipts[i].Restart do
                followRestart (c, i, send)
                let next = if i = 0 then 0 else sends[i - 1] + 1

                if send > next && not c.Skips && c.Sends[send].Restart.IsNone then
                    wait (c.Verifier, restart.Ordinal) (c.Issuer, firingOf c (send - 1) + 1) None

    let unmet (node: int) : Wait option =
        waits[node].[placed[node]] |> List.tryFind (fun w -> placed[w.Node] < w.Count)

    /// The nodes of a cycle of waits, when every node waits.
    let rec cycle (visited: int list) (node: int) : int list =
        if List.contains node visited then
            node :: List.takeWhile ((<>) node) visited
        else
            cycle (node :: visited) (unmet node).Value.Node

    /// Lets a send precede the restart that it waits for, and has the next one wait instead.
    let release (node: int) : bool =
        let w = (unmet node).Value

        for c, i, send in Option.toList w.ForRestart do
            waits[node].[placed[node]] <-
                waits[node].[placed[node]]
                |> List.filter (fun other -> not (obj.ReferenceEquals(other, w)))

            floors[struct (c.Key, i)] <- send + 1
            hasRaisedFloors <- true

            if send + 1 < c.Sends.Count then
                followRestart (c, i, send + 1)

        w.ForRestart.IsSome

    /// Keeps the merged order as far as the waits allow.
    let rec sort (result: Ordered) : Ordered option =
        let unfinished =
            [ 0 .. nodes - 1 ]
            |> List.filter (fun node -> placed[node] < positions[node].Count)
            |> List.sortBy (fun node -> positions[node].[placed[node]])

        match unfinished |> List.tryFind (unmet >> Option.isNone) with
        | Some node ->
            for w in waits[node].[placed[node]] do
                result.Causes.Add(struct (result.Order.Count, w.Node, w.Count))

            result.Order.Add node
            placed[node] <- placed[node] + 1
            sort result
        | None when unfinished.IsEmpty -> Some result
        | None when List.exists release (cycle [] unfinished.Head) -> sort result
        | None -> None

    do
        let ordinals: int[] = Array.zeroCreate merged.Order.Count

        for position, node in Seq.indexed merged.Order do
            ordinals[position] <- positions[node].Count
            positions[node].Add position
            waits[node].Add []

        for struct (position, issuer, count) in merged.Causes do
            wait (merged.Order[position], ordinals[position]) (issuer, count) None

    /// Whether the attempt has changed the floors. Its order is then of no use, but another round may succeed.
    member _.HasRaisedFloors: bool = hasRaisedFloors

    member _.Sort(channels: Channel list) : Ordered option =
        let isPaired (c: Channel) : bool =
            match pair (fun i -> floors.GetValueOrDefault(struct (c.Key, i), 0)) c with
            | Pairing.Complete sends ->
                constrain c sends
                true
            | _ -> false

        if List.forall isPaired channels then
            sort { Order = List(); Causes = List() }
        else
            None

/// The order, or else a receipt that was in its way. `merged` has all events, each after the earliest sends that its receipts may have.
let find
    (nodes: int)
    (merged: Ordered)
    (firedAt: Ticket -> int)
    (channels: Channel list)
    : Result<Ordered, Channel * int> =
    let rec attempt (left: int) (floors: Floors) : Ordered option =
        let round = Round(nodes, merged, firedAt, floors)

        match round.Sort channels with
        | found when not round.HasRaisedFloors -> found
        | _ when left > 1 -> attempt (left - 1) floors
        | _ -> None

    let learnt = Floors()

    let suspect () : Channel * int =
        [
            for c in channels do
                for i in 0 .. c.Receipts.Count - 1 -> c, i
        ]
        |> List.minBy (fun (c, i) ->
            not (learnt.ContainsKey(struct (c.Key, i))), c.Receipts[i].Restart.IsNone, c.Receipts[i].Moment.At.Number)

    if channels.IsEmpty then
        Ok merged
    else
        match
            attempt 1 (floorsOfLines channels)
            |> Option.orElseWith (fun () -> attempt mostRounds learnt)
        with
        | Some ordered -> Ok ordered
        | None -> Error(suspect ())
