/// The names of a program that known deviations may concern, and the method `Allow` that resolves them.
module internal Mommie.Core.CSharp.Outlines

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Records

let private runtime (name: string) : string = "global::Mommie.Runtime." + name

let private text (s: string) : CsExpr = Word(Names.quote s)

let private list (items: CsExpr list) : CsExpr = CollectionOf(List.map One items)

/// The fields of an output or a record, and those of the records that they hold directly. Such records are never recursive.
let rec private fieldsIn (cx: Context) (owner: string) (fields: Binder list) : (string * string) list =
    [
        for f in fields do
            owner, f.Name

            match f.Type with
            | TRecord inner -> yield! fieldsIn cx inner (cx.Record inner).Fields
            | _ -> ()
    ]

let private transition (cx: Context) (n: Node) (name: string) (where: Expr option) (body: Statement list) : CsExpr =
    let fields =
        [
            for s in Walk.statements body do
                match s.Node with
                | PublishStatement p when not (Derived.isRecord cx p.RecordType) ->
                    yield! fieldsIn cx p.RecordType (cx.Record p.RecordType).Fields
                | Emit(output, _) ->
                    let port = n.Outputs |> List.find (fun o -> o.Name = output)
                    yield! fieldsIn cx $"OUTPUT {output}" port.Parameters
                | _ -> ()
        ]

    let conjuncts = Option.toList where |> List.collect Walk.conjuncts

    let taken = List.map snd fields @ List.map (Requirements.nameOf cx) conjuncts

    let unassigned =
        Bodies.variables n
        |> List.map _.Name
        |> List.filter (fun v -> List.contains v taken && not ((Walk.assignedIn body).Contains v))

    New(
        Named(runtime "TransitionOutline", []),
        [
            text name
            list
                [
                    for owner, field in List.distinct fields -> TupleValue [ text owner; text field ]
                ]
            list (conjuncts |> List.map (Requirements.nameOf cx) |> List.distinct |> List.map text)
            list (List.map text unassigned)
        ]
    )

let private node (cx: Context) (isChecked: Node -> Transition -> bool) (n: Node) : CsExpr =
    let names (variables: Variable list) : CsExpr =
        list [ for v in variables -> text v.Name ]

    let transitions =
        [
            // A generated node runs INIT itself.
            if not cx.Runs then
                for body in Option.toList n.Init -> transition cx n "INIT" None body
            for t in List.filter (isChecked n) n.Transitions -> transition cx n t.Name t.Where t.Body
        ]

    New(
        Named(runtime "NodeOutline", []),
        [
            text n.Role
            names (Bodies.variables n)
            names (Bodies.variables n |> List.filter _.Stable)
            list transitions
        ]
    )

/// The class with the outline. `isChecked` says which transitions have assertions.
let declaration (cx: Context) (isChecked: Node -> Transition -> bool) : CsDeclaration =
    let outline, assertions = runtime "ProgramOutline", runtime "Assertions"
    let value = New(Named(outline, []), List.map (node cx isChecked) cx.Program.Nodes)

    {
        Doc = simple $"The names in PROGRAM {cx.Program.Name}, for known deviations and for reports."
        Head = $"public static class {cx.OutlineType}"
        Members =
            [
                Plain([], $"internal static {outline} Names {{ get; }} =\n        {Printer.printExpr 8 value};")
                Arrow(
                    simple
                        "The assertions with known deviations, each Transition.name of a field, a variable or a conjunct. An unknown name throws.",
                    $"public static {assertions} Allow(this {assertions} assertions, params string[] deviations)",
                    Word "Names.Allow(assertions, deviations)"
                )
            ]
    }
