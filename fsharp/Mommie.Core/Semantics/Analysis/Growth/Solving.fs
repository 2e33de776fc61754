/// Restates conditions in terms of the names that are known, by solving their equations for the others.
module internal Mommie.Core.Semantics.Growth.Solving

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.Semantics.Growth.Inlining

/// Whether generated code can evaluate an expression from these names, ISSUER and the node's variables.
let isKnown (names: Set<string>) (e: Expr) : bool =
    let isUnknown (inner: Expr) =
        match inner.Node, inner.Type with
        | Local name, _ -> not (names.Contains name)
        | Tuple _, TPart _ -> true
        | _ -> false

    not (Walk.exists isUnknown e)

let isStateless (e: Expr) : bool = Set.isEmpty (variablesOf e)

/// The conjuncts of a condition, with negations pushed inwards and equations split into their components.
let rec conjuncts (inliner: Inliner) (e: Expr) : Expr list =
    let all (parts: Expr list) = List.collect (conjuncts inliner) parts
    let either (a: Expr) (b: Expr) = [ test BinaryOp.Or a b ]

    match e.Node with
    | BoolLiteral true -> []
    | Binary(BinaryOp.And, a, b) -> all [ a; b ]
    | Binary(BinaryOp.Implies, a, b) -> either (negate a) b
    | Binary(BinaryOp.In, x, { Node = SetLiteral [ only ] }) -> all [ test BinaryOp.Equal x only ]
    | Binary(BinaryOp.In,
             x,
             {
                 Node = Binary(BinaryOp.Range, low, high)
             }) -> [ test BinaryOp.GreaterEqual x low; test BinaryOp.LessEqual x high ]
    | Binary(BinaryOp.Equal, a, b) when a = b -> []
    | Binary(BinaryOp.Equal, a, b) ->
        components inliner a b
        |> Option.orElseWith (fun () -> components inliner b a)
        |> Option.map all
        |> Option.defaultValue [ e ]
    | Unary(UnaryOp.Not, inner) ->
        match inner.Node with
        | Binary(BinaryOp.Or, a, b) -> all [ negate a; negate b ]
        | Binary(BinaryOp.Implies, a, b) -> all [ a; negate b ]
        | Binary(BinaryOp.And, a, b) -> either (negate a) (negate b)
        | _ when negate inner = e -> [ e ]
        | _ -> all [ negate inner ]
    | _ -> [ e ]

and private components (inliner: Inliner) (built: Expr) (other: Expr) : Expr list option =
    let equate (a: Expr) (b: Expr) = test BinaryOp.Equal a b

    match built.Node, other.Node with
    | MakeRecord(record, parts), _ when other.Type = built.Type ->
        Some
            [
                for f, part in List.zip (inliner.Program.FieldsOf record) parts -> equate part (inliner.Field(other, f))
            ]
    | Tuple left, Tuple right when built.Type = other.Type -> Some(List.map2 equate left right)
    | BuiltinCall(Builtin.Some, [ a ]), BuiltinCall(Builtin.Some, [ b ]) -> Some [ equate a b ]
    | BuiltinCall(Builtin.Some, [ a ]), _ when other.Type = built.Type ->
        Some [ equate a (make a.Type (BuiltinCall(Builtin.Value, [ other ]))) ]
    | _ -> None

let private isPrincipal (t: Type) : bool = t.IsTPrincipal || t.IsTRole

/// The conjuncts of the conditions, each unknown replaced by a known value that it equals: one without variables if possible.
let solve (inliner: Inliner) (names: Set<string>) (conditions: Expr list) : Expr list =
    let replaces (unknown: Expr, value: Expr) =
        (unknown.Type = value.Type
         || (isPrincipal unknown.Type && isPrincipal value.Type))
        && isKnown names value
        && not (isKnown names unknown)

    let solutions (e: Expr) =
        match e.Node with
        | Binary(BinaryOp.Equal, a, b) -> List.filter replaces [ a, b; b, a ]
        | _ -> []

    let rec next (current: Expr list) : Expr list =
        let found = List.collect solutions current

        match List.tryFind (snd >> isStateless) found |> Option.orElse (List.tryHead found) with
        | None -> current
        | Some(unknown, value) ->
            let scope =
                { topLevel with
                    Rewrites = [ (unknown, value) ]
                }

            let rewritten (e: Expr) =
                if Walk.exists ((=) unknown) e then
                    conjuncts inliner (inliner.Normalise(scope, e))
                else
                    [ e ]

            next (List.collect rewritten current)

    next (List.collect (conjuncts inliner) conditions) |> List.distinct
