/// Int expressions that are linear in sums over a quorum's members.
module internal Mommie.Core.CSharp.Running.QuorumSums

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.CSharp.Running.QuorumExprs

/// `Factor`, times the sum of `Weight` over the members if there is one. Neither is computed from parts that the original does
/// not compute, so a term overflows only if the original does.
type Term =
    {
        IsAdded: bool
        /// None: 1
        Factor: Expr option
        Weight: PerMember option
    }

let negated (terms: Term list) : Term list =
    terms |> List.map (fun t -> { t with IsAdded = not t.IsAdded })

/// The sum of a weight over the members that a view's filters accept.
let private total (s: Scope) (v: View) (weight: Expr) : Term list option =
    let filtered =
        if v.Filters.IsEmpty then
            weight
        else
            make TInt (IfThenElse(conjunction v.Filters, weight, integer 0L))

    perMember s v.Member filtered
    |> Option.map (fun weight ->
        [
            {
                IsAdded = true
                Factor = None
                Weight = Some weight
            }
        ])

let private ofSum (s: Scope) (terms: Expr) : Term list option =
    match terms.Node with
    | _ when isMap s terms ->
        viewOf s (domainOf terms)
        |> Option.bind (fun v -> total s v (make TInt (MapAt(terms, v.Item))))
    | MapComprehension(key, value, qualifiers) ->
        let entry = TTuple [ key.Type; TInt ]

        match viewOf s (make (TSet entry) (SetComprehension(make entry (Tuple [ key; value ]), qualifiers))) with
        | Some({
                   Item = { Node = Tuple [ key; value ] }
               } as v) when key.Node = Local v.Member.Name -> total s v value
        | _ -> None
    | _ -> None

let private scaled (factor: Expr) (terms: Term list) : Term list option =
    if terms |> List.forall _.Factor.IsNone then
        Some(terms |> List.map (fun t -> { t with Factor = Some factor }))
    else
        None

let rec termsOf (s: Scope) (e: Expr) : Term list option =
    let combined (a: Expr) (sign: Term list -> Term list) (b: Expr) : Term list option =
        Option.map2 (fun a b -> a @ sign b) (termsOf s a) (termsOf s b)

    match e.Node with
    | _ when not (depends s e) ->
        Some
            [
                {
                    IsAdded = true
                    Factor = Some e
                    Weight = None
                }
            ]
    | Binary(BinaryOp.Add, a, b) -> combined a id b
    | Binary(BinaryOp.Subtract, a, b) -> combined a negated b
    | Binary(BinaryOp.Multiply, a, b) when not (depends s a) -> termsOf s b |> Option.bind (scaled a)
    | Binary(BinaryOp.Multiply, a, b) when not (depends s b) -> termsOf s a |> Option.bind (scaled b)
    | BuiltinCall(Builtin.Sum, [ terms ]) -> ofSum s terms
    | BuiltinCall(Builtin.Weight, [ set; { Type = TMap(key, TInt) } as weights ]) when
        key <> TBottom && not (depends s weights)
        ->
        viewOf s set
        |> Option.filter (fun v -> v.Item.Node = Local v.Member.Name)
        |> Option.bind (fun v -> total s v (make TInt (BuiltinCall(Builtin.Get, [ weights; v.Item; integer 0L ]))))
    | BuiltinCall(Builtin.Count, [ map ]) when isMap s map -> termsOf s (countOf (domainOf map))
    | BuiltinCall(Builtin.Count, [ set ]) ->
        let part (op: BinaryOp) (a: Expr) (b: Expr) : Expr =
            countOf (make set.Type (Binary(op, a, b)))

        match set.Node, viewOf s set with
        | _, Some v when v.Item.Node = Local v.Member.Name -> total s v (integer 1L)
        | Binary(BinaryOp.Minus, all, some), _ when not (depends s all) ->
            combined (countOf all) negated (part BinaryOp.Intersect some all)
        | Binary(BinaryOp.Union, a, b), _ when not (depends s b) -> combined (countOf b) id (part BinaryOp.Minus a b)
        | Binary(BinaryOp.Union, a, b), _ when not (depends s a) -> combined (countOf a) id (part BinaryOp.Minus b a)
        | _ -> None
    | _ -> None
