/// Pairs the receipts of messages with their sends (docs/adr/0099-links-in-logs.md). This needs only the logs, and no search of a node.
module internal Mommie.Checking.Logs.Channels

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Runs
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.Events

/// An event of a node.
[<NoEquality; NoComparison>]
type Moment = { Ordinal: int; At: Line }

/// A send or a receipt.
[<NoEquality; NoComparison>]
type Passage =
    {
        Message: Value
        Moment: Moment
        /// the node's latest restart, if that follows its previous passage on the channel
        Restart: Moment option
    }

/// A channel between two nodes that have logs.
[<NoEquality; NoComparison>]
type Channel =
    {
        Key: Value
        /// the indices of the instances at its ends
        Issuer: int
        Verifier: int
        Sends: List<Passage>
        Receipts: List<Passage>
        /// whether any send may go without a receipt: it is lost, or is left behind in an unordered queue
        Skips: bool
        Repeats: bool
    }

/// The channels on which a node receives from another that has a log. `logs` has the events of each instance.
let collect (world: World) (faults: RealRuns.LinkFaults) (logs: (int * Event seq) list) : Dictionary<Value, Channel> =
    let channels = Dictionary<Value, Channel>()

    let instanceOf =
        dict [ for index, _ in logs -> world.Instances[index].Principal, index ]

    let channel (key: Value) : Channel option =
        let issuer, verifier = key.Items[0], key.Items[1]

        if
            issuer <> verifier
            && instanceOf.ContainsKey issuer
            && instanceOf.ContainsKey verifier
        then
            if not (channels.ContainsKey key) then
                channels[key] <-
                    {
                        Key = key
                        Issuer = instanceOf[issuer]
                        Verifier = instanceOf[verifier]
                        Sends = List()
                        Receipts = List()
                        Skips = faults.Loses || key.Items[2].Kind = Kind.Record
                        Repeats = faults.Duplicates
                    }

            Some channels[key]
        else
            None

    let note (side: Channel -> List<Passage>) (passage: Passage) (ticket: Ticket) : unit =
        for own in channel ticket.Channel |> Option.map side |> Option.toList do
            let isNew (restart: Moment) : bool =
                own.Count = 0 || own[own.Count - 1].Moment.Ordinal < restart.Ordinal

            own.Add
                { passage with
                    Restart = Option.filter isNew passage.Restart
                }

    let scan (restart: Moment option) (event: Event) : Moment option =
        let moment =
            {
                Ordinal = event.Ordinal
                At = event.Entry.Line
            }

        let latest =
            if Array.contains Input.Restart event.Entry.Inputs then
                Some moment
            else
                restart

        let passage (message: Value) : Passage =
            {
                Message = message
                Moment = moment
                Restart = latest
            }

        for input in event.Entry.Inputs do
            match input with
            | Input.Receive r -> r.Arrival |> Option.iter (note _.Receipts (passage r.Received))
            | _ -> ()

        for send in event.Entry.Sends do
            send.Departure |> Option.iter (note _.Sends (passage send.Sent))

        latest

    if not world.Program.Links.IsEmpty then
        for _, events in logs do
            Seq.fold scan None events |> ignore

    channels

[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Pairing =
    /// for each receipt, the index of its send
    | Complete of int[]
    /// No pairing includes this receipt. `previous` is the send of the one before it, or -1.
    | Impossible of receipt: int * previous: int
    | GaveUp of receipt: int

/// The steps that a pairing may take for any channel, and for each of its messages.
let private baseEffort, effortPerMessage = 1_000_000L, 100L

/// The pairing with the earliest sends. `floorOf` gives the first send that a receipt after a restart may have.
///
/// A receipt has the send after that of the previous one. It may skip others if its node has restarted, or if it has the first send after
/// a restart of the issuer. Equal messages then leave a choice, which later receipts can refute, so the search backtracks.
let pair (floorOf: int -> int) (c: Channel) : Pairing =
    let resumptions =
        [| 0 .. c.Sends.Count - 1 |]
        |> Array.filter (fun j -> c.Sends[j].Restart.IsSome)

    let effort =
        ref (baseEffort + effortPerMessage * int64 (c.Sends.Count + c.Receipts.Count))

    let choices (i: int) (previous: int) : IEnumerator<int> =
        let receipt = c.Receipts[i]

        let fits (j: int) : bool =
            effort.Value <- effort.Value - 1L
            j < c.Sends.Count && c.Sends[j].Message = receipt.Message

        let all =
            seq {
                if receipt.Restart.IsSome then
                    yield! seq { max (previous + 1) (floorOf i) .. c.Sends.Count - 1 }
                else
                    if c.Repeats && previous >= 0 then
                        previous

                    if c.Skips then
                        yield! seq { previous + 1 .. c.Sends.Count - 1 }
                    else
                        previous + 1
                        yield! resumptions |> Seq.filter (fun j -> j > previous + 1)
            }
            |> Seq.filter fits

        // If any send may be skipped, an earlier one allows all that a later one does.
        (if c.Skips then Seq.truncate 1 all else all).GetEnumerator()

    let paired: int[] = Array.zeroCreate c.Receipts.Count
    let pending = Stack<IEnumerator<int>>()
    let tried = HashSet<struct (int * int)>()

    let rec search (furthest: int, previous: int) : Pairing =
        let i = pending.Count - 1

        if i < 0 then
            Pairing.Impossible(furthest, previous)
        elif effort.Value < 0L then
            Pairing.GaveUp furthest
        elif not (pending.Peek().MoveNext()) then
            pending.Pop() |> ignore
            search (furthest, previous)
        elif not (tried.Add(struct (i, pending.Peek().Current))) then
            search (furthest, previous)
        else
            paired[i] <- pending.Peek().Current

            if i + 1 = paired.Length then
                Pairing.Complete paired
            else
                pending.Push(choices (i + 1) paired[i])

                search (
                    if i + 1 > furthest then
                        i + 1, paired[i]
                    else
                        furthest, previous
                )

    if paired.Length = 0 then
        Pairing.Complete paired
    else
        pending.Push(choices 0 -1)
        search (0, -1)

let placeOf (moment: Moment) : string =
    $"line {moment.At.Number} of {moment.At.Source.Path}"

/// Why no send fits a receipt, and the fix.
let private cause (show: Value -> string) (c: Channel) (i: int) (previous: int) : string * string =
    let message, issuer = c.Receipts[i].Message, c.Key.Items[0].Text

    let copies (passages: Passage seq) : int =
        passages |> Seq.filter (fun p -> p.Message = message) |> Seq.length

    let sent, received = copies c.Sends, copies (Seq.take (i + 1) c.Receipts)

    let times (n: int) : string = if n = 1 then "once" else $"{n} times"

    let inOrder =
        "A LINK keeps the order of its messages. Log each receipt when the node handles it, or declare the LINK as UNORDERED."

    if sent = 0 then
        $", whose log has no such send to {c.Key.Items[1].Text}",
        "Log each send before the message leaves, with all its receivers in 'to', and flush the log."
    elif received > sent && not c.Repeats then
        $" again: it has received that {times received}, but {issuer} has sent it {times sent}",
        "A LINK delivers each message once. If yours may repeat one, give the MODEL DUPLICATES."
    elif copies (Seq.skip (previous + 1) c.Sends) > 0 then
        let next = c.Sends[previous + 1]
        let skipped = $"{show next.Message}, sent on {placeOf next.Moment}"

        if c.Receipts |> Seq.skip (i + 1) |> Seq.exists (fun p -> p.Message = next.Message) then
            $" out of order: the next message on that link is {skipped}", inOrder
        else
            $" after a gap: it has not received {skipped}",
            "Log each receipt. If your link may lose a message, give the MODEL LOSSES."
    elif c.Sends[previous].Message = message then
        $" again: it has received the message of {placeOf c.Sends[previous].Moment} already",
        "Only a MODEL with DUPLICATES lets a message arrive again, and never after a restart of its receiver."
    else
        $" out of order: it has already received {show c.Sends[previous].Message}, which was sent later, on {placeOf c.Sends[previous].Moment}",
        inOrder

let describe (show: Value -> string) (c: Channel) (i: int) : string =
    $"{c.Key.Items[1].Text} receives {show c.Receipts[i].Message} from {c.Key.Items[0].Text}"

/// For each receipt, how many of the issuer's events precede it in every pairing; or why the logs end at that receipt.
let earliest (show: Value -> string) (c: Channel) : int -> Result<int, Diagnostic> =
    let spanAt (i: int) : Span = spanOf c.Receipts[i].Moment.At

    let failure =
        match pair (fun _ -> 0) c with
        | Pairing.Complete _ -> None
        | Pairing.Impossible(i, previous) ->
            let why, fix = cause show c i previous

            Some(
                i,
                Diagnostic.error "MOM4102" (spanAt i) (describe show c i + why)
                |> Diagnostic.withMend fix
            )
        | Pairing.GaveUp i ->
            Diagnostic.warning "MOM4107" (spanAt i) $"{describe show c i}, and no send that was tried fits this"
            |> Diagnostic.withConsequence "restarts or duplicates leave too many ways to pair equal messages"
            |> Diagnostic.withMend "Check shorter runs."
            |> fun d -> Some(i, d)

    let possible = failure |> Option.fold (fun _ -> fst) c.Receipts.Count

    // No pairing gives a receipt an earlier send than the one that may skip any.
    let least =
        match
            pair
                (fun _ -> 0)
                { c with
                    Skips = true
                    Receipts = c.Receipts.GetRange(0, possible)
                }
        with
        | Pairing.Complete sends -> sends
        | _ -> invalidOp "receipts that have a pairing also have one with losses"

    fun i ->
        match failure with
        | Some(first, why) when i >= first -> Error why
        | _ -> Ok(c.Sends[least[i]].Moment.Ordinal + 1)
