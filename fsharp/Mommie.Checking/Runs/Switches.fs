/// The code that a MODEL's constants switch off at a node, such as `WHERE legacy` or `IF (ME == PRIMARY)`. It serves explanations only.
module internal Mommie.Checking.Runs.Switches

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start

let private evaluate (started: Started) (node: Instance) (e: Expr) : bool option =
    let scope = Evaluate.Scope(Some node.Plan)
    let code = started.Compiler.Expr scope e
    let ctx = context started
    ctx.State <- View.Plain(Array.create started.World.Size emptySet)
    ctx.Me <- node.Principal
    ctx.Instance <- node
    ctx.Base <- node.Base
    ctx.Frame <- Array.zeroCreate (max 1 scope.Size)

    try
        Some(isTrue (code ctx))
    with
    | NoValue _
    | TooLarge _ -> None

/// The value that a condition has at the node in every state, if it follows from ME and the constants.
let rec valueOf (started: Started) (node: Instance) (e: Expr) : bool option =
    let inner: Expr -> bool option = valueOf started node
    let functions = node.Plan.Node.Functions @ started.World.Program.Functions

    let either (a: bool option) (b: bool option) : bool option =
        match a, b with
        | Some true, _
        | _, Some true -> Some true
        | Some false, Some false -> Some false
        | _ -> None

    let negated: Expr -> bool option = inner >> Option.map not

    let isConstant (e: Expr) : bool =
        (Reads.through functions [ e ]).IsEmpty
        && (Walk.freeNames (fun visitor -> Walk.expr visitor e)).IsEmpty
        && not (Walk.exists _.Node.IsIssuer e)

    match e.Node with
    | Unary(UnaryOp.Not, a) -> negated a
    | Binary(BinaryOp.Or, a, b) -> either (inner a) (inner b)
    | Binary(BinaryOp.Implies, a, b) -> either (negated a) (inner b)
    | Binary(BinaryOp.And, a, b) -> either (negated a) (negated b) |> Option.map not
    | _ when isConstant e -> evaluate started node e
    | IfThenElse(condition, yes, no) ->
        match inner condition with
        | Some taken -> inner (if taken then yes else no)
        | None -> inner yes |> Option.filter (fun value -> inner no = Some value)
    | Let(name, value, body) when isConstant value ->
        let replace (place: Expr) : Expr option =
            match place.Node with
            | Local used when used = name.Name -> Some value
            | _ -> None

        inner (Rewrite.expr (Rewrite.replacing replace) body)
    | Let(_, _, body) -> inner body
    | CallNodeFunction(_, name, arguments)
    | CallFunction(name, arguments) ->
        let called = functions |> List.find (fun f -> f.Name = name)
        inner (Inline.lets e (Inline.suffixed $"'{name}" called arguments))
    | _ -> None

/// Conditions without which the trigger has no match: its WHEREs, and that its sets have enough members.
let private requirements (t: Transition) : Expr list =
    let has (least: Expr) (members: Expr) : Expr =
        Build.test BinaryOp.GreaterEqual (Build.countOf members) least

    [
        yield! Option.toList t.Where

        for pick in t.Picks do
            has (Build.integer 1L) pick.Source

        for p in t.When do
            yield! p.Where

            match p.Issuer with
            | AtLeast(_, members, Threshold.Members count)
            | ExactlyMany(_, members, count) -> has count members
            | AtLeast(_, members, Threshold.Weight _)
            | OneOf(_, members) -> has (Build.integer 1L) members
            | AnyIssuer
            | ThePrincipal _
            | AllOf _ -> ()
    ]

/// Whether the transition's trigger is false at the node in every state.
let isOff (started: Started) (node: Instance) (t: Transition) : bool =
    requirements t |> List.exists (fun e -> valueOf started node e = Some false)

/// The statements of a body, nested ones included, without the branches that the node never takes.
let rec statements (started: Started) (node: Instance) (body: Statement list) : Statement list =
    [
        for s in body do
            match s.Node with
            | If(condition, yes, no) ->
                let taken = valueOf started node condition

                if taken <> Some false then
                    yield! statements started node yes

                if taken <> Some true then
                    yield! statements started node no
            | ForEach(_, _, inner) -> yield! statements started node inner
            | _ -> s
    ]
