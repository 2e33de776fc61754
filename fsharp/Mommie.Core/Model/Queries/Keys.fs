/// The keys of orders: integers, principals of one role, and tuples of keys, which compare lexicographically.
///
/// `Builtin.Compare` and `Builtin.Choice` end with one `ORDER(R)` for each principal in a key, from left to right. So the symmetry
/// reduction sees which roles are ranked.
module Mommie.Core.Model.Keys

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The index of a principal in `ORDER(R)`.
let position (order: Expr) (principal: Expr) : Expr =
    Build.at principal.Span TInt (BuiltinCall(Builtin.Position, [ order; principal ]))

let rec private leaves (key: Expr) : Expr list =
    match key.Node, key.Type with
    | Tuple members, _ -> List.collect leaves members
    | _, TTuple types ->
        types
        |> List.mapi (fun i t -> Build.at key.Span t (TupleItem(key, i + 1)))
        |> List.collect leaves
    | _ -> [ key ]

/// A key as integers, the most significant first. Unless the key is written as a tuple, each of them repeats it.
let integers (orders: Expr list) (key: Expr) : Expr list =
    (orders, leaves key)
    ||> List.mapFold (fun left leaf ->
        match left with
        | order :: rest when leaf.Type.IsTRole -> position order leaf, rest
        | _ -> leaf, left)
    |> fst

/// `a op b` for keys of any type.
let comparison (op: BinaryOp) (orders: Expr list) (a: Expr) (b: Expr) : ExprNode =
    if a.Type.IsTTuple then
        BuiltinCall(Builtin.Compare op, a :: b :: orders)
    else
        Binary(op, (integers orders a).Head, (integers orders b).Head)
