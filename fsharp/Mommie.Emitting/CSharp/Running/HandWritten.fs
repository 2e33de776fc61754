/// How a generated node fires a transition whose body is hand-written. Such a body cannot express RETIRE, UNTIL, ASSERT or derived
/// records, so the node takes them from the body spec, which it evaluates on a copy of its variables.
module internal Mommie.Core.CSharp.Running.HandWritten

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions

[<Literal>]
let private BodyFiring = "global::Mommie.Runtime.Nodes.Matching.BodyFiring"

let private core: CsExpr = Word "node"

/// The statement of the constructor of a core that has such transitions.
let declaration: CsStatement = Do(call (Word BodyFiring) "Enable" [ Word "this" ])

let private callsApplication (s: Statement) : bool =
    match s.Node with
    | LocalExtern _
    | CallExtern _ -> true
    | _ -> false

let private isLeftToSpec (cx: Context) (s: Statement) : bool =
    match s.Node with
    | Retire _
    | StatementNode.Assert _ -> true
    | PublishStatement p ->
        p.Until.IsSome
        || Derived.isRecord cx p.RecordType
        || List.exists (Derived.isCitation cx) p.Citing
    | _ -> false

/// A PUBLISH of the body spec, as a condition: whether the statement is published.
let private publication (firing: CsExpr) (env: Env) (p: Publish) : CsExpr =
    let cx = env.Context
    let arguments = Statements.publishArguments env p

    let derive (method: string) : CsExpr =
        call firing method (List.take 3 arguments @ [ Statements.evidence core env (fun _ -> true) p ])

    match (cx.Record p.RecordType).Origin with
    | Origin.Carrier _ -> derive "Relay"
    | Origin.Union _
    | Origin.Companion _ -> derive "Accompany"
    | Origin.Declared when List.exists (Derived.isCitation cx) p.Citing ->
        call firing "Publish" (arguments @ [ Statements.evidence core env (Derived.isCitation cx) p ])
    | Origin.Declared -> call firing "Publish" arguments

/// A statement of the body spec. Its PUBLISH and EMIT only put those of the hand-written body in order.
let rec private follow (firing: CsExpr) (env: Env) (ghosts: Set<string>) (s: Statement) : CsStatement list =
    let place = Statements.at env s.Span

    match s.Node with
    | Retire p -> [ place; Do(Statements.retire core env p) ]
    | PublishStatement p ->
        let publish = publication firing env p

        match Watches.after core env p with
        | [] -> [ place; Do publish ]
        | watches -> [ place; CsStatement.If(publish, watches, []) ]
    | StatementNode.Emit(output, args) ->
        let arguments =
            Statements.emitArguments env output args |> List.map One |> CollectionOf

        [ place; Do(call firing "Emit" [ Word(Names.quote output); arguments ]) ]
    | _ -> Statements.statementWith (fun inner -> follow firing inner ghosts) env ghosts s
    |> Derived.ifPlanned env.Context core s

let private assertions (cx: Context) (n: Node) : CsExpr =
    if
        Bodies.variables n
        |> List.exists (fun v -> cx.VariableName(n.Role, v.Name) = "Assertions")
    then
        Word("((" + cx.Runtime "NodeCore" + ")node).Assertions")
    else
        Word "node.Assertions"

/// The body of the match's `Fire`, and the methods that it needs.
let firing (cx: Context) (n: Node) (t: Transition) : CsStatement list * CsMember list =
    let recorder = cx.RecorderType n.Role
    let runBody = cx.Fresh("RunBody", 0)
    let followSpec = cx.Fresh("FollowSpec", 0)
    let copy = cx.Fresh("copy", 0)
    let firing = cx.Fresh("firing", 0)

    let env: Env =
        { environment cx n.Role copy with
            Runs = false
        }

    let flag (name: string) (condition: Statement -> bool) : CsExpr =
        let holds = Walk.statements t.Body |> Seq.exists condition
        Word(name + (if holds then ": true" else ": false"))

    let run (target: CsExpr) : CsStatement =
        let args = Bodies.triggerBinders t |> List.map (fun b -> Word(cx.Local b.Name))
        Do(call (Member(core, CoreLayout.bodyOf cx n t)) "Run" (assertions cx n :: target :: args))

    let arguments: CsExpr list =
        [
            core
            Member(cx.Helper(cx.TransitionType(n.Role, t.Name)), "Place")
            flag "callsApplication" callsApplication
            flag "needsSpec" (isLeftToSpec cx)
            Lambda([], New(Named(recorder, []), [ core ]))
            Word runBody
            Word followSpec
        ]

    let recorded =
        [ run (Word copy); Do(call (Word copy) (cx.CommitName n.Role) [ core ]) ]

    let spec = List.collect (follow (Word firing) env (Bodies.ghosts n)) t.Body

    [ Do(call (Word BodyFiring) "Run" arguments) ],
    [
        Method(
            [],
            $"private void {runBody}({recorder}? {copy})",
            [ CsStatement.If(Word $"{copy} is null", [ run core ], recorded) ]
        )
        Method([], $"private void {followSpec}({recorder} {copy}, {BodyFiring} {firing})", [ Checked spec ])
    ]
