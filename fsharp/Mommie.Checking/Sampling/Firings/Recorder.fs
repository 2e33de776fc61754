/// Watches the walks through one instance, and offers each firing to the selection of its body.
module internal Mommie.Checking.Firings.Recorder

open System
open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Checking
open Mommie.Checking.Firings.Features

let private nameOf (transition: Transition option) : string option = transition |> Option.map _.Name

let private statementsOf (node: Node) (transition: Transition option) : Statement list =
    transition
    |> Option.fold (fun _ t -> t.Body) (defaultArg node.Init [])
    |> Walk.statements
    |> List.ofSeq

let private knownTypes (node: Node) (transition: Transition option) : Set<string> =
    List.collect Walk.triggerExprs (Option.toList transition)
    @ List.collect Walk.statementExprs (statementsOf node transition)
    |> Reads.atNode node
    |> Reads.known

/// With *deliver* on, a KNOWN that can only enable a transition reads the whole pool. A test of it needs to know what the node holds.
let readsPool (node: Plan.NodePlan) (transition: Transition option) : bool =
    not (Set.isSubset (knownTypes node.Node transition) (Set node.Tracked))

/// The record types that a body or its trigger reads from the pool, or cites.
let private typesRead (node: Node) (transition: Transition option) : Set<string> =
    let statements = statementsOf node transition

    Set
        [
            yield! knownTypes node transition
            for unless in Option.toList (Option.bind _.Unless transition) do
                unless.Record
            for s in statements do
                match s.Node with
                | PublishStatement p -> yield! Walk.citedPatterns p |> List.map _.Record
                | _ -> ()
        ]

/// Reports the features of the expressions of all bodies to `features`.
let private observer (plan: Plan.Plan) (features: HashSet<Feature>) : Expr -> (Value -> unit) option =
    let numbers = Dictionary<Expr, int>(HashIdentity.Reference)
    let latest = Dictionary<Expr, Value>(HashIdentity.Reference)

    for node in plan.Nodes do
        for body in Option.toList node.Node.Init @ (node.Transitions |> List.map _.Transition.Body) do
            expressions body
            |> Array.iteri (fun index e -> numbers.TryAdd(e, index) |> ignore)

    let margin (index: int) (e: Expr) : unit =
        match e.Node with
        | Binary(_, a, b) when a.Type.IsTInt && latest.ContainsKey a && latest.ContainsKey b ->
            let difference =
                Int128.op_Implicit latest[a].Number - Int128.op_Implicit latest[b].Number

            let clamped = Int128.Clamp(difference, Int128.op_Implicit -2, Int128.op_Implicit 2)
            features.Add(Feature.Margin(index, int64 clamped)) |> ignore
        | _ -> ()

    fun e ->
        match numbers.TryGetValue e with
        | true, index ->
            Some(fun value ->
                latest[e] <- value
                features.Add(Feature.Value(index, abstraction value)) |> ignore
                margin index e)
        | _ -> None

/// A firing whose move has called EXTERNs more often is not kept, since its test would have to list every result.
let private maxCalls: int = 100

/// `selectionOf` takes a role and a transition, or None for INIT.
[<Sealed>]
type Watcher(started: Start.Started, title: string, selectionOf: string * string option -> Selection) =
    let world: World = started.World
    let features = HashSet<Feature>()
    let kinds = Map [ for x in world.Program.Externs -> x.Name, x.Kind ]

    let readTypes =
        Dictionary<string * string option, Set<string>>(HashIdentity.Structural)

    /// By name, `CallsBefore` and arguments. One evaluation of a trigger's PURE call may serve several successors.
    let calls = Dictionary<string * int * Value, Value>(HashIdentity.Structural)

    let machine: Machine =
        started.Compiler.Observe <- observer world.Plan features
        Machine(started, Tracing = true)

    let ctx: Context.Context = machine.Context

    let instance: SampledFirings.Instance =
        {
            Title = title
            Roles = world.Roles
            Constants = Map [ for c in world.Constants -> c.Key, c.Value ]
        }

    let noteCall (name: string) (arguments: Value[]) (result: Value) : unit =
        let before =
            if kinds[name].IsPure then
                0
            else
                ctx.Answers
                |> Seq.sumBy (fun struct (f, _, _) -> Convert.ToInt32 kinds[f].IsStateful)

        calls[(name, before, tuple arguments)] <- result

    let results () : SampledFirings.ExternResult list =
        [
            for KeyValue((name, before, arguments), result) in calls ->
                {
                    Extern = name
                    CallsBefore = before
                    Arguments = List.ofArray arguments.Items
                    Result = result
                }
        ]

    let untestable =
        Set
            [
                for node in world.Plan.Nodes do
                    for t in node.Transitions |> List.filter (_.Transition >> Some >> readsPool node) ->
                        node.Node.Role, t.Transition.Name
            ]

    let held (node: Instance) (transition: Transition option) (details: Details) : Value list =
        let key = node.Plan.Node.Role, nameOf transition

        if not (readTypes.ContainsKey key) then
            readTypes[key] <- typesRead node.Plan.Node transition

        [
            yield! List.map heldAs details.Used
            for k, record in List.indexed node.Plan.Tracked do
                if readTypes[key].Contains record then
                    yield! ctx.Held[k].Items
        ]
        |> List.distinct

    let offer (node: Instance) (transition: Transition option) (before: State) (after: State) : unit =
        let details = machine.Details
        let statements = held node transition details

        let variables =
            [
                for k, v in List.indexed node.Plan.Node.Variables do
                    if not v.Ghost then
                        features.Add(Feature.Change(k, before[node.Base + k] <> after[node.Base + k]))
                        |> ignore

                        v.Name, before[node.Base + k]
            ]

        features.Add(
            Feature.Maps
                [
                    for _, value in details.Bindings do
                        if value.Kind = Kind.Map then
                            shape value
                ]
        )
        |> ignore

        let identity =
            tuple
                [|
                    node.Principal
                    yield! List.map snd (variables @ details.Bindings)
                    set statements
                |]

        let build () : SampledFirings.Firing =
            {
                Instance = instance
                Me = node.Principal
                Variables = Map variables
                Bindings = Map details.Bindings
                Held = statements
                Results = results ()
                IsAfterRestart =
                    transition.IsNone
                    && node.Plan.MayRestart
                    && before[world.Counters.Restarts].Number > 0L
            }

        (selectionOf (node.Plan.Node.Role, nameOf transition)).Offer(features, identity.Hash, build)

    do ctx.OnCall <- ValueSome noteCall

    interface Swarm.IWatcher with
        member _.Machine = machine

        member _.Begin() =
            features.Clear()
            calls.Clear()

        member _.Visit(move, before, after) =
            match after, move.Kind with
            | Some next, Trace.StepKind.Init when calls.Count <= maxCalls ->
                offer world.Instances[move.Instance] None before next
            | Some next, Trace.StepKind.Transition when calls.Count <= maxCalls ->
                let node = world.Instances[move.Instance]
                let transition = node.Plan.Transitions[move.Transition].Transition

                if not (untestable.Contains(node.Plan.Node.Role, transition.Name)) then
                    offer node (Some transition) before next
            | _ -> ()

            features.Clear()

            for (name, _, _) as call in Seq.toArray calls.Keys do
                if not kinds[name].IsPure then
                    calls.Remove call |> ignore
