/// Names the loss because of which a step does not happen at the end of a fair run.
module internal Mommie.Checking.Liveness.LossBlame

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live

/// A sentence on the first statement used that the node has lost, and has neither received nor been promised since.
let explain (machine: LiveMachine) (state: State) (node: Instance) (used: Used list) : string option =
    let world = machine.World

    let isMissed (u: Used) : bool =
        contains (Losing.lostBy world (View.Plain state) u.Record node.Principal) (Firing.heldAs u)
        && node.Plan.Tracked
           |> List.tryFindIndex ((=) u.Record)
           |> Option.exists (fun k -> not (contains (machine.Sure(node, state, k)) (Firing.heldAs u)))

    List.tryFind isMissed used
    |> Option.map (fun u ->
        $"{Show.value world.Program u.Value} was lost, and {u.Issuer.Text} does not publish it again")

/// A sentence on the last message for the transition that a link has lost, unless it has been sent again. Unlike a lost statement, it has
/// left the state, so the run is asked.
let ofMessages (program: Program) (steps: Trace.Step list) (node: string) (t: Transition) : string option =
    let isFor (message: Trace.Statement) : bool =
        Links.isLinked program message.Record
        && List.exists (Views.matches message.Record) t.When

    let isResent (step: Trace.Step) (lost: Trace.Statement) : bool =
        step.Published
        |> List.exists (fun sent ->
            sent.Issuer = lost.Issuer
            && sent.Value = lost.Value
            && List.contains node sent.Verifiers)

    let after (missing: Trace.Statement list) (step: Trace.Step) : Trace.Statement list =
        if step.Kind.IsLoss && step.Node = node then
            List.filter isFor step.Used @ missing
        else
            List.filter (isResent step >> not) missing

    List.fold after [] steps
    |> List.tryHead
    |> Option.map (fun lost -> $"{TraceValue.show lost.Value} was lost, and {lost.Issuer} does not publish it again")
