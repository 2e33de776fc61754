/// Looks for a violation of a temporal property by random walks.
module internal Mommie.Checking.Liveness.Walking

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Core.Semantics.Trace
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Result
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Graph
open Mommie.Checking.Liveness.Answers
open Mommie.Checking.Liveness.Counterexamples

/// Whether `replay` accepts the run of a violation.
let private replays (plan: Plan) (v: Violation) : bool =
    match start plan with
    | Error _ -> false
    | Ok started ->
        started.Compiler.OneLieForAll <- false

        match placements started, v.Trace.Cycle with
        | Ok placements, Some cycle ->
            Lasso.refusal
                started
                placements
                {
                    Program = plan.Program.Name
                    File = ""
                    Hash = ""
                    Model = plan.Model.Name
                    ModelChanges = ""
                    Open = false
                    Nodes = []
                    Reductions = []
                    Principals = plan.Model.Principals
                    Violated = Some(Recording.violated v)
                    Trace = v.Trace
                }
                cycle
            |> Option.isNone
        | _ -> false

/// Random walks through the machine of a temporal property. Where what is owed is not all counted they could show nothing.
[<Sealed>]
type PropertyWalks private (options: Options, plan: Plan, started: Started, walker: Walks.Walker) =
    // Walks beside a search leave the progress line to it.
    let report () : unit =
        if options.Manner.IsSimulation then
            reportProgress
                options
                (plan.Model.Name, $"random walks for PROPERTY {plan.Live.Value.Property.Name}")
                (walker.Steps, -1L)

    /// None where walks could say nothing: the search says why.
    static member On(options: Options, plan: Plan, started: Started) : PropertyWalks option =
        try
            match placements started with
            | Ok placements when plan.Live.Value.Unheeded.IsEmpty ->
                Some(PropertyWalks(options, plan, started, Walks.Walker(started, placements)))
            | _ -> None
        with
        | Interrupted
        | TooLarge _
        | NoValue _
        | Unsupported _ -> None

    /// The same, with the machine made for it.
    static member Of
        (options: Options, resolved: ResolvedModel.ResolvedModel, property: Property)
        : PropertyWalks option =
        try
            let plan = resolved.Plan(ResolvedModel.Check.Property property, options.Reductions)

            match (if plan.Problems.IsEmpty then start plan else Error []) with
            | Ok started ->
                started.World.Interrupt <- interrupt options.Cancel
                PropertyWalks.On(options, plan, started)
            | Error _ -> None
        with
        | Interrupted
        | TooLarge _
        | NoValue _ -> None

    /// Takes walks until so many are taken, or so many steps: what is violated by one, and `replay` accepts.
    member _.Take(walks: Walks, steps: int64) : Violation option =
        try
            Walks.find (options.Cancel, report) walker walks steps
            |> Option.bind (Shortening.among options started >> snd)
            |> Option.filter (replays plan)
        with
        | Interrupted
        | TooLarge _
        | NoValue _
        | Unsupported _ -> None

    /// As `Walker.Judged`.
    member _.Judged: int64 = walker.Judged

    /// The answer where a walk violates the property.
    member _.Answer(v: Violation) : Answer =
        { answer Verdict.Violated (Some v) walker.Steps [] with
            ByWalk = true
        }
