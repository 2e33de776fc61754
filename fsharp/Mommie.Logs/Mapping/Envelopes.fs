/// Finds the application's JSON in a line: behind a prefix of text, and inside the envelope of a logger or a container runtime.
module internal Mommie.Checking.Logs.Envelopes

open System
open System.Collections.Generic
open System.Text
open System.Text.Json
open System.Text.RegularExpressions
open Mommie.Checking.Logs.PlainValues

let private deepest: int = 200

let parse (json: string) : JsonElement =
    JsonElement.Parse(SpecialNumbers.inText json, JsonDocumentOptions(MaxDepth = deepest))

let private tryParse (json: string) : JsonElement option =
    try
        Some(parse json)
    with :? JsonException ->
        None

/// The object or array that a string spells, since many loggers can only write strings. Any other value is unchanged.
let unquoted (e: JsonElement) : JsonElement =
    if
        isKind JsonValueKind.String e
        && (text e).AsSpan().TrimStart().IndexOfAny('{', '[') = 0
    then
        defaultArg (tryParse (text e)) e
    else
        e

/// An object's field, also if it is null. Loggers repeat keys, which is harmless only if the values agree.
let fieldOf (name: string) (e: JsonElement) : JsonElement option =
    let mutable found: JsonElement option = None

    if isKind JsonValueKind.Object e then
        for p in e.EnumerateObject() do
            if p.NameEquals name then
                if found |> Option.exists (fun other -> other.GetRawText() <> p.Value.GetRawText()) then
                    malformed $"the key '{name}' occurs twice"

                found <- Some p.Value

    found

[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Content =
    /// the application's object, then its envelopes from the inside out; and the text before them
    | Objects of JsonElement list * prefix: string
    /// text without JSON, and its envelopes
    | Text of string * JsonElement list
    /// JSON that is cut off, invalid or followed by more; its envelopes, and the text before it
    | Broken of string * JsonElement list * prefix: string
    /// the start of a line that the next envelope continues
    | Continued

let private objectStart: Regex =
    Regex("""^\s*\{|\{\s*"[^"]*"\s*:""", RegexOptions.NonBacktracking)

/// The object with which the text begins, and the text after it.
let private firstObject (json: string) : (JsonElement * string) option =
    let bytes = Encoding.UTF8.GetBytes(SpecialNumbers.inText json)

    let mutable reader =
        Utf8JsonReader(ReadOnlySpan bytes, JsonReaderOptions(MaxDepth = deepest))

    try
        let found = JsonElement.ParseValue &reader
        let length = int reader.BytesConsumed
        Some(found, Encoding.UTF8.GetString(bytes, length, bytes.Length - length))
    with :? JsonException ->
        None

/// The objects in a text, if all are whole and there are only a few.
let wholeObjects (line: string) : JsonElement list option =
    let rec from (found: JsonElement list) (rest: string) : JsonElement list option =
        match objectStart.Match rest with
        | start when not start.Success -> Some found
        | _ when found.Length = 100 -> None
        | start ->
            firstObject (rest.Substring start.Index)
            |> Option.bind (fun (e, after) -> from (e :: found) after)

    from [] line

/// The object with which a damaged line ends, and the text before it.
let lastObject (line: string) : (string * JsonElement) option =
    seq { line.Length - 1 .. -1 .. max 1 (line.Length - 10_000) }
    |> Seq.filter (fun start -> line[start] = '{')
    |> Seq.tryPick (fun start -> tryParse line[start..] |> Option.map (fun e -> line[.. start - 1], e))

/// As Go prints a struct.
let private isWordsInBraces (line: string) : bool =
    not (line.Contains '"')
    && OtherLines.isText (ReadOnlyMemory(Encoding.UTF8.GetBytes line))

/// Docker divides a line into pieces of 16 KiB, and ends only the last with a line end. A shorter piece is never continued: some
/// collectors drop all line ends, and one damaged line would then swallow the rest of the log.
let private isFullPiece (piece: string) : bool =
    not (piece.EndsWith '\n') && Encoding.UTF8.GetByteCount piece >= 16_000

/// The columns that a Kubernetes node writes before a container's line. P marks a piece that the stream's next line continues.
let private criColumns: Regex =
    Regex(@"^[0-9]{4}-\S+ (?<stream>stdout|stderr) (?<tag>[PF]) ")

/// Opens the lines of one log, in order. `path` leads from a line to the application's part of it.
[<Sealed>]
type Opener(path: string list) =
    /// by stream: the pieces of a divided line so far
    let pending = Dictionary<string, StringBuilder>()

    /// the streams whose divided line has lost a character
    let damaged = HashSet<string>()

    let mutable isDamaged: bool = false

    /// `continues` says whether a further piece may follow. Unless that `isCertain`, only broken JSON begins a divided line.
    let joined
        (stream: string, piece: string)
        (continues: bool, isCertain: bool)
        (opened: string -> Content)
        : Content =
        match pending.TryGetValue stream with
        | true, start ->
            // Lines are cut at a byte, and each half of a character becomes U+FFFD.
            if piece.StartsWith '\uFFFD' then
                damaged.Add stream |> ignore

            start.Append piece |> ignore

            if continues && start.Length < LogFiles.longestLine then
                Content.Continued
            else
                pending.Remove stream |> ignore
                isDamaged <- damaged.Remove stream
                opened (start.ToString())
        | _ ->
            match
                (if continues && isCertain then
                     Content.Continued
                 else
                     opened piece)
            with
            | Content.Continued
            | Content.Broken _ when continues ->
                pending[stream] <- StringBuilder piece
                Content.Continued
            | content -> content

    let rec ofText (steps: string list) (outer: JsonElement list) (prefix: string) (line: string) : Content =
        match objectStart.Match line with
        | start when not start.Success || isWordsInBraces line -> Content.Text(prefix + line, outer)
        | start ->
            let json, before =
                line.Substring start.Index, prefix + line.Substring(0, start.Index)

            match firstObject json with
            | Some(found, after) when not (after.Contains '{') -> ofObject steps outer before found
            | _ -> Content.Broken(json, outer, before)

    and ofObject (steps: string list) (outer: JsonElement list) (prefix: string) (e: JsonElement) : Content =
        match List.tryHead steps |> Option.bind (fun step -> fieldOf step e) with
        | Some inner when isKind JsonValueKind.Object inner -> ofObject steps.Tail (e :: outer) prefix inner
        | Some inner when isKind JsonValueKind.String inner ->
            let opened (line: string) : Content =
                ofText steps.Tail (e :: outer) prefix (line.TrimEnd('\n', '\r'))

            match fieldOf "stream" e with
            | Some stream when outer.IsEmpty ->
                joined (stream.GetRawText(), text inner) (isFullPiece (text inner), false) opened
            | _ -> opened (text inner)
        // The journal writes null for a long message, and an array of bytes for one with control characters. Either may be an event.
        | Some inner ->
            malformed
                $"the envelope '{steps.Head}' is {abbreviated 40 (inner.GetRawText())}, not a string or an object; with journalctl, pass --all and log without colours, or use -o cat"
        | None -> Content.Objects(e :: outer, prefix)

    member _.Open(line: string) : Content =
        isDamaged <- false

        match criColumns.Match line with
        | columns when columns.Success ->
            joined
                (columns.Groups["stream"].Value, line.Substring columns.Length)
                (columns.Groups["tag"].Value = "P", true)
                (fun whole -> ofText path [] "" (columns.Value + whole))
        | _ -> ofText path [] "" line

    /// Whether the last line was joined from pieces, and a cut between them went through a character.
    member _.IsDamaged: bool = isDamaged

    /// Whether a divided line still lacks its end.
    member _.IsInsideLine: bool = pending.Count > 0
