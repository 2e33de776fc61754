/// Decides whether an object or a text of a log is an event, and builds that event.
module internal Mommie.Checking.Logs.Meanings

open System
open System.Collections.Generic
open System.Text.Json
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas
open Mommie.Checking.Logs.Messages
open Mommie.Checking.Logs.CompiledMap

/// What a line's object or text turns out to be.
[<RequireQualifiedAccess>]
type Meaning =
    /// a line for the reader of plain logs to take or refuse
    | Plain of string
    /// the application's own line, with the variables among its fields
    | Own of Pairs

/// What one translation of the logs has found so far.
[<NoEquality; NoComparison>]
type Progress =
    {
        Usage: RuleUsage.Usage
        /// the nodes that it has named
        Logged: HashSet<string>
        /// the variables that it has found in the application's own lines
        Listed: HashSet<string>
    }

let private leaveOut: string =
    "give it a rule, or leave it out with the WHERE of [log]"

/// The fields that a line has from its surroundings: the columns of the text before its JSON, and the name of its file.
let private surroundings (file: string) (prefix: string) : JsonElement =
    let columns =
        prefix.Split(
            (if prefix.Contains '\t' then '\t' else ' '),
            StringSplitOptions.RemoveEmptyEntries ||| StringSplitOptions.TrimEntries
        )

    PlainJson.object
        [
            "prefix", PlainJson.array (Array.map PlainJson.quoted columns)
            "file", PlainJson.quoted file
        ]
    |> Envelopes.parse

/// The guards of a plain log for an object that is no event.
let private passedOver (map: CompiledMap) (e: JsonElement) : Meaning =
    if OtherLines.mayBeEvent e then
        OtherLines.refuseMisspelt e

    OtherLines.refuseHiddenEvent leaveOut e

    Meaning.Own
        [
            for name in OtherLines.keysOf e |> List.filter map.PlainParts.Variables.Contains do
                if not (List.contains name OtherLines.eventFields) then
                    name, "null"
        ]

let private refuseFlatState (map: CompiledMap) (line: Subject) (e: JsonElement) : unit =
    let keys = OtherLines.keysOf e |> List.except map.NodeFields

    if List.exists map.PlainParts.Variables.Contains keys && line.Me.Value.IsSome then
        OtherLines.refuseFlatState map.PlainParts.Variables keys

/// Nothing but a rule reads an envelope, so the fields of an event would be lost there.
let private refuseInEnvelopes (map: CompiledMap) (read: Step list list) (envelopes: JsonElement list) : unit =
    for envelope in envelopes do
        let rest =
            PlainJson.object
                [
                    for steps, e in unreadParts (map.Framing @ read) envelope -> describe steps, e.GetRawText()
                ]

        if OtherLines.mayBeEvent (Envelopes.parse rest) then
            untranslatable
                map.Start
                $"it has the fields of an event beside the envelope '{List.last map.Envelope}'; log them inside it, {leaveOut}"

/// The event that the rules build, together with the plain fields of the line.
let private joinedEvent
    (map: CompiledMap)
    (me: string)
    (built: (string * Pairs list) list)
    (left: PlainParts.Remainder)
    : string =
    let kept = left.Plain

    let plain =
        lazy (Envelopes.parse (map.Renamer.Event(me, Envelopes.parse (PlainJson.object kept))))

    let keptAs (field: string) : JsonElement list =
        if List.exists (fst >> (=) field) kept then
            [ plain.Value.GetProperty field ]
        else
            []

    let json (field: string) : string =
        let own = built |> List.filter (fst >> (=) field) |> List.collect snd

        match field, keptAs field with
        | "restart", _ -> "true"
        | "state", states ->
            PlainJson.object
                [
                    yield! List.distinct (List.concat own)
                    for state in states do
                        for p in state.EnumerateObject() -> p.Name, p.Value.GetRawText()
                ]
        | _, [ e ] -> e.GetRawText()
        | _ -> PlainJson.array (List.map PlainJson.object own)

    let fields = List.distinct (List.map fst built @ List.map fst kept)

    PlainJson.object
        [
            "node", PlainJson.quoted me
            for field in fields do
                field, json field
            for name, value in left.Other @ left.Homonyms do
                if not (map.Tested.Contains name) || value.AsSpan().IndexOfAny('{', '[') >= 0 then
                    name, value
        ]

/// `objects` are those of the line, from the inside out.
let private byRules
    (map: CompiledMap)
    (progress: Progress)
    (usual: string option)
    (objects: JsonElement list)
    (line: Subject)
    : Meaning =
    let applying =
        map.Rules |> List.filter (fun rule -> progress.Usage.Applies(rule, line))

    // If the line names no node, this raises the reason.
    let me () : string =
        line.Me.Value |> Option.defaultWith (fun () -> nodeOf map usual line)

    if not applying.IsEmpty then
        me () |> ignore
        progress.Usage.Used applying

    let built =
        [ for rule in applying -> rule.Field, rule.Build line ]
        |> List.filter (snd >> List.isEmpty >> not)

    let state =
        built |> List.filter (fst >> (=) "state") |> List.collect (snd >> List.concat)

    let whole =
        List.tryHead objects |> Option.defaultWith (fun () -> Envelopes.parse "{}")

    let left = map.PlainParts.Remainder(applying, state, map.Framing, line, whole)

    if objects.Length > 1 then
        refuseInEnvelopes map (applying |> List.collect (fun rule -> rule.Reads line)) objects.Tail

    if not (built.IsEmpty && left.Plain.IsEmpty) then
        progress.Logged.Add(me ()) |> ignore
        Meaning.Plain(joinedEvent map (me ()) built left)
    elif applying.IsEmpty && line.Me.Value.IsSome then
        refuseFlatState map line whole
        passedOver map whole
    else
        passedOver map (Envelopes.parse (PlainJson.object left.Other))

/// As without a map, a misspelt field is an error, and so is one of the wrong form in a line that names its node.
let private asEvent
    (map: CompiledMap)
    (progress: Progress)
    (usual: string option)
    (line: Subject)
    (e: JsonElement)
    : Meaning =
    if
        OtherLines.mayBeEvent e
        || not (OtherLines.hasOnlyOtherFields e) && line.Me.Value.IsSome
    then
        let me = nodeOf map usual line
        progress.Logged.Add me |> ignore
        Meaning.Plain(map.Renamer.Event(me, e))
    else
        refuseFlatState map line e
        passedOver map e

/// The reader of plain logs refuses text that resembles an event.
let private asText (text: string) (own: Meaning) : Meaning =
    match OtherLines.textProblem (ReadOnlyMemory(Text.Encoding.UTF8.GetBytes text)) with
    | None when not (String.IsNullOrWhiteSpace text) -> own
    | _ -> Meaning.Plain(text.ReplaceLineEndings " ")

let private refuseNearMiss (map: CompiledMap) (line: Subject, written: string, prefix: string) : unit =
    for rule in map.Rules do
        match Marks.misplaced rule.Marks (line, written, prefix) with
        | Some mark ->
            untranslatable
                rule.At
                $"it seems to have {mark.Description}, but not where this rule reads that; it may be quoted, nested, spread over several lines, or in a column that a tab has moved. Log it like the other events, or leave it out with the WHERE of [log]"
        | None -> ()

/// `written` is the whole line. `objects` are its JSON from the inside out, and `isText` says that all are envelopes.
let meaningOf
    (map: CompiledMap)
    (progress: Progress)
    (file: string, usual: string option, written: string)
    (objects: JsonElement list, coloured: string, isText: bool)
    : Subject * Meaning =
    let prefix = Marks.withoutColours coloured
    let outermost = lazy (surroundings file prefix)

    let unnamed: Subject =
        {
            Layers = Seq.append objects (Seq.delay (fun () -> Seq.singleton outermost.Value))
            Me = lazy None
        }

    let line =
        { unnamed with
            Me = lazy (tryNodeOf map usual unnamed)
        }

    let isSelected = map.Selects line

    let meaning =
        if not isSelected then
            Meaning.Own []
        elif not map.Rules.IsEmpty then
            byRules map progress usual objects line
        else
            refuseInEnvelopes map [] (if isText then objects else objects.Tail)

            if isText then
                Meaning.Own []
            else
                asEvent map progress usual line objects.Head

    match meaning with
    | Meaning.Plain _ -> line, meaning
    | Meaning.Own _ ->
        let whole = line, Marks.withoutColours written, prefix

        // The WHERE of [log] fails on an event in another encoding too.
        if isSelected || (Marks.misplaced map.LogMarks whole).IsSome then
            refuseNearMiss map whole

        line,
        (if isSelected && isText then
             asText coloured meaning
         else
             meaning)
