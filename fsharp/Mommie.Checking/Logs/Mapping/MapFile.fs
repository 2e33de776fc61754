/// Reads the file of `--map`: the subset of TOML that has tables of strings. A table may be repeated.
module internal Mommie.Checking.Logs.MapFile

open System
open System.Text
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

let private quotes: string list = [ "\"\"\""; "'''"; "\""; "'" ]

let private escapes: Map<char, char> =
    Map [ '"', '"'; '\\', '\\'; 'n', '\n'; 'r', '\r'; 't', '\t' ]

[<Sealed>]
type private Scanner(path: string, text: string) =
    let mutable position: int = 0
    let mutable line: int = 1
    let mutable lineStart: int = 0

    let here () : Span =
        let column = position - lineStart + 1

        {
            File = path
            StartLine = line
            StartColumn = column
            EndLine = line
            EndColumn = column
        }

    let next () : char =
        if position < text.Length then text[position] else '\n'

    let advance () : unit =
        if next () = '\n' then
            line <- line + 1
            lineStart <- position + 1

        position <- position + 1

    let isAt (word: string) : bool =
        String.CompareOrdinal(text, min position text.Length, word, 0, word.Length) = 0

    let accept (word: string) : bool =
        let found = isAt word

        if found then
            position <- position + word.Length

        found

    let takeWhile (isPart: char -> bool) : string =
        let start = position

        while next () <> '\n' && isPart (next ()) do
            advance ()

        text.Substring(min start text.Length, position - start)

    let skipBlanks () : unit = takeWhile Char.IsWhiteSpace |> ignore

    let expected (what: string) : 'a =
        let span = here ()

        match takeWhile (fun _ -> true) with
        | "" -> invalid span $"expected {what}, found the end of the line"
        | rest -> invalid span $"expected {what}, found {PlainValues.abbreviated 40 rest}"

    let escaped () : char =
        let digits = text.AsSpan(min (position + 1) text.Length)
        let mutable code = 0us

        if
            next () = 'u'
            && digits.Length >= 4
            && UInt16.TryParse(digits.Slice(0, 4), Globalization.NumberStyles.AllowHexSpecifier, null, &code)
            && not (Char.IsSurrogate(char code))
        then
            position <- position + 5
            char code
        else
            let c =
                escapes.TryFind(next ())
                |> Option.defaultWith (fun () -> expected "one of \", \\, n, r, t and uXXXX after the backslash")

            advance ()
            c

    /// The rest of a string that `quote` has opened.
    let quoted (quote: string) : string * Span =
        let start, content = here (), StringBuilder()

        while not (isAt quote) do
            if position >= text.Length || next () = '\n' && quote.Length = 1 then
                invalid start $"this string lacks its closing {quote}"
            elif quote[0] = '"' && accept "\\" then
                content.Append(escaped ()) |> ignore
            else
                content.Append(next ()) |> ignore
                advance ()

        let span = Span.join start (here ())
        accept quote |> ignore
        content.ToString(), span

    let key (what: string) : string * Span =
        match List.tryFind accept quotes with
        | Some quote -> quoted quote
        | None ->
            let start = here ()

            match takeWhile (fun c -> Char.IsLetterOrDigit c || "_-.:".Contains c) with
            | "" -> expected what
            | word -> word, Span.join start (here ())

    let expect (word: string) : unit =
        skipBlanks ()

        if not (accept word) then
            expected $"'{word}'"

        skipBlanks ()

    let heading (close: string) : Section =
        skipBlanks ()
        let name, span = key "the name of a section"
        expect close

        if not (List.contains name sectionNames) then
            unknownAt span "a map" "section" sectionNames name

        {
            Name = name
            Heading = span
            Entries = []
        }

    let entry () : Entry =
        let name, nameSpan = key "a [section] or a key"
        expect "="

        let value, span =
            match List.tryFind accept quotes with
            | Some quote -> quoted quote
            | None -> expected "a value in straight quotes, as in term = \"currentTerm\""

        {
            Key = name
            KeySpan = nameSpan
            Text = value
            Span = span
        }

    let withEntry (sections: Section list) (added: Entry) : Section list =
        match sections with
        | [] -> invalid added.KeySpan "this key is in no section; begin one with a line such as [records]"
        | section :: _ when (section.TryFind added.Key).IsSome ->
            invalid added.KeySpan $"[{section.Name}] has the key '{added.Key}' twice"
        | section :: earlier ->
            { section with
                Entries = added :: section.Entries
            }
            :: earlier

    member _.Sections() : Section list =
        if text.Length > longest then
            invalid (here ()) $"a map may have at most {longest:N0} characters"

        let mutable sections: Section list = []

        while position < text.Length do
            skipBlanks ()

            if accept "[[" then
                sections <- heading "]]" :: sections
            elif accept "[" then
                sections <- heading "]" :: sections
            elif next () <> '#' && next () <> '\n' then
                sections <- withEntry sections (entry ())

            skipBlanks ()

            if next () <> '#' && next () <> '\n' then
                expected "the end of the line"

            takeWhile (fun _ -> true) |> ignore
            advance ()

        if sections.IsEmpty then
            invalid
                { here () with
                    StartLine = 1
                    EndLine = 1
                }
                "the map has no section, such as [log] or [records]"

        [
            for section in List.rev sections ->
                { section with
                    Entries = List.rev section.Entries
                }
        ]

/// Raises `UnusableException`.
let parse (path: string) (text: string) : Section list =
    Scanner(path, text.Replace("\r\n", "\n").Replace('\r', '\n')).Sections()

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
