/// How the elements of a trigger find one another: when one comes, the others are looked up by the values that patterns equate.
module Mommie.Core.CSharp.Running.Joins

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Expressions
open Mommie.Core.CSharp.Running.Elements

/// What an index of an element is keyed by.
[<RequireQualifiedAccess>]
type Key =
    /// the record, or the part on which a quorum agrees
    | Whole
    | Field of string
    /// an expression of the element's names
    | Computed of Expr

/// One side of an equation. `Value` gives C# from what stands for the element.
type Side =
    {
        Element: Element
        Key: Key
        Value: Env -> CsExpr -> CsExpr
    }

/// `Own`, of the element that is looked up, equals `Given`, of one that is at hand.
type Equation = { Own: Side; Given: Side; Type: Type }

/// How an element is found: through one index on all the equations, or by a scan if there is none.
type Join =
    {
        Element: Element
        Equations: Equation list
    }

/// A field of an element that all its issuers agree on.
let private fieldOf (cx: Context) (e: Element) (p: Pattern) (f: Binder) (_: Env) holder =
    match e.Clause with
    | Agreed _ -> partField cx p (Member(holder, "Part")) f
    | _ -> Member(Member(holder, "Record"), cx.FieldName(p.Record, f.Name))

let private isLiteral (e: Expr) =
    match e.Node with
    | IntLiteral _
    | StringLiteral _
    | BoolLiteral _
    | Nil
    | EnumMember _ -> true
    | _ -> false

/// The equations between the elements of a trigger that nothing but the elements decides.
let private equations (cx: Context) (node: Node) (elements: Element list) : Equation list =
    let owner =
        elements
        |> List.collect (fun e -> names cx (Word e.Name) e |> List.map (fun (b, _) -> b.Name, e))
        |> Map.ofList

    let choices = elements |> List.collect chosen |> List.map _.Name |> Set.ofList

    /// The one other element that a value is taken from.
    let other (e: Element) (value: Expr) =
        let read = Walk.localNames value
        let from = read |> Seq.choose owner.TryFind |> Seq.distinctBy _.Name |> List.ofSeq

        match from with
        | [ one ] when
            one.Name <> e.Name
            && Set.isEmpty (Set.intersect choices read)
            && read |> Set.forall owner.ContainsKey
            && Watched.isConstant (Watched.ofExprs node [ value ])
            && Totality.total value
            ->
            Some one
        | _ -> None

    let side (e: Element) (key: Key) (value: Env -> CsExpr -> CsExpr) : Side =
        {
            Element = e
            Key = key
            Value = value
        }

    let computed (from: Element) (wanted: Type) (value: Expr) : Side =
        side from (Key.Computed value) (fun env holder -> translate (bindAll (names cx holder from) env) wanted value)

    let field (e: Element) (p: Pattern) (f: Binder) : Side =
        side e (Key.Field f.Name) (fieldOf cx e p f)

    let direct =
        elements
        |> List.collect (fun e ->
            match e.Clause with
            | Called _ -> []
            | Said p
            | Agreed p ->
                let whole _ holder =
                    match e.Clause with
                    | Agreed _ -> Member(holder, "Part")
                    | _ -> Member(holder, "Record")

                let fields =
                    List.zip (cx.Record(p.Record).Fields) p.Fields
                    |> List.choose (fun (f, c) ->
                        match c with
                        | Equals value -> other e value |> Option.map (fun from -> from, f.Type, field e p f, value)
                        | _ -> None)

                let wholes =
                    p.Is
                    |> List.choose (fun value ->
                        other e value
                        |> Option.map (fun from -> from, TRecord p.Record, side e Key.Whole whole, value))

                fields @ wholes
                |> List.map (fun (from, t, own, value) ->
                    {
                        Own = own
                        Given = computed from t value
                        Type = t
                    }))

    // Two fields that must equal the same expression, such as `view`, must equal each other.
    let constrained =
        elements
        |> List.collect (fun e ->
            match e.Clause with
            | Called _ -> []
            | Said p
            | Agreed p ->
                List.zip (cx.Record(p.Record).Fields) p.Fields
                |> List.choose (fun (f, c) ->
                    match c with
                    | Equals value when Set.isEmpty (Walk.localNames value) && not (isLiteral value) ->
                        let said = translate (environment cx node.Role "node") f.Type value
                        Some(e, f.Type, field e p f, Printer.printExpr 0 said)
                    | _ -> None))

    let shared =
        List.allPairs constrained constrained
        |> List.filter (fun ((a, _, _, x), (b, _, _, y)) -> a.Name < b.Name && x = y)
        |> List.map (fun ((_, t, left, _), (_, _, right, _)) -> { Own = left; Given = right; Type = t })

    direct @ shared

/// The order in which the other elements are joined when `arrived` has come.
let plan (cx: Context) (node: Node) (elements: Element list) (arrived: Element) : Join list =
    let equations = equations cx node elements

    // Of calls only the first is there, so they need no index.
    let joinOf (there: Set<string>) (e: Element) : Join =
        {
            Element = e
            Equations =
                equations
                |> List.collect (fun q -> [ q; { q with Own = q.Given; Given = q.Own } ])
                |> List.filter (fun q ->
                    not e.Clause.IsCalled
                    && q.Own.Element.Name = e.Name
                    && there.Contains q.Given.Element.Name)
        }

    let rec next (there: Set<string>) : Join list =
        let left =
            elements
            |> List.filter (fun e -> not (there.Contains e.Name))
            |> List.map (joinOf there)

        // First those that can be looked up.
        match List.sortBy _.Equations.IsEmpty left with
        | [] -> []
        | first :: _ -> first :: next (there.Add first.Element.Name)

    next (Set.singleton arrived.Name)

/// What to do when `arrived` has come, held in the local `holder`: go through the others that fit and consider each match.
let arrival
    (cx: Context)
    (env: Env)
    (store: Store)
    (node: Node)
    (elements: Element list)
    (arrived: Element)
    (holder: string)
    (consider: (Element -> CsExpr) -> CsStatement)
    : CsStatement list =
    let holderOf (e: Element) : CsExpr =
        Word(if e.Name = arrived.Name then holder else e.Name)

    let key (q: Equation) : CsExpr = q.Own.Value env (Word "each")

    let value (q: Equation) : CsExpr =
        q.Given.Value env (holderOf q.Given.Element)

    let rec loops (joins: Join list) : CsStatement list =
        match joins with
        | [] -> [ consider holderOf ]
        | { Element = e; Equations = equations } :: rest ->
            let source =
                match equations with
                | [] -> store.SourceOf(env, e)
                | [ q ] -> call (Word(store.Index(env, e, q.Type, key q))) "Find" [ value q ]
                | several ->
                    let types = several |> List.map _.Type
                    let keys, values = List.map key several, List.map value several
                    call (Word(store.Index(env, e, TTuple types, TupleValue keys))) "Find" [ TupleValue values ]

            [ ForEach(store.TypeOf(env, e), e.Name, source, loops rest) ]

    loops (plan cx node elements arrived)
