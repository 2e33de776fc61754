/// The xunit class that repeats sampled firings on hand-written bodies.
module internal Mommie.Core.CSharp.Testing.Facts

open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.SampledFirings
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Records
open Mommie.Core.CSharp.Testing.Literals

let private initialiser (typeName: string) (indent: int) (properties: (string * CsExpr) list) : CsExpr =
    let margin = System.String(' ', indent)

    let lines =
        [
            for name, value in properties -> $"{margin}    {name} = {Printer.printExpr (indent + 4) value},\n"
        ]

    if lines.IsEmpty then
        Word $"new {typeName}()"
    else
        Word $"new {typeName}\n{margin}{{\n{System.String.Concat lines}{margin}}}"

let private constants (cx: Context) (writer: Writer) (name: string) (instance: Instance) : CsMember =
    [
        for role in cx.Program.Roles do
            let members = instance.Roles.TryFind role.Name |> Option.defaultValue Value.emptySet
            cx.RoleSetName role.Name, writer.Value (TSet TPrincipal) members
        for c in cx.Program.Constants do
            cx.ConstantName c.Name, writer.Value c.Type instance.Constants[c.Name]
    ]
    |> initialiser cx.ConstantsType 8
    |> fun value ->
        Arrow(simple $"The constants of {instance.Title}.", $"private static {cx.ConstantsType} {name}", value)

let private application (cx: Context) (writer: Writer) (firing: Firing) : CsExpr =
    let entry (r: ExternResult) : CsExpr option =
        let declared = cx.Program.Externs |> List.find (fun x -> x.Name = r.Extern)

        let arguments =
            List.map2 (fun (b: Binder) value -> One(writer.Value b.Type value)) declared.Parameters r.Arguments

        declared.Result
        |> Option.map (fun result ->
            TupleValue
                [
                    Word(Names.quote r.Extern)
                    Word(string r.CallsBefore)
                    CollectionOf arguments
                    writer.Value result r.Result
                ])

    New(Named(Fixture.applicationName cx, []), List.choose entry firing.Results)

let private classOf (cx: Context) (body: Body) : string =
    match body.Transition with
    | Some name -> cx.TransitionType(body.Role, name)
    | None -> cx.InitType body.Role

let private repeat
    (cx: Context)
    (writer: Writer)
    (constantsOf: Instance -> string)
    (body: Body)
    (firing: Firing)
    : CsStatement =
    let node = cx.Program.Nodes |> List.find (fun n -> n.Role = body.Role)

    let state =
        [
            for v in Bodies.variables node ->
                cx.VariableName(node.Role, v.Name), writer.Value v.Type firing.Variables[v.Name]
        ]

    let recorder =
        [
            writer.Value TPrincipal firing.Me
            Word(constantsOf firing.Instance)
            initialiser (cx.StateType node.Role) 16 state
            if not cx.Program.Externs.IsEmpty then
                application cx writer firing
            New(
                Named("global::Mommie.Runtime.StatementPool", []),
                [ CollectionOf [ for held in firing.Held -> One(writer.Held firing.Me held) ] ]
            )
        ]

    let arguments =
        [
            for t in node.Transitions |> List.filter (fun t -> Some t.Name = body.Transition) do
                for b in Bodies.triggerBinders t -> writer.Value b.Type firing.Bindings[b.Name]
        ]

    let run =
        Invoke(
            Member(
                Invoke(Word(helperName "New" (classOf cx body)), [], []),
                if firing.IsAfterRestart then "Restart" else "Run"
            ),
            [],
            Invoke(Member(Word(cx.Runtime "Assertions"), "On"), [], [])
            :: Word "node"
            :: arguments
        )

    Do(
        Invoke(
            Word "Fire",
            [],
            [
                Word(Names.quote firing.Instance.Title)
                New(Named(cx.RecorderType node.Role, []), recorder)
                Lambda([ "node" ], run)
            ]
        )
    )

let private test (cx: Context) (bodies: Body list) (statement: Body -> Firing -> CsStatement) (body: Body) : CsMember =
    let transition = defaultArg body.Transition "INIT"

    let name =
        cx
            .Members("tests")
            .Get($"{body.Role} {transition}", $"{Names.pascal body.Role}_{transition}".Replace("'", "Prime"))

    let siblings =
        [
            for other in bodies do
                if other.Role = body.Role then
                    $"typeof({classOf cx other})"
        ]

    let attribute =
        if body.Firings.IsEmpty then
            "[global::Xunit.Fact(Skip = \"no sampled run fires it\")]"
        else
            $"""[{Fixture.factName cx}({String.concat ", " siblings})]"""

    let notes =
        [
            for span, branch in body.Untaken -> Comment $"Not tested: {branch} ({cx.Place span})."
        ]

    Method(
        simple $"Repeats firings of {transition} of NODE {body.Role}.",
        $"{attribute}\n    public void {name}()",
        notes @ List.map (statement body) body.Firings
    )

/// The test class. `cx` must have emitted the assertions.
let declaration (cx: Context) (bodies: Body list) : CsDeclaration =
    let name = cx.TestType(Names.pascal cx.Program.Name + "Tests")
    let writer = Writer cx

    let instances =
        bodies |> List.collect _.Firings |> List.map _.Instance |> List.distinct

    let constantsOf (instance: Instance) : string =
        $"Constants{1 + List.findIndex ((=) instance) instances}"

    {
        Doc =
            simple
                $"Checks the hand-written bodies of PROGRAM {cx.Program.Name} on firings that the model checker found."
        Head = "public sealed partial class " + name
        Members =
            [
                for body in bodies do
                    test cx bodies (repeat cx writer constantsOf) body
                for instance in instances do
                    constants cx writer (constantsOf instance) instance
                for body in bodies do
                    yield! Fixture.creation (classOf cx body)
                yield! Fixture.members cx
            ]
    }
