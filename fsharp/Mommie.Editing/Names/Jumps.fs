/// The words that lead into another file: an IMPORT's path, an OVERRIDE, and what an EXCEPT names.
module internal Mommie.Api.Editing.Jumps

open Mommie.Api
open Mommie.Core.Text

/// A word, where it leads, and a sentence of Markdown about that.
[<NoEquality; NoComparison>]
type Jump =
    { From: Span; To: Span; Remark: string }

/// The jumps from a place in one of the program's files.
let at (read: Reading.Read) (file: SourceText) (line: int) (column: int) : Jump list =
    let holds (word: Span) : bool =
        word.File = file.Path
        && word.StartLine = line
        && word.StartColumn <= column
        && column <= word.EndColumn

    [
        for path, imported in Parsed.imports read.Source file do
            if holds path.Span then
                {
                    From = path.Span
                    To =
                        Parsed.tree imported
                        |> Option.map _.Name.Span
                        |> Option.defaultValue (Load.wholeFile imported.Path)
                    Remark = $"Imports `{imported.Path}`."
                }

        for link in read.Understood.Value.Links do
            let verb = if link.Overriding.IsSome then "Replaces" else "Refers to"
            let target = link.To.Span

            for word in List.filter holds (link.From.Span :: Option.toList link.Overriding) do
                {
                    From = word
                    To = target
                    Remark = $"{verb} `{link.To.Text}` of {Texts.fileName target.File}, line {target.StartLine}."
                }
    ]
