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

/// `left` of one element equals `right` of another. Both give C# from what stands for the elements.
type private Equation =
    {
        Left: string
        LeftValue: Env -> CsExpr -> CsExpr
        Right: string
        RightValue: Env -> CsExpr -> CsExpr
        Type: Type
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
            && Reads.isConstant (Reads.ofExprs node [ value ])
            && Totality.total value
            ->
            Some one
        | _ -> None

    let valueOf (from: Element) wanted (value: Expr) env holder =
        translate (bindAll (names cx holder from) env) wanted value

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
                        | Equals value ->
                            other e value |> Option.map (fun from -> from, f.Type, fieldOf cx e p f, value)
                        | _ -> None)

                let wholes =
                    p.Is
                    |> List.choose (fun value ->
                        other e value |> Option.map (fun from -> from, TRecord p.Record, whole, value))

                fields @ wholes
                |> List.map (fun (from, t, own, value) ->
                    {
                        Left = e.Name
                        LeftValue = own
                        Right = from.Name
                        RightValue = valueOf from t value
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
                        Some(e, f.Type, fieldOf cx e p f, Printer.printExpr 0 said)
                    | _ -> None))

    let shared =
        List.allPairs constrained constrained
        |> List.filter (fun ((a, _, _, x), (b, _, _, y)) -> a.Name < b.Name && x = y)
        |> List.map (fun ((a, t, left, _), (b, _, right, _)) ->
            {
                Left = a.Name
                LeftValue = left
                Right = b.Name
                RightValue = right
                Type = t
            })

    direct @ shared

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
    let equations = equations cx node elements

    let holderOf (e: Element) =
        if e.Name = arrived.Name then holder else e.Name

    let isCall (e: Element) =
        match e.Clause with
        | Called _ -> true
        | Said _
        | Agreed _ -> false

    /// How an element is found by those that are there already. Of calls only the first is there.
    let lookUp (there: Set<string>) (e: Element) =
        equations
        |> List.choose (fun q ->
            if isCall e then
                None
            elif q.Left = e.Name && there.Contains q.Right then
                Some(q.Type, q.LeftValue, q.Right, q.RightValue)
            elif q.Right = e.Name && there.Contains q.Left then
                Some(q.Type, q.RightValue, q.Left, q.LeftValue)
            else
                None)

    let byName = elements |> List.map (fun e -> e.Name, e) |> Map.ofList

    let rec next there (left: Element list) =
        match left with
        | [] -> [ consider (fun e -> Word(holderOf e)) ]
        | _ ->
            // First those that can be looked up.
            let e =
                left
                |> List.tryFind (fun e -> not (List.isEmpty (lookUp there e)))
                |> Option.defaultValue left.Head

            let source =
                match lookUp there e with
                | [] -> store.SourceOf(env, e)
                | [ t, key, from, value ] ->
                    let index = store.Index(env, e, t, key env (Word "each"))
                    call (Word index) "Find" [ value env (Word(holderOf byName[from])) ]
                | several ->
                    let types = several |> List.map (fun (t, _, _, _) -> t)
                    let keys = several |> List.map (fun (_, key, _, _) -> key env (Word "each"))

                    let values =
                        several
                        |> List.map (fun (_, _, from, value) -> value env (Word(holderOf byName[from])))

                    let index = store.Index(env, e, TTuple types, TupleValue keys)
                    call (Word index) "Find" [ TupleValue values ]

            [
                ForEach(
                    store.TypeOf(env, e),
                    e.Name,
                    source,
                    next (there.Add e.Name) (left |> List.filter (fun x -> x.Name <> e.Name))
                )
            ]

    next (Set.singleton arrived.Name) (elements |> List.filter (fun e -> e.Name <> arrived.Name))
