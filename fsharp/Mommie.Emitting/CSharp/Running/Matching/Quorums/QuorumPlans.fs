/// For each quorum that a trigger chooses: whether the choice matters, and the rule that prunes it.
module internal Mommie.Core.CSharp.Running.QuorumPlans

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Running.Elements
open Mommie.Core.CSharp.Running.MatchSteps
open Mommie.Core.CSharp.Running.QuorumExprs

type Pruning =
    {
        Rule: QuorumRules.Rule
        /// the names that the rule gives to parts of the match's statements
        Held: (Binder * CsExpr) list
    }

let private fuel = 400

let private isQuorumChoice (step: Step) : bool =
    step.Origin.IsPattern && step.Does.IsEach

/// Whether the quorum that a step chooses can decide which instances are enabled. If not, the first quorum is as good as any.
let matters (t: Transition) (choice: Step) (rest: Step list) : bool =
    let delay = t.Delay |> Option.bind _.Times |> Option.toList

    List.map _.Needs rest @ List.map Walk.localNames delay
    |> List.exists (Set.intersect (givenBy choice) >> Set.isEmpty >> not)

/// The part of an element that a pattern's expression constrains, with its type, and how.
let private constrained (cx: Context) (element: Element) (e: Expr) : (Type * CsExpr * BinaryOp) option =
    let holder = Word element.Name
    let isIt (other: Expr) : bool = obj.ReferenceEquals(other, e)

    let field (p: Pattern) (read: Binder -> CsExpr) : (Type * CsExpr * BinaryOp) option =
        List.zip (cx.Record p.Record).Fields p.Fields
        |> List.tryPick (function
            | f, Equals value when isIt value -> Some(f.Type, read f, BinaryOp.Equal)
            | _ -> None)

    match element.Clause with
    | Called _ -> None
    | Agreed p -> field p (partField cx p (Member(holder, "Part")))
    | Said p ->
        let record = Member(holder, "Record")

        match p.Issuer with
        | ThePrincipal issuer when isIt issuer -> Some(TPrincipal, Member(holder, "Issuer"), BinaryOp.Equal)
        | OneOf(_, set) when isIt set -> Some(TPrincipal, Member(holder, "Issuer"), BinaryOp.In)
        | _ when List.exists isIt p.Is -> Some(TRecord p.Record, record, BinaryOp.Equal)
        | _ -> field p (fun f -> Member(record, cx.FieldName(p.Record, f.Name)))

/// A step's condition as an expression. None if it has none.
let private conditionOf
    (cx: Context)
    (s: Scope)
    (elements: Element list)
    (held: List<Binder * CsExpr>)
    (step: Step)
    : Expr option =
    match step.Origin, step.Exprs with
    | Origin.Where e, _ -> Some e
    | Origin.Unless p, _ -> Some(negation (make TBool (Known p)))
    | Origin.Pattern p, [ e ] when List.contains e p.Where ->
        if Walk.exists (fun part -> part.Node = Issuer) e then
            None
        else
            Some e
    | Origin.Pattern _, [ e ] ->
        elements
        |> List.tryPick (fun element -> constrained cx element e)
        |> Option.map (fun (typ, value, op) ->
            let b = fresh s "held" typ
            held.Add(b, value)
            test op (local b) e)
    | _ -> None

/// The remaining steps as one condition, in which a FOR is an existential quantifier.
let private guardOf (t: Transition) (condition: Step -> Expr option) (steps: Step list) : Expr =
    let rec from (steps: Step list) : Expr =
        match steps with
        | [] -> truth true
        | { Origin = Origin.Pick g } :: rest ->
            match g.Source.Node with
            | SetLiteral [ one ] -> make TBool (Let(g.Binder, one, after rest))
            | _ -> quantify Quantifier.Exists g.Binder g.Source (after rest)
        | step :: rest ->
            let own =
                if isCondition step then
                    Option.toList (condition step)
                else
                    []

            conjunction (own @ [ from rest ])

    and after (steps: Step list) : Expr =
        if steps |> List.exists _.Origin.IsPick then
            from steps
        else
            let instance = instanceBinders t |> List.distinctBy _.Name |> List.map local
            test BinaryOp.And (unfired instance) (from steps)

    after steps

let private scopeOf (cx: Context) (n: Node) (t: Transition) (choice: Step) (rest: Step list) : Scope =
    let walk (v: Walk.Visitor) : unit =
        Walk.transition v t

        for f in cx.Program.Functions @ n.Functions do
            List.iter v.Binder f.Parameters
            Walk.expr v f.Body

    let own =
        List.collect patternBinders t.When
        |> List.filter (fun b -> (givenBy choice).Contains b.Name)

    {
        Program = cx.Program
        Node = n
        Issuers = own |> List.tryFind _.Type.IsTSet |> Option.map _.Name
        Maps = own |> List.filter _.Type.IsTMap
        Chosen = choice :: List.filter isQuorumChoice rest |> List.map givenBy |> Set.unionMany
        Used = HashSet(Walk.boundNames walk)
        Fuel = ref fuel
    }

/// How the quorum that a step chooses is pruned, given the steps after it.
let pruning (cx: Context) (n: Node) (t: Transition) (choice: Step) (rest: Step list) : Pruning =
    let s = scopeOf cx n t choice rest
    let held = List<Binder * CsExpr>()
    let condition = conditionOf cx s (Elements.ofTransition t) held
    let rule = guardOf t condition rest |> QuorumRules.derive s

    // The issuers of a later quorum may depend on this one, too.
    let isExpressed =
        rest
        |> List.forall (fun step ->
            step.Origin.IsPick
            || (isCondition step && (condition step).IsSome)
            || (step.Does.IsEach && Set.isEmpty (Set.intersect step.Needs s.Chosen)))

    {
        Rule =
            if isExpressed then
                rule
            else
                QuorumRules.Rule.All [ rule; QuorumRules.Rule.Opaque ]
        Held = List.ofSeq held
    }

/// The choices of quorums that matter, each with the steps after it.
let choices (cx: Context) (n: Node) (t: Transition) : (Step * Step list) list =
    let rec from (steps: Step list) : (Step * Step list) list =
        match steps with
        | [] -> []
        | step :: rest when isQuorumChoice step && matters t step rest -> (step, rest) :: from rest
        | _ :: rest -> from rest

    if Elements.ofTransition t |> List.forall (chosen >> List.isEmpty) then
        []
    else
        from ((MatchPlans.ofTransition cx n t).Steps |> List.map _.Step)
