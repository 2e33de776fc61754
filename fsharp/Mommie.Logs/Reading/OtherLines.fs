/// Tells the application's own lines and fields from events. Skipping an event would leave it unchecked, so whatever resembles one is an error.
module internal Mommie.Checking.Logs.OtherLines

open System
open System.Collections.Concurrent
open System.Text.Json
open System.Text.RegularExpressions
open Mommie.Checking.Logs.PlainValues

let eventFields: string list =
    [
        "node"
        "restart"
        "received"
        "called"
        "dropped"
        "transition"
        "bindings"
        "answers"
        "sent"
        "outputs"
        "state"
    ]

/// Other names for the fields of an event.
let private synonyms: Map<string, string> =
    Map
        [
            for meant, names in
                [
                    "received", [ "recv"; "receipts"; "used"; "delivered" ]
                    "called", [ "call"; "calls"; "input"; "inputs" ]
                    "sent", [ "sends"; "published" ]
                    "outputs", [ "emit"; "emitted" ]
                    "state", [ "changed"; "vars"; "variables" ]
                ] do
                for name in names -> name, meant
        ]

/// Those that loggers add, and that only happen to resemble one of ours.
let private harmless: Set<string> =
    set
        [
            "caller"
            "status"
            "stats"
            "date"
            "code"
            "mode"
            "note"
            "start"
            "event"
        ]

/// The one of the `known` fields for which an unknown name may be meant.
let resembled (known: string list) (name: string) : string option =
    if harmless.Contains name then
        None
    else
        synonyms.TryFind(name.ToLowerInvariant())
        |> Option.filter (fun meant -> List.contains meant known)
        |> Option.orElseWith (fun () -> Mommie.Core.Typing.Suggest.nearest known name)

let private resembledEventFields = ConcurrentDictionary<string, string option>()

/// Whether the value could be that of an event's field. `"stage": "init"` is no `state`, and `"sent": 512` no send.
let private fits (field: string) (e: JsonElement) : bool =
    match field, e.ValueKind with
    | ("node" | "transition"), kind -> kind = JsonValueKind.String
    | "restart", kind -> kind = JsonValueKind.True
    | _, JsonValueKind.String -> (text e).AsSpan().IndexOfAny('{', '[') = 0
    | _, kind -> kind = JsonValueKind.Object || kind = JsonValueKind.Array

let lacks (e: JsonElement) (name: string) : bool =
    let isThere, _ = e.TryGetProperty name
    not isThere

/// The field of an event that `e` lacks, and for which its unknown field `p` is probably meant.
let misspelt (e: JsonElement) (p: JsonProperty) : string option =
    if resembledEventFields.Count > 10_000 then
        resembledEventFields.Clear()

    resembledEventFields.GetOrAdd(p.Name, resembled eventFields)
    |> Option.filter (fun meant -> fits meant p.Value && lacks e meant)

let misspelling (owner: string) (name: string) (meant: string) : unit =
    malformed $"{owner} has no field '{name}'; did you mean '{meant}'?"

/// Raises `MalformedException` if a field of the object is probably meant for one of an event.
let refuseMisspelt (e: JsonElement) : unit =
    for p in e.EnumerateObject() do
        if not (List.contains p.Name eventFields) then
            misspelt e p |> Option.iter (misspelling "an event" p.Name)

/// Whether a field of the object says what a node did, or would if it were spelt correctly.
let mayBeEvent (e: JsonElement) : bool =
    e.EnumerateObject()
    |> Seq.exists (fun p ->
        if List.contains p.Name eventFields then
            p.Name <> "node" && fits p.Name p.Value
        else
            misspelt e p |> Option.exists ((<>) "node"))

/// Whether the object has fields of its own, and none of an event but `node`.
let hasOnlyOtherFields (e: JsonElement) : bool =
    let names =
        [
            for p in e.EnumerateObject() do
                if p.Name <> "node" then
                    p.Name
        ]

    not names.IsEmpty
    && names |> List.forall (fun name -> not (List.contains name eventFields))

/// A key of an event, or of an object in one, at any depth. It may be inside a string, or be flattened as in `"state.term"`.
let private partOfEvent: Regex =
    let quote = """(\\*["']|\\+u002[27])"""
    let start = """(^|["'.]|u002[27])"""
    let composite = "received|called|dropped|answers|sent|outputs|state"

    Regex(
        String.concat
            "|"
            [
                $@"{start}(?<key>{composite}|arguments){quote}\s*:\s*{quote}?[{{\[]"
                $@"{quote}(?<key>({composite})\.[\w.]+){quote}\s*:"
                $@"{start}(?<key>restart|transition|record){quote}\s*:"
                "mommie-trace"
            ],
        RegexOptions.NonBacktracking ||| RegexOptions.ExplicitCapture
    )

/// Where the line seems to have an event in it, if it does.
let private hiddenEvent (line: string) : string option =
    if partOfEvent.IsMatch line then
        match partOfEvent.Match(line).Groups["key"].Value with
        | "" -> Some "at 'mommie-trace'"
        | key -> Some $"at the key '{abbreviated 60 key}'"
    else
        None

/// Raises `MalformedException` unless an object that is no event can be skipped.
let refuseHiddenEvent (advice: string) (e: JsonElement) : unit =
    match hiddenEvent (Text.Encoding.UTF8.GetString(Runtime.InteropServices.JsonMarshal.GetRawUtf8Value e)) with
    | Some place -> malformed $"the line is not an event, but seems to have one in it, {place}; {advice}"
    | None -> ()

let keysOf (e: JsonElement) : string list =
    [ for p in e.EnumerateObject() -> p.Name ]

/// What a logger adds to every line.
let private stamps: Set<string> =
    set
        [
            "node"
            "time"
            "timestamp"
            "@timestamp"
            "ts"
            "level"
            "caller"
            "logger"
            "pid"
            "hostname"
        ]

/// Raises `MalformedException` if a line with these keys, which would be skipped, says nothing but the values of variables.
let refuseFlatState (variables: Set<string>) (keys: string list) : unit =
    match
        keys
        |> List.filter (fun key -> variables.Contains key || not (stamps.Contains key))
    with
    | first :: _ as own when List.forall variables.Contains own && not (List.forall stamps.Contains own) ->
        malformed
            $"the line is not an event, but '{first}' is a variable; put it inside \"state\", or give it a rule in a map's [state]"
    | _ -> ()

/// Whether the line is not meant as a JSON object. Words in braces, as Go prints a struct, have no key and so no part of an event.
let isText (bytes: ReadOnlyMemory<byte>) : bool =
    let first = bytes.Span.IndexOfAnyExcept(32uy, 9uy)

    bytes.Span[first] <> byte '{'
    || bytes.Span[bytes.Length - 1] = byte '}'
       && bytes.Length - first > 2
       && bytes.Span.IndexOfAny(byte '"', byte ':', byte '=') < 0

/// Why a line of text cannot be skipped, if so.
let textProblem (bytes: ReadOnlyMemory<byte>) : string option =
    if bytes.Span.Contains 0uy then
        Some
            "the line has zero bytes, so a part of the log may be lost; a compressed log must be named .gz or .zst, and one in UTF-16 needs a byte order mark"
    else
        hiddenEvent (Text.Encoding.UTF8.GetString bytes.Span)
        |> Option.map (fun place ->
            $"the line is not a JSON object, but seems to have an event in it, {place}; write one object per line, or use --map")
