/// What could be written after the EXCEPT of an IMPORT.
module internal Mommie.Api.Editing.Omissions

open Mommie.Api
open Mommie.Core.Syntax

/// What the import brings, if the word that begins at the offset stands in its EXCEPT.
let complete (program: SourceText) (file: SourceText) (first: int) : Completion list option =
    let textOf (word: Drafts.Word) : string = file.Text[word.Start .. word.End - 1]

    let before: string list =
        (Parsed.draft file).Words
        |> Array.takeWhile (fun word -> word.End <= first)
        |> Array.rev
        |> Seq.map textOf
        |> Seq.takeWhile (fun text ->
            text = ","
            || text = "."
            || text.StartsWith '"'
            || Seq.forall Texts.isLetter text)
        |> List.ofSeq

    let brought (path: string) : Symbol list =
        match program.Follow(file.Path, path.Trim '"') with
        | Ok imported ->
            Option.toList (Parsed.combined program imported)
            |> List.collect (_.Whole >> Outline.program)
        | Error _ -> []

    let item (symbol: Symbol) : Completion =
        {
            Name = symbol.Name
            Kind = symbol.Kind
            Detail = symbol.Detail
            Text = ""
        }

    let models: Completion =
        {
            Name = "MODELS"
            Kind = NameKind.Keyword
            Detail = "every MODEL and SCENARIO"
            Text = ""
        }

    match List.skipWhile ((<>) "EXCEPT") before, before with
    | _ :: path :: "IMPORT" :: _, "." :: role :: _ ->
        Some
            [
                for node in brought path do
                    if node.Kind = NameKind.Node && node.Name = role then
                        // An empty span stands for the name of a transition that has none.
                        for inside in node.Children do
                            if inside.NameSpan.StartColumn < inside.NameSpan.EndColumn then
                                item inside
            ]
    | _ :: path :: "IMPORT" :: _, ("EXCEPT" | ",") :: _ ->
        Some(models :: (brought path |> List.map item |> List.distinctBy _.Name))
    | _ -> None
