/// Rewrites a log line by line. Each line stays at its number, so every later message names the line of the original.
module internal Mommie.Checking.Logs.PlainLines

open System
open System.IO
open System.Text.Json
open Mommie.Core.Text
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.Envelopes
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas
open Mommie.Checking.Logs.Messages
open Mommie.Checking.Logs.CompiledMap
open Mommie.Checking.Logs.Meanings

/// What stands for a line without an event. The reader of plain logs counts it as the application's own.
let private skipped: string = "-"

let utf8: Text.UTF8Encoding = Text.UTF8Encoding(false)

/// Whether the JSON has U+FFFD, which stands for bytes that were not a character.
let private hasReplacement (json: string) : bool =
    json.Contains '\uFFFD'
    || json.Contains(@"\uFFFD", StringComparison.OrdinalIgnoreCase)

/// Runs `read` on a line, and blames that line for what goes wrong.
let atLine (line: Line) (read: unit -> 'a) : 'a =
    try
        decoding line read
    with UntranslatableException(rule, message) ->
        Diagnostic.error "MOM4116" (spanOf line) $"the map cannot translate this line: {message}"
        |> Diagnostic.withRelated rule "the rule"
        |> UnusableException
        |> raise

/// A node's first line names it even if that is no event, since the statements of a node without a log would be trusted. The reader
/// lists the variables as ignored.
let private withoutEvent (map: CompiledMap) (progress: Progress) (line: Subject) (variables: Pairs) : string =
    let node =
        [
            if progress.Logged.Count < map.Dialect.World.ByName.Count then
                for me in Option.toList line.Me.Value |> List.filter progress.Logged.Add do
                    "node", PlainJson.quoted me
        ]

    let unlisted = variables |> List.filter (fst >> progress.Listed.Add)

    if node.IsEmpty && unlisted.IsEmpty then
        skipped
    else
        PlainJson.object (node @ [ "logged", "true" ] @ unlisted)

let private translated
    (map: CompiledMap)
    (progress: Progress)
    (file: string)
    (usual: string option)
    (written: string)
    (content: Content)
    : string =
    let read = meaningOf map progress (file, usual, written)

    let plain (line: Subject, meaning: Meaning) : string =
        match meaning with
        | Meaning.Plain json -> json
        | Meaning.Own variables -> withoutEvent map progress line variables

    let isOwn (objects: JsonElement list, prefix: string) : bool =
        not (isHeader objects.Head) && (snd (read (objects, prefix, false))).IsOwn

    // Only a restart excuses a damaged line. Text after any other object keeps the reader from skipping it, as it may be an event.
    let damaged (json: string, outer: JsonElement list, prefix: string) : string =
        let isRestart (e: JsonElement) : bool =
            let line = { Layers = e :: outer; Me = lazy None }

            map.Rules
            |> List.exists (fun rule -> rule.Field = "restart" && Marks.areInPlace rule.Marks line)

        match lastObject json with
        | Some(cut, e) when isRestart e -> cut + plain (read (e :: outer, prefix, false))
        | _ -> json + skipped

    match content with
    | Content.Continued -> ""
    | Content.Objects(e :: _, prefix) when isHeader e ->
        (if prefix.Contains '\000' then "\000" else "") + map.Renamer.Header e
    | Content.Objects(_, text)
    | Content.Text(text, _) when text.Contains '\000' || written.Contains '\000' -> "\000"
    | Content.Broken(_, _, text) when text.Contains '\000' -> "\000"
    | Content.Text(text, outer) -> plain (read (outer, text, true))
    | Content.Objects(objects, prefix) -> plain (read (objects, prefix, false))
    | Content.Broken(json, outer, prefix) when
        not (String.IsNullOrWhiteSpace prefix || json.Contains '\000')
        && wholeObjects json
           |> Option.exists (List.forall (fun e -> isOwn (e :: outer, prefix)))
        ->
        plain (read (outer, prefix + json, true))
    | Content.Broken(json, outer, prefix) when
        not map.Rules.IsEmpty
        && not (isStartOfJson (ReadOnlyMemory(utf8.GetBytes json)))
        ->
        (damaged (json, outer, prefix)).ReplaceLineEndings " "
    | Content.Broken(json, _, _) -> json.ReplaceLineEndings " "

/// Translates the parts of one log, in order. `paths` are the files of all logs.
let translate
    (map: CompiledMap)
    (progress: Progress)
    (report: string -> int -> unit)
    (paths: string list)
    (parts: (Source * Stream) list)
    : Diagnostic list =
    let opener = Opener map.Envelope
    let mutable usual: string option = None
    let mutable last: Line option = None

    for source, target in parts do
        use writer = new StreamWriter(target, utf8, 65_536, leaveOpen = true)
        let mutable number = 1

        // node-1.log may be a part of node.log, or the log of node-1.
        let file =
            match LogParts.stem [] source.Path with
            | own when map.Dialect.Nodes.ContainsKey own -> own
            | _ -> LogParts.stem paths (fst (List.last parts)).Path

        for line, bytes, isWhole in lines source do
            report source.Path line.Number
            let before = usual

            let written = utf8.GetString bytes.Span
            let content = atLine line (fun () -> opener.Open written)

            let plain, node =
                atLine line (fun () ->
                    match translated map progress file before written content, content with
                    | plain, _ when opener.IsDamaged && hasReplacement plain ->
                        malformed
                            "the line is damaged, since the container runtime has divided it inside a character; log to a file, or escape all but ASCII in the JSON"
                    // Replacing invalid bytes could make different strings equal.
                    | plain, _ when plain.Contains '\uFFFD' && not (Text.Unicode.Utf8.IsValid bytes.Span) ->
                        malformed "a string is not valid Unicode; write the log as UTF-8"
                    | plain, Content.Objects(e :: _, _) when isHeader e ->
                        plain, tryField "node" text (Envelopes.parse plain)
                    | plain, _ -> plain, before)

            writer.Write(String('\n', line.Number - number))
            writer.Write plain

            // A line with a whole object does not continue in the next part.
            let isClosed =
                match content with
                | Content.Objects _
                | Content.Text(_, _ :: _) -> true
                | _ -> isWhole

            writer.Write(if isClosed then "\n" else "")
            number <- line.Number + 1
            usual <- node
            last <- Some line

    [
        if opener.IsInsideLine then
            incomplete last.Value
    ]
