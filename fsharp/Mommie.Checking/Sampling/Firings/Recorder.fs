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
open Mommie.Checking.Firings.Selection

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

/// The record types of which a body or its trigger asks what the node holds.
let private typesRead (node: Node) (transition: Transition option) : Set<string> =
    knownTypes node transition
    + Set
        [
            for unless in Option.toList (Option.bind _.Unless transition) -> unless.Record
        ]

let private both (first: (Value -> unit) option) (second: (Value -> unit) option) : (Value -> unit) option =
    match first, second with
    | Some a, Some b ->
        Some(fun value ->
            a value
            b value)
    | _ -> Option.orElse first second

/// A firing whose move has called EXTERNs more often is not kept, since its test would have to list every result.
let private maxCalls: int = 100

/// What the firings of an instance are considered for.
[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Purpose =
    | Coverage
    | CoverageAndExtremes
    /// only those of a node and a state that the function admits
    | Extremes of admits: (Instance -> State -> bool)

/// `selectionOf` takes a role and a transition, or None for INIT.
[<Sealed>]
type Watcher(started: Start.Started, title: string, purpose: Purpose, selectionOf: string * string option -> Selection)
    =
    let world: World = started.World
    let shown = Shown()
    let evidence = Evidence.Evidence world
    let kinds = Map [ for x in world.Program.Externs -> x.Name, x.Kind ]

    let readTypes =
        Dictionary<string * string option, Set<string>>(HashIdentity.Structural)

    /// By name, `CallsBefore` and arguments. One evaluation of a trigger's PURE call may serve several successors.
    let calls = Dictionary<string * int * Value, Value>(HashIdentity.Structural)

    /// The body of the move that is being tried.
    let running: Selection option ref = ref None

    let isRunning (body: Selection) : bool =
        running.Value |> Option.exists (LanguagePrimitives.PhysicalEquality body)

    let bodyOf (move: StepId) : Selection option =
        match move.Kind with
        | Trace.StepKind.Init -> Some(selectionOf (world.Instances[move.Instance].Plan.Node.Role, None))
        | Trace.StepKind.Transition ->
            let node = world.Instances[move.Instance].Plan
            Some(selectionOf (node.Node.Role, Some node.Transitions[move.Transition].Transition.Name))
        | _ -> None

    let machine: Machine =
        let compiler = started.Compiler

        let earlier, own =
            compiler.Observe, Observer.observer world.Plan selectionOf isRunning shown

        compiler.Observe <- fun e -> both (earlier e) (own e)
        compiler.ObservePublish <- evidence.Observe compiler
        Machine(started, Tracing = true)

    let ctx: Context.Context = machine.Context

    let instance: SampledFirings.Instance =
        {
            Title = title
            Roles =
                Map
                    [
                        for role, names in world.Model.Principals -> role, ofSeq [| for n in names -> world.ByName[n] |]
                    ]
            Constants = Map [ for c in world.Constants -> c.Key, c.Value ]
        }

    let setting: Value = tuple (Array.ofSeq instance.Constants.Values)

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

    /// The pool of the firing. Notes the features of what it cites.
    let held (node: Instance) (transition: Transition option) (before: State) (details: Details) : Value list =
        let key = node.Plan.Node.Role, nameOf transition

        if not (readTypes.ContainsKey key) then
            readTypes[key] <- typesRead node.Plan.Node transition

        let used = List.map heldAs details.Used

        let known =
            [
                for k, record in List.indexed node.Plan.Tracked do
                    if readTypes[key].Contains record then
                        yield! ctx.Held[k].Items
            ]

        let pool = evidence.Pool(before, used @ known, readTypes[key])
        shown.Detailed.UnionWith(evidence.Features(before, used, pool))
        evidence.Remember details.Used
        pool

    let offer (node: Instance) (transition: Transition option) (before: State) (after: State) : unit =
        let details = machine.Details
        let statements = held node transition before details

        let variables =
            [
                for k, v in List.indexed node.Plan.Node.Variables do
                    if not v.Ghost then
                        shown.Basic.Add(Feature.Change(k, before[node.Base + k] <> after[node.Base + k]))
                        |> ignore

                        v.Name, before[node.Base + k]
            ]

        shown.Basic.Add(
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
                    setting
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
                    && before[(world.Counters.Of Mommie.Core.Syntax.Tree.RunBudget.Restarts).At].Number > 0L
            }

        let selection = selectionOf (node.Plan.Node.Role, nameOf transition)

        if selection.NeedsInputs then
            shown.Detailed.UnionWith(inputs [] (List.map snd (variables @ details.Bindings)))

        let offerExtreme () : unit =
            let read =
                [ node.Principal; set statements ] @ List.map snd (variables @ details.Bindings)

            selection.OfferExtreme(shown, instance, read, identity.Hash, build)

        match purpose with
        | Purpose.Coverage -> selection.Offer(shown, instance, identity.Hash, build)
        | Purpose.CoverageAndExtremes ->
            selection.Offer(shown, instance, identity.Hash, build)
            offerExtreme ()
        | Purpose.Extremes admits ->
            if admits node before then
                offerExtreme ()

    do ctx.OnCall <- ValueSome noteCall

    interface Swarm.IWatcher with
        member _.Machine = machine

        member _.Begin(move) =
            running.Value <- bodyOf move
            shown.Clear()
            evidence.Clear()
            calls.Clear()

        member _.Visit(move, before, after) =
            match after, move.Kind with
            | _ when evidence.IsUndefined -> ()
            | Some next, Trace.StepKind.Init when calls.Count <= maxCalls ->
                offer world.Instances[move.Instance] None before next
            | Some next, Trace.StepKind.Transition when calls.Count <= maxCalls ->
                let node = world.Instances[move.Instance]
                let transition = node.Plan.Transitions[move.Transition].Transition

                if not (untestable.Contains(node.Plan.Node.Role, transition.Name)) then
                    offer node (Some transition) before next
            | _ -> ()

            shown.Clear()
            evidence.Clear()

            for (name, _, _) as call in Seq.toArray calls.Keys do
                if not kinds[name].IsPure then
                    calls.Remove call |> ignore
