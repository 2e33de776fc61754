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

let private utf8: Text.UTF8Encoding = Text.UTF8Encoding(false)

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
        map.Log.TryFind "node" |> Option.map compiler.Principal

    let used = HashSet<Rules.Rule>(HashIdentity.Reference)

    /// the fields for whose lack a key of a [state] has skipped a line, and those of such keys that some line has had
    let lacked, seen = Dictionary<Step list, Rules.Rule>(), HashSet<Step list>()

    /// the nodes that the translation has named so far
    let logged = HashSet<string>()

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

    /// the fields that name a line's node
    let nodeFields: string list =
        [
            for entry in Option.toList (map.Log.TryFind "node") do
                for steps in pathsIn language.IsField (Formulas.parse entry) -> describe (List.truncate 1 steps)
        ]

    /// What stands for an object that is no event.
    let passedOver (line: Subject) : string =
        let keys = OtherLines.keysOf (Seq.head line.Layers) |> List.except nodeFields

        if List.exists plainParts.Variables.Contains keys && line.Me.Value.IsSome then
            OtherLines.refuseFlatState plainParts.Variables keys

        skipped

    /// The event that the rules build, together with the plain fields of the line.
    let joinedEvent (me: string) (built: (string * Rules.Pairs list) list) (kept: Rules.Pairs) : string =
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
        PlainJson.object (("node", PlainJson.quoted me) :: [ for field in fields -> field, json field ])

    /// A field may be misspelt in one branch of a key that applies through the other.
    let appliesTo (line: Subject) (rule: Rules.Rule) : bool =
        if rule.Concerns line then
            for steps in rule.Reads line do
                if not (seen.Contains steps) && (find line steps).IsSome then
                    seen.Add steps |> ignore

            let applies = rule.Applies line

            if not applies then
                rule.Lacks line |> Option.iter (fun steps -> lacked[steps] <- rule)

            applies
        else
            false

    let byRules (usual: string option) (line: Subject) : string =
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

        match built, plainParts.Kept(applying, state, line) with
        | [], [] when applying.IsEmpty -> passedOver line
        | [], [] -> skipped
        | _, kept ->
            logged.Add(me ()) |> ignore
            joinedEvent (me ()) built kept

    /// As without a map, a misspelt field is an error, and so is one of the wrong form in a line that names its node.
    let asEvent (usual: string option) (line: Subject) (e: JsonElement) : string =
        if
            OtherLines.mayBeEvent e
            || not (OtherLines.hasOnlyOtherFields e) && line.Me.Value.IsSome
        then
            let me = nodeOf usual line
            logged.Add me |> ignore
            renamer.Event(me, e)
        else
            OtherLines.refuseHiddenEvent e
            passedOver line

    /// The reader of plain logs refuses text that resembles an event.
    let asText (text: string) : string =
        match OtherLines.textProblem (ReadOnlyMemory(utf8.GetBytes text)) with
        | None when not (String.IsNullOrWhiteSpace text) -> skipped
        | _ -> text.ReplaceLineEndings " "

    /// A node's first line names it even if that is no event, since the statements of a node without a log would be trusted.
    let withoutEvent (line: Subject) : string =
        match line.Me.Value with
        | Some me when logged.Add me -> PlainJson.object [ "node", PlainJson.quoted me; "logged", "true" ]
        | _ -> skipped

    let translated (file: string) (usual: string option) (content: Content) : string =
        let selected (layers: JsonElement list) (prefix: string) (translate: Subject -> string) : string =
            let outermost = lazy (surroundings file prefix)

            let unnamed: Subject =
                {
                    Layers = Seq.append layers (Seq.delay (fun () -> Seq.singleton outermost.Value))
                    Me = lazy None
                }

            let line =
                { unnamed with
                    Me = lazy (tryNodeOf usual unnamed)
                }

            let plain =
                if selects |> Option.forall (fun holds -> holds line) then
                    translate line
                else
                    skipped

            if plain = skipped && logged.Count < world.ByName.Count then
                withoutEvent line
            else
                plain

        match content with
        | Content.Continued -> ""
        // An object at the end of a damaged line may be an event by the rules. Text after it keeps the reader from skipping it.
        | Content.Broken json when rules.Length > 0 && not (isStartOfJson (ReadOnlyMemory(utf8.GetBytes json))) ->
            json.ReplaceLineEndings " " + skipped
        | Content.Broken json -> json.ReplaceLineEndings " "
        | Content.Text(text, _) when text.Contains '\000' -> "\000"
        | Content.Text(text, outer) when rules.Length = 0 -> selected outer text (fun _ -> asText text)
        | Content.Text(text, outer) -> selected outer text (byRules usual)
        | Content.Objects(e :: _, _) when isHeader e -> renamer.Header e
        | Content.Objects(layers, prefix) ->
            selected layers prefix (fun line ->
                if rules.Length = 0 then
                    asEvent usual line layers.Head
                else
                    byRules usual line)

    /// Translates the parts of one log, in order.
    let translate (progress: string -> int -> unit) (parts: (Source * Stream) list) : Diagnostic list =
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
                | _ -> LogParts.stem [ for part, _ in parts -> part.Path ] source.Path

            for line, bytes, isWhole in lines source do
                progress source.Path line.Number
                let before = usual

                let content = atLine line (fun () -> opener.Open(utf8.GetString bytes.Span))

                let plain, node =
                    atLine line (fun () ->
                        match translated file before content, content with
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
        let applying = own |> List.ofArray |> List.filter (fun rule -> rule.Applies state)
        let built = applying |> List.collect (fun rule -> List.concat (rule.Build state))

        let free =
            variables
            |> List.filter (fun (name, _) -> not (List.exists (fst >> (=) name) built))

        let passed (steps: Step list, e: JsonElement) : string * string =
            match free |> List.tryFind (fun (name, _) -> steps = [ Step.Key name ]) with
            | Some(name, t) ->
                name, within (fun () -> name) (fun () -> PlainJson.ofValue world.Program (dialect.Decode(false, t, e)))
            | None ->
                untranslatable
                    own[0].At
                    $"no rule of [state] that applies reads the field '{describe steps}', so it would go unchecked"

        let read = applying |> List.collect (fun rule -> rule.Reads state)
        let reported = Seq.head state.Layers

        // That another variable's rule reads a field does not check it.
        let variablesRead =
            [
                for name, _ in free do
                    match reported.TryGetProperty name with
                    | true, e -> [ Step.Key name ], e
                    | _ -> ()
            ]

        let parents = own |> List.ofArray |> List.collect (fun rule -> rule.Reads state)

        let unread =
            unreadParts read reported
            |> List.filter (isEmptyParent parents >> not)
            |> List.filter (fun (steps, _) -> not (List.exists (fst >> (=) (List.truncate 1 steps)) variablesRead))

        List.distinct built @ List.map passed (variablesRead @ unread)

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

            [
                for parts in LogParts.grouped (fun (source: Source, _) -> source.Path) logs do
                    yield! translate progress parts
                for rule in rules do
                    if not (used.Contains rule) then
                        Diagnostic.warning
                            "MOM4117"
                            rule.At
                            $"this rule for '{rule.Field}' applies to no line of the logs"
                        |> Diagnostic.withMend
                            "Check the names and values of its fields, unless the run had no such event."
                for KeyValue(steps, rule) in lacked do
                    if used.Contains rule && not (seen.Contains steps) then
                        Diagnostic.warning
                            "MOM4117"
                            rule.At
                            $"this rule needs the field '{describe steps}' for some lines, but no line has it"
                        |> Diagnostic.withMend "Check that field's name. The rule has skipped those lines."
            ])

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
