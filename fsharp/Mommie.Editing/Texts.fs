/// Offsets and places in a text, and changes of it.
module internal Mommie.Api.Editing.Texts

open System
open System.Text
open Mommie.Api

/// Where the lines of a text begin, as the lexer counts them.
let lines (text: string) : int[] =
    let starts = ResizeArray [ 0 ]

    for i in 0 .. text.Length - 1 do
        if text[i] = '\n' || text[i] = '\r' && (i + 1 = text.Length || text[i + 1] <> '\n') then
            starts.Add(i + 1)

    starts.ToArray()

/// The offset of a line and a column, both from 1; places outside of the text are moved into it.
let offset (lines: int[]) (text: string) line column =
    if line < 1 then 0
    elif line > lines.Length then text.Length
    else min text.Length (lines[line - 1] + max 0 (column - 1))

/// The length of each line, from 1, without its end.
let lengths (text: string) : int -> int =
    let lines = lines text

    fun line ->
        let last = if line < lines.Length then lines[line] else text.Length
        text[lines[line - 1] .. last - 1].TrimEnd('\r', '\n').Length

/// The text after changes that lie apart.
let change (text: string) (edits: TextFix seq) : string =
    let lines = lines text
    let changed = StringBuilder()
    let mutable at = 0

    for e in edits |> Seq.sortBy (fun e -> e.Span.StartLine, e.Span.StartColumn) do
        let first = offset lines text e.Span.StartLine e.Span.StartColumn
        changed.Append(text, at, first - at).Append(e.Text) |> ignore
        at <- offset lines text e.Span.EndLine e.Span.EndColumn

    changed.Append(text, at, text.Length - at).ToString()

/// Whether a letter may stand in a name.
let isLetter (c: char) =
    Char.IsAsciiLetterOrDigit c || c = '_' || c = '\''

/// The last part of a path.
let fileName (path: string) : string = string (IO.Path.GetFileName path)

/// The program after changes that lie apart. Those of other files than its own are ignored.
let changeFiles (program: SourceText) (edits: TextFix seq) : SourceText =
    (program, edits |> Seq.groupBy _.Span.File)
    ||> Seq.fold (fun changed (name, own) ->
        match program.FileNamed name with
        | null -> changed
        | file -> changed.WithFile(name, change file.Text own))
