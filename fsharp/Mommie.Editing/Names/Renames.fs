/// Giving something another name, where that changes no meaning.
module internal Mommie.Api.Editing.Renames

open System.Collections.Generic
open Mommie.Api
open Mommie.Core.Syntax
open Mommie.Core.Text

let private refuse reason : Renaming = { Edits = [||]; Refusal = reason }

/// Which names mean the same, whatever they are called: for each name in the order of the text the number of its target.
let shape (references: References.Reference[]) : (struct (int * int))[] =
    let places =
        references
        |> Seq.collect (fun r -> [ References.place r.At; References.place r.Declared ])
        |> Seq.distinct
        |> Seq.sort
        |> Seq.indexed
        |> Seq.map (fun (i, place) -> KeyValuePair(place, i))
        |> Dictionary

    references
    |> Array.map (fun r -> struct (places[References.place r.At], places[References.place r.Declared]))

let private errors (r: Reading.Read) =
    r.Diagnostics |> List.filter Diagnostic.isError |> List.length

/// Every name of a program that a rename has to follow.
let names (read: Reading.Read) : References.Reference[] =
    Array.append (Reading.references read) (Reading.links read)

/// A place in a MODULE where the name stands for nothing known. Its declaration may be overridden or left out in every program, and
/// then nothing says whether it means the same.
let private unresolved
    (programs: Reading.Read list)
    (references: References.Reference[])
    (name: string)
    : string option =
    let known = HashSet(references |> Seq.map (fun r -> References.place r.At))

    Seq.tryHead (
        seq {
            for file in programs |> Seq.collect _.Source.Files do
                if Parsed.tree file |> Option.exists _.IsModule then
                    for word in (Parsed.draft file).Words do
                        if
                            file.Text[word.Start .. word.End - 1] = name
                            && not (known.Contains(struct (file.Path, word.Line, word.Column)))
                        then
                            $"{Texts.fileName file.Path}, line {word.Line}"
        }
    )

/// Why the edits would change the meaning of a program.
let private objection (edits: TextFix[]) (name: string) (read: Reading.Read) : string option =
    let renamed = Reading.read (Texts.changeFiles read.Source edits)

    if renamed.Broken || errors renamed > errors read then
        let first =
            renamed.Diagnostics
            |> List.tryFind (fun d -> Diagnostic.isError d && d.Message.Contains name)
            |> Option.orElse (List.tryFind Diagnostic.isError renamed.Diagnostics)

        let why =
            first |> Option.map _.Message |> Option.defaultValue "it could not be read"

        Some $"Renaming to '{name}' would cause an error in {Texts.fileName read.Source.Path}: {why}."
    elif shape (names renamed) <> shape (names read) then
        Some $"After the rename, '{name}' would refer to a different declaration."
    else
        None

/// The edits that give `found` the name `name` in all the programs, whose names are `references`.
let rename
    (programs: Reading.Read list)
    (references: References.Reference[])
    (found: References.Reference list)
    (name: string)
    : Renaming =
    let edits: TextFix[] =
        References.same references found
        |> Array.map (fun r ->
            {
                Title = $"rename to {name}"
                Span = Convert.span r.At
                Text = name
            })

    let files = edits |> Seq.map _.Span.File |> Set.ofSeq

    let affected =
        programs
        |> List.filter (fun read -> read.Source.Files |> Seq.exists (fun file -> files.Contains file.Path))

    match found, List.tryFind (fun (read: Reading.Read) -> read.Broken) affected with
    | [], _ -> refuse "There is no declared name here to rename."
    | _, Some broken ->
        refuse
            $"{Texts.fileName broken.Source.Path} has syntax errors or failed imports, so a rename could miss some uses. Fix them first."
    | _ when not (Drafts.isName name) -> refuse $"'{name}' is not a valid name."
    | first :: _, None ->
        match unresolved affected references first.Name with
        | Some place -> refuse $"Cannot rename '{first.Name}': no known program resolves its use in {place}."
        | None ->
            match List.tryPick (objection edits name) affected with
            | Some reason -> refuse reason
            | None -> { Edits = edits; Refusal = null }
