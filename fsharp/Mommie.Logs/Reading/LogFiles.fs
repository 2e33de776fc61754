/// Indexes plain logs in one pass: their headers, and where each node's events are. Events are read again by offset when they are needed,
/// so no text stays in memory, and the lines of different nodes may be mixed in any way.
module Mommie.Checking.Logs.LogFiles

open System
open System.Collections.Generic
open System.IO
open System.Text.Json
open Mommie.Core.Text
open Mommie.Core.Semantics
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.OtherLines

/// A log in UTF-8, without a byte order mark. The stream must be seekable.
type Source =
    {
        Path: string
        Content: Stream
        /// The number of its log, if the user has listed that log's parts. They then come in order.
        Listed: int option
    }

[<Struct; NoComparison>]
type internal Line =
    {
        Source: Source
        Offset: int64
        Length: int
        Number: int
    }

/// What the headers of one run agree on.
type Header =
    {
        Program: string option
        Model: string option
        /// the text of a MODEL that the program lacks
        Setting: string option
        /// whether a node's handlers may overlap, so that it logs what they send at any later time
        IsConcurrent: bool
    }

let internal noHeader: Header =
    {
        Program = None
        Model = None
        Setting = None
        IsConcurrent = false
    }

/// The logs of one run.
[<NoEquality; NoComparison>]
type Index =
    internal
        {
            Agreed: Header
            /// the first header, or else the first line
            First: Line
            Byzantine: (string * Line) list
            /// for each node with a log: the line that first names it, and its events
            Nodes: (string * Line * List<Line>) list
            /// the lines that have `answers`, each with its node unless it is a header
            Answering: (Line * string option) list
            HasRestarts: bool
            Ignored: string list
            /// the number of the application's own lines
            Skipped: int
            /// the keys of those that are objects, each list with its first line; a header's `node` counts as one
            SkippedKeys: (string list * Line) list
            /// the paths of each rotated log's parts, in order
            Rotated: string list list
            Warnings: Diagnostic list
        }

    member this.Header: Header = this.Agreed

/// Ends a replay whose input cannot be used.
exception internal UnusableException of Diagnostic

let internal spanOf (line: Line) : Span =
    {
        File = line.Source.Path
        StartLine = line.Number
        StartColumn = 1
        EndLine = line.Number
        EndColumn = 1
    }

let internal unusable (code: string) (line: Line) (message: string) : 'a =
    raise (UnusableException(Diagnostic.error code (spanOf line) message))

/// No event comes near this size, and a file without line ends is refused before it fills the memory.
let internal longestLine: int = 64_000_000

let private options: JsonDocumentOptions = JsonDocumentOptions(MaxDepth = 1000)

let internal incomplete (line: Line) : Diagnostic =
    Diagnostic.warning "MOM4106" (spanOf line) "the log's last line is incomplete, and is ignored"

/// Runs `read`, and blames the line for JSON that it cannot use.
let internal decoding (line: Line) (read: unit -> 'a) : 'a =
    try
        read ()
    with
    | MalformedException("", message) -> unusable "MOM4101" line message
    | MalformedException(path, message) -> unusable "MOM4101" line $"in {path.TrimStart '.'}: {message}"
    | :? JsonException as e -> unusable "MOM4101" line $"""invalid JSON: {e.Message.Split(" LineNumber")[0]}"""
    // This is how `GetString` reports bytes that are not UTF-8, and half of a surrogate pair.
    | :? InvalidOperationException -> unusable "MOM4101" line "a string is not valid Unicode; write the log as UTF-8"

let private parse (line: Line) (bytes: ReadOnlyMemory<byte>) (read: JsonElement -> 'a) : 'a =
    decoding line (fun () ->
        use document = JsonDocument.Parse(SpecialNumbers.inBytes bytes, options)
        read document.RootElement)

/// Reads an indexed line again.
let internal read (decode: JsonElement -> 'a) (line: Line) : 'a =
    let bytes: byte[] = Array.zeroCreate line.Length
    line.Source.Content.Position <- line.Offset

    if line.Source.Content.ReadAtLeast(bytes, bytes.Length, false) < bytes.Length then
        unusable "MOM4101" line "the file became shorter while it was being read"

    parse line (ReadOnlyMemory bytes) decode

/// The lines that are not blank: each with its bytes, which the next one overwrites, and whether a line end follows it.
let internal lines (source: Source) : (Line * ReadOnlyMemory<byte> * bool) seq =
    seq {
        source.Content.Position <- 0L
        let mutable buffer: byte[] = Array.zeroCreate 65_536
        let mutable filled = source.Content.ReadAtLeast(buffer, buffer.Length, false)
        let mutable start = 0
        let mutable offset = 0L
        let mutable number = 1
        let mutable isLast = false

        while not isLast do
            let found = ReadOnlySpan(buffer, start, filled - start).IndexOfAny(10uy, 13uy)
            let length = if found < 0 then filled - start else found

            let line =
                {
                    Source = source
                    Offset = offset + int64 start
                    Length = length
                    Number = number
                }

            if length > longestLine then
                unusable
                    "MOM4101"
                    line
                    $"the line is longer than {longestLine / 1_000_000} MB; write one event per line"

            // The byte after a line end is needed too, to recognise CR LF.
            if filled = buffer.Length && start + length + 1 >= filled then
                let rest = filled - start

                let larger =
                    if start = 0 then
                        Array.zeroCreate (2 * buffer.Length)
                    else
                        buffer

                Buffer.BlockCopy(buffer, start, larger, 0, rest)
                buffer <- larger
                offset <- offset + int64 start
                start <- 0

                filled <-
                    rest
                    + source.Content.ReadAtLeast(Span(buffer, rest, buffer.Length - rest), buffer.Length - rest, false)
            else
                if ReadOnlySpan(buffer, start, length).IndexOfAnyExcept(32uy, 9uy) >= 0 then
                    yield line, ReadOnlyMemory(buffer, start, length), found >= 0

                let stop = start + length
                isLast <- found < 0

                start <-
                    stop
                    + (if stop + 1 < filled && buffer[stop] = 13uy && buffer[stop + 1] = 10uy then
                           2
                       else
                           1)

                number <- number + 1
    }

let internal isHeader (e: JsonElement) : bool =
    e
    |> tryField "format" (fun f -> isKind JsonValueKind.String f && f.ValueEquals TraceFile.format)
        =
        Some true

let private saysPlain (e: JsonElement) : bool =
    isHeader e && tryField "plain" truth e = Some true

let internal headerOf (e: JsonElement) : Header =
    {
        Program = tryField "program" text e
        Model = tryField "model" text e
        Setting = tryField "setting" text e
        IsConcurrent = tryField "concurrent" truth e = Some true
    }

/// Whether the line is JSON that passes the test.
let private satisfies (test: JsonElement -> bool) (line: Line) (bytes: ReadOnlyMemory<byte>) : bool =
    try
        not (isText bytes) && parse line bytes test
    with UnusableException _ ->
        false

let private isRestart (e: JsonElement) : bool = tryField "restart" truth e = Some true

/// False if a trace's header comes first, true if a plain log's header or an event does, and None if the file has none of these.
let isPlain (source: Source) : bool option =
    let isOurs (e: JsonElement) : bool = isHeader e || mayBeEvent e

    try
        lines source
        |> Seq.tryFind (fun (line, bytes, _) -> satisfies isOurs line bytes)
        |> Option.map (fun (line, bytes, _) -> satisfies (fun e -> saysPlain e || not (isHeader e)) line bytes)
    with UnusableException _ ->
        None

/// The keys of the objects in an event's fields.
let private innerFields: Map<string, string list> =
    let statement, call =
        [ "node"; "from"; "to"; "record"; "value"; "auditors"; "audited" ], [ "node"; "name"; "arguments" ]

    Map
        [
            "received", statement
            "sent", statement
            "called", call
            "dropped", call
            "outputs", call
            "answers", [ "node"; "call"; "arguments"; "value" ]
        ]

let private headerFields: string list =
    [
        "format"
        "version"
        "plain"
        "program"
        "model"
        "setting"
        "node"
        "nodes"
        "byzantine"
        "answers"
        "concurrent"
    ]

/// Whether an unknown field of a header could be meant for this one, and is not rather the logger's own.
let private fitsHeader (meant: string) (p: JsonProperty) : bool =
    match meant, p.Value.ValueKind with
    | _ when p.Name = "module" || p.Name.EndsWith("id", StringComparison.OrdinalIgnoreCase) -> false
    | "concurrent", kind -> kind = JsonValueKind.True
    | "answers", kind -> kind = JsonValueKind.Object || kind = JsonValueKind.Array
    | ("nodes" | "byzantine" | "node"), JsonValueKind.Array -> true
    | _, kind -> kind = JsonValueKind.String

let internal isStartOfJson (bytes: ReadOnlyMemory<byte>) : bool =
    let mutable reader =
        Utf8JsonReader((SpecialNumbers.inBytes bytes).Span, false, JsonReaderState())

    try
        while reader.Read() do
            ()

        true
    with :? JsonException ->
        false

/// The object that a restarted process has appended to the line that it was writing when it was killed. `test` also gets that line.
let private appended
    (test: ReadOnlyMemory<byte> -> JsonElement -> bool)
    (line: Line)
    (bytes: ReadOnlyMemory<byte>)
    : (Line * ReadOnlyMemory<byte>) option =
    seq { bytes.Length - 1 .. -1 .. max 1 (bytes.Length - 10_000) }
    |> Seq.tryFind (fun start ->
        bytes.Span[start] = byte '{'
        && satisfies (test (bytes.Slice(0, start))) line (bytes.Slice start))
    |> Option.map (fun start ->
        { line with
            Offset = line.Offset + int64 start
            Length = line.Length - start
        },
        bytes.Slice start)

let private firstLine (source: Source) : Line =
    {
        Source = source
        Offset = 0L
        Length = 0
        Number = 1
    }

let private giveOrder: string = "give their order with --parts OLDEST,...,NEWEST"

[<Sealed>]
type private Indexer(needsHeader: bool) =
    let nodes = Dictionary<string, Line * List<Line>>()
    let byzantine = List<string * Line>()
    let answering = List<Line * string option>()
    let ignored = SortedSet<string>(StringComparer.Ordinal)
    let warnings = List<Diagnostic>()
    let skippedKeys = Dictionary<string list, Line>(HashIdentity.Structural)
    let rotated = List<string list>()
    let mutable first: (Header * Line) option = None
    let mutable hasRestarts: bool = false
    let mutable parts: Source list = []
    let mutable skipped: int = 0

    // Of the current log: whether it has had a header, the node of the events that name none, and a line that is not JSON, with whether it
    // only lacks its end.
    let mutable hasHeader: bool = false
    let mutable usualNode: string option = None
    let mutable torn: (Diagnostic * bool) option = None

    let refuseHidden: JsonElement -> unit =
        refuseHiddenEvent "log the event itself, or translate it with --map"

    /// Most inner keys are optional, so a misspelt one would silently weaken the check. Short keys resemble too many others.
    let ignoringInside (owner: string) (known: string list) (inner: JsonElement) : unit =
        if isKind JsonValueKind.Object inner then
            for p in inner.EnumerateObject() do
                if not (List.contains p.Name known || List.contains p.Name eventFields) then
                    ignored.Add $"{owner}.{p.Name}" |> ignore

                    if p.Name.Length > 3 then
                        let absent =
                            known
                            |> List.filter (fun key -> key <> "node" && (tryField key ignore inner).IsNone)

                        resembled absent p.Name |> Option.iter (misspelling $"'{owner}'" p.Name)

    let eventsOf (line: Line) (node: string) : List<Line> =
        match nodes.TryGetValue node with
        | true, (_, events) when events.Count = 0 || List.contains events[0].Source parts -> events
        | true, (_, events) ->
            Diagnostic.error
                "MOM4105"
                (spanOf line)
                $"the logs cannot be merged: both this one and {events[0].Source.Path} have events of {node}"
            |> Diagnostic.withMend $"Give the logs of one run. If these are parts of one log, {giveOrder}."
            |> UnusableException
            |> raise
        | _ ->
            nodes[node] <- line, List()
            snd nodes[node]

    let lacksHeader (line: Line) : unit =
        Diagnostic.error "MOM4101" (spanOf line) "expected a header with \"format\": \"mommie-trace\" first"
        |> Diagnostic.withMend
            $"Begin each log with a header, or name the run's MODEL with --model. If this is one of a log's parts, {giveOrder}."
        |> UnusableException
        |> raise

    let header (line: Line) (e: JsonElement) : unit =
        if not (saysPlain e) then
            unusable
                "MOM4105"
                line
                "the logs cannot be merged: this one does not begin with a header that has \"plain\": true"

        e
        |> field "version" (fun v ->
            if v.GetRawText() <> string TraceFile.version then
                expected (string TraceFile.version) v)

        for p in e.EnumerateObject() do
            if not (List.contains p.Name headerFields) then
                ignored.Add p.Name |> ignore

                resembled headerFields p.Name
                |> Option.filter (fun meant -> lacks e meant && fitsHeader meant p)
                |> Option.iter (misspelling "a header" p.Name)

        let given = headerOf e

        match first with
        | None -> first <- Some(given, line)
        | Some(agreed, _) when agreed = given -> ()
        | Some(_, other) ->
            unusable
                "MOM4105"
                line
                $"the logs cannot be merged: this header's program, model, setting or 'concurrent' differs from that of {other.Source.Path}"

        let names (name: string) : string[] =
            tryField name (oneOrMany text) e |> Option.defaultValue [||]

        byzantine.AddRange [ for name in names "byzantine" -> name, line ]
        let node = tryField "node" text e

        for name in [ yield! Option.toList node; yield! names "nodes" ] do
            nodes.TryAdd(name, (line, List())) |> ignore

        hasHeader <- true
        usualNode <- node

    /// Returns the event's node.
    let event (line: Line) (e: JsonElement) : string =
        let seen = HashSet<string>()

        if needsHeader && not hasHeader then
            lacksHeader line

        refuseMisspelt e

        for p in e.EnumerateObject() do
            let name = p.Name

            if List.contains name eventFields then
                if not (seen.Add name) then
                    malformed $"the key '{name}' occurs twice"

                match innerFields.TryFind name with
                | Some known when isKind JsonValueKind.Array p.Value ->
                    p.Value.EnumerateArray() |> Seq.iter (ignoringInside name known)
                | Some known -> ignoringInside name known p.Value
                | None -> ()
            else
                ignored.Add name |> ignore

        hasRestarts <- hasRestarts || isRestart e

        match tryField "node" text e |> Option.orElse usualNode with
        | Some name ->
            (eventsOf line name).Add line
            name
        | None -> malformed "the field 'node' is missing, here and in the header"

    /// A node that only the application's lines name is logged all the same, so its statements are not trusted.
    let isOthers (line: Line) (e: JsonElement) : bool =
        match e.TryGetProperty "node" with
        | _ when isHeader e -> false
        | false, _ when usualNode.IsNone -> not (mayBeEvent e)
        | _ when not (hasOnlyOtherFields e) -> false
        | _, node ->
            refuseMisspelt e

            if isKind JsonValueKind.String node then
                nodes.TryAdd(text node, (line, List())) |> ignore

            true

    let excuse (problem: Diagnostic) : unit =
        warnings.Add(
            Diagnostic.warning
                "MOM4106"
                problem.Span
                "this line was cut off before the process restarted, and is ignored"
        )

    let take (line: Line) (e: JsonElement) : unit =
        if isOthers line e then
            refuseHidden e

            skippedKeys.TryAdd(keysOf e @ [ for _ in Option.toList usualNode -> "node" ], line)
            |> ignore

            skipped <- skipped + 1
        else
            // A line that is not JSON is excused only by the start of the next process.
            for problem, isPrefix in Option.toList torn do
                if isHeader e || isPrefix && isRestart e then
                    excuse problem
                else
                    raise (UnusableException problem)

            torn <- None

            let owner =
                if isHeader e then
                    header line e
                    None
                else
                    Some(event line e)

            if (tryField "answers" ignore e).IsSome then
                answering.Add((line, owner))

    let isCut (bytes: ReadOnlyMemory<byte>) : bool =
        TraceFile.endsInsideLine (SpecialNumbers.inText (Text.Encoding.UTF8.GetString bytes.Span))

    /// A node may be killed while it writes.
    let takeJson (line: Line) (bytes: ReadOnlyMemory<byte>) (isWhole: bool) : unit =
        try
            parse line bytes (take line)
        with UnusableException problem when (hasHeader || not needsHeader) && isCut bytes ->
            torn |> Option.iter (fst >> UnusableException >> raise)

            // If the whole line only lacks its end, an object at that end may be a part of it.
            let isPrefix = isStartOfJson bytes

            let isStart (cut: ReadOnlyMemory<byte>) (e: JsonElement) : bool =
                saysPlain e || not isPrefix && isRestart e && isStartOfJson cut && isCut cut

            let isBanner (cut: ReadOnlyMemory<byte>) (e: JsonElement) : bool =
                refuseHidden e
                not (mayBeEvent e) && isStartOfJson cut && isCut cut

            match appended isStart line bytes with
            | _ when not isWhole -> warnings.Add(incomplete line)
            | Some(rest, start) ->
                excuse problem
                parse rest start (take rest)
            | None -> torn <- Some(problem, isPrefix || (appended isBanner line bytes).IsSome)

    /// A part that ends inside a line is followed at once by the start of a new process, or else by the rest of that line.
    let refuseDivided (cut: Line) (next: Line) (bytes: ReadOnlyMemory<byte>) : unit =
        if not (satisfies (fun e -> isHeader e || isRestart e) next bytes) then
            Diagnostic.error "MOM4101" (spanOf cut) $"this line is incomplete, and may continue in {next.Source.Path}"
            |> Diagnostic.withMend "Concatenate the log's parts in order, and give that file."
            |> UnusableException
            |> raise

    /// Takes the parts of one log, in order. Only the first needs a header.
    member _.Add(log: Source list, progress: Line -> unit) : unit =
        parts <- log

        if log.Length > 1 then
            rotated.Add(List.map _.Path log)

        hasHeader <- false
        usualNode <- None
        let mutable cut: Line option = None

        for line, bytes, isWhole in Seq.collect lines log do
            progress line
            cut |> Option.iter (fun last -> refuseDivided last line bytes)
            cut <- if not isWhole && isCut bytes then Some line else None

            if not (isText bytes) then
                takeJson line bytes isWhole
            else
                match textProblem bytes with
                | None -> skipped <- skipped + 1
                | Some _ when bytes.Span.Contains 0uy && hasHeader -> takeJson line bytes isWhole
                | Some problem -> unusable "MOM4101" line problem

        torn |> Option.iter (fst >> UnusableException >> raise)

        if needsHeader && not hasHeader then
            if Seq.isEmpty (Seq.collect lines log) then
                unusable "MOM4101" (firstLine log.Head) "the file is empty; a log begins with a header"
            else
                lacksHeader (firstLine log.Head)

    member _.Index(start: Line) : Index =
        {
            Agreed = first |> Option.fold (fun _ -> fst) noHeader
            First = first |> Option.fold (fun _ -> snd) start
            Byzantine = List.ofSeq byzantine
            Nodes = [ for KeyValue(name, (line, events)) in nodes -> name, line, events ]
            Answering = List.ofSeq answering
            HasRestarts = hasRestarts
            Ignored = List.ofSeq ignored
            Skipped = skipped
            SkippedKeys = [ for KeyValue(keys, line) in skippedKeys -> keys, line ]
            Rotated = List.ofSeq rotated
            Warnings = List.ofSeq warnings
        }

/// Events in the wrong order, or after a gap, would be judged as another run.
let private refuseFlaw (paths: string list) : unit =
    let refuse (path: string) (message: string) (fix: string) : unit =
        Diagnostic.error "MOM4105" { Span.none with File = path } message
        |> Diagnostic.withMend fix
        |> UnusableException
        |> raise

    match LogParts.flawIn paths with
    | None -> ()
    | Some(LogParts.Flaw.Gap(older, newer)) ->
        refuse newer $"a part of this log is missing, after {older}" "Give all the parts, or only those before the gap."
    | Some LogParts.Flaw.UnknownOrder ->
        refuse
            paths.Head
            $"the names do not tell whether this part of a log is older than {paths[1]}"
            $"List the parts, and {giveOrder}. A higher number is older with logrotate and logback, and newer with log4j."

/// The files by log, each log's parts from the oldest. Raises `UnusableException`.
let inOrder (sourceOf: 'file -> Source) (files: 'file list) : 'file list list =
    let listed, named = files |> List.partition (sourceOf >> _.Listed.IsSome)
    let logs = LogParts.grouped (sourceOf >> _.Path) named
    List.iter (List.map (sourceOf >> _.Path) >> refuseFlaw) logs
    logs @ (listed |> List.groupBy (sourceOf >> _.Listed) |> List.map snd)

/// Indexes one log or more, and their rotated parts. `progress` takes a file's path and a line's number.
let index (needsHeader: bool) (progress: string -> int -> unit) (sources: Source list) : Result<Index, Diagnostic> =
    try
        let indexer = Indexer needsHeader

        for log in inOrder id sources do
            indexer.Add(log, fun line -> progress line.Source.Path line.Number)

        Ok(indexer.Index(firstLine sources.Head))
    with UnusableException d ->
        Error d
