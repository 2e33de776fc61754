/// Comparisons of tuples, GREATEST and LEAST. Their operators take flat tuples of integers.
module internal Mommie.Core.Tla.Lexicographic

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope

let private isPath (e: Expr) : bool =
    not (contains (fun part -> not (part.IsName || part.IsInt || part.IsAt || part.IsField)) e)

/// The integers and principals in a key. A tuple that is computed gets a name in `named`, so that it is written once.
let rec private leaves (em: Emission) (named: ResizeArray<Definition>) (t: Type) (key: Expr) : (Type * Expr) list =
    match t, key with
    | TTuple types, Tuple members -> List.map2 (leaves em named) types members |> List.concat
    | TTuple types, _ when isPath key ->
        leaves em named t (Tuple [ for i in 1 .. types.Length -> At(key, Int(int64 i)) ])
    | TTuple _, _ ->
        let name = em.Names.Fresh "ordered"
        named.Add(define name [] key)
        leaves em named t (Name name)
    | _ -> [ t, key ]

let private isFlat (t: Type) : bool =
    match t with
    | TTuple types -> types |> List.forall _.IsTInt
    | _ -> false

/// A key as such a tuple. `orders`: one for each principal in it.
let private flat (em: Emission) (orders: Expr list) (t: Type) (key: Expr) : Expr =
    let integer (left: Expr list) (own: Type, leaf: Expr) : Expr * Expr list =
        match left with
        | order :: rest when own.IsTRole -> Apply(em.Demand("position", "Position"), [ order; leaf ]), rest
        | _ -> leaf, left

    if isFlat t then
        key
    else
        let named = ResizeArray<Definition>()
        let integers = Tuple(fst (List.mapFold integer orders (leaves em named t key)))

        if named.Count = 0 then
            integers
        else
            Let(List.ofSeq named, integers)

/// `a < b` on flat tuples.
let precedes (em: Emission) (a: Expr) (b: Expr) : Expr =
    Apply(em.Demand("precedes", "Precedes"), [ a; b ])

/// `a op b` on keys of these types.
let comparison (em: Emission) (op: BinaryOp) (orders: Expr list) (left: Type * Expr) (right: Type * Expr) : Expr =
    let a = left ||> flat em orders
    let b = right ||> flat em orders

    match op with
    | BinaryOp.Less -> precedes em a b
    | BinaryOp.Greater -> precedes em b a
    | BinaryOp.LessEqual -> negate (precedes em b a)
    | BinaryOp.GreaterEqual -> negate (precedes em a b)
    | other -> invalidArg (nameof op) $"{other} is no order"

/// The member with the extreme key, of a function from members to keys of this type.
let choice (em: Emission) (extreme: Extreme) (orders: Expr list) (key: Type) (keys: Expr) : Expr =
    let flattened =
        match keys with
        // The operator reads every key, so the function need not be computed beforehand.
        | Function(bounds, value)
        | Infix("@@", Function(bounds, value), Tuple []) -> Function(bounds, flat em orders key value)
        | _ ->
            let x = em.Names.Fresh "member"
            Function([ bound x (Prefix("DOMAIN", keys)) ], flat em orders key (At(keys, Name x)))

    let name = if extreme.IsGreatest then "Greatest" else "Least"
    Apply(em.Demand(name.ToLowerInvariant(), name), [ flattened ])
