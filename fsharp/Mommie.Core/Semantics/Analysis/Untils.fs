/// UNTIL as a running node evaluates it. What the pattern reads of the firing and of the node's variables is captured when
/// PUBLISH runs; the rest is a condition on each statement that arrives.
module Mommie.Core.Semantics.Untils

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The name of the awaited statement's record in keys and bounds.
[<Literal>]
let AwaitedRecord = "#record"

/// An UNTIL that reads no variable, and no name of the firing.
type Watch =
    {
        Pattern: Pattern
        /// the names that the pattern reads instead, and what PUBLISH computes for each
        Captured: (string * Expr) list
        /// the parts of `AwaitedRecord` that the pattern fixes, with their values: they index open promises
        Key: (Expr * Expr) list
        /// an Int part with a lower bound: it orders open promises
        Bound: (Expr * Expr) option
    }

/// A PUBLISH with an UNTIL.
type Site =
    {
        Publish: Publish
        Until: Pattern
        /// Error: why nodes do not evaluate it
        Watch: Result<Watch, string>
    }

/// `Walk.exists`, also inside the node FUNCTIONs that are called.
let rec private reaches (node: Node) (condition: Expr -> bool) (e: Expr) : bool =
    e
    |> Walk.exists (fun part ->
        match part.Node with
        | CallNodeFunction(_, name, _) -> reaches node condition (node.FindFunction name).Body
        | _ -> condition part)

let private isVariable (e: Expr) : bool = e.Node.IsVariable

let private queriesPool (e: Expr) : bool =
    match e.Node with
    | Known _ -> true
    | SetComprehension(_, qualifiers)
    | MapComprehension(_, _, qualifiers) -> qualifiers |> List.exists _.IsFromKnown
    | _ -> false

/// The names that a pattern or an expression inside it binds.
let private innerNames (p: Pattern) : Set<string> =
    set (Walk.boundNames (fun v -> Walk.pattern v p))

/// Inlines the node FUNCTIONs that read variables, so that those can be captured.
let private inlineFunctions (node: Node) (p: Pattern) : Pattern =
    let calls = ref 0

    let names =
        Walk.patternExprs p
        |> List.map Walk.localNames
        |> Set.unionMany
        |> (+) (innerNames p)

    let rec unused (marker: string) : string =
        if names |> Set.exists _.Contains(marker) then
            unused (marker + "_")
        else
            marker

    let rec inlineCall (e: Expr) : Expr option =
        match e.Node with
        | CallNodeFunction(_, name, arguments) when reaches node isVariable (node.FindFunction name).Body ->
            calls.Value <- calls.Value + 1

            Inline.suffixed (unused "_" + string<int> calls.Value) (node.FindFunction name) arguments
            |> Inline.lets e
            |> Rewrite.expr (Rewrite.replacing inlineCall)
            |> Some
        | _ -> None

    Rewrite.pattern (Rewrite.replacing inlineCall) p

/// Whether an expression has the same value for every statement, whatever else the node holds.
let private isIndependent (node: Node) (inner: Set<string>) (e: Expr) : bool =
    Set.isEmpty (Set.intersect inner (Walk.localNames e))
    && not (Walk.exists _.Node.IsIssuer e)
    && not (reaches node queriesPool e)

/// Whether snapshots have a format for any value of the type.
let rec private isStorable (t: Type) : bool =
    match t with
    | TBottom
    | TPart _ -> false
    | TSet item
    | TSeq item
    | TOption item -> isStorable item
    | TMap(key, value) -> isStorable key && isStorable value
    | Holding items -> List.forall isStorable items
    | _ -> true

/// Replaces the largest independent parts of a pattern by names.
let private capture (node: Node) (inner: Set<string>) (p: Pattern) : Pattern * (string * Expr) list =
    let captured = ResizeArray<string * Expr>()

    let isState (e: Expr) = e.Node.IsLocal || isVariable e

    let rules (isSafe: Expr -> bool) =
        Rewrite.replacing (fun e ->
            let isWhole = isState e || (isStorable e.Type && isSafe e)

            if isWhole && isIndependent node inner e && Walk.exists isState e then
                let name = $"#{captured.Count + 1}"
                captured.Add(name, e)
                Some { e with Node = Local name }
            else
                None)

    // Slots and field values are always evaluated. In a WHERE, a condition may guard a part that can be undefined.
    let slots = Rewrite.pattern (rules (fun _ -> true)) { p with Where = [] }
    let where = p.Where |> List.map (Rewrite.expr (rules Totality.total))
    { slots with Where = where }, List.ofSeq captured

/// The pattern's record or a part of it, such as `k.w.ts`, in terms of `AwaitedRecord`.
let rec private pathOf (p: Pattern) (e: Expr) : Expr option =
    let within (whole: Expr) (select: Expr -> ExprNode) =
        pathOf p whole |> Option.map (fun path -> { e with Node = select path })

    match e.Node with
    | Local name when p.Binder |> Option.exists (fun b -> b.Name = name) ->
        Some(Build.at e.Span (TRecord p.Record) (Local AwaitedRecord))
    | Field(whole, name, index) -> within whole (fun path -> Field(path, name, index))
    | TupleItem(whole, index) -> within whole (fun path -> TupleItem(path, index))
    | _ -> None

/// What the record's constraints equate: the whole of it, or its fields.
let private constraints (program: Program) (p: Pattern) : (Expr * Expr) list =
    let fields = program.FieldsOf p.Record
    let typed: Type -> ExprNode -> Expr = Build.at p.Span
    let record = typed (TRecord p.Record) (Local AwaitedRecord)

    let ofField (index: int, (field: Binder, value: FieldConstraint)) =
        match value with
        | Equals e -> Some(typed field.Type (Field(record, field.Name, index)), e)
        | _ -> None

    (p.Is |> List.map (fun e -> record, e))
    @ (List.zip fields p.Fields |> List.indexed |> List.choose ofField)

/// The two sides of an equality, in both orders.
let private equalities (e: Expr) : (Expr * Expr) list =
    match e.Node with
    | Binary(BinaryOp.Equal, a, b) when a.Type = b.Type && not a.Type.IsTPart -> [ a, b; b, a ]
    | _ -> []

/// The larger and the smaller side of a comparison.
let private inequalities (e: Expr) : (Expr * Expr) list =
    match e.Node with
    | Binary((BinaryOp.GreaterEqual | BinaryOp.Greater), larger, smaller)
    | Binary((BinaryOp.LessEqual | BinaryOp.Less), smaller, larger) -> [ larger, smaller ]
    | _ -> []

let private watch (program: Program) (node: Node) (until: Pattern) : Watch =
    let inlined = inlineFunctions node until
    let inner = innerNames inlined
    let pattern, captured = capture node inner inlined
    let isGiven = snd >> isIndependent node inner

    let ofWhere (sides: Expr -> (Expr * Expr) list) : (Expr * Expr) list =
        pattern.Where
        |> List.collect (Walk.conjuncts >> List.collect sides)
        |> List.choose (fun (part, value) -> pathOf pattern part |> Option.map (fun path -> path, value))

    {
        Pattern = pattern
        Captured = captured
        Key = constraints program pattern @ ofWhere equalities |> List.filter isGiven
        Bound = ofWhere inequalities |> List.tryFind isGiven
    }

/// A statement is tested once, when it arrives, so a condition that it has met must stay true.
let private obstacle (node: Node) (statement: Statement) (until: Pattern) : string option =
    let looks =
        Polarity.ofUntil
            { node with
                Init = Some [ statement ]
                Transitions = []
            }

    if Walk.patternExprs until |> List.exists (reaches node _.Node.IsCallReads) then
        Some "it calls an EXTERN READS"
    elif looks |> List.exists (fun look -> look.Sense <> Polarity.Sense.Positive) then
        Some "it has a KNOWN that further statements could falsify"
    else
        None

/// The PUBLISHs of a node that have an UNTIL, in source order.
let ofNode (program: Program) (node: Node) : Site list =
    let site (statement: Statement) : Site option =
        match statement.Node with
        | PublishStatement({ Until = Some until } as publish) ->
            Some
                {
                    Publish = publish
                    Until = until
                    Watch =
                        match obstacle node statement until with
                        | Some reason -> Error reason
                        | None -> Ok(watch program node until)
                }
        | _ -> None

    Walk.nodeStatements node |> List.choose site

/// Whether any PUBLISH of the program has an UNTIL.
let existsIn (program: Program) : bool =
    program.Nodes |> List.exists (ofNode program >> List.isEmpty >> not)
