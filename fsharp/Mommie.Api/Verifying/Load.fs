/// From a text to a typed program, with everything that is wrong with it.
module internal Mommie.Api.Load

open System.Runtime.CompilerServices
open System.Text.RegularExpressions
open Mommie.Core
open Mommie.Core.Text

/// A program as written and as resolved; each is there when the stage that makes it found no error.
type Loaded =
    {
        Written: Syntax.Tree.Program option
        Program: Model.Tree.Program option
        Diagnostics: Diagnostic list
    }

let private trees =
    ConditionalWeakTable<SourceText, Syntax.Tree.Program option * Diagnostic list>()

/// The tree of a text. Whoever asks again with the same object has it at once: the name of a program is wanted before the program is.
let private parse (source: SourceText) =
    trees.GetValue(source, (fun source -> Syntax.Parser.parseProgram source.Path source.Text))

/// Resolves an IMPORT among the texts that the program holds.
let resolver (source: SourceText) : Syntax.Importing.Imports.Resolver =
    fun importer spelling ->
        source.Follow(importer, spelling)
        |> Result.map (fun file ->
            let tree, problems = parse file

            {
                Path = file.Path
                Tree = tree
                Problems = problems
            })

let private withChanges (source: SourceText) (tree: Syntax.Tree.Program) : Syntax.Tree.Program =
    let changed (d: Syntax.Tree.Declaration) : Syntax.Tree.Declaration =
        match d with
        | Syntax.Tree.Model(name, _, doc, span) ->
            match source.Changed name.Text with
            | Some model -> Syntax.Tree.Model(name, model.Items, doc, span)
            | None -> d
        | _ -> d

    { tree with
        Declarations = List.map changed tree.Declarations
    }

/// The program's files as one tree without variants, unless they have errors.
let flattened (source: SourceText) : Syntax.Tree.Program option * Diagnostic list =
    match parse source with
    | Some tree, syntax when tree.IsModule ->
        let refusal =
            Diagnostic.error "MOM2026" tree.Name.Span $"{tree.Name.Text} is a MODULE, so it can only be imported"
            |> Diagnostic.withMend "Name a PROGRAM that imports it."

        None, refusal :: syntax
    | Some tree, syntax ->
        match Syntax.Importing.Imports.flatten (resolver source) source.Path tree with
        | None, imports -> None, syntax @ imports
        | Some combined, imports ->
            let whole, variants = Syntax.Variants.expand combined

            (if variants.IsEmpty then
                 Some(withChanges source whole)
             else
                 None),
            syntax @ imports @ variants
    | failed -> failed

/// One of the program's files with what it imports itself.
let private part (source: SourceText) (path: string) : Syntax.Tree.Program option =
    source.Files
    |> Seq.tryFind (fun file -> file.Path = path)
    |> Option.bind (parse >> fst)
    |> Option.map (Syntax.Importing.Imports.combine (resolver source) path >> _.Whole)

let private read
    (check: Typing.Check.Parts -> Syntax.Tree.Program -> Model.Tree.Program option * Diagnostic list)
    (source: SourceText)
    : Loaded =
    let written, syntax = flattened source

    match written with
    | Some tree when not (List.exists Diagnostic.isError syntax) ->
        let typed, types = check (part source) tree
        let all = syntax @ types

        {
            Written = written
            Program = if List.exists Diagnostic.isError all then None else typed
            Diagnostics = all
        }
    | _ ->
        {
            Written = written
            Program = None
            Diagnostics = syntax
        }

/// The diagnostics with the fixes that hold, each tried on the file that it changes. `check` says what is wrong with a changed program.
let tried (check: SourceText -> Diagnostic list) (source: SourceText) (found: Diagnostic list) : Diagnostic list =
    Fixes.triedInFiles
        (fun file text -> check (source.WithFile(file, text)))
        [ for file in source.Files -> file.Path, file.Text ]
        found

let private withFixes (load: SourceText -> Loaded) (source: SourceText) : Loaded =
    let loaded = load source

    { loaded with
        Diagnostics = tried (fun changed -> (load changed).Diagnostics) source loaded.Diagnostics
    }

/// A program with everything that is wrong with it, and with fixes that were tried.
let program (source: SourceText) : Loaded =
    withFixes (read Typing.Typing.checkCombined) source

/// The same without trying any fix.
let withoutFixes (source: SourceText) : Loaded = read Typing.Typing.checkCombined source

/// The same for what may serve a plan or a trace of release 0.5.0. Those name the program by its hash, so its text cannot be corrected.
let asReleased (source: SourceText) : Loaded =
    withFixes (read Typing.Check.asReleased) source

/// The program combined with its proof file, unless that has errors.
let proof
    (written: Syntax.Tree.Program)
    (typed: Model.Tree.Program)
    (source: SourceText)
    : Model.Tree.Program option * Diagnostic list =
    match Syntax.Parser.parseProof source.Path source.Text with
    | None, syntax -> None, syntax
    | Some tree, syntax ->
        let combined, types = Typing.ProofFiles.check written typed tree
        combined, syntax @ types

/// A deployment as written, with fixes that were tried.
let deployment (source: SourceText) : Syntax.DeploymentTree.Deployment option * Diagnostic list =
    let parse text =
        Syntax.Parser.parseDeployment source.Path text

    let tree, problems = parse source.Text
    tree, Typing.Mending.tried (parse >> snd) source.Text problems

/// The name after PROGRAM, if the text gets that far.
let programName (source: SourceText) =
    parse source |> fst |> Option.map _.Name.Text

// A comment or a string, in which no header stands, or a header with the name after its FOR.
[<Literal>]
let private headerOrNot =
    """//[^\r\n]*|/\*.*?\*/|"[^"\r\n]*"|\bDEPLOYMENT\s+[\w-]+\s+FOR\s+(\w+)"""

/// The name after FOR of a deployment's header, if it has one that can be read.
let deploymentTarget (source: SourceText) : string option =
    match Syntax.Parser.parseDeployment source.Path source.Text with
    | Some tree, _ -> tree.Header |> Option.map (fun (_, target) -> target.Text)
    // A file with errors says whose it is all the same.
    | None, _ ->
        Regex.Matches(source.Text, headerOrNot, RegexOptions.Singleline)
        |> Seq.tryFind _.Groups[1].Success
        |> Option.map _.Groups[1].Value

let wholeFile file = { Span.none with File = file }

/// One error for each name asked for that is not known.
let unknown code noun file (known: string list) (asked: string seq) : Diagnostic list =
    [
        for name in Seq.distinct asked do
            if not (List.contains name known) then
                Diagnostic.error code (wholeFile file) $"there is no {noun} '{name}'"
                |> Diagnostic.withMend (
                    if known.IsEmpty then
                        $"The program has no {noun}."
                    else
                        "Choose one of: " + String.concat ", " known + "."
                )
    ]

let unknownModels (source: SourceText) (program: Model.Tree.Program) (asked: string seq) =
    unknown "MOM8006" "MODEL" source.Path (program.Models |> List.map _.Name) asked
