/// The events of one node, decoded by the program's types.
module internal Mommie.Checking.Logs.Events

open System.Collections.Generic
open System.Text.Json
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Runs
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.Observables

/// The place of a message among the sends or the receipts that a log has on one channel, from 0.
[<Struct>]
type Ticket = { Channel: Value; Index: int }

let queueOf (world: World) (issuer: Value) (verifier: Value) (message: Value) : LinkQueue option =
    world.LinkQueues
    |> Array.tryFind (fun q ->
        Value.Same(q.From, issuer)
        && Value.Same(q.To, verifier)
        && List.contains message.Text q.Link.Carries)

/// A channel has the messages whose order counts: those of one ordered queue, or else the copies of one message. None for a statement.
let channelOf (world: World) (issuer: Value) (verifier: Value) (message: Value) : Value option =
    Links.tryFind world.Program message.Text
    |> Option.map (fun link ->
        if link.IsOrdered && (queueOf world issuer verifier message).IsSome then
            tuple [| issuer; verifier; ofString (Links.name link) |]
        else
            tuple [| issuer; verifier; message |])

type Receipt =
    {
        From: Value
        Received: Value
        Auditors: Value option
        /// whether the node is only an auditor, if the log says
        IsAudited: bool option
        /// None unless it is a message
        Arrival: Ticket option
    }

/// What happens to a node from outside.
[<RequireQualifiedAccess>]
type Input =
    | Restart
    | Receive of Receipt
    | Call of input: string * arguments: Value
    | Drop of input: string

/// A record that the node sent to one principal.
type Send =
    {
        To: Value
        Sent: Value
        Audience: Value option
        /// None unless it is a message
        Departure: Ticket option
    }

/// An EXTERN, its arguments and its result.
type Answer = (struct (string * Value[] * Value))

/// Stateful calls and RESTORES change the application, so each must happen once and in order, like an output. They count as one more OUTPUT with this
/// name, which no program can have. Its arguments are the EXTERN's name, arguments and result.
let application: string = " application"

let asOutput (name: string) (given: Value[]) (result: Value) : string * Value =
    application, tuple [| ofString name; tuple given; result |]

let kindOf (world: World) (name: string) : Mommie.Core.Syntax.Tree.ExternKind option =
    world.Program.TryFindExtern name |> Option.map _.Kind

let changesApplication (kind: Mommie.Core.Syntax.Tree.ExternKind) : bool = kind.IsStateful || kind.IsRestores

/// A node's events from one that has a receipt, call or restart up to the next such. What a firing sends or emits must be logged in its own segment. That
/// rule is what keeps the search finite for transitions that could fire forever, such as an election timeout.
///
/// In a concurrent log only a restart begins a segment, and each event has its own view of that: see `overlapping`.
[<NoEquality; NoComparison>]
type Segment =
    {
        /// its position among the node's segments
        Number: int
        /// the inputs with which it begins
        Opening: Input[]
        /// by record: to whom it is sent
        Receivers: Dictionary<Value, Value>
        /// the messages that it sends
        Messages: Dictionary<Ticket, Value>
        NamesTransition: bool
        /// by OUTPUT, the arguments in order; and under `application`, the stateful calls
        Emissions: Map<string, Value[]>
        /// the results of READS EXTERNs, each with the number of the segment's stateful calls before it
        Reads: (int * Answer)[]
        /// by variable or FUNCTION: the values that it logs
        Logged: Map<string, Value list>
        /// the line that begins the next segment
        Next: Line option
        /// whether a restart or the end of the log follows, so that the node may have stopped within a firing
        IsAbrupt: bool
        /// None unless the log is concurrent
        Overlap: Overlap option
    }

/// What one event of a concurrent log sees of the log around it.
and [<NoEquality; NoComparison>] Overlap =
    {
        /// the event's state
        Observed: (Observable * Value) list
        /// the sends of so many events, from this one on
        Ahead: int -> Send seq
        /// those of their records that a search is trying to publish
        Pending: Value list
    }

/// What one line says.
[<NoEquality; NoComparison>]
type Entry =
    {
        Line: Line
        Inputs: Input[]
        /// the transition, or INIT, with the bindings that are given
        Named: (string * (string * Value) list) option
        /// the results of READS EXTERNs, each with the number of the line's stateful calls before it
        Results: (int * Answer)[]
        Sends: Send[]
        /// the issuers and records of the statements that it passes on
        Forwards: (Value * Value)[]
        /// the outputs, and the stateful calls under the name `application`
        Outputs: (string * Value)[]
        State: (Observable * Value) list
    }

/// An entry in its log.
[<NoEquality; NoComparison>]
type Event =
    {
        /// its position among the node's events, from 0
        Ordinal: int
        Entry: Entry
        Segment: Segment
        /// the segment in which the node is before the event's inputs
        Before: Segment
        /// by OUTPUT, how many the segment has logged up to here
        Emitted: Map<string, int>
        /// whether the previous event names no transition, so that its firings may still be due
        FollowsUnnamed: bool
    }

let private pick (owner: string) (kind: string) (nameOf: 'a -> string) (all: 'a list) (e: JsonElement) : 'a =
    let name = text e

    all
    |> List.tryFind (nameOf >> (=) name)
    |> Option.defaultWith (fun () -> unknown owner kind (List.map nameOf all) name)

/// The parameters and the result of an EXTERN, or of `DIGEST<T>`, under which name a log has its hashes.
let answerTypes (world: World) (name: string) : (Binder list * Types.Type option) option =
    match TracedHashes.hashedType world.Program name with
    | Some t -> Some([ Build.namedAt world.Model.Span "of" t ], Some(Types.TDigest t))
    | None ->
        world.Program.TryFindExtern name
        |> Option.map (fun declared -> declared.Parameters, declared.Result)

/// The names that `bindings` may give.
let triggerBinders (t: Transition) : Binder list =
    List.collect snd (Option.toList t.On)
    @ (List.collect patternBinders t.When |> List.filter (isHiddenIssuer >> not))
    @ [ for g in t.Picks -> g.Binder ]

/// An entry of `answers`.
let answer (world: World) (e: JsonElement) : Answer =
    let name = field "call" text e

    let parameters, result =
        answerTypes world name
        |> Option.defaultWith (fun () ->
            field "call" (fun _ -> unknown "the program" "EXTERN" [ for x in world.Program.Externs -> x.Name ] name) e)

    let given = arguments world "arguments" name "parameter" parameters e

    match result, e.TryGetProperty "value" with
    | None, _ -> struct (name, given, nil)
    | Some t, (true, v) -> struct (name, given, within (fun () -> ".value") (fun () -> value world t v))
    | Some _, _ -> malformed "the field 'value' is missing"

let many (name: string) (read: JsonElement -> 'a) (e: JsonElement) : 'a[] =
    let item (inner: JsonElement) : 'a =
        let result = read inner

        for p in inner.EnumerateObject() do
            if p.Name <> "node" && List.contains p.Name OtherLines.eventFields then
                malformed $"'{p.Name}' is a field of the event, and does not belong inside '{name}'"

        result

    tryField name (oneOrMany item) e |> Option.defaultValue [||]

[<Sealed>]
type private Decoder(started: Start.Started, instance: Instance) =
    let world: World = started.World
    let node: Node = instance.Plan.Node
    let owner: string = $"NODE {node.Role}"
    let records: Record list = world.Program.Records |> List.filter _.Origin.IsDeclared
    let observables: Observable list = Observables.ofInstance started instance
    let principalOf: JsonElement -> Value = text >> principal world

    let recordOf (e: JsonElement) : Value =
        let declared =
            field "record" (pick "the program" "RECORD" (fun (r: Record) -> r.Name) records) e

        record declared.Name (arguments world "value" declared.Name "field" declared.Fields e)

    let auditors: JsonElement -> Value option =
        tryField "auditors" (oneOrMany (fun a -> if text a = "ANYONE" then anyone else principalOf a) >> set)

    let requireDirect (record: Value) (isIndirect: bool) (audience: Value option) : unit =
        if
            Links.isLinked world.Program record.Text
            && (isIndirect || audience |> Option.exists ((<>) emptySet))
        then
            malformed $"{record.Text} is carried by a LINK, so it has no auditors and is not forwarded"

    let receipt (e: JsonElement) : Input =
        if
            tryField "to" (oneOrMany principalOf) e
            |> Option.exists (Array.contains instance.Principal >> not)
        then
            malformed $"'to' does not include {instance.Principal.Text}, the node that received this"

        let r =
            {
                From = field "from" principalOf e
                Received = recordOf e
                Auditors = auditors e
                IsAudited = tryField "audited" truth e
                Arrival = None
            }

        requireDirect r.Received (r.IsAudited = Some true) r.Auditors
        Input.Receive r

    /// The node's own sends, or else what it forwards. That is no step of the program.
    let sends (e: JsonElement) : Send[] * (Value * Value)[] =
        let sent, audience, targets =
            recordOf e, auditors e, field "to" (oneOrMany principalOf) e

        match tryField "from" principalOf e with
        | Some issuer when issuer <> instance.Principal ->
            requireDirect sent true audience
            [||], [| issuer, sent |]
        | _ ->
            requireDirect sent false audience

            [|
                for target in targets ->
                    {
                        To = target
                        Sent = sent
                        Audience = audience
                        Departure = None
                    }
            |],
            [||]

    let port (kind: string) (ports: Port list) : JsonElement -> Port =
        field "name" (pick owner kind (fun (p: Port) -> p.Name) ports)

    let call (kind: string) (ports: Port list) (e: JsonElement) : string * Value =
        let p = port kind ports e
        p.Name, tuple (arguments world "arguments" p.Name "parameter" p.Parameters e)

    let binders: (string * Binder list) list =
        [
            if node.Init.IsSome then
                "INIT", []
            for t in node.Transitions do
                t.Name, triggerBinders t
        ]

    let firing (e: JsonElement) : (string * (string * Value) list) option =
        let binding (name: string, bound: Binder list) (key: string) (v: JsonElement) : string * Value =
            match bound |> List.tryFind (fun b -> b.Name = key) with
            | Some b -> key, value world b.Type v
            | None -> unknown $"the trigger of {name}" "name" (bound |> List.map _.Name) key

        match
            tryField
                "transition"
                (fun t ->
                    if text t = "" then
                        None
                    else
                        Some(pick owner "transition" fst binders t))
                e
        with
        | Some(Some t) -> Some(fst t, tryField "bindings" (properties (binding t)) e |> Option.defaultValue [])
        | _ when (tryField "bindings" ignore e).IsSome -> malformed "'bindings' needs the field 'transition'"
        | _ -> None

    /// A sequence or map that is written as a change of the previous one, whose elements or entries count in ascending order.
    let edited (t: Types.Type) (previous: Value option) (e: JsonElement) : Value =
        let before = previous |> Option.fold (fun _ v -> v.Items) [||]
        let width = if t.IsTMap then 2 else 1
        let kept = int64 width * (field "$keep" (value world Types.TInt) e).Number

        if kept < 0L || kept > before.LongLength then
            malformed $"'$keep' must be between 0 and {before.Length / width}, the size in the node's previous state"

        match tryField "$append" (value world t) e with
        | None when previous.IsSome && kept = before.LongLength -> previous.Value
        | added ->
            let items =
                Array.append before[.. int kept - 1] (added |> Option.fold (fun _ v -> v.Items) [||])

            if t.IsTMap then
                map (items |> Seq.chunkBySize 2 |> Seq.map (fun pair -> pair[0], pair[1]))
            else
                ofSeq items

    let observed (latest: Dictionary<string, Value>) (name: string) (e: JsonElement) : Observable * Value =
        match observables |> List.tryFind (fun o -> o.Name = name) with
        | Some o ->
            latest[name] <-
                if
                    (o.Type.IsTSeq || o.Type.IsTMap)
                    && isKind JsonValueKind.Object e
                    && fst (e.TryGetProperty "$keep")
                then
                    edited o.Type (if latest.ContainsKey name then Some latest[name] else None) e
                else
                    value world o.Type e

            o, latest[name]
        | None ->
            Observables.obstacle node name |> Option.iter malformed
            unknown owner "variable" [ for o in observables -> o.Name ] name

    let isKind (test: Mommie.Core.Syntax.Tree.ExternKind -> bool) (struct (name, _, _): Answer) : bool =
        kindOf world name |> Option.exists test

    /// `latest` has the values in the node's earlier states, and takes those of this line.
    member _.Entry (latest: Dictionary<string, Value>) (line: Line) : Entry =
        let decode (e: JsonElement) : Entry =
            let answers, sent = many "answers" (answer world) e, many "sent" sends e

            {
                Line = line
                Inputs =
                    [|
                        if tryField "restart" truth e = Some true then
                            Input.Restart
                        yield! many "received" receipt e
                        yield! many "called" (call "INPUT" node.Inputs >> Input.Call) e
                        yield! many "dropped" (fun d -> Input.Drop (port "INPUT" node.Inputs d).Name) e
                    |]
                Named = firing e
                Results =
                    answers
                    |> Array.mapFold
                        (fun before given ->
                            (before, given), before + (if isKind changesApplication given then 1 else 0))
                        0
                    |> fst
                    |> Array.filter (snd >> isKind _.IsReads)
                Sends = Array.collect fst sent
                Forwards = Array.collect snd sent
                Outputs =
                    [|
                        for struct (name, given, result) in answers do
                            if kindOf world name |> Option.exists changesApplication then
                                asOutput name given result
                        yield! many "outputs" (call "OUTPUT" node.Outputs) e
                    |]
                State = tryField "state" (properties (observed latest)) e |> Option.defaultValue []
            }

        read decode line

/// A function that gives the messages of a node's entries their tickets. It must see each entry once, in order.
let private ticketing (world: World) (node: Value) : Entry -> Entry =
    let sends, receipts = Dictionary<Value, int>(), Dictionary<Value, int>()

    let next (counts: Dictionary<Value, int>) (channel: Value) : Ticket =
        let index = counts.GetValueOrDefault(channel, 0)
        counts[channel] <- index + 1
        { Channel = channel; Index = index }

    let arriving (input: Input) : Input =
        match input with
        | Input.Receive r ->
            Input.Receive
                { r with
                    Arrival = channelOf world r.From node r.Received |> Option.map (next receipts)
                }
        | _ -> input

    let departing (send: Send) : Send =
        { send with
            Departure = channelOf world node send.To send.Sent |> Option.map (next sends)
        }

    if world.Program.Links.IsEmpty then
        id
    else
        fun entry ->
            { entry with
                Inputs = Array.map arriving entry.Inputs
                Sends = Array.map departing entry.Sends
            }

let private counted (emitted: Map<string, int>) (entry: Entry) : Map<string, int> =
    entry.Outputs
    |> Array.fold (fun counts (name, _) -> counts.Add(name, defaultArg (counts.TryFind name) 0 + 1)) emitted

let private segmentOf (number: int) (entries: List<Entry>) (next: Entry option) : Segment =
    let receivers = Dictionary<Value, Value>()
    let messages = Dictionary<Ticket, Value>()

    for send in entries |> Seq.collect _.Sends do
        send.Departure |> Option.iter (fun ticket -> messages[ticket] <- send.Sent)

        receivers[send.Sent] <-
            add
                (if receivers.ContainsKey send.Sent then
                     receivers[send.Sent]
                 else
                     emptySet)
                send.To

    {
        Number = number
        Overlap = None
        Opening = if entries.Count = 0 then [||] else entries[0].Inputs
        Receivers = receivers
        Messages = messages
        NamesTransition = entries |> Seq.exists _.Named.IsSome
        Emissions =
            entries
            |> Seq.collect _.Outputs
            |> Seq.fold
                (fun all (name, given) -> Map.change name (fun earlier -> Some(given :: defaultArg earlier [])) all)
                Map.empty
            |> Map.map (fun _ -> List.rev >> Array.ofList)
        Reads =
            entries
            |> Seq.mapFold
                (fun before entry ->
                    [ for own, result in entry.Results -> before + own, result ],
                    before + (entry.Outputs |> Array.filter (fst >> (=) application)).Length)
                0
            |> fst
            |> Seq.concat
            |> Array.ofSeq
        Logged =
            entries
            |> Seq.collect _.State
            |> Seq.fold
                (fun all (o, v) -> Map.change o.Name (fun earlier -> Some(v :: defaultArg earlier [])) all)
                Map.empty
        Next = next |> Option.map _.Line
        IsAbrupt = next |> Option.forall (fun entry -> entry.Inputs[0].IsRestart)
    }

/// The events of a concurrent log. A firing's sends may be anywhere in it, and its outputs anywhere before the next restart.
let private overlapping (entries: Entry[]) : Event[] =
    let whole = segmentOf 0 (List entries) None
    let lives = List [ List<Entry>() ]

    for entry in entries do
        if Array.contains Input.Restart entry.Inputs then
            lives.Add(List())

        lives[lives.Count - 1].Add entry

    let segments =
        [|
            for number, life in Seq.indexed lives ->
                { segmentOf number life None with
                    Receivers = whole.Receivers
                    Messages = whole.Messages
                    IsAbrupt = false
                }
        |]

    // The opening only guides the search and the diagnosis. A send most likely answers its receiver's latest statement.
    let latestFrom = Dictionary<Value, Input[]>()
    let events = List<Event>()

    // An event that leaves a variable out gets its previous and next values, as what a known deviation may have made of it.
    let update (known: Map<string, Value>) (entry: Entry) : Map<string, Value> =
        entry.State |> List.fold (fun all (o, v) -> all.Add(o.Name, v)) known

    let previous, following =
        Array.scan update Map.empty entries, Array.scanBack (fun entry known -> update known entry) entries Map.empty

    let loggedAround (ordinal: int) : Map<string, Value list> =
        following[ordinal]
        |> Map.fold
            (fun all name v -> Map.change name (fun known -> Some(v :: List.filter ((<>) v) (defaultArg known []))) all)
            (previous[ordinal + 1] |> Map.map (fun _ v -> [ v ]))

    for number, life in Seq.indexed lives do
        let mutable emitted: Map<string, int> = Map.empty
        let mutable latest: Input[] = [||]

        for entry in life do
            let ordinal = events.Count
            emitted <- counted emitted entry

            if entry.Inputs.Length > 0 then
                latest <- entry.Inputs

            for input in entry.Inputs do
                match input with
                | Input.Receive r -> latestFrom[r.From] <- entry.Inputs
                | _ -> ()

            let opening =
                match entry.Sends with
                | [||] -> latest
                | sends -> Array.distinct (Array.append latest (latestFrom.GetValueOrDefault(sends[0].To, [||])))

            let logged = loggedAround ordinal

            let seen (segment: Segment) : Segment =
                { segment with
                    Opening = opening
                    Logged = logged
                    Overlap =
                        Some
                            {
                                Observed = entry.State
                                Ahead =
                                    fun count ->
                                        System.ArraySegment(entries, ordinal, min count (entries.Length - ordinal))
                                        |> Seq.collect _.Sends
                                Pending = [ for send in entry.Sends -> send.Sent ]
                            }
                }

            let segment = seen segments[number]

            events.Add
                {
                    Ordinal = ordinal
                    Entry = entry
                    Segment = segment
                    Before =
                        if Array.contains Input.Restart entry.Inputs then
                            seen segments[number - 1]
                        else
                            segment
                    Emitted = emitted
                    FollowsUnnamed = ordinal > 0 && entries[ordinal - 1].Named.IsNone
                }

    events.ToArray()

/// Each enumeration reads the log again, one segment at a time. `decoding` gives a function that must see each line once, in order.
let private sequential (decoding: unit -> Line -> Entry) (lines: List<Line>) : Event seq =
    seq {
        let decode = decoding ()

        let mutable next = if lines.Count > 0 then Some(decode lines[0]) else None

        let mutable ordinal = 0
        let mutable followsUnnamed = false

        let mutable before =
            segmentOf 0 (List()) (next |> Option.filter (fun first -> first.Inputs.Length > 0))

        while next.IsSome do
            let entries = List<Entry>()

            while next.IsSome && (entries.Count = 0 || next.Value.Inputs |> Array.forall _.IsDrop) do
                entries.Add next.Value
                let following = ordinal + entries.Count

                next <-
                    if following < lines.Count then
                        Some(decode lines[following])
                    else
                        None

            let segment = segmentOf (before.Number + 1) entries next
            let mutable emitted: Map<string, int> = Map.empty

            for entry in entries do
                emitted <- counted emitted entry

                yield
                    {
                        Ordinal = ordinal
                        Entry = entry
                        Segment = segment
                        Before = before
                        Emitted = emitted
                        FollowsUnnamed = followsUnnamed
                    }

                ordinal <- ordinal + 1
                followsUnnamed <- entry.Named.IsNone
                before <- segment
    }

/// The events of a node.
let ofNode (started: Start.Started) (instance: Instance) (isConcurrent: bool) (lines: List<Line>) : Event seq =
    let decoder = Decoder(started, instance)

    let decoding () : Line -> Entry =
        decoder.Entry(Dictionary()) >> ticketing started.World instance.Principal

    if isConcurrent then
        overlapping (lines |> Seq.map (decoding ()) |> Array.ofSeq)
    else
        sequential decoding lines
