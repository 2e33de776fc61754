/// Comparisons of tuples, GREATEST and LEAST. A key becomes a list of integers, so the solver knows that the order is total.
module internal Mommie.Induction.OrderedKeys

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Induction.Symbols
open Mommie.Induction.Terms
open Mommie.Induction.Formulas
open Mommie.Induction.Vocabulary
open Mommie.Induction.Values
open Mommie.Induction.Context

let private roleOf (order: Expr) : string =
    match order.Node with
    | BuiltinCall(Builtin.Order, [ { Node = RoleSet role } ]) -> role
    | _ -> invalidArg (nameof order) "only the ORDER of a role ranks principals"

/// The integers of a key, the most significant first. `orders` has one ORDER for each principal in it.
let integers (program: Program) (orders: Expr list) (key: Term) : Term list =
    let rec leaves (part: Term) : Term list =
        if part.Sort.IsTuple then
            List.collect leaves (components program part)
        else
            [ part ]

    let integer (left: Expr list) (leaf: Term) : Term * Expr list =
        if leaf.Sort.IsPrincipal then
            rolePosition (roleOf left.Head) leaf, left.Tail
        else
            termOf (coerce Sort.Int (Scalar leaf)), left

    fst (List.mapFold integer orders (leaves key))

/// `a op b`, of the integers of two keys.
let comparison (op: BinaryOp) (a: Term list) (b: Term list) : Term =
    match op with
    | BinaryOp.Less -> Operators.precedes true a b
    | BinaryOp.LessEqual -> Operators.precedes false a b
    | BinaryOp.Greater -> Operators.precedes true b a
    | BinaryOp.GreaterEqual -> Operators.precedes false b a
    | _ -> invalidArg (nameof op) "the operator is no order"

/// A member whose key no other exceeds, or undercuts. The set is finite and the order total, so there is one unless the set is empty,
/// whatever the keys are. That no other member has its key is only an obligation.
let extreme (env: Env) (span: Span) (which: Extreme) (members: Lambda) (keyOf: Term -> Term list) : Term =
    let word, op =
        match which with
        | Extreme.Greatest -> "GREATEST", BinaryOp.GreaterEqual
        | Extreme.Least -> "LEAST", BinaryOp.LessEqual

    let matches (a: Term) (b: Term) : Term = comparison op (keyOf a) (keyOf b)

    let best =
        match Operators.listedIn members with
        | Some listed when listed.Length <= 2 -> listed |> List.reduce (fun a b -> ite (matches a b) a b)
        | _ ->
            let var = renamed members.Parameter

            conj [ members.At(variable var); everyMember members (matches (variable var)) ]
            |> implies (isInhabited members)
            |> specified var

    require env span $"{word} of the empty set" (isInhabited members)

    everyMember members (fun x -> implies (matches x best) (equal x best))
    |> require env span $"two members have the {word.ToLowerInvariant()} key"

    best
