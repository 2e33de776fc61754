/// What could be written at a place of a program: the parser and the type checker are asked about a name that means nothing.
module internal Mommie.Api.Editing.Completing

open System
open Mommie.Api
open Mommie.Core.Syntax
open Mommie.Core.Typing.Symbols

/// A name that no program has.
let private probe = "Mommie'here'"

/// The reserved words that can stand at a place, then the contextual ones.
let private wordsAt (place: ContextualWords.Place) (reserved: string) : string list =
    List.ofArray (reserved.Split ' ') @ ContextualWords.at place

let private expressions =
    [
        "TRUE"
        "FALSE"
        "NIL"
        "ME"
        "FORALL"
        "EXISTS"
        "CHOOSE"
        "LET"
        "IF"
        yield! ContextualWords.at ContextualWords.Place.Expression
        yield! Mommie.Core.Model.BuiltinTable.names
        "SEQ"
        "MAP"
        "KNOWN"
        "PUBLISHED"
        "ALWAYS"
        "EVENTUALLY"
    ]

/// The keywords that a label of the parser stands for.
let private keywordsOf (label: string) : string list =
    match label with
    | "a declaration" ->
        "ROLE CONST ASSUME FAULTS TYPE ENUM RECORD DURATION FUNCTION EXTERN NODE INVARIANT PROPERTY MODEL"
        |> wordsAt ContextualWords.Place.Declaration
    | "a member" ->
        wordsAt ContextualWords.Place.Member "VAR GHOST INPUT OUTPUT INIT FUNCTION PROCEDURE TRANSITION ON WHEN"
    | "a statement" -> wordsAt ContextualWords.Place.Statement "IF FOREACH PUBLISH EMIT ASSERT RETIRE"
    | "a clause"
    | "a clause or a body" -> wordsAt ContextualWords.Place.Clause "ANDWHEN FOR WHERE UNLESS AFTER BODY"
    | "a model item" -> wordsAt ContextualWords.Place.ModelItem "FAULTY INPUT SEQ INT EXTERN BOUND CHECK LIES TIMELY"
    | "a type" -> [ "PRINCIPAL"; "SET"; "SEQ"; "OPTION"; "MAP"; "DIGEST" ]
    | "an expression" -> expressions
    | "an operator" ->
        [
            "IN"
            "SUBSETEQ"
            "EXTENDS"
            "UNION"
            "INTERSECT"
            "MINUS"
            "LEADSTO"
            "WITH"
        ]
    | label when
        label.StartsWith '`'
        && label.Length > 2
        && label |> Seq.forall (fun c -> c = '`' || Char.IsAsciiLetterUpper c)
        ->
        [ label.Trim '`' ]
    | _ -> []

/// The word around an offset, which what is chosen takes the place of.
let word (text: string) (at: int) : int * int =
    let mutable first = at
    let mutable last = at

    while first > 0 && Texts.isLetter text[first - 1] do
        first <- first - 1

    while last < text.Length && Texts.isLetter text[last] do
        last <- last + 1

    first, last

/// What closes the brackets that are open on the line before an offset, and the slots that are missing of a pattern.
let private closers (text: string) (at: int) =
    let mutable i = at
    let mutable depth = 0
    let mutable commas = 0
    let closing = Text.StringBuilder()

    while i > 0 && text[i - 1] <> '\n' && text[i - 1] <> ';' do
        i <- i - 1

        match text[i] with
        | ')'
        | ']'
        | '}' -> depth <- depth + 1
        | '('
        | '['
        | '{' when depth > 0 -> depth <- depth - 1
        | ',' when depth = 0 -> commas <- commas + 1
        | '(' -> closing.Append ')' |> ignore
        | '[' when i > 0 && not (Texts.isLetter text[i - 1]) ->
            let slots = [ ", ME"; ", NOONE" ] |> List.skip (min 2 commas) |> String.concat ""
            closing.Append(slots).Append("] x'") |> ignore
        | '[' -> closing.Append ']' |> ignore
        | '{' when i < 2 || text[i - 1] <> '@' -> closing.Append '}' |> ignore
        | '<' when i > 0 && Char.IsAsciiLetterUpper text[i - 1] -> closing.Append '>' |> ignore
        | _ -> ()

    closing.ToString()

/// What may follow a name so that the rest of its line can be read: a type, a variable that is assigned, a call, a NODE.
let private followers =
    [ ""; ";"; " x';"; " x' <- 0;"; " <- 0;"; "();"; "()"; " == 0;"; " IN x' { }" ]

/// The same where brackets have to be closed: what stands inside of them, and what behind.
let private around =
    List.allPairs [ ""; " == 0;"; " x'" ] [ ""; ";"; " x';"; " x' <- 0;"; " { }" ]

/// A text of more characters is asked until there is one answer.
let private mostAsked = 50_000

let private keywords (source: SourceText) (first: int) (last: int) : string list =
    let expected (word: string) =
        let text = source.Text[.. first - 1] + word + source.Text[last..]

        (Drafts.program source.Path text).Expected
        |> List.filter (fun (at, _) -> at = first)
        |> List.collect snd

    // No expression begins with `%`, and no operator with a name.
    expected "%" @ expected probe
    |> List.distinct
    |> List.collect keywordsOf
    |> List.distinct

/// The names that could stand in the place of what is between two offsets, with what the names of the program mean there.
let private names
    (program: SourceText)
    (source: SourceText)
    (first: int)
    (last: int)
    : string list * Reading.Read option =
    let lineEnd =
        match source.Text.IndexOf('\n', last) with
        | -1 -> source.Text.Length
        | i -> i

    let ask (text: string) =
        let read = Reading.partly probe (program.WithFile(source.Path, text))
        List.ofSeq (Seq.distinct read.Listener.Candidates), read

    let head = source.Text[.. first - 1] + probe
    let closing = closers source.Text first

    let texts =
        seq {
            head + source.Text[last..]

            if closing = "" then
                for follower in followers do
                    head + follower + source.Text[lineEnd..]
            else
                for inside, behind in around do
                    head + inside + closing + behind + source.Text[lineEnd..]
        }

    let found = texts |> Seq.map ask |> Seq.filter (fun (names, _) -> not names.IsEmpty)

    let found =
        if source.Text.Length > mostAsked then
            Seq.truncate 1 found |> List.ofSeq
        else
            List.ofSeq found

    // What stands behind the place in the texts above is nobody's name.
    found |> List.collect fst |> List.distinct |> List.filter ((<>) "x'"), found |> List.tryHead |> Option.map snd

/// Whether a place is in a comment or in a string, where nothing is proposed.
let private isProse (draft: Drafts.Draft<_>) line column offset =
    draft.Remarks
    |> Array.exists (fun r ->
        (r.Line, r.Column) < (line, column)
        && (line < r.EndLine
            || line = r.EndLine
               && (r.Line < r.EndLine && column <= r.LastLength + 1
                   || r.Line = r.EndLine && column <= r.Column + r.Length)))
    || draft.Words
       |> Array.exists (fun w -> w.Kind = Drafts.WordKind.Text && w.Start < offset && offset < w.End)

/// What could be written at a place in `source`, one of the program's files; `documentation` tells what stands before the declaration of a name.
let complete
    (program: SourceText)
    (source: SourceText)
    (documentation: Reading.Read -> References.Reference -> string)
    line
    column
    : Completions =
    let at = Texts.offset (Texts.lines source.Text) source.Text line column
    let first, last = word source.Text at

    let span =
        {
            File = source.Path
            StartLine = line
            StartColumn = column - (at - first)
            EndLine = line
            EndColumn = column + (last - at)
        }

    let isBare =
        isProse (Parsed.draft source) line column at
        || first < last && Char.IsAsciiDigit source.Text[first]

    match
        if isBare then
            Some []
        else
            Omissions.complete program source first
    with
    | Some items ->
        {
            Span = span
            Items = Array.ofList items
        }
    | None ->
        let names, read = names program source first last

        let references = read |> Option.map Reading.references |> Option.defaultValue [||]

        let item name : Completion =
            let nearest =
                references
                |> Array.filter (fun r -> r.Name = name && r.Meaning.IsSome)
                |> Array.sortBy (fun r -> r.At.File <> source.Path, abs (r.At.StartLine - line))
                |> Array.tryHead

            match read, read |> Option.bind _.Symbols, nearest with
            | Some read, Some symbols, Some({ Meaning = Some meaning } as r) ->
                let kind, detail, _ = Meanings.tell symbols name meaning

                {
                    Name = name
                    Kind = kind
                    Detail = detail
                    Text = documentation read r
                }
            | _ ->
                {
                    Name = name
                    Kind =
                        if name = "Bool" || name = "Int" || name = "String" then
                            NameKind.BuiltInType
                        else
                            NameKind.Local
                    Detail = ""
                    Text = ""
                }

        let keywords =
            // After a dot stand names alone.
            if first > 0 && source.Text[first - 1] = '.' then
                []
            else
                keywords source first last

        {
            Span = span
            Items =
                [|
                    for n in List.sort names do
                        item n
                    for k in keywords do
                        {
                            Name = k
                            Kind = NameKind.Keyword
                            Detail = ""
                            Text = ""
                        }
                |]
        }
