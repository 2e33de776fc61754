/// The constants that weigh principals, as in `[V >= e BY stake, ...]` and `AT MOST f BY stake`.
///
/// A principal that the map omits weighs nothing. The program assumes, as if it had an ASSUME, that no weight is negative and that
/// their total fits an Int. So the weight of a set is defined, and grows with the set.
module Mommie.Core.Model.Weights

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// The weights of the pattern's quorum.
let ofPattern (p: Pattern) : Expr option =
    match p.Issuer with
    | AtLeast(_, _, Threshold.Weight(_, weights)) -> Some weights
    | AtLeast(_, _, Threshold.Members _)
    | AnyIssuer
    | ThePrincipal _
    | OneOf _
    | ExactlyMany _
    | AllOf _ -> None

/// The weights in the patterns that a walk visits.
let visited (walk: Walk.Visitor -> unit) : Expr list =
    let found = ResizeArray<Expr>()

    walk
        { Walk.nothing with
            Pattern = ofPattern >> Option.iter found.Add
        }

    List.ofSeq found

/// The first use of each constant that FAULTS or a NODE uses as weights. Only these are known not to be negative.
let ofProgram (program: Program) : Expr list =
    (program.Faults |> List.choose _.ByWeight |> List.map _.Weights)
    @ visited (fun v -> List.iter (Walk.node v) program.Nodes)
    |> List.distinctBy _.Node

/// What the program assumes of one map: `FORALL p IN DOMAIN(w) : w[p] >= 0`, and `SUM(w) >= 0`, which is undefined on overflow.
/// `name` is free to bind.
let assumptions (name: string) (weights: Expr) : Expr list =
    let make: Type -> ExprNode -> Expr = Build.at weights.Span

    let isNatural (e: Expr) : Expr =
        make TBool (Binary(BinaryOp.GreaterEqual, e, make TInt (IntLiteral 0L)))

    match weights.Type with
    | TMap(key, _) ->
        let each: Generator =
            {
                Binder = Build.namedAt weights.Span name key
                Source = make (TSet key) (BuiltinCall(Builtin.Domain, [ weights ]))
            }

        let weight = make TInt (MapAt(weights, make key (Local name)))

        [
            make TBool (Quantified(Quantifier.Forall, [ each ], isNatural weight))
            isNatural (make TInt (BuiltinCall(Builtin.Sum, [ weights ])))
        ]
    | _ -> []
