/// The files of a program one by one, as they are written.
module internal Mommie.Api.Editing.Parsed

open System.Collections.Generic
open System.Runtime.CompilerServices
open Mommie.Api
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Importing
open Mommie.Core.Text

[<NoEquality; NoComparison>]
type private Parses =
    {
        Name: string
        Strict: Lazy<Tree.Program option * Diagnostic list>
        Lenient: Lazy<Drafts.Draft<Tree.Program>>
    }

// By the identity of the text, so that a keystroke in one file parses no other.
let private known = ConditionalWeakTable<string, Parses>()

let private parses (file: SourceText) : Parses =
    let name = file.Path

    let start (text: string) : Parses =
        {
            Name = name
            Strict = lazy Parser.parseProgram name text
            Lenient = lazy Drafts.program name text
        }

    let found =
        known.GetValue(file.Text, ConditionalWeakTable<string, Parses>.CreateValueCallback start)

    if found.Name = name then found else start file.Text

/// The file's tree unless it has syntax errors, and its diagnostics.
let strict (file: SourceText) : Tree.Program option * Diagnostic list = (parses file).Strict.Value

/// What can be read of the file.
let draft (file: SourceText) : Drafts.Draft<Tree.Program> = (parses file).Lenient.Value

/// The file's tree without what cannot be read. Finding out what is wrong takes longer, so that is not done for this.
let tree (file: SourceText) : Tree.Program option =
    let found = parses file

    if found.Strict.IsValueCreated then
        fst found.Strict.Value |> Option.orElseWith (fun () -> found.Lenient.Value.Tree)
    else
        found.Lenient.Value.Tree

/// One of the program's files with all that it imports. The diagnostics are those of IMPORT, EXCEPT and OVERRIDE alone.
let combined (program: SourceText) (file: SourceText) : Imports.Combined option =
    let resolve: Imports.Resolver =
        fun importer spelling ->
            program.Follow(importer, spelling)
            |> Result.map (fun imported ->
                {
                    Path = imported.Path
                    Tree = tree imported
                    Problems = []
                })

    tree file |> Option.map (Imports.combine resolve file.Path)

/// The path of each IMPORT in one of the program's files, with the file that it leads to.
let imports (program: SourceText) (file: SourceText) : (Tree.Name * SourceText) list =
    [
        for written in Option.toList (tree file) do
            for d in written.Declarations do
                match d with
                | Tree.Import(path, _, _) ->
                    match program.Follow(file.Path, path.Text) with
                    | Ok imported -> path, imported
                    | Error _ -> ()
                | _ -> ()
    ]

/// For each file that `file` imports, directly or not, the path of the first IMPORT in `file` that leads to it.
let entrances (program: SourceText) (file: SourceText) : Map<string, Span> =
    let seen = HashSet [ file.Path ]

    [
        for path, first in imports program file do
            let waiting = Stack [ first ]

            while waiting.Count > 0 do
                let next = waiting.Pop()

                if seen.Add next.Path then
                    yield next.Path, path.Span

                    for _, further in imports program next do
                        waiting.Push further
    ]
    |> Map.ofList
