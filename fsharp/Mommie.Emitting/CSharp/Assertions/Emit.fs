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
    |> Diagnostic.withMend
        "Use identifiers of letters, digits and underscores, separated by dots. C# keywords are not allowed."

let private assertions (cx: Context) (space: string) : (string * CsDeclaration list) list =
    if not (Names.isNamespace space) then
        cx.Errors.Add(badNamespace space)

    let constants = Declarations.constants cx
    let externs = Declarations.externs cx
    let scope = Declarations.scope cx
    let functions = Declarations.functions cx

    let nodes =
        cx.Program.Nodes |> List.map (fun n -> Names.pascal n.Role, Nodes.node cx n)

    let outline = Outlines.declaration cx (fun _ _ -> true)

    // Last: which parts of records there are is known only now.
    let types = Records.types cx

    ("Types", types)
    :: ("Program", [ constants ] @ externs @ [ scope ] @ functions @ [ outline ])
    :: nodes
    |> List.filter (fun (_, declarations) -> not (List.isEmpty declarations))

/// `select` gives the files to print from those of the assertions.
let private emit
    (options: Options)
    (p: Program)
    (select: Context -> (string * CsDeclaration list) list -> (string * CsDeclaration list) list)
    : Result<(string * string) list, Diagnostic list> =
    let cx =
        Context(Mommie.Core.Semantics.Lowering.forAssertions p, options.SourceFile, options.Namespace, false)

    let parts = assertions cx options.Namespace

    if cx.Errors.Count > 0 then
        Error(Diagnostic.sort (List.ofSeq (Seq.distinct cx.Errors)))
    else
        select cx parts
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

/// The files by name, ready to write; line ends are `\n`. Errors: MOM5101, something in a body has no C#; MOM5102, the
/// namespace is none.
let asserts (options: Options) (p: Program) : Result<(string * string) list, Diagnostic list> =
    emit options p (fun _ -> Names.fileNames p.Name)

/// The file of xunit tests that repeat the firings. Its name differs from those of `asserts`, and its errors are the same.
let tests
    (options: Options)
    (p: Program)
    (bodies: Mommie.Core.Semantics.SampledFirings.Body list)
    : Result<(string * string) list, Diagnostic list> =
    emit options p (fun cx parts ->
        parts @ [ "Tests", [ Testing.Facts.declaration cx bodies ] ]
        |> Names.fileNames p.Name
        |> List.skip parts.Length)
