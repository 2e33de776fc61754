/// Which initial states of a temporal property's machine have a fair run. Every property is true of those that have none.
module internal Mommie.Checking.Liveness.FairRuns

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Checking.Runs
open Mommie.Checking.Liveness.Graph

/// By state of a complete graph: whether a fair run passes through it. Only START and the two forms of TIMELY forbid steps that are due.
let onFairRuns (plan: Plan) (graph: Graph) : bool[] =
    if
        plan.Model.Opening.IsSome
        || plan.Model.Timely.IsSome
        || not plan.Live.Value.Property.Timely.IsEmpty
    then
        Cycles.onFairRuns graph
    else
        Array.create graph.States.Length true

/// Whether work that never ends can keep a TIMELY timeout from expiring. The runs in which it does are not fair, so nothing would be
/// checked of them. Without LINK and REPEATS, every run becomes idle.
let starvesTimeout (plan: Plan) (graph: Graph) (world: World) (isFair: bool[]) : bool =
    plan.Model.Timely.IsSome
    && plan.Program.Nodes
       |> List.collect _.Transitions
       |> List.exists (fun t -> not t.Recurrence.IsOnce)
    && seq { 0 .. isFair.Length - 1 }
       |> Seq.exists (fun state -> not (isFair[state] || isInOpening world graph.States[state]))

/// What is missing if a machine has no fair run.
let lack (model: Model) : string =
    match model.Opening with
    | Some opening -> $"no fair run completes START {opening.Scenario.Title}"
    | None -> "no run is both fair and timely"

/// The fix for a machine without any fair run.
let fix (model: Model) : string =
    match model.Opening, model.Timely with
    | Some _, Some timely ->
        $"TIMELY applies to the steps of the SCENARIO too. Allow each of its early timeouts, as in `TIMELY ... EXCEPT {timely.Except + 1L};`."
    | Some _, None -> "State SEQ AT MOST and DEPTH, so that the SCENARIO and the PROPERTY have the same values."
    | None, _ -> "Take a duration out of TIMELY or FAIR."

/// The `bound` lines for the initial states of a graph that have no fair run.
let dropped (world: World) (graph: Graph) (isFair: bool[]) : string list =
    let line (placement: string, states: int list) : string option =
        let lost = states |> List.filter (fun s -> not isFair[s])

        let conditions =
            [
                if placement <> "" then
                    placement
                if lost.Length < states.Length then
                    "some results of EXTERNs"
            ]

        if lost.IsEmpty then
            None
        else
            Some
                $"""PROPERTY {world.Plan.Live.Value.Property.Name}: {lack world.Model} with {String.concat " and " conditions}"""

    if Array.contains false (Array.take graph.Initial isFair) then
        [ 0 .. graph.Initial - 1 ]
        |> List.groupBy (fun state -> TraceBuilder.placement world graph.States[state])
        |> List.choose line
    else
        []
