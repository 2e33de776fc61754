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
            cx.RoleSetName role.Name, writer.Role members
        for c in cx.Program.Constants do
            cx.ConstantName c.Name, writer.Value c.Type instance.Constants[c.Name]
        for digested in cx.Digested do
            cx.DigesterName digested, Word(digesterName cx digested)
    ]
    |> initialiser cx.ConstantsType 8
    |> fun value ->
        Arrow(
            simple $"The constants of {instance.Title}.",
            $"private static {cx.ConstantsType} {name}({Layouts.typeName cx} {Layouts.local})",
            value
        )

let private application (cx: Context) (writer: Writer) (firing: Firing) : CsExpr =
    let entry (r: ExternResult) : CsExpr option =
        let declared = cx.Program.FindExtern r.Extern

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

let private transitionOf (cx: Context) (body: Body) : Transition option =
    (cx.Program.FindNode body.Role).Transitions
    |> List.tryFind (fun t -> Some t.Name = body.Transition)

let private bindersOf (cx: Context) (body: Body) : Binder list =
    transitionOf cx body |> Option.toList |> List.collect Bodies.triggerBinders

/// The method of the body's class that repeats the firing.
let private entryOf (firing: Firing) : string =
    if firing.IsAfterRestart then "Restart" else "Run"

/// The method that calls one entry of a body's class with a firing's node and bindings.
let private runner (cx: Context) (body: Body) (entry: string) : CsMember =
    let binders = bindersOf cx body |> List.mapi (fun i b -> $"a{i}", b)

    let parameters =
        [
            $"{Layouts.typeName cx} {Layouts.local}"
            "string instance"
            $"{cx.RecorderType body.Role} node"
            for name, b in binders do
                $"{Printer.printType (cx.Type b.Type)} {name}"
        ]

    let run =
        Invoke(
            Member(Invoke(Word(helperName "New" (classOf cx body)), [], []), entry),
            [],
            List.map Word ([ "assertions"; "node" ] @ List.map fst binders)
        )

    Arrow(
        simple $"Repeats one firing with {classOf cx body}.{entry}.",
        $"""private static void {helperName entry (classOf cx body)}({String.concat ", " parameters})""",
        Invoke(
            Word "Fire",
            [],
            [
                yield! List.map Word [ Layouts.local; "instance"; "node"; "node.Constants" ]
                Lambda([ "assertions" ], run)
                for name, b in binders do
                    Fixture.binding b.Name (Word name)
            ]
        )
    )

let private repeat
    (cx: Context)
    (writer: Writer)
    (constantsOf: Instance -> string)
    (body: Body)
    (firing: Firing)
    : CsStatement =
    let node = cx.Program.FindNode body.Role

    let state =
        [
            for v in Bodies.variables node ->
                cx.VariableName(node.Role, v.Name), writer.Value v.Type firing.Variables[v.Name]
        ]

    let pool =
        firing.Held
        |> List.filter (fun held -> not (Derived.isRecord cx (Pool.record held).Text))

    let recorder =
        [
            writer.Value TPrincipal firing.Me
            Invoke(Word(constantsOf firing.Instance), [], [ Word Layouts.local ])
            initialiser (cx.StateType node.Role) 20 state
            if not cx.Program.Externs.IsEmpty then
                application cx writer firing
            Layouts.call "Pool" [] [ CollectionOf [ for held in pool -> One(writer.Held firing.Me held) ] ]
        ]

    Do(
        Invoke(
            Word(helperName (entryOf firing) (classOf cx body)),
            [],
            [
                Word Layouts.local
                Word(Names.quote firing.Instance.Title)
                New(Named(cx.RecorderType node.Role, []), recorder)
                for b in bindersOf cx body do
                    writer.Value b.Type firing.Bindings[b.Name]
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
        [
            yield! notes
            if not body.Firings.IsEmpty then
                Layouts.inEach cx (List.map (statement body) body.Firings)
        ]
    )

/// The test class. `cx` must have emitted the assertions.
let declaration (cx: Context) (bodies: Body list) : CsDeclaration =
    let name = cx.TestType(Names.pascal cx.Program.Name + "Tests")
    let writer = Writer cx

    // Nobody writes the body that lets a DEADLINE pass.
    let bodies =
        bodies
        |> List.filter (fun body -> transitionOf cx body |> Option.forall _.Passes.IsNone)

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
                    yield! body.Firings |> List.map entryOf |> List.distinct |> List.map (runner cx body)
                    yield! Fixture.creation (classOf cx body)
                yield! Fixture.members cx instances
            ]
    }
