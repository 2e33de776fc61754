/// `mommie emit-asserts`: C# that holds hand-written bodies against the body specs of a program.
module Mommie.Core.CSharp.Emit

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context

/// How to emit.
type Options =
    {
        /// the namespace of the emitted types
        Namespace: string
        /// the program's file; only its name is written, never its folder
        SourceFile: string
    }

/// The namespace where none is asked for: the program's name.
let defaultNamespace (p: Program) = Names.pascal p.Name

/// The text is no namespace.
let badNamespace (text: string) =
    Diagnostic.error "MOM5102" Span.none ("expected a C# namespace such as Company.Protocol, found '" + text + "'")
    |> Diagnostic.withMend "give words of letters, digits and underscores, separated by dots; no C# keyword"

/// The files by name, ready to write; line ends are `\n`. Errors: MOM5101, something in a body has no C#; MOM5102, the
/// namespace is none.
let asserts (options: Options) (p: Program) : Result<(string * string) list, Diagnostic list> =
    let p = Mommie.Core.Semantics.IssuerSets.inProgram p
    let cx = Context(p, options.SourceFile, options.Namespace, false)

    if not (Names.isNamespace options.Namespace) then
        cx.Errors.Add(badNamespace options.Namespace)

    let constants = Declarations.constants cx
    let externs = Declarations.externs cx
    let scope = Declarations.scope cx
    let functions = Declarations.functions cx

    let nodes = p.Nodes |> List.map (fun n -> Names.pascal n.Role, Nodes.node cx n)

    // Last: which parts of records there are is known only now.
    let types = Records.types cx

    let files =
        ("Types", types)
        :: ("Program", [ constants ] @ externs @ [ scope ] @ functions)
        :: nodes
        |> List.filter (fun (_, declarations) -> not (List.isEmpty declarations))
        |> Names.fileNames p.Name

    if cx.Errors.Count > 0 then
        Error(Diagnostic.sort (List.ofSeq cx.Errors))
    else
        files
        |> List.map (fun (name, declarations) ->
            name,
            Printer.printFile
                cx.File
                {
                    Name = name
                    Verb = "emit-asserts"
                    Namespace = options.Namespace
                    Usings = []
                    Declarations = declarations
                })
        |> Ok
