/// The sections of a map for the calls of INPUTs, OUTPUTs and EXTERNs.
module internal Mommie.Checking.Logs.Calls

open Mommie.Core.Model.Tree
open Mommie.Checking.Logs.MapFile
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas
open Mommie.Checking.Logs.Dialect
open Mommie.Checking.Logs.Messages

module S = Mommie.Core.Syntax.Tree

/// The name and the arguments in the key `call`.
let private called (section: Section) : S.Name * S.Expr list =
    let e = parse (required "call" section)

    match e.Node with
    | S.Call(name, given) -> name, given
    | S.Identifier name -> { Text = name; Span = e.Span }, []
    | S.IfThenElse _ ->
        invalid e.Span $"expected one call; write [[{section.Name}]] for each, with the condition in its WHERE"
    | _ -> invalid e.Span "expected a name and its arguments, as in propose(command)"

let private arguments
    (dialect: Dialect)
    (name: S.Name)
    (parameters: Binder list)
    (given: S.Expr list)
    : Subject -> string =
    if given.Length <> parameters.Length then
        invalid name.Span $"""expected {name.Text}({String.concat ", " [ for p in parameters -> p.Name ]})"""

    let all =
        List.map2 (fun (p: Binder) e -> dialect.Formula(Some p.Type, e)) parameters given

    fun subject -> PlainJson.array [ for formula in all -> dialect.Json(formula.Evaluate subject) ]

/// NODEs may declare one name with different types, so a rule is compiled for each that has it.
let byNode
    (dialect: Dialect)
    (name: S.Name)
    (kind: string)
    (declared: Node -> (string * 'a) list)
    (compile: 'a -> 'b)
    : Subject -> 'b option =
    let nodes: Node list = dialect.World.Plan.Nodes |> List.map _.Node

    let compiled =
        Map
            [
                for node in nodes do
                    for own, declaration in declared node do
                        if own = name.Text then
                            node.Role, compile declaration
            ]

    if compiled.IsEmpty then
        unknownAt name.Span "the program" kind (List.collect declared nodes |> List.map fst |> List.distinct) name.Text

    fun subject ->
        subject.Me.Value
        |> Option.bind dialect.NodeAt
        |> Option.bind (fun node -> compiled.TryFind node.Role)

let port (dialect: Dialect) (section: Section) (kind: string) (ports: Node -> Port list) : Subject -> Pairs list =
    allowKeys [ "WHERE"; "call" ] section
    let name, given = called section

    let compiled =
        byNode dialect name kind (fun node -> [ for p in ports node -> p.Name, p ]) (fun p ->
            if section.Name = "dropped" then
                fun _ -> []
            else
                arguments dialect name p.Parameters given >> fun all -> [ "arguments", all ])

    fun subject ->
        match compiled subject with
        | Some rest -> [ ("name", PlainJson.quoted name.Text) :: rest subject ]
        | None -> untranslatable name.Span $"{subject.Me.Value.Value} has no {kind} {name.Text}"

let answer (dialect: Dialect) (section: Section) : Subject -> Pairs list =
    allowKeys [ "WHERE"; "call"; "value" ] section
    let name, given = called section

    let declared =
        dialect.World.Program.TryFindExtern name.Text
        |> Option.defaultWith (fun () ->
            unknownAt
                name.Span
                "the program"
                "EXTERN"
                (List.map (fun (e: Extern) -> e.Name) dialect.World.Program.Externs)
                name.Text)

    let all = arguments dialect name declared.Parameters given

    let result =
        declared.Result
        |> Option.map (fun t -> dialect.Formula(Some t, parse (required "value" section)))

    fun subject ->
        [
            [
                "call", PlainJson.quoted name.Text
                "arguments", all subject
                for formula in Option.toList result do
                    "value", dialect.Json(formula.Evaluate subject)
            ]
        ]
