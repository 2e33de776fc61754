/// Names the RETIRE because of which a step of a fair run's end is possible but not due.
module internal Mommie.Checking.Liveness.RetireBlame

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Checking.Liveness.Graph

/// Where a step's RETIREs of the record type are: its transition or INIT, and their lines.
let private location (world: World) (record: string) (step: Moves.Duty) : string =
    let node = world.Instances[step.Instance].Plan.Node

    let name, body =
        if step.Kind = Trace.StepKind.Transition then
            node.Transitions[step.Transition].Name, node.Transitions[step.Transition].Body
        else
            "INIT", Option.defaultValue [] node.Init

    let lines =
        [
            for s in Walk.statements body do
                match s.Node with
                | Retire p when p.Record = record ->
                    match Span.otherFile world.Program.Heading s.Span.File with
                    | Some file -> $"{s.Span.StartLine} of {file}"
                    | None -> string s.Span.StartLine
                | _ -> ()
        ]

    $"""{name} (line {String.concat " or " (List.distinct lines)})"""

/// The last step of the way that makes the condition true, in words. Of the steps that are never due, a restart or a duplicate can.
let private cause
    (world: World)
    (record: string)
    (graph: Graph)
    (lasso: Cycles.Lasso)
    (condition: State -> bool)
    : string option =
    let sources = lasso.Start :: (lasso.Way |> List.map _.To)
    let restarts = (world.Counters.Of Mommie.Core.Syntax.Tree.RunBudget.Restarts).At

    Seq.zip sources lasso.Way
    |> Seq.tryFindBack (fun (source, hop) -> not (condition graph.States[source]) && condition graph.States[hop.To])
    |> Option.map (fun (source, hop) ->
        if hop.Does >= 0 then
            "RETIRE in " + location world record graph.Duties[hop.Does]
        elif
            restarts >= 0
            && graph.States[source].[restarts].Number < graph.States[hop.To].[restarts].Number
        then
            "restart"
        else
            "RETIRE in a duplicate firing")

/// A sentence on the first of the statements that the node neither holds nor will get, because it or the issuer has retired it.
let explain
    (world: World)
    (graph: Graph)
    (lasso: Cycles.Lasso)
    (state: State)
    (receiver: Instance)
    (used: Used list)
    : string option =
    let isHeld (u: Used) : bool =
        receiver.Plan.Tracked
        |> List.tryFindIndex ((=) u.Record)
        |> Option.exists (fun k -> contains state[receiver.Known[k]] (Firing.heldAs u))

    let published (u: Used) : Value[] =
        state[world.PublishedAt[u.Record]].Items
        |> Array.filter (fun s -> Value.Same(Pool.asHeld receiver.Principal s, Firing.heldAs u))

    seq {
        for u in used do
            if u.Mine && world.RetiredAt.ContainsKey u.Record && not (isHeld u) then
                for s in published u do
                    for principal in [ receiver.Principal; u.Issuer ] do
                        let isRetired (at: State) : bool =
                            Retiring.hasRetired world (View.Plain at) u.Record principal s

                        if isRetired state then
                            for step in Option.toList (cause world u.Record graph lasso isRetired) do
                                $"{Show.value world.Program u.Value} of {u.Issuer.Text} need not arrive after "
                                + $"{principal.Text}'s {step}"
    }
    |> Seq.tryHead
