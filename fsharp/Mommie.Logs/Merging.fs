/// Validates the logs of all nodes together. Each keeps its own order, and a receipt waits for its send.
module internal Mommie.Checking.Logs.Merging

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.Events
open Mommie.Checking.Logs.Candidates
open Mommie.Checking.Logs.NodeMachine
open Mommie.Checking.Logs.NodeSearch
open Mommie.Checking.Logs.Deliveries

/// The event at which validation has stopped.
[<NoEquality; NoComparison>]
type Stop =
    {
        /// an error if the logs are invalid, and a warning if that is undecided
        Diagnostic: Diagnostic
        /// the node, with a run that explains as much of the event as was found
        Partial: (int * Candidate) option
    }

/// One node's log, and how far it is explained.
[<Sealed>]
type private Cursor(search: NodeSearch, events: Event seq) =
    let rest: IEnumerator<Event> = events.GetEnumerator()
    let mutable isFinished: bool = not (rest.MoveNext())
    member _.Search: NodeSearch = search
    member _.Node: Value = search.Machine.Instance.Principal
    member _.IsFinished: bool = isFinished
    member _.Event: Event = rest.Current
    member _.Advance() : unit = isFinished <- not (rest.MoveNext())

/// `progress` takes the number of events explained, and a description of a complete search if one is running.
[<Sealed>]
type Merger(prepared: LogStart.Prepared, shared: Surroundings, limit: int, progress: int -> string -> unit) =
    let world: World = prepared.Started.World
    let show: Value -> string = ValueText.show world.Program
    let mutable order = List<int>()
    let mutable restarted: Value = emptySet
    let histories = Determinism.Histories world
    let mutable causes = List<struct (int * int * int)>()
    let received = HashSet<struct (Value * Value * Value)>()
    let trusted = SortedSet<Value>()
    let mutable hasChecked: bool = false

    let logs: (int * Event seq) list =
        [
            for KeyValue(index, lines) in prepared.Logs ->
                index, ofNode prepared.Started world.Instances[index] shared.IsConcurrent lines
        ]

    let channels: Channels.Channel list =
        (Channels.collect world prepared.Faults logs).Values
        |> Seq.filter (fun c -> c.Receipts.Count > 0)
        |> List.ofSeq

    let earliest: IDictionary<Value, int -> Result<int, Diagnostic>> =
        dict [ for c in channels -> c.Key, Channels.earliest show c ]

    // The order of sends and restarts depends on the events in which the messages' firings happen.
    let surroundings: Surroundings =
        { shared with
            KeepsRuns =
                shared.KeepsRuns
                || channels |> List.exists (_.Receipts >> Seq.exists _.Restart.IsSome)
        }

    let cursors: Cursor[] =
        [|
            for index, events in logs do
                let node = world.Instances[index]
                let machine = NodeMachine(surroundings, index, events, Doubt = prepared.Doubt)

                let sweeping (count: int) : unit =
                    progress order.Count $"trying every run of {node.Principal.Text}, at its event {count}"

                Cursor(NodeSearch(machine, events, initial node prepared.Initial, limit, sweeping), events)
        |]

    let logged: Value = set [ for cursor in cursors -> cursor.Node ]
    let deliveries = Deliveries(world, contains logged)

    let receiptsOf (cursor: Cursor) : Receipt list =
        [
            for input in cursor.Event.Entry.Inputs do
                match input with
                | Input.Receive r when r.From <> cursor.Node -> r
                | _ -> ()
        ]

    let refused (cursor: Cursor) (message: string) (fix: string) : Stop =
        {
            Diagnostic =
                Diagnostic.error "MOM4102" (spanOf cursor.Event.Entry.Line) message
                |> Diagnostic.withMend fix
            Partial = None
        }

    let waitingIssuer (r: Receipt) : Cursor option =
        cursors
        |> Array.tryFind (fun other -> other.Node = r.From && not other.IsFinished)

    /// How many of its issuer's events precede the receipt of a message, or why no send fits it.
    let precedes (cursor: Cursor) (r: Receipt) (ticket: Ticket) : Result<int, Diagnostic> =
        let takes (q: LinkQueue) : bool =
            q.To = cursor.Node && List.contains r.Received.Text q.Link.Carries

        if contains logged r.From then
            earliest[ticket.Channel] ticket.Index
        elif
            isByzantine prepared.Initial r.From
            || (queueOf world r.From cursor.Node r.Received).IsSome
            || not (Array.exists takes world.LinkQueues)
        then
            Ok 0
        else
            Error
                (refused
                    cursor
                    $"{cursor.Node.Text} receives {show r.Received} from {r.From.Text}, which runs no NODE that sends on that LINK"
                    "Correct 'from'. For a Byzantine node, list it under 'byzantine' in a header.")
                    .Diagnostic

    /// The delivery of another node's statement or message, if that has been sent yet.
    let resolve (cursor: Cursor) (r: Receipt) : Delivery option =
        match r.Arrival with
        | None -> deliveries.Resolve(cursor.Node, r)
        | Some ticket ->
            precedes cursor r ticket
            |> Result.toOption
            |> Option.filter (fun count ->
                waitingIssuer r |> Option.forall (fun issuer -> issuer.Event.Ordinal >= count))
            |> Option.map (fun count ->
                {
                    Held = nil
                    IsGuess = false
                    Follows = count
                })

    let awaited (cursor: Cursor) : Receipt option =
        receiptsOf cursor |> List.tryFind (resolve cursor >> Option.isNone)

    /// Why the message that the node awaits will never come.
    let unpaired (cursor: Cursor) : Diagnostic option =
        let r = (awaited cursor).Value

        match r.Arrival |> Option.map (precedes cursor r) with
        | Some(Error why) -> Some why
        | _ -> None

    /// Whether a send that is already logged could have transmitted the awaited statement, in another run of its issuer.
    let mayBeSent (r: Receipt) : bool =
        r.Arrival.IsNone
        && not (deliveries.Addressees r).IsEmpty
        && deliveries.IsOpen(r.Received, None)

    /// Follows the waits to a node whose issuer has nothing more to send, or round a cycle. A cycle refutes the logs only if each of its
    /// waits is certain, so an uncertain one is blamed first.
    let rec blamed (visited: Cursor list) (cursor: Cursor) : Cursor =
        match waitingIssuer (awaited cursor).Value with
        | None -> cursor
        | Some issuer when not (List.contains issuer visited) -> blamed (cursor :: visited) issuer
        | Some issuer ->
            cursor :: List.takeWhile ((<>) issuer) visited @ [ issuer ]
            |> List.tryFind (fun waiting -> mayBeSent (awaited waiting).Value)
            |> Option.defaultValue cursor

    /// Why a receipt is stuck when every node waits.
    let deadlock (cursor: Cursor) : Stop =
        let r = (awaited cursor).Value
        let receipt = $"{cursor.Node.Text} receives {show r.Received} from {r.From.Text}"

        match waitingIssuer r, (if r.Arrival.IsSome then [] else deliveries.Addressees r) with
        | _ when mayBeSent r ->
            let message =
                $"{receipt}, which has not sent it that in the run that was tried, although the program may choose other verifiers or auditors"

            {
                Diagnostic =
                    Diagnostic.warning "MOM4107" (spanOf cursor.Event.Entry.Line) message
                    |> Diagnostic.withMend "Log each send with its 'auditors', and all its receivers in 'to'."
                Partial = None
            }
        | _, (_ :: _ as addressees) when not (List.contains cursor.Node addressees) ->
            refused
                cursor
                $"{receipt}, which has sent that only to {show (set addressees)}"
                "Log each send, with all its receivers in 'to'."
        | _, _ :: _ ->
            refused
                cursor
                $"{receipt}, which has sent that with other verifiers or auditors"
                "Correct 'auditors' and 'audited', or leave them out."
        | Some issuer, [] ->
            let line = issuer.Event.Entry.Line

            refused
                cursor
                $"{receipt}, which has not sent that by line {line.Number} of {line.Source.Path}, where it waits for a send that comes later still"
                "Log each send before the message leaves. An event's receipts come before its sends."
        | None, [] ->
            refused
                cursor
                $"{receipt}, whose log has no such send"
                "Log each send before the message leaves, and flush the log. For a Byzantine node, list it under 'byzantine' in a header."

    /// Prefers the least line number, which follows the order of a shared file and takes turns among separate ones.
    let next () : Result<Cursor, Stop> option =
        let unfinished =
            cursors
            |> Array.filter (_.IsFinished >> not)
            |> Array.sortBy _.Event.Entry.Line.Number

        match unfinished |> Array.tryFind (awaited >> Option.isNone) with
        | Some cursor -> Some(Ok cursor)
        | None ->
            match Array.tryPick unpaired unfinished with
            | Some why -> Some(Error { Diagnostic = why; Partial = None })
            | None -> Array.tryHead unfinished |> Option.map (blamed [] >> deadlock >> Error)

    let deliver (cursor: Cursor) (input: Input) : Value =
        match input with
        | Input.Receive r when r.From <> cursor.Node ->
            let delivery = (resolve cursor r).Value

            received.Add(struct (cursor.Node, r.From, r.Received)) |> ignore

            for issuer in cursors do
                if issuer.Node = r.From then
                    causes.Add(struct (order.Count, issuer.Search.Machine.Index, delivery.Follows))

            if not (contains logged r.From || isByzantine prepared.Initial r.From) then
                trusted.Add r.From |> ignore

            if delivery.IsGuess then
                cursor.Search.Machine.Doubt <-
                    Some
                        $"the program may publish {r.Received.Text} with different verifiers or auditors; log 'auditors' and 'audited' with its receipts"

            delivery.Held
        | Input.Receive r when r.Arrival.IsSome && prepared.Faults.Duplicates ->
            cursor.Search.Machine.Doubt <-
                Some $"the search duplicates no message that {cursor.Node.Text} sends to itself, although the MODEL may"

            nil
        | _ -> nil

    let unexplained (cursor: Cursor) (delivered: Value[]) (stuck: Stuck) : Stop =
        let machine = cursor.Search.Machine
        let diagnosis = Nearest.diagnose machine cursor.Event delivered stuck.Nearest
        let span = spanOf cursor.Event.Entry.Line

        {
            Diagnostic =
                match stuck.Doubt with
                | None -> Diagnostic.error "MOM4102" span $"{diagnosis.Claim}, which the program does not allow here"
                | Some doubt ->
                    Diagnostic.warning "MOM4107" span $"{diagnosis.Claim}, and no run that was tried explains this"
                    |> Diagnostic.withConsequence doubt
                |> Diagnostic.withRelated diagnosis.Reason.Span diagnosis.Reason.Message
            Partial = Some(machine.Index, stuck.Nearest.Candidate)
        }

    /// The stateful EXTERNs that the logs leave out. A call of one makes a node's history unknown.
    let unlogged: string list =
        [
            for e in world.Program.Externs do
                if e.Kind.IsStateful && not (prepared.Answered.Contains e.Name) then
                    e.Name
        ]

    let diverged (cursor: Cursor) (d: Determinism.Divergence) : Stop option =
        let struct (name, given, result) = d.Call

        let message =
            $"at {cursor.Node.Text}, {ValueText.call world.Program name given} returns {show result}, but it has returned {show d.Earlier} after the same stateful calls"

        let stop (diagnostic: Diagnostic) : Stop option =
            Some
                {
                    Diagnostic = diagnostic |> Diagnostic.withRelated (spanOf d.EarlierLine) "the other result"
                    Partial = None
                }

        let wasCalled (other: Cursor) : bool =
            List.exists other.Search.Machine.FreeExterns.Contains unlogged

        match unlogged with
        | [] ->
            (refused
                cursor
                message
                "An EXTERN must be deterministic, and starts afresh at a restart. Take a clock or a random value from an INPUT.")
                .Diagnostic
            |> stop
        | _ when Array.exists wasCalled cursors -> None
        | other :: _ ->
            Diagnostic.warning "MOM4107" (spanOf cursor.Event.Entry.Line) message
            |> Diagnostic.withConsequence $"only a call of {other}, which the logs lack, could explain that"
            |> Diagnostic.withMend
                $"Log each call of {other} under 'answers'. If there is none, make {name} deterministic."
            |> stop

    let mayRestart (cursor: Cursor) : bool =
        let after = cursor.Search.Machine.AfterRestart(prepared.Initial, restarted)
        restarted <- defaultArg after restarted
        after.IsSome

    let explain (cursor: Cursor) : Stop option =
        let entry = cursor.Event.Entry
        let delivered = Array.map (deliver cursor) entry.Inputs

        let invented =
            entry.Forwards
            |> Array.tryFind (fun (issuer, record) -> not (received.Contains(struct (cursor.Node, issuer, record))))

        if invented.IsSome then
            let issuer, record = invented.Value

            Some(
                refused
                    cursor
                    $"{cursor.Node.Text} forwards {show record} of {issuer.Text}, which it has not received"
                    "Log each receipt. Leave out 'from' in a send of the node's own statement."
            )
        elif Array.contains Input.Restart entry.Inputs && not (mayRestart cursor) then
            let role = cursor.Search.Machine.Instance.Plan.Node.Role

            Some(
                refused
                    cursor
                    $"{cursor.Node.Text} restarts, which FAULTS does not allow"
                    $"Let the role {role} RESTART in FAULTS, or raise its AT MOST. A log cannot state a restart with AMNESIA."
            )
        else
            match
                cursor.Search.Explain(cursor.Event, delivered, fun send -> deliveries.IsOpen(send.Sent, send.Audience))
            with
            | Error stuck -> Some(unexplained cursor delivered stuck)
            | Ok statements ->
                Array.iter2
                    (fun (send: Send) all ->
                        if send.Departure.IsNone then
                            deliveries.Add(cursor.Node, cursor.Event.Ordinal, send, all))
                    entry.Sends
                    statements

                hasChecked <-
                    hasChecked
                    || entry.Named.IsSome
                    || entry.Sends.Length + entry.Outputs.Length + entry.State.Length > 0

                order.Add cursor.Search.Machine.Index
                progress order.Count ""
                let stop = histories.Take(cursor.Node, entry) |> Option.bind (diverged cursor)
                cursor.Advance()
                stop

    /// Reorders the events, once all are explained, so that each message reaches its receipt.
    let arrange () : Stop option =
        let firings: Lazy<IDictionary<Ticket, int>> =
            lazy
                (dict
                    [
                        for cursor in cursors do
                            for step in cursor.Search.Found.Run do
                                match step.Cause with
                                | Cause.Firing f -> yield! [ for ticket in f.Departures -> ticket, step.Explains ]
                                | Cause.Input _ -> ()
                    ])

        match
            LinkOrder.find
                world.Instances.Length
                { Order = order; Causes = causes }
                (fun ticket -> firings.Value[ticket])
                channels
        with
        | Ok found ->
            order <- found.Order
            causes <- found.Causes
            None
        | Error(c, i) ->
            Some
                {
                    Diagnostic =
                        Diagnostic.warning
                            "MOM4107"
                            (spanOf c.Receipts[i].Moment.At)
                            $"{Channels.describe show c i}, and no order of the events that was tried delivers all messages"
                        |> Diagnostic.withConsequence
                            "a restart loses all that is on its way to the node, and nothing that is sent later"
                        |> Diagnostic.withMend
                            "Check that no message outlives a restart of its receiver. Log each restart and each step as an event of its own."
                    Partial = None
                }

    /// The node of each event that is explained, in the merged order.
    member _.Order: IReadOnlyList<int> = order

    /// For each receipt from a logged node, in order: its event's position in `Order`, the issuer, and how many of its events it follows.
    /// A restart and the sends of messages to its node have such causes too.
    member _.Causes: IReadOnlyList<struct (int * int * int)> = causes

    /// The honest principals without a log, whose statements some node has received.
    member _.Trusted: string list = [ for p in trusted -> p.Text ]

    member _.Searches: NodeSearch list = [ for cursor in cursors -> cursor.Search ]

    /// Whether some event has said what a node did, and not only what happened to it.
    member _.HasChecked: bool = hasChecked

    /// Explains all events, or says where that fails. `reached` takes each event's line before it is tried.
    member this.Run(reached: Line -> unit) : Stop option =
        match next () with
        | None -> arrange ()
        | Some(Error stop) -> Some stop
        | Some(Ok cursor) ->
            reached cursor.Event.Entry.Line

            match explain cursor with
            | None -> this.Run reached
            | stop -> stop
