/// A program as far as it can be read and typed, with everything that editors ask about it.
module internal Mommie.Api.Editing.Reading

open System
open Mommie.Api
open Mommie.Core.Syntax
open Mommie.Core.Text
open Mommie.Core.Typing
open Mommie.Core.Typing.Symbols

module M = Mommie.Core.Model.Tree

/// What names and types say of a program. `Tree` is there for texts with errors too, `Typed` is not.
[<NoEquality; NoComparison>]
type Understood =
    {
        Tree: Tree.Program option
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
        /// whether the text has syntax errors, so that something may be missing from the tree
        Broken: bool
    }

    member r.Tree = r.Understood.Value.Tree
    member r.Typed = if r.Broken then None else r.Understood.Value.Typed
    member r.Symbols = r.Understood.Value.Symbols
    member r.Listener = r.Understood.Value.Listener

let private understand (asked: string) (tree: Tree.Program option) : Understood =
    let listener = Listener asked

    let typed, types, symbols =
        match tree with
        | Some tree ->
            let typed, types, symbols = Check.heard listener tree
            typed, types, Some symbols
        | None -> None, [], None

    {
        Tree = tree
        Typed = typed
        Symbols = symbols
        Listener = listener
        Types = types
    }

let private draft (source: SourceText) =
    (Drafts.program source.Path source.Text).Tree

/// Reads a program with everything that is wrong with it. Of a text with syntax errors the rest is understood when it is asked for.
let read (source: SourceText) : Read =
    let written, syntax = Parser.parseProgram source.Path source.Text

    let understood =
        lazy understand "" (written |> Option.orElseWith (fun () -> draft source))

    {
        Source = source
        Understood = understood
        // Where something could not be read, names that it declares would be missed.
        Diagnostics =
            if written.IsSome then
                syntax @ understood.Value.Types
            else
                syntax
        Broken = written.IsNone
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
        Understood = lazy understand "" None
        Diagnostics = syntax @ types
        Broken = written.IsNone
    }

/// Reads what can be read, without a word of what is wrong. `asked` is a name of the text that stands for nothing, about which the
/// listener hears what could stand there.
let partly (asked: string) (source: SourceText) : Read =
    {
        Source = source
        Understood = lazy understand asked (draft source)
        Diagnostics = []
        Broken = true
    }

/// The names of a program that was read.
let references (r: Read) : References.Reference[] =
    match r.Tree, r.Symbols with
    | Some tree, Some symbols -> References.all symbols r.Listener.Uses tree
    | _ -> [||]
