/// Rewrites a condition on a quorum into one that it implies, and that is closer to statements about single members.
/// "Implies" includes definedness: if the original is defined and true, so is the result.
module internal Mommie.Core.CSharp.Running.QuorumSplits

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Running.QuorumExprs

let itemType (set: Type) : Type =
    match set with
    | TSet item
    | TSeq item -> item
    | other -> other

/// The subexpressions that have a value whenever the expression has one, and use no name that it binds. Outer ones come first,
/// but a LET or a call follows its arguments, which are then split once rather than at each use.
let rec strictParts (s: Scope) (e: Expr) : Expr list =
    let within (g: Generator) (first: Expr list) : Expr list =
        strictParts s g.Source
        @ (if isQuorum s g.Source then
               first |> List.collect (strictParts s) |> List.filter (mentions g.Binder >> not)
           else
               [])

    match e.Node with
    | Let(_, value, _) -> strictParts s value @ [ e ]
    | CallFunction(_, arguments)
    | CallNodeFunction(_, _, arguments) -> List.collect (strictParts s) arguments @ [ e ]
    | Binary((BinaryOp.And | BinaryOp.Or | BinaryOp.Implies), first, _)
    | IfThenElse(first, _, _)
    | BuiltinCall(Builtin.Get, first :: _) -> e :: strictParts s first
    | Quantified(_, g :: _, _)
    | Choose(g, _) -> e :: strictParts s g.Source
    | SetComprehension(item, [ Generate g ]) -> e :: within g [ item ]
    | SetComprehension(_, Generate g :: Qualifier.Condition first :: _) -> e :: within g [ first ]
    | SetComprehension(_, Generate g :: _)
    | MapComprehension(_, _, Generate g :: _) -> e :: within g []
    | SetComprehension _
    | MapComprehension _
    | Quantified _
    | Known _
    | Published _ -> [ e ]
    | _ -> e :: List.collect (strictParts s) (Walk.children e)

/// A quantifier over a dependent set, as quantifiers over that set's parts. None if the set has none.
let overParts (s: Scope) (q: Quantifier) (x: Binder) (set: Expr) (body: Expr) : Expr option =
    let junction = if q = Quantifier.Forall then BinaryOp.And else BinaryOp.Or
    let isIn (other: Expr) : Expr = test BinaryOp.In (local x) other

    let qualified (qualifier: Qualifier) (inner: Expr option) : Expr option =
        match qualifier with
        | Generate g -> Option.map (quantify q g.Binder g.Source) inner
        | Qualifier.Condition c -> Option.map (restrict q c) inner
        | FromKnown _
        | FromPublished _ -> None

    match (freshen s set).Node with
    | _ when hasBottom set.Type -> None
    | SetLiteral items ->
        items
        |> List.map (fun item -> substitute s [ x, item ] body)
        |> List.fold (test junction) (truth (q = Quantifier.Forall))
        |> Some
    | SetComprehension(item, qualifiers) -> List.foldBack qualified qualifiers (Some(substitute s [ x, item ] body))
    | Binary(BinaryOp.Union, a, b) -> Some(test junction (quantify q x a body) (quantify q x b body))
    | Binary(BinaryOp.Intersect, a, b) when depends s a -> Some(quantify q x a (restrict q (isIn b) body))
    | Binary(BinaryOp.Intersect, a, b) -> Some(quantify q x b (restrict q (isIn a) body))
    | Binary(BinaryOp.Minus, a, b) -> Some(quantify q x a (restrict q (negation (isIn b)) body))
    | _ -> None

/// `MAX(set) op bound` or `MIN(set) op bound`, as a quantifier. None for `!=`.
let ofExtreme (s: Scope) (extreme: Builtin) (set: Expr) (op: BinaryOp) (bound: Expr) : Expr option =
    let compared (q: Quantifier) (op: BinaryOp) : Expr =
        let x = fresh s "item" TInt
        quantify q x set (test op (local x) bound)

    let inward, outward =
        if extreme = Builtin.Max then
            BinaryOp.LessEqual, BinaryOp.Less
        else
            BinaryOp.GreaterEqual, BinaryOp.Greater

    match op with
    | BinaryOp.NotEqual -> None
    | BinaryOp.Equal -> Some(test BinaryOp.And (compared Quantifier.Forall inward) (compared Quantifier.Exists op))
    | _ when op = inward || op = outward ->
        // The extreme of an empty set is undefined.
        let x = fresh s "item" TInt
        let isInhabited = quantify Quantifier.Exists x set (truth true)
        Some(test BinaryOp.And (compared Quantifier.Forall op) isInhabited)
    | _ -> Some(compared Quantifier.Exists op)

/// Whether quantifiers over a set can be taken apart without splitting anything first.
let rec private isPlain (s: Scope) (set: Expr) : bool =
    match set.Node with
    | _ when not (depends s set) -> true
    | Binary(BinaryOp.Union, a, b) -> isPlain s a && isPlain s b
    | SetLiteral _ -> true
    | SetComprehension(_, Generate g :: _) -> isPlain s g.Source
    | _ -> (viewOf s set).IsSome

/// A condition as a case distinction on one of its strict parts. None if that part has no cases.
let casesOf (s: Scope) (condition: Expr) (part: Expr) : Expr option =
    let given (value: Expr) : Expr = replace part value condition

    let someItem (set: Expr) (isIt: Expr -> Expr) : Expr =
        let x = fresh s "item" part.Type
        quantify Quantifier.Exists x set (test BinaryOp.And (isIt (local x)) (given (local x)))

    let either (c: Expr) (a: Expr) (b: Expr) : Expr =
        test BinaryOp.Or (test BinaryOp.And c (given a)) (test BinaryOp.And (negation c) (given b))

    match part.Node with
    | _ when hasBottom part.Type -> None
    | BuiltinCall((Builtin.Max | Builtin.Min) as extreme, [ set ]) when isPlain s set ->
        let y = fresh s "item" TInt

        let op =
            if extreme = Builtin.Max then
                BinaryOp.LessEqual
            else
                BinaryOp.GreaterEqual

        Some(someItem set (fun x -> quantify Quantifier.Forall y set (test op (local y) x)))
    | MapAt(map, key) when isMap s map && not (depends s key) ->
        let i = fresh s "issuer" TPrincipal
        let entry = make part.Type (MapAt(map, local i))

        Some(
            quantify
                Quantifier.Exists
                i
                (domainOf map)
                (test BinaryOp.And (test BinaryOp.Equal (local i) key) (given entry))
        )
    | BuiltinCall(Builtin.Get, [ map; key; fallback ]) when isMap s map && not (hasBottom fallback.Type) ->
        Some(either (test BinaryOp.In key (domainOf map)) (make part.Type (MapAt(map, key))) fallback)
    | Choose(g, body) when isPlain s g.Source ->
        // A node's CHOOSE is undefined if several values qualify.
        let isOnly (x: Expr) : Expr =
            let other = test BinaryOp.Implies body (test BinaryOp.Equal (local g.Binder) x)
            test BinaryOp.And (substitute s [ g.Binder, x ] body) (quantify Quantifier.Forall g.Binder g.Source other)

        Some(someItem g.Source isOnly)
    | IfThenElse(c, a, b) when not (hasBottom a.Type || hasBottom b.Type) -> Some(either c a b)
    | _ -> Option.map given (inlined s part)
