/// The numbers of members that follow from weights. A weight is never a number of members by itself: any number may weigh
/// nothing. Each function takes `number`, which evaluates what it can, and gives None unless that knows the map and the bound.
module Mommie.Proof.HeadCounts

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

let private weightOf (number: Expr -> int64 option) (weights: Expr) (principal: string) : int64 option =
    let make: Type -> ExprNode -> Expr = Build.at weights.Span
    let alone = SetLiteral [ make TPrincipal (PrincipalAtom principal) ]
    number (make TInt (BuiltinCall(Builtin.Weight, [ make (TSet TPrincipal) alone; weights ])))

/// The members' weights, the lightest first.
let private ascending (number: Expr -> int64 option) (weights: Expr) (members: string list) : int64 list option =
    let total = Build.at weights.Span TInt (BuiltinCall(Builtin.Sum, [ weights ]))
    let each = members |> List.choose (weightOf number weights)

    if (number total).IsSome && each.Length = members.Length then
        Some(List.sort each)
    else
        None

/// How many of the first weights add up to at most the limit.
let private within (limit: int64) (weights: int64 list) : int64 =
    weights
    |> List.scan (fun total weight -> total + bigint weight) 0I
    |> List.tail
    |> List.takeWhile (fun total -> total <= bigint limit)
    |> List.length
    |> int64

/// How many of the first weights reach the size; all of them if they do not.
let private reaching (size: int64) (weights: int64 list) : int64 =
    min (int64 weights.Length) (within (max size 1L - 1L) weights + 1L)

/// The most of these members that can be faulty together: the lightest.
let mostFaulty (number: Expr -> int64 option) (bound: WeightBound) (members: string list) : int64 option =
    Option.map2 within (number bound.Most) (ascending number bound.Weights members)

/// How many of these members may be faulty whichever they are: the heaviest.
let anyFaulty (number: Expr -> int64 option) (bound: WeightBound) (members: string list) : int64 option =
    Option.map2 within (number bound.Most) (ascending number bound.Weights members |> Option.map List.rev)

/// The fewest of these members that can be a quorum: the heaviest.
let smallestQuorum (number: Expr -> int64 option) (size: Expr, weights: Expr) (members: string list) : int64 option =
    Option.map2 reaching (number size) (ascending number weights members |> Option.map List.rev)

/// How many of these members are a quorum whichever they are: the lightest.
let anyQuorum (number: Expr -> int64 option) (size: Expr, weights: Expr) (members: string list) : int64 option =
    Option.map2 reaching (number size) (ascending number weights members)

/// Whether the principal alone is known to weigh more than the clause allows.
let outweighs (number: Expr -> int64 option) (principal: string) (fault: Fault) : bool =
    fault.ByWeight
    |> Option.bind (fun bound -> Option.map2 (>) (weightOf number bound.Weights principal) (number bound.Most))
    |> Option.defaultValue false

/// Those of a cluster's members, given by role, that a set of principals can hold.
let candidates (members: (string * string list) list) (set: Expr) : string list =
    members
    |> List.filter (fun (role, _) ->
        match set.Type with
        | TSet(TRole own) -> role = own
        | _ -> true)
    |> List.collect snd
    |> List.distinct
