/// A program as far as it can be read and typed, with everything that editors ask about it.
module internal Mommie.Api.Editing.Reading

open System
open Mommie.Api
open Mommie.Core.Syntax
open Mommie.Core.Syntax.Importing
open Mommie.Core.Text
open Mommie.Core.Typing
open Mommie.Core.Typing.Symbols

module M = Mommie.Core.Model.Tree

/// What names and types say of a program. `Tree` is there for texts with errors too, `Typed` is not.
[<NoEquality; NoComparison>]
type Understood =
    {
        /// all files as one
        Tree: Tree.Program option
        Links: Imports.Link list
        Typed: M.Program option
        Symbols: Symbols option
        Listener: Listener
        Types: Diagnostic list
    }

/// What was read of a program.
[<NoEquality; NoComparison>]
type Read =
    {
        Source: SourceText
        Understood: Lazy<Understood>
        Diagnostics: Diagnostic list
        /// whether the text has syntax errors or its imports fail, so that something may be missing from the tree
        Broken: bool
    }

    member r.Tree = r.Understood.Value.Tree
    member r.Typed = if r.Broken then None else r.Understood.Value.Typed
    member r.Symbols = r.Understood.Value.Symbols
    member r.Listener = r.Understood.Value.Listener

let private part (source: SourceText) (path: string) : Tree.Program option =
    source.Files
    |> Seq.tryFind (fun file -> file.Path = path)
    |> Option.bind (Parsed.combined source)
    |> Option.map _.Whole

let private understand (asked: string) (parts: Check.Parts) (combined: Imports.Combined option) : Understood =
    let listener = Listener asked
    let tree = combined |> Option.map _.Whole

    let typed, types, symbols =
        match tree with
        | Some tree ->
            let typed, types, symbols = Check.heard listener parts tree
            typed, types, Some symbols
        | None -> None, [], None

    {
        Tree = tree
        Links = combined |> Option.map _.Links |> Option.defaultValue []
        Typed = typed |> Option.filter (fun _ -> not (tree |> Option.exists _.IsModule))
        Symbols = symbols
        Listener = listener
        Types = types
    }

/// Reads a program with everything that is wrong with it. Of a text with syntax errors the rest is understood when it is asked for.
let read (source: SourceText) : Read =
    let trees, problems =
        source.Files |> List.ofSeq |> List.map Parsed.strict |> List.unzip

    let isParsed = List.forall Option.isSome trees
    let combined = lazy Parsed.combined source source
    let understood = lazy understand "" (part source) combined.Value

    // What a MODULE lacks, or overrides, may come from the program that imports it.
    let isModule = trees.Head |> Option.exists _.IsModule

    let importing =
        if isParsed then
            Option.toList combined.Value
            |> List.collect _.Diagnostics
            |> List.filter (fun d -> not (isModule && d.Code = "MOM2023"))
        else
            []

    let isBroken = not isParsed || List.exists Diagnostic.isError importing

    {
        Source = source
        Understood = understood
        // Where something could not be read, names that it declares would be missed.
        Diagnostics =
            List.concat problems
            @ importing
            @ (if isBroken || isModule then [] else understood.Value.Types)
        Broken = isBroken
    }

/// Reads a proof file. Its names and types are checked only against a program without errors.
let proof (program: Read option) (source: SourceText) : Read =
    let written, syntax = Parser.parseProof source.Path source.Text

    let types =
        match written, program |> Option.map (fun r -> r.Tree, r.Typed) with
        | Some tree, Some(Some subject, Some typed) -> snd (ProofFiles.check subject typed tree)
        | _ -> []

    {
        Source = source
        Understood = lazy understand "" (fun _ -> None) None
        Diagnostics = syntax @ types
        Broken = written.IsNone
    }

/// Reads what can be read, without a word of what is wrong. `asked` is a name of the text that stands for nothing, about which the
/// listener hears what could stand there.
let partly (asked: string) (source: SourceText) : Read =
    {
        Source = source
        Understood = lazy understand asked (fun _ -> None) (Parsed.combined source source)
        Diagnostics = []
        Broken = true
    }

/// The names of a program that was read.
let references (r: Read) : References.Reference[] =
    match r.Tree, r.Symbols with
    | Some tree, Some symbols ->
        // NODEs that merge keep only the first of their headers.
        let headers: Use list =
            [
                for file in Seq.choose Parsed.tree r.Source.Files do
                    for d in file.Declarations do
                        match d with
                        | Tree.Node node ->
                            for name in [ node.Role; node.Set ] do
                                for declared, at in Option.toList (symbols.Globals.TryFind name.Text) ->
                                    {
                                        Name = name.Text
                                        At = name.Span
                                        Declared = at
                                        Meaning = OfProgram declared
                                    }
                        | _ -> ()
            ]

        References.all symbols (Seq.append r.Listener.Uses headers) tree
    | _ -> [||]

/// The names after OVERRIDE and EXCEPT, each as a reference to what it replaces or leaves out.
let links (r: Read) : References.Reference[] =
    let reference (link: Imports.Link) : References.Reference =
        {
            Name = link.From.Text
            At = link.From.Span
            Declared = link.To.Span
            Meaning = None
            Kind = NameKind.Local
        }

    r.Understood.Value.Links
    |> List.filter _.IsName
    |> List.map reference
    |> Array.ofList
