/// The statements that made the KNOWNs of a run's steps true.
///
/// A trace records only what triggers use. So this repeats the run, and evaluates each firing once more with a compiler of its own,
/// whose patterns note what they match. No verdict depends on it.
module Mommie.Checking.Scenarios.KnownStatements

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Checking.Runs

let private asksKnown (program: Program) (step: Trace.Step) : bool =
    program.Nodes
    |> List.exists (fun node ->
        node.Transitions
        |> List.filter (fun t -> t.Name = step.Transition)
        |> List.collect (fun t ->
            Walk.triggerExprs t
            @ List.collect Walk.statementExprs (List.ofSeq (Walk.statements t.Body)))
        |> Reads.atNode node
        |> Set.exists _.IsKnown)

/// Evaluates firings, and collects what their KNOWNs match.
[<Sealed>]
type private Observer(plan: Plan.Plan) =
    let started = Start.again plan
    let compiler = started.Compiler
    let found = ResizeArray<Used>()

    do
        compiler.Match <-
            fun scope source p ->
                let way (_: string) = source, Candidate.Use.None

                let search =
                    Matching.compile compiler scope way Candidate.retireIndex [] Candidate.everyLie p

                fun ctx next ->
                    let before = ctx.Used.Count

                    search ctx (fun () ->
                        found.AddRange(Seq.skip before ctx.Used)
                        next ())

    member _.Witnesses(choice: Stepper.Choice, before: State, after: State) : Used list =
        let node = started.World.Instances[choice.Move.Instance]
        let t = node.Plan.Transitions[choice.Move.Transition].Transition
        let scope = Evaluate.Scope(Some node.Plan)
        let slots = [ for name, value in choice.Bound -> scope.Slot name, value ]

        // A quorum's conditions are about each of its statements, which the step does not bind.
        let conditions =
            (t.When
             |> List.filter (Failures.quorumSize >> Option.isNone)
             |> List.collect _.Where)
            @ List.map (fun (g: Generator) -> g.Source) t.Picks
            @ Option.toList t.Where
            |> List.filter (Walk.exists _.Node.IsIssuer >> not)
            |> List.map (fun e -> compiler.Expr scope e >> ignore)

        let body = Body.compile compiler scope t.Body
        found.Clear()

        for evaluate in conditions @ [ body ] do
            let ctx = Start.context started
            ctx.Tracing <- true
            ctx.Me <- node.Principal
            ctx.Instance <- node
            ctx.Base <- node.Base
            ctx.Before <- Plain before
            ctx.State <- Plain(Array.copy before)
            ctx.Held <- node.Known |> Array.map (Array.get after)
            ctx.Frame <- Array.zeroCreate (scope.Size + 1)

            for slot, value in slots do
                ctx.Frame[slot] <- value

            try
                evaluate ctx
            with
            | NoValue _
            | Body.AssertFails _ -> ()

        found
        |> Seq.distinctBy (fun u -> u.Issuer.Text, Show.value started.World.Program u.Value)
        |> List.ofSeq

let private along
    (stepper: Stepper.Stepper)
    (program: Program)
    (steps: Trace.Step list)
    : Map<int, Trace.Statement list> =
    let world = stepper.Started.World
    let observer = Observer world.Plan

    Map
        [
            for step, (choice, before, after) in Seq.zip steps stepper.Taken do
                if step.Kind.IsTransition && asksKnown program step then
                    step.Number,
                    observer.Witnesses(choice, before, after)
                    |> List.map (TraceBuilder.used world step.Node)
        ]

/// By step number. Empty if the run cannot be repeated.
let find (program: Program) (model: string) (run: Trace.Trace) : Map<int, Trace.Statement list> =
    let steps = run.Steps |> List.filter (Stepper.isImplied >> not)

    if List.exists (asksKnown program) steps then
        Repetition.tryRead program model run (fun stepper -> along stepper program steps)
        |> Option.defaultValue Map.empty
    else
        Map.empty
