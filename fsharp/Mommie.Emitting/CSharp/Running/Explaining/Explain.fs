/// Each transition's matching plan, read off the joins and match plans from which its code is generated.
module internal Mommie.Core.CSharp.Running.Explaining.Explain

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Growth
open Mommie.Core.CSharp.Context
open Mommie.Core.CSharp.Running
open Mommie.Core.CSharp.Running.Elements
open Mommie.Core.CSharp.Running.Explaining.Entries
open Mommie.Core.CSharp.Running.Explaining.Scans

let private names (fields: Binder list) : string list =
    List.map (fun (f: Binder) -> f.Name) fields

/// The fields, among those of a pattern's element, that have one value for each value of an index key.
let private pinnedBy (p: Pattern) (fields: Binder list) (key: Joins.Key) : string list =
    let isRecord (name: string) : bool =
        p.Binder |> Option.exists (fun b -> b.Name = name)

    match key with
    | Joins.Key.Whole -> names fields
    | Joins.Key.Field name -> [ name ]
    | Joins.Key.Computed { Node = Local name } when isRecord name -> names fields
    | Joins.Key.Computed {
                             Node = Field({ Node = Local name }, field, _)
                         } when isRecord name -> [ field ]
    | Joins.Key.Computed _ -> []

let private ofJoin (scope: Scope) (t: Transition) (join: Joins.Join) : Entry =
    let keyName (key: Joins.Key) : string =
        match key with
        | Joins.Key.Whole -> "the whole record"
        | Joins.Key.Field name
        | Joins.Key.Computed {
                                 Node = Field({ Node = Local _ }, name, _)
                             } -> name
        | Joins.Key.Computed e -> words scope e

    match join.Element.Clause with
    | Called(input, _) -> entry Kind.Lookup t.Span $"join {input}" "the oldest waiting call"
    | Said p
    | Agreed p ->
        let keys = join.Equations |> List.map _.Own.Key
        let index = "index on " + String.concat ", " (List.map keyName keys)
        let source = $"join {p.Record}"

        let fields =
            if join.Element.Clause.IsAgreed then
                univalent scope.Context p
            else
                scope.Context.Record(p.Record).Fields

        let fix =
            Some "Equate fields inside the pattern, without arithmetic: other equations use no index."

        let scan =
            Kind.Scan(Guards.matchCount scope [ join.Element ] |> Option.defaultValue Extent.Fixed, fix)

        if keys.IsEmpty then
            entry scan p.Span source $"visits every {p.Record}"
        elif scope.Extents.Determines(p.Record, fields, List.collect (pinnedBy p fields) keys) then
            entry Kind.Lookup p.Span source index
        else
            entry scan p.Span source $"{index}; visits every {p.Record} with that key"

let private ofArrival (scope: Scope) (t: Transition) (elements: Element list) (arrived: Element) : Entry list =
    let head =
        match arrived.Clause with
        | Called(input, _) -> entry Kind.Arrival t.Span $"ON {input}" "matches the oldest waiting call"
        | Said p -> entry Kind.Arrival p.Span $"WHEN {p.Record}" "matches each statement"
        | Agreed p ->
            match names (univalent scope.Context p) with
            | [] -> "matches the one group of all statements"
            | agreed -> "matches each group by " + String.concat ", " agreed
            |> entry Kind.Arrival p.Span $"WHEN {p.Record}"

    head
    :: List.map (ofJoin scope t) (Joins.plan scope.Context scope.Node elements arrived)

/// A firing under EVERY restarts its instance's period in other matches, which it finds among all of the node's timers.
let private ofPeriod (scope: Scope) (t: Transition) : Entry list =
    let timers =
        scope.Node.Transitions
        |> List.filter (fun t -> t.Delay.IsSome && t.Passes.IsNone)
        |> List.map (ofTransition >> Guards.matchCount scope)
        |> List.fold max None

    match timers with
    | Some extent when isPeriodic t -> [ entry (Kind.Scan(extent, None)) t.Span "EVERY" "visits every armed timer" ]
    | _ -> []

let private ofTransitionAt (outer: Scope) (isByHand: bool) (t: Transition) : TransitionPlan =
    let scope = List.fold bindGenerator (List.fold bindPattern outer t.When) t.Picks
    let plan = MatchPlans.ofTransition scope.Context scope.Node t

    let body =
        if isByHand then
            [ entry Kind.HandWritten t.Span "body" "hand-written, so not analysed" ]
        else
            ofBody scope t.Body

    {
        Role = scope.Node.Role
        Name = t.Name
        Span = t.Span
        Entries =
            match t.Passes with
            | Some deadline ->
                [
                    entry Kind.Guard t.Span $"DEADLINE {deadline}" "compared with the clock before each firing"
                ]
            | None ->
                List.collect (ofArrival scope t plan.Elements) plan.Elements
                @ distinct (Guards.entries scope t plan @ ofPeriod scope t @ body)
    }

let plans
    (lowered: Mommie.Core.Semantics.Lowering.Lowered<Mommie.Core.Semantics.Lowering.ForCSharp>)
    (nodes: Stability.Firings list)
    : TransitionPlan list =
    let program = lowered.Program
    let cx = Context(lowered, "", "", true)
    let findings = Report.findings program nodes

    [
        for firings in nodes do
            let node = firings.Inliner.Node

            let scope: Scope =
                {
                    Context = cx
                    Node = node
                    Extents = Extents.NodeExtents(program, node, nodes, findings)
                    Functions = Dictionary()
                    Locals = Map.empty
                    Updated = None
                }

            for t in node.Transitions -> ofTransitionAt scope (firings.IsByHand t) t
    ]
