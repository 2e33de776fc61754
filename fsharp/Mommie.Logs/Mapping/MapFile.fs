/// Reads the file of `--map`: TOML whose tables have strings. A section is a table, or one of an array of tables.
module internal Mommie.Checking.Logs.MapFile

open System
open Tomlyn.Syntax
open Mommie.Core.Text
open Mommie.Checking.Logs.LogFiles

/// `key = "text"`
type Entry =
    {
        Key: string
        KeySpan: Span
        Text: string
        /// the text without its quotes
        Span: Span
    }

type Section =
    {
        Name: string
        Heading: Span
        Entries: Entry list
    }

    member this.TryFind(key: string) : Entry option =
        this.Entries |> List.tryFind (fun entry -> entry.Key = key)

/// Ends the reading of a map that cannot be used.
let invalid (span: Span) (message: string) : 'a =
    raise (UnusableException(Diagnostic.error "MOM4115" span message))

/// Like `PlainValues.unknown`, at a place in the map.
let unknownAt (span: Span) (owner: string) (kind: string) (known: string seq) (name: string) : 'a =
    try
        PlainValues.unknown owner kind known name
    with PlainValues.MalformedException(_, message) ->
        invalid span message

let private longest: int = 100_000

let private sectionNames: string list =
    [
        "log"
        "nodes"
        "types"
        "records"
        "restart"
        "received"
        "called"
        "dropped"
        "answers"
        "sent"
        "outputs"
        "state"
        "unchecked"
    ]

/// Converts the syntax tree of one file, which Tomlyn has validated.
[<Sealed>]
type private Reader(path: string, text: string) =
    let lineStarts: int[] =
        [|
            0
            for i in 0 .. text.Length - 1 do
                if text[i] = '\n' then
                    i + 1
        |]

    // Tomlyn's own columns count code points, and ours count UTF-16 code units.
    let placeOf (offset: int) : Span =
        let line = lineStarts |> Array.findIndexBack (fun start -> start <= max offset 0)
        let column = max offset 0 - lineStarts[line] + 1

        {
            File = path
            StartLine = line + 1
            StartColumn = column
            EndLine = line + 1
            EndColumn = column
        }

    let spanOf (node: SyntaxNode) : Span =
        Span.join (placeOf node.Span.Offset) (placeOf (node.Span.Offset + node.Span.Length))

    /// The parts of a dotted key.
    let partsOf (key: KeySyntax | null) : (string * Span) list =
        let whole = nonNull key

        [
            for part in whole.Key :: [ for dotted in whole.DotKeys -> dotted.Key ] ->
                match nonNull part with
                | :? StringValueSyntax as quoted -> string quoted.Value, spanOf quoted
                | bare -> string (nonNull (bare :?> BareKeySyntax).Key).Text, spanOf bare
        ]

    /// The place of a string's content. TOML drops a line end after three opening quotes.
    let contentOf (value: StringValueSyntax) : Span =
        let start, stop = value.Span.Offset, value.Span.Offset + value.Span.Length

        let quotes =
            if text.AsSpan(start).StartsWith(String(text[start], 3)) then
                3
            else
                1

        let skipped = if text[start + quotes] = '\n' then 1 else 0
        Span.join (placeOf (start + quotes + skipped)) (placeOf (stop - quotes))

    let entryOf (key: (string * Span) list) (value: ValueSyntax | null) : Entry =
        match key, nonNull value with
        | [ name, span ], (:? StringValueSyntax as written) ->
            {
                Key = name
                KeySpan = span
                Text = string written.Value
                Span = contentOf written
            }
        | [ _ ], other -> invalid (spanOf other) "expected a value in quotes, as in term = \"currentTerm\""
        | _ ->
            let name = String.Join('.', List.map fst key)
            invalid (snd key.Head) $"a section has no tables of its own; if this is one key, write \"{name}\" in quotes"

    let entriesOf (pairs: KeyValueSyntax seq) : Entry list =
        [ for pair in pairs -> entryOf (partsOf pair.Key) pair.Value ]

    let section (name: string, heading: Span) (entries: unit -> Entry list) : Section =
        if not (List.contains name sectionNames) then
            unknownAt heading "a map" "section" sectionNames name

        {
            Name = name
            Heading = heading
            Entries = entries ()
        }

    /// The sections of `name = { ... }`, or of an array of such tables.
    let rec inlined (name: string, at: Span) (value: ValueSyntax | null) : Section list =
        match nonNull value with
        | :? InlineTableSyntax as table ->
            [
                section (name, at) (fun () -> entriesOf [ for item in table.Items -> nonNull item.KeyValue ])
            ]
        | :? ArraySyntax as tables ->
            [
                for item in tables.Items do
                    yield! inlined (name, spanOf item) item.Value
            ]
        | _ -> invalid at "this key is in no section; begin one with a line such as [records]"

    let headed (table: TableSyntaxBase) : Section =
        match partsOf table.Name with
        | [ name ] -> section name (fun () -> entriesOf table.Items)
        | parts -> invalid (snd parts[1]) "a section has no tables of its own"

    member _.Place(offset: int) : Span = placeOf offset

    member _.Sections(document: DocumentSyntax) : Section list =
        [
            // Dotted keys before the first heading, as in log.node = "self", make one section of each name.
            for _, pairs in document.KeyValues |> Seq.groupBy (fun pair -> fst (partsOf pair.Key).Head) do
                match partsOf (Seq.head pairs).Key with
                | [ name ] -> yield! inlined name (Seq.head pairs).Value
                | dotted ->
                    section dotted.Head (fun () -> [ for pair in pairs -> entryOf (partsOf pair.Key).Tail pair.Value ])

            yield! Seq.map headed document.Tables
        ]

/// The fix for a syntax error, given the headings of the tables and the error's place.
let private fixFor (document: DocumentSyntax) (offset: int) : string =
    match document.Tables |> Seq.tryFind (fun table -> table.Span.Offset = offset) with
    | Some table ->
        let name = (string table.Name).Trim()
        $"To have several such sections, begin each with [[{name}]]. Otherwise put their keys into one."
    | None ->
        "Write each key once, and its value in straight quotes, as in term = \"currentTerm\". A key with '.' or ':' needs quotes too."

/// Raises `UnusableException`.
let parse (path: string) (written: string) : Section list =
    let text = written.Replace("\r\n", "\n").Replace('\r', '\n')
    let reader = Reader(path, text)

    if text.Length > longest then
        invalid (reader.Place 0) $"a map may have at most {longest:N0} characters"

    let document =
        try
            Tomlyn.Parsing.SyntaxParser.Parse(text, path, true)
        with :? Tomlyn.TomlException ->
            invalid (reader.Place 0) "the map's values are nested too deeply"

    for problem in document.Diagnostics |> Seq.sortBy _.Span.Offset |> Seq.truncate 1 do
        // A message about a repeated key quotes the whole first definition.
        let message = problem.Message.Split(" with `")[0]

        Diagnostic.error
            "MOM4115"
            (reader.Place problem.Span.Offset)
            $"invalid TOML: {PlainValues.abbreviated 200 message}"
        |> Diagnostic.withMend (fixFor document problem.Span.Offset)
        |> UnusableException
        |> raise

    match reader.Sections document with
    | [] -> invalid (reader.Place 0) "the map has no section, such as [log] or [records]"
    | sections -> sections

/// All sections of this name as one.
let joined (name: string) (sections: Section list) : Section =
    let parts = sections |> List.filter (fun section -> section.Name = name)
    let entries = List.collect _.Entries parts

    for key, same in List.groupBy _.Key entries do
        if same.Length > 1 then
            invalid same[1].KeySpan $"[{name}] has the key '{key}' twice"

    {
        Name = name
        Heading = List.tryHead parts |> Option.fold (fun _ part -> part.Heading) Span.none
        Entries = entries
    }

/// Refuses a section that has other keys than these.
let allowKeys (keys: string list) (section: Section) : unit =
    for entry in section.Entries do
        if not (List.contains entry.Key keys) then
            unknownAt entry.KeySpan $"[{section.Name}]" "key" keys entry.Key

let required (key: string) (section: Section) : Entry =
    section.TryFind key
    |> Option.defaultWith (fun () -> invalid section.Heading $"[{section.Name}] needs the key '{key}'")
