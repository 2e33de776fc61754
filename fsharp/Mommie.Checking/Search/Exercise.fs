/// What a property asks about that never comes up. A property that is never put to the test holds, and says nothing.
///
/// Conditions are evaluated once for everything that they read (`Memo`), and told here whenever they are: what was never told did not come up in any state.
module internal Mommie.Checking.Search.Exercise

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Evaluate
open Mommie.Checking.Result

[<Sealed>]
type private Point(unmet: Unmet, around: Point option) =
    member _.Unmet = unmet

    /// Whether what it stands inside of came up: otherwise that is all there is to say.
    member _.IsReached = around |> Option.forall _.Met
    member val Met = false with get, set

let private isTemporal e =
    Walk.exists
        (fun e ->
            match e.Node with
            | LeadsTo _
            | Always _
            | Eventually _ -> true
            | _ -> false)
        e

/// What properties ask about: the left sides of `=>` and LEADSTO, and the members of what FORALL ranges over. Shared by all threads.
[<Sealed>]
type Exercise(program: Program, properties: Property list) =
    let points = List<Point>()
    let whenTrue = Dictionary<Expr, Point>(HashIdentity.Reference)
    let whenever = Dictionary<Expr, List<Point>>(HashIdentity.Reference)

    let point (p: Property) around kind text span =
        let made =
            Point(
                {
                    Property = p.Name
                    Kind = kind
                    Text = text
                    Span = span
                },
                around
            )

        points.Add made
        made

    // What is evaluated for each member: conjunctions and FORALLs may be evaluated part by part.
    let rec parts (e: Expr) =
        match e.Node with
        | Binary(BinaryOp.And, a, b) -> parts a @ parts b
        | Quantified(Quantifier.Forall, _, body) -> e :: parts body
        | ExprNode.Always a
        | ExprNode.Eventually a -> parts a
        | _ -> [ e ]

    let rec look (p: Property) (around: Point option) (e: Expr) =
        let left (a: Expr) =
            if isTemporal a then
                around
            else
                let made = point p around UnmetKind.Condition (Show.expr program a) a.Span
                whenTrue[a] <- made
                Some made

        match e.Node with
        | Binary(BinaryOp.And, a, b) ->
            look p around a
            look p around b
        | Binary(BinaryOp.Implies, a, b) -> look p (left a) b
        | LeadsTo(a, _) -> left a |> ignore
        | ExprNode.Always a
        | ExprNode.Eventually a -> look p around a
        | Let(_, _, body) -> look p around body
        | Quantified(Quantifier.Forall, _, body) when isTemporal body -> look p around body
        | Quantified(Quantifier.Forall, generators, body) ->
            let source (g: Generator) =
                $"{g.Binder.Name} IN {Show.expr program g.Source}"

            let text = generators |> List.map source |> String.concat ", "
            let made = point p around UnmetKind.Members text generators.Head.Source.Span

            for part in parts body do
                match whenever.TryGetValue part with
                | true, known -> known.Add made
                | _ -> whenever[part] <- List [ made ]

            look p (Some made) body
        | _ -> ()

    do
        for p in properties do
            look p None p.Formula

    /// Lets a compiler tell what it evaluates; before the properties are compiled.
    member _.Watch(compiler: Compiler) =
        let earlier = compiler.Observe

        compiler.Observe <-
            fun e ->
                match whenTrue.TryGetValue e, whenever.TryGetValue e with
                | (false, _), (false, _) -> earlier e
                | (isLeft, condition), (isPart, members) ->
                    let also = earlier e

                    Some(fun value ->
                        also |> Option.iter (fun see -> see value)

                        if isPart then
                            for m in members do
                                m.Met <- true

                        if isLeft && isTrue value then
                            condition.Met <- true)

    /// What did not come up.
    member _.Unmet: Unmet list =
        [
            for p in points do
                if not p.Met && p.IsReached then
                    p.Unmet
        ]
