/// The operators on principals and faults that a module asks for by key.
module Mommie.Core.Tla.Principals

open Mommie.Core.Syntax.Tree
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Operators

/// All principals; those of roles that are part of another are in it already.
let private allPrincipals (e: Emission) =
    e.Program.Roles
    |> List.filter (fun r -> r.Parent.IsNone)
    |> List.map (fun r -> roleSet e r.Name)
    |> fun sets -> if sets.IsEmpty then Set [] else List.reduce union sets

/// What the FAULTS clauses of a kind allow of a set `s` of principals: only members of the roles named, at most so many, or so much weight, of each.
let private allowed (e: Emission) kind (s: Expr) =
    let clauses =
        e.Program.Faults
        |> List.filter (fun (f: Mommie.Core.Model.Tree.Fault) -> f.Kind = kind)

    let named =
        clauses
        |> List.map (fun f -> roleSet e f.Role)
        |> List.distinct
        |> List.reduce union

    named,
    clauses
    |> List.choose (fun f ->
        let faulty = Infix("\\cap", s, roleSet e f.Role)
        let value = expr (outside e)

        match f.AtMost, f.ByWeight with
        | Some most, _ -> Some(Infix("<=", Apply("Cardinality", [ faulty ]), value most))
        | None, Some limit -> Some(Infix("<=", Builtins.weight e faulty (value limit.Weights), value limit.Most))
        | None, None -> None)

/// The honest members of `s` if its Byzantine ones measure less than `needed`, otherwise all of `s`.
let private decisive (e: Emission) (measure: Expr -> Expr) (s: Expr) (needed: Expr) : Expr =
    If(Infix("<", measure (Infix("\\cap", s, byz e)), needed), Infix("\\", s, byz e), s)

/// Who there is, and who may be faulty.
let definition (e: Emission) (l: Letters) (words: string array) : Definition option =
    let name, a, n, s = l.Name, l.A, l.N, l.S

    match words[0] with
    | "principals" -> define name [] (allPrincipals e) |> commented []
    | "allowed" when words[1] = "byz" ->
        let named, conditions = allowed e FaultKind.Byzantine (Name s)

        define
            name
            []
            (match conditions with
             | [] -> Prefix("SUBSET", named)
             | _ -> Filter(bound s (Prefix("SUBSET", named)), conj conditions))
        |> commented [ "The sets of Byzantine principals that FAULTS allows." ]
    | "allowed" ->
        let named, conditions = allowed e FaultKind.Crash (Name s)

        let apart =
            if e.Plan.Byzantine then
                Infix("\\", named, Name a)
            else
                named

        define
            name
            (if e.Plan.Byzantine then [ a ] else [])
            (match conditions with
             | [] -> Prefix("SUBSET", apart)
             | _ -> Filter(bound s (Prefix("SUBSET", apart)), conj conditions))
        |> commented [ "The sets of principals that FAULTS allows to crash." ]
    | "decisive" when words.Length > 1 ->
        define name [ s; n; l.M ] (decisive e (fun liars -> Builtins.weight e liars (Name l.M)) (Name s) (Name n))
        |> commented
            [
                "Whose records a quorum of weight n out of S can agree on: if its Byzantine members weigh less, an honest one has said it."
            ]
    | "decisive" ->
        define name [ s; n ] (decisive e (fun liars -> Apply("Cardinality", [ liars ])) (Name s) (Name n))
        |> commented
            [
                "Whose records a quorum of n out of S can agree on: if fewer than n of S are Byzantine, an honest one has said it."
            ]
    | _ -> None
