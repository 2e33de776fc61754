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
    JsonElement.Parse(json, JsonDocumentOptions(MaxDepth = deepest))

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
    /// JSON that is cut off or invalid
    | Broken of string
    /// the start of a line that the next envelope continues
    | Continued

let private objectStart: Regex =
    Regex("""^\s*\{|\{\s*"[^"]*"\s*:""", RegexOptions.NonBacktracking)

/// The object with which the text begins, if only text without a further object follows it.
let private leadingObject (json: string) : JsonElement option =
    let bytes = Encoding.UTF8.GetBytes json

    let mutable reader =
        Utf8JsonReader(ReadOnlySpan bytes, JsonReaderOptions(MaxDepth = deepest))

    try
        let found = JsonElement.ParseValue &reader

        if Array.IndexOf(bytes, byte '{', int reader.BytesConsumed) < 0 then
            Some found
        else
            None
    with :? JsonException ->
        None

/// Docker divides a line into pieces of 16 KiB, and ends only the last with a line end. A shorter piece is never continued: some
/// collectors drop all line ends, and one damaged line would then swallow the rest of the log.
let private isFullPiece (piece: string) : bool =
    not (piece.EndsWith '\n') && Encoding.UTF8.GetByteCount piece >= 16_000

/// Opens the lines of one log, in order. `path` leads from a line to the application's part of it.
[<Sealed>]
type Opener(path: string list) =
    /// by stream: the pieces of a divided line so far
    let pending = Dictionary<string, StringBuilder>()

    let joined (stream: string) (piece: string) (opened: string -> Content) : Content =
        match pending.TryGetValue stream with
        | true, start when isFullPiece piece && start.Length < LogFiles.longestLine ->
            start.Append piece |> ignore
            Content.Continued
        | true, start ->
            pending.Remove stream |> ignore
            opened (start.ToString() + piece)
        | _ ->
            match opened piece with
            | Content.Broken _ when isFullPiece piece ->
                pending[stream] <- StringBuilder piece
                Content.Continued
            | content -> content

    let rec ofText (steps: string list) (outer: JsonElement list) (prefix: string) (line: string) : Content =
        match objectStart.Match line with
        | start when not start.Success -> Content.Text(prefix + line, outer)
        | start ->
            match leadingObject (line.Substring start.Index) with
            | Some found -> ofObject steps outer (prefix + line.Substring(0, start.Index)) found
            | None -> Content.Broken(line.Substring start.Index)

    and ofObject (steps: string list) (outer: JsonElement list) (prefix: string) (e: JsonElement) : Content =
        match List.tryHead steps |> Option.bind (fun step -> fieldOf step e) with
        | Some inner when isKind JsonValueKind.Object inner -> ofObject steps.Tail (e :: outer) prefix inner
        | Some inner when isKind JsonValueKind.String inner ->
            let opened (line: string) : Content =
                ofText steps.Tail (e :: outer) prefix (line.TrimEnd('\n', '\r'))

            match fieldOf "stream" e with
            | Some stream when outer.IsEmpty -> joined (stream.GetRawText()) (text inner) opened
            | _ -> opened (text inner)
        | _ -> Content.Objects(e :: outer, prefix)

    member _.Open(line: string) : Content = ofText path [] "" line

    /// Whether a divided line still lacks its end.
    member _.IsInsideLine: bool = pending.Count > 0
