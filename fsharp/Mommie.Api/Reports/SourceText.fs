namespace Mommie.Api

open System
open System.Collections.Generic
open Mommie.Core.Syntax

/// The answer to an IMPORT.
type ImportedText =
    {
        /// The file's name in messages. It must be the same however an IMPORT spells it, also for the program's own file.
        Name: string
        Content: string
        /// Why there is no text, such as "there is no such file"; null if there is one.
        Refusal: string | null
    }

    /// A file that was read.
    static member Found(name: string, content: string) : ImportedText =
        {
            Name = name
            Content = content
            Refusal = null
        }

    /// A file that cannot be read.
    static member Refused(reason: string) : ImportedText =
        {
            Name = ""
            Content = ""
            Refusal = reason
        }

/// One IMPORT of a file, and the name of the file that it leads to, or why it leads nowhere.
type internal ImportLink =
    {
        Importer: string
        Spelling: string
        Target: Result<string, string>
    }

/// A MODEL as `--set` has changed it.
[<RequireQualifiedAccess>]
type internal ChangedModel =
    {
        Name: string
        /// all that it has now
        Items: Tree.ModelItem list
        /// the names of the options in messages
        Options: string list
        /// the items that were set, on one line, with names in place of a number of members
        Changes: string
        /// its whole declaration
        Text: string
    }

/// A text and the name that messages give it; `-` for standard input.
///
/// A program also holds the texts that it imports, and this library never reads a file to find them. So whatever is computed from a
/// program is computed from this one value, and `WholeText` changes whenever any of it does. If its imports were not read, a program
/// is refused.
[<Sealed>]
type SourceText
    private
    (path: string, text: string, imported: (string * string) list, links: ImportLink list, models: ChangedModel list) =

    // From tokens, so that a syntax error does not hide the imports of a file.
    static let spellings (name: string) (content: string) : string list =
        if content.Contains("IMPORT", StringComparison.Ordinal) then
            let textOf (word: Drafts.Word) : string = content[word.Start .. word.End - 1]

            [
                for first, second in Array.pairwise (Drafts.program name content).Words do
                    if second.Kind = Drafts.WordKind.Text && textOf first = "IMPORT" then
                        (textOf second).Trim '"'
            ]
            |> List.distinct
        else
            []

    let others: Lazy<SourceText list> =
        lazy [ for name, content in imported -> SourceText(name, content, [], [], []) ]

    /// A text by itself.
    new(path: string, text: string) = SourceText(path, text, [], [], [])

    /// The argument of `--set`, under the name that messages give it.
    static member OfSet(items: string) : SourceText =
        SourceText($"--set '{Mommie.Core.Text.OneLine.oneLine items}'", items)

    /// The argument of `--assume`, under the name that messages give it.
    static member OfAssumption(condition: string) : SourceText =
        SourceText($"--assume '{Mommie.Core.Text.OneLine.oneLine condition}'", condition)

    member _.Path: string = path

    /// The text of this file alone. To notice an edit of a program, use `WholeText`.
    member _.Text: string = text

    /// This file, then each that it imports, directly or not. Those hold no imports of their own.
    member this.Files: IReadOnlyList<SourceText> = Array.ofList (this :: others.Value)

    /// What to hash or compare: all texts, and which imports which. It does not depend on the names that the files have in messages,
    /// and is `Text` for a program of one file.
    member _.WholeText: string =
        let number (name: string) : int =
            List.findIndex ((=) name) (path :: List.map fst imported)

        String.concat
            "\000"
            [
                text
                for _, content in imported do
                    $"{content.Length} {content}"
                for link in links do
                    $"{number link.Importer} {link.Spelling} {link.Target |> Result.map number |> Result.defaultValue -1}"
            ]

    /// The one of `Files` that has this name, as in a span; null if none has.
    member this.FileNamed(name: string) : SourceText | null =
        this :: others.Value
        |> List.tryFind (fun file -> file.Path = name)
        |> Option.toObj

    /// The same with another text in this file. An IMPORT that the new text adds needs `WithImports` again.
    member _.WithText(changed: string) : SourceText =
        SourceText(path, changed, imported, links, models)

    /// The same with another text in one of its `Files`.
    member this.WithFile(name: string, changed: string) : SourceText =
        if name = path then
            this.WithText changed
        else
            SourceText(
                path,
                text,
                [
                    for other, content in imported -> other, (if other = name then changed else content)
                ],
                links,
                models
            )

    /// The same with everything that it imports, read anew. `read` takes the name of an importing file and the path in its IMPORT.
    member this.WithImports(read: Func<string, string, ImportedText>) : SourceText =
        let files = ResizeArray [ path, text ]
        let known = HashSet [ path ]
        let found = ResizeArray<ImportLink>()
        let mutable next = 0

        while next < files.Count do
            let importer, content = files[next]
            next <- next + 1

            for spelling in spellings importer content do
                let answer = read.Invoke(importer, spelling)

                let target =
                    match answer.Refusal with
                    | null -> Ok answer.Name
                    | reason -> Error reason

                if Result.isOk target && known.Add answer.Name then
                    files.Add((answer.Name, answer.Content))

                found.Add
                    {
                        Importer = importer
                        Spelling = spelling
                        Target = target
                    }

        if found.Count = 0 && links.IsEmpty then
            this
        else
            SourceText(path, text, List.tail (List.ofSeq files), List.ofSeq found, models)

    /// Whether the text begins with MODULE, whatever errors follow.
    member _.IsModule: bool =
        text.Contains("MODULE", StringComparison.Ordinal)
        && (Drafts.program path text).Words
           |> Array.tryHead
           |> Option.exists (fun word -> text[word.Start .. word.End - 1] = "MODULE")

    /// The same with these in place of the MODELs of their names. `WholeText` remains that of the files.
    member internal _.WithChanged(changed: ChangedModel list) : SourceText =
        SourceText(path, text, imported, links, changed)

    /// The MODEL of this name, if it was changed.
    member internal _.Changed(model: string) : ChangedModel option =
        models |> List.tryFind (fun changed -> changed.Name = model)

    /// The items that were set in the MODEL of this name; empty if it is as written.
    member internal this.ChangesOf(model: string) : string =
        this.Changed model |> Option.fold (fun _ changed -> changed.Changes) ""

    /// The file that an IMPORT of one of `Files` leads to, or why there is none.
    member internal this.Follow(importer: string, spelling: string) : Result<SourceText, string> =
        match
            links
            |> List.tryFind (fun link -> link.Importer = importer && link.Spelling = spelling)
        with
        | Some link -> link.Target |> Result.map (fun name -> nonNull (this.FileNamed name))
        | None -> Error "the program was given as one text, without the files that it imports"
