/// Translates an application's logs into plain logs, by a map (docs/implementations.md, docs/adr/0097-logs-as-they-are.md). Each line stays
/// at its number, so every later message names the line of the original.
module Mommie.Checking.Logs.Translation

open System
open System.Collections.Generic
open System.IO
open System.Text.Json
open Mommie.Core.Text
open Mommie.Core.Semantics
open Mommie.Checking.Runs
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.MapFile
open Mommie.Checking.Logs.Envelopes
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas

/// A map whose expressions are not yet read, since they need the MODEL, which a header in the logs may name.
[<NoEquality; NoComparison>]
type Parsed =
    internal
        {
            Start: Span
            Sections: Section list
            Log: Section
            Envelope: string list
        }

/// What stands for a line without an event. The reader of plain logs counts it as the application's own.
let private skipped: string = "-"

/// What a line's object or text turns out to be.
[<RequireQualifiedAccess>]
type private Meaning =
    /// a line for the reader of plain logs to take or refuse
    | Plain of string
    /// the application's own line, with the variables among its fields
    | Own of Rules.Pairs

let private leaveOut: string =
    "give it a rule, or leave it out with the WHERE of [log]"

let private attempt (read: unit -> 'a) : Result<'a, Diagnostic> =
    try
        Ok(read ())
    with UnusableException problem ->
        Error problem

let parse (path: string) (text: string) : Result<Parsed, Diagnostic> =
    attempt (fun () ->
        let sections = MapFile.parse path text
        let log = joined "log" sections
        allowKeys [ "envelope"; "WHERE"; "node" ] log

        let keys (entry: Entry) : string list =
            match pathOf (fun _ -> true) (Formulas.parse entry) with
            | Some steps when List.forall (fun (step: Step) -> step.IsKey) steps ->
                steps |> List.map (fun step -> describe [ step ])
            | _ -> invalid entry.Span "expected a field, such as log or log.fields"

        {
            Start = sections.Head.Heading
            Sections = sections
            Log = log
            Envelope = log.TryFind "envelope" |> Option.fold (fun _ -> keys) []
        })

/// The keys of the section [unchecked], each with its place.
let stated (map: Parsed) : (string * Span) list =
    [
        for section in map.Sections do
            if section.Name = "unchecked" then
                for entry in section.Entries -> entry.Key, entry.KeySpan
    ]

/// Whether the map has any other section.
let translates (map: Parsed) : bool =
    map.Sections |> List.exists (fun section -> section.Name <> "unchecked")

let private utf8: Text.UTF8Encoding = Text.UTF8Encoding(false)

/// Whether the JSON has U+FFFD, which stands for bytes that were not a character.
let private hasReplacement (json: string) : bool =
    json.Contains '\uFFFD'
    || json.Contains(@"\uFFFD", StringComparison.OrdinalIgnoreCase)

/// Runs `read` on a line, and blames that line for what goes wrong.
let private atLine (line: Line) (read: unit -> 'a) : 'a =
    try
        decoding line read
    with UntranslatableException(rule, message) ->
        Diagnostic.error "MOM4116" (spanOf line) $"the map cannot translate this line: {message}"
        |> Diagnostic.withRelated rule "the rule"
        |> UnusableException
        |> raise

/// The first header inside the envelopes of the logs, with its place.
let header (map: Parsed) (sources: Source list) : Result<(Header * Span) option, Diagnostic> =
    let marker = utf8.GetBytes TraceFile.format

    attempt (fun () ->
        sources
        |> Seq.collect lines
        |> Seq.filter (fun (_, bytes, _) -> bytes.Span.IndexOf(ReadOnlySpan marker) >= 0)
        |> Seq.tryPick (fun (line, bytes, _) ->
            atLine line (fun () ->
                match Opener(map.Envelope).Open(utf8.GetString bytes.Span) with
                | Content.Objects(e :: _, _) when isHeader e -> Some(headerOf e, spanOf line)
                | _ -> None)))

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

/// A map for one program and MODEL. It is for one thread.
[<Sealed>]
type Translator internal (map: Parsed, language: Language) =
    let world: World.World = language.Started.World
    let dialect = Dialect.Dialect(language, map.Sections)
    let compiler = Rules.Compiler(language, dialect, map.Sections)
    let renamer = Renaming.Renamer(world, dialect)
    let rules: Rules.Rule[] = Array.ofList compiler.Rules
    let plainParts = PlainParts.Finder(world.Program, map.Start)

    let selects: (Subject -> bool) option =
        map.Log.TryFind "WHERE" |> Option.map compiler.Filter

    let ownNode: (Subject -> string) option =
        map.Log.TryFind "node"
        |> Option.map (fun entry ->
            let named = compiler.Principal entry

            // Many loggers have a field `file` for the caller.
            if entry.Text.Trim() = "file" then
                fun (line: Subject) ->
                    named
                        { line with
                            Layers = [ Seq.last line.Layers ]
                        }
            else
                named)

    let logMarks: Marks.Needs =
        Marks.ofRule language.IsField (map.Log.TryFind "WHERE" |> Option.map Formulas.parse) []

    let used = HashSet<Rules.Rule>(HashIdentity.Reference)

    /// the fields for whose lack a key of a [state] has skipped a line, and those of such keys that some line has had
    let lacked, seen = Dictionary<Step list, Rules.Rule>(), HashSet<Step list>()

    /// the keys of a [state] that have skipped lines with some of their fields: the first missing field, and the number of lines
    let partial = Dictionary<Rules.Rule, Step list * int>(HashIdentity.Reference)

    /// the nodes that the translation has named so far
    let logged = HashSet<string>()

    /// the variables that it has found in the application's own lines
    let listed = HashSet<string>()

    /// `usual` is the node of the log's header.
    let nodeOf (usual: string option) (line: Subject) : string =
        match ownNode, find line [ Step.Key "node" ], usual with
        | Some named, _, _ -> named line
        | None, Some e, _ when not (isKind JsonValueKind.Null e) -> dialect.Principal(Dialect.word e)
        | None, _, Some name -> name
        | None, _, None ->
            untranslatable map.Start "it has no field 'node'; say what names the node in [log], as in node = \"file\""

    let tryNodeOf (usual: string option) (line: Subject) : string option =
        try
            Some(nodeOf usual line)
        with
        | UntranslatableException _
        | MalformedException _
        | :? InvalidOperationException -> None

    let fieldsOfLog (key: string) : Step list list =
        Option.toList (map.Log.TryFind key)
        |> List.collect (Formulas.parse >> pathsIn language.IsField)

    /// the fields that name a line's node, or hold its text
    let framing: Step list list =
        [ for key in "node" :: map.Envelope -> [ Step.Key key ] ] @ fieldsOfLog "node"

    let nodeFields: string list =
        [ for steps in fieldsOfLog "node" -> describe (List.truncate 1 steps) ]

    /// the fields by which any WHERE tells lines apart
    let tested: Set<string> =
        set
            [
                for entry in List.choose (fun (section: Section) -> section.TryFind "WHERE") map.Sections do
                    yield! List.map describe (pathsIn language.IsField (Formulas.parse entry))
            ]
        - plainParts.Variables

    /// The guards of a plain log for an object that is no event.
    let passedOver (e: JsonElement) : Meaning =
        if OtherLines.mayBeEvent e then
            OtherLines.refuseMisspelt e

        OtherLines.refuseHiddenEvent leaveOut e

        Meaning.Own
            [
                for name in OtherLines.keysOf e |> List.filter plainParts.Variables.Contains do
                    if not (List.contains name OtherLines.eventFields) then
                        name, "null"
            ]

    let refuseFlatState (line: Subject) (e: JsonElement) : unit =
        let keys = OtherLines.keysOf e |> List.except nodeFields

        if List.exists plainParts.Variables.Contains keys && line.Me.Value.IsSome then
            OtherLines.refuseFlatState plainParts.Variables keys

    /// Nothing but a rule reads an envelope, so the fields of an event would be lost there.
    let refuseInEnvelopes (read: Step list list) (envelopes: JsonElement list) : unit =
        for envelope in envelopes do
            let rest =
                PlainJson.object
                    [
                        for steps, e in unreadParts (framing @ read) envelope -> describe steps, e.GetRawText()
                    ]

            if OtherLines.mayBeEvent (Envelopes.parse rest) then
                untranslatable
                    map.Start
                    $"it has the fields of an event beside the envelope '{List.last map.Envelope}'; log them inside it, {leaveOut}"

    /// The event that the rules build, together with the plain fields of the line.
    let joinedEvent (me: string) (built: (string * Rules.Pairs list) list) (left: PlainParts.Remainder) : string =
        let kept = left.Plain

        let plain =
            lazy (Envelopes.parse (renamer.Event(me, Envelopes.parse (PlainJson.object kept))))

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
                    if not (tested.Contains name) || value.AsSpan().IndexOfAny('{', '[') >= 0 then
                        name, value
            ]

    /// A key of a [state] lacks a field. If the same object has another of its fields, the logger has omitted an empty value.
    let noteLack (line: Subject) (rule: Rules.Rule) (steps: Step list) : unit =
        let parent = List.truncate (steps.Length - 1) steps
        let present = rule.Reads line |> List.filter (find line >> Option.isSome)
        lacked[steps] <- rule

        if
            not parent.IsEmpty
            && present
               |> List.exists (fun other -> other.Length > parent.Length && overlap parent other)
        then
            let key = describe [ List.last steps ]

            untranslatable
                rule.At
                $"""the field '{describe steps}' is missing, but '{describe parent}' has others that this rule reads; give it a default, as in GET({describe parent}, "{key}", 0)"""
        elif
            not present.IsEmpty
            || not parent.IsEmpty
               && find line parent
                  |> Option.exists (Envelopes.unquoted >> isKind JsonValueKind.Object)
        then
            let first, count = partial.GetValueOrDefault(rule, (steps, 0))
            partial[rule] <- first, count + 1

    /// A field may be misspelt in one branch of a key that applies through the other.
    let appliesTo (line: Subject) (rule: Rules.Rule) : bool =
        if rule.Concerns line then
            for steps in rule.Names do
                if not (seen.Contains steps) && (find line steps).IsSome then
                    seen.Add steps |> ignore

            let applies = rule.Applies line

            if not applies then
                rule.Lacks line |> Option.iter (noteLack line rule)

            applies
        else
            false

    /// `objects` are those of the line, from the inside out.
    let byRules (usual: string option) (objects: JsonElement list) (line: Subject) : Meaning =
        let applying = rules |> Array.filter (appliesTo line) |> List.ofArray

        // If the line names no node, this raises the reason.
        let me () : string =
            line.Me.Value |> Option.defaultWith (fun () -> nodeOf usual line)

        if not applying.IsEmpty then
            me () |> ignore
            used.UnionWith applying

        let built =
            [ for rule in applying -> rule.Field, rule.Build line ]
            |> List.filter (snd >> List.isEmpty >> not)

        let state =
            built |> List.filter (fst >> (=) "state") |> List.collect (snd >> List.concat)

        let whole =
            List.tryHead objects |> Option.defaultWith (fun () -> Envelopes.parse "{}")

        let left = plainParts.Remainder(applying, state, framing, line, whole)

        if objects.Length > 1 then
            refuseInEnvelopes (applying |> List.collect (fun rule -> rule.Reads line)) objects.Tail

        if not (built.IsEmpty && left.Plain.IsEmpty) then
            logged.Add(me ()) |> ignore
            Meaning.Plain(joinedEvent (me ()) built left)
        elif applying.IsEmpty && line.Me.Value.IsSome then
            refuseFlatState line whole
            passedOver whole
        else
            passedOver (Envelopes.parse (PlainJson.object left.Other))

    /// As without a map, a misspelt field is an error, and so is one of the wrong form in a line that names its node.
    let asEvent (usual: string option) (line: Subject) (e: JsonElement) : Meaning =
        if
            OtherLines.mayBeEvent e
            || not (OtherLines.hasOnlyOtherFields e) && line.Me.Value.IsSome
        then
            let me = nodeOf usual line
            logged.Add me |> ignore
            Meaning.Plain(renamer.Event(me, e))
        else
            refuseFlatState line e
            passedOver e

    /// The reader of plain logs refuses text that resembles an event.
    let asText (text: string) (own: Meaning) : Meaning =
        match OtherLines.textProblem (ReadOnlyMemory(utf8.GetBytes text)) with
        | None when not (String.IsNullOrWhiteSpace text) -> own
        | _ -> Meaning.Plain(text.ReplaceLineEndings " ")

    /// A node's first line names it even if that is no event, since the statements of a node without a log would be trusted. The reader
    /// lists the variables as ignored.
    let withoutEvent (line: Subject) (variables: Rules.Pairs) : string =
        let node =
            [
                if logged.Count < world.ByName.Count then
                    for me in Option.toList line.Me.Value |> List.filter logged.Add do
                        "node", PlainJson.quoted me
            ]

        let unlisted = variables |> List.filter (fst >> listed.Add)

        if node.IsEmpty && unlisted.IsEmpty then
            skipped
        else
            PlainJson.object (node @ [ "logged", "true" ] @ unlisted)

    let refuseNearMiss (line: Subject, written: string, prefix: string) : unit =
        for rule in rules do
            match Marks.misplaced rule.Marks (line, written, prefix) with
            | Some mark ->
                untranslatable
                    rule.At
                    $"it seems to have {mark.Description}, but not where this rule reads that; it may be quoted, nested, spread over several lines, or in a column that a tab has moved. Log it like the other events, or leave it out with the WHERE of [log]"
            | None -> ()

    /// `written` is the whole line. `objects` are its JSON from the inside out, and `isText` says that all are envelopes.
    let meaningOf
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
                Me = lazy (tryNodeOf usual unnamed)
            }

        let isSelected = selects |> Option.forall (fun holds -> holds line)

        let meaning =
            if not isSelected then
                Meaning.Own []
            elif rules.Length > 0 then
                byRules usual objects line
            else
                refuseInEnvelopes [] (if isText then objects else objects.Tail)

                if isText then
                    Meaning.Own []
                else
                    asEvent usual line objects.Head

        match meaning with
        | Meaning.Plain _ -> line, meaning
        | Meaning.Own _ ->
            let whole = line, Marks.withoutColours written, prefix

            // The WHERE of [log] fails on an event in another encoding too.
            if isSelected || (Marks.misplaced logMarks whole).IsSome then
                refuseNearMiss whole

            line,
            (if isSelected && isText then
                 asText coloured meaning
             else
                 meaning)

    let translated (file: string) (usual: string option) (written: string) (content: Content) : string =
        let read = meaningOf (file, usual, written)

        let plain (line: Subject, meaning: Meaning) : string =
            match meaning with
            | Meaning.Plain json -> json
            | Meaning.Own variables -> withoutEvent line variables

        let isOwn (objects: JsonElement list, prefix: string) : bool =
            not (isHeader objects.Head) && (snd (read (objects, prefix, false))).IsOwn

        // Only a restart excuses a damaged line. Text after any other object keeps the reader from skipping it, as it may be an event.
        let damaged (json: string, outer: JsonElement list, prefix: string) : string =
            let isRestart (e: JsonElement) : bool =
                let line = { Layers = e :: outer; Me = lazy None }

                rules
                |> Array.exists (fun rule -> rule.Field = "restart" && Marks.areInPlace rule.Marks line)

            match lastObject json with
            | Some(cut, e) when isRestart e -> cut + plain (read (e :: outer, prefix, false))
            | _ -> json + skipped

        match content with
        | Content.Continued -> ""
        | Content.Objects(e :: _, prefix) when isHeader e ->
            (if prefix.Contains '\000' then "\000" else "") + renamer.Header e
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
            rules.Length > 0 && not (isStartOfJson (ReadOnlyMemory(utf8.GetBytes json)))
            ->
            (damaged (json, outer, prefix)).ReplaceLineEndings " "
        | Content.Broken(json, _, _) -> json.ReplaceLineEndings " "

    /// Translates the parts of one log, in order. `paths` are the files of all logs.
    let translate
        (progress: string -> int -> unit)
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
                | own when dialect.Nodes.ContainsKey own -> own
                | _ -> LogParts.stem paths (fst (List.last parts)).Path

            for line, bytes, isWhole in lines source do
                progress source.Path line.Number
                let before = usual

                let written = utf8.GetString bytes.Span
                let content = atLine line (fun () -> opener.Open written)

                let plain, node =
                    atLine line (fun () ->
                        match translated file before written content, content with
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

    let forNode (me: string) (e: JsonElement) (translate: Subject -> string list) : Result<string list, Diagnostic> =
        try
            Ok(blaming map.Start (fun () -> translate { Layers = [ e ]; Me = lazy (Some me) }))
        with
        | UntranslatableException(rule, message) -> Error(Diagnostic.error "MOM4116" rule message)
        | :? InvalidOperationException -> Error(Diagnostic.error "MOM4116" map.Start "a string is not valid Unicode")

    /// All of a reported state is meant to be checked. So a field that no rule reads is the variable of its name, or else an error.
    let stateBy
        (own: Rules.Rule[])
        (variables: (string * Mommie.Core.Model.Types.Type) list)
        (state: Subject)
        : Rules.Pairs =
        let applying =
            own
            |> List.ofArray
            |> List.filter (fun rule -> rule.Concerns state && rule.Applies state)

        used.UnionWith applying
        let built = applying |> List.collect (fun rule -> List.concat (rule.Build state))

        let free =
            variables
            |> List.filter (fun (name, _) -> not (List.exists (fst >> (=) name) built))

        let passed (steps: Step list, e: JsonElement) : string * string =
            match free |> List.tryFind (fun (name, _) -> steps = [ Step.Key name ]) with
            | Some(name, t) ->
                name, within (fun () -> name) (fun () -> PlainJson.ofValue world.Program (dialect.Decode(false, t, e)))
            | None when steps.IsEmpty -> expected "an object" e
            | None ->
                untranslatable
                    own[0].At
                    $"no rule of [state] that applies takes its value from the field '{describe steps}', so it would go unchecked"

        let read = PlainParts.consumed plainParts.Variables applying state
        let reported = Envelopes.unquoted (Seq.head state.Layers)

        // Only a variable's own rule checks it.
        let variablesRead =
            [
                for name, _ in variables do
                    let giving = applying |> List.filter (fun rule -> rule.Variable = Some name)

                    match Envelopes.fieldOf name reported with
                    | Some e when not (PlainParts.isReadBy giving state [ Step.Key name ]) -> [ Step.Key name ], e
                    | _ -> ()
            ]

        let parents = own |> List.ofArray |> List.collect (fun rule -> rule.Reads state)

        let unread =
            unreadParts read reported
            |> List.filter (isEmptyParent parents >> not)
            |> List.filter (fun (steps, _) -> not (List.exists (fst >> (=) (List.truncate 1 steps)) variablesRead))

        List.distinct built @ List.map passed (variablesRead @ unread)

    let gap (key: string) (rule: Rules.Rule) (message: string) (fix: string) : RunGaps.Gap =
        {
            Key = key
            Warning = Diagnostic.warning "MOM4117" rule.At message |> Diagnostic.withMend fix
        }

    /// `source` is what the rules were tried on.
    let unused (source: string) (candidates: Rules.Rule seq) : RunGaps.Gap list =
        [
            for rule in candidates do
                if not (used.Contains rule) then
                    gap
                        $"rule {rule.Title}"
                        rule
                        $"this rule for '{rule.Field}' applies to no {source}"
                        "Check the names and values of its fields, unless the run had no such event."
        ]

    member _.Nodes: Map<string, string> = dialect.Nodes
    member _.HasRecords: bool = compiler.HasRecords

    /// The objects with `record` and `value` for a message that `me` sends or receives.
    member _.Records(message: JsonElement, me: string) : Result<string list, Diagnostic> =
        forNode me message (compiler.Records >> List.map PlainJson.object)

    /// The `state` that an object of this node gives, if any.
    member _.State(fields: JsonElement, me: string) : Result<string list, Diagnostic> =
        forNode me fields (fun subject ->
            match rules |> Array.filter (fun rule -> rule.Field = "state"), Rules.nodeAt world me with
            | [||], Some node -> [ renamer.State(node, fields) ]
            | own, Some node ->
                match stateBy own (Observables.typesOf node) subject with
                | [] -> []
                | pairs -> [ PlainJson.object pairs ]
            | _, None -> [])

    /// Writes each log's translation to its stream, and returns the warnings. `progress` takes a file's path and a line's number.
    member _.Translate
        (logs: (Source * Stream) list, progress: string -> int -> unit)
        : Result<Diagnostic list, Diagnostic> =
        attempt (fun () ->
            used.Clear()
            lacked.Clear()
            seen.Clear()
            logged.Clear()
            listed.Clear()
            partial.Clear()

            inOrder fst logs
            |> List.collect (translate progress [ for source, _ in logs -> source.Path ]))

    /// What the rules have missed in the logs that were last translated.
    member _.GapsInLogs: RunGaps.Gap list =
        [
            yield! unused "line of the logs" rules
            for KeyValue(steps, rule) in lacked do
                if used.Contains rule && not (seen.Contains steps) then
                    gap
                        $"field {describe steps}"
                        rule
                        $"this rule needs the field '{describe steps}' for some lines, but no line has it"
                        "Check that field's name. The rule has skipped those lines."
            for KeyValue(rule, (steps, count)) in partial do
                if seen.Contains steps then
                    gap
                        $"lines with a part of {rule.Title}"
                        rule
                        $"""this rule has skipped {Mommie.Checking.Budgets.counted (int64 count) "line"} with only some of its fields, first for lack of '{describe steps}'"""
                        "If your logger omits empty values, give that field a default with GET. Otherwise select the lines with a WHERE."
        ]

    /// The rules of [state] that no call of `State` has applied.
    member _.GapsInStates: RunGaps.Gap list =
        unused "state that a node has reported" (rules |> Array.filter (fun rule -> rule.Field = "state"))

/// `header` says which MODEL the logs are of, and where it says so.
let translator
    (written: Mommie.Core.Syntax.Tree.Program, program: Mommie.Core.Model.Tree.Program)
    (map: Parsed)
    (model: string option, header: (Header * Span) option)
    : Result<Translator, Diagnostic> =
    LogReplay.guarded program (fun () ->
        let given, place = defaultArg header (noHeader, map.Start)

        let started =
            RealRuns.start
                (fun _ -> None)
                program
                { LogStart.model program model given place with
                    Check = []
                }
                false
            |> Result.defaultWith (List.head >> UnusableException >> raise)

        Translator(map, Language(written, started)))
