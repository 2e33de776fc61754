/// An abstraction of a temporal property's machine that forgets what nodes hold (docs/internals/reductions.md, The coarse machine).
///
/// Firings read what is available and remember only what may be cited, so little but promised statements makes an action due. Every fair
/// run of the exact machine has a fair run here with the same variables.
/// A property that holds here holds; a counterexample may be spurious.
module Mommie.Core.Semantics.CoarsePlan

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan

/// The record types that the node may test for absence. They keep their arrival steps.
let private readNonPositively (node: Node) : Set<string> =
    let ofInit, ofTransitions = Polarity.ofNode node

    let others = Polarity.ofUntil node @ Polarity.ofCitations node

    set
        [
            for look in ofInit @ List.collect snd ofTransitions @ others do
                if not look.Sense.IsPositive then
                    look.Pattern.Record
        ]

/// The abstraction of a temporal property's plan. Its states have the same components.
let make (exact: Plan) : Plan =
    // With EVERY or REPEATS, promises can alternate forever, and only arrival steps show that none has to be kept.
    // A deadline passes only once for each time that it is set.
    let cycles =
        exact.Program.Nodes
        |> List.collect _.Transitions
        |> List.exists (fun t -> recurs t && t.Passes.IsNone)

    let coarsen (node: NodePlan) : NodePlan =
        { node with
            Explicit = Set.intersect node.Explicit (readNonPositively node.Node)
        }

    { exact with
        Nodes = if cycles then exact.Nodes else List.map coarsen exact.Nodes
        Live = exact.Live |> Option.map (fun live -> { live with Coarse = true })
    }

let private isCoarse (plan: Plan) : bool = plan.Live |> Option.exists _.Coarse

/// Whether a KNOWN of the tracked type reads what is available when the node fires.
let readsAvailable (plan: Plan) (node: NodePlan) (record: string) : bool =
    isCoarse plan && not (node.Explicit.Contains record)

let private cites (record: string) (body: Statement list) : bool =
    Walk.publishesIn body
    |> List.collect Walk.citedPatterns
    |> List.exists (fun cited -> cited.Record = record)

/// Whether a firing remembers the statements of this type that its trigger uses. A coarse machine does so for the sake of a citation:
/// the transition's own, or one by a transition that has to rely on what the node has seen before.
let remembers (plan: Plan) (node: Node) (firing: Transition) (record: string) : bool =
    let citesFromMemory (t: Transition) : bool =
        cites record t.Body && not (List.exists (Views.matches record) t.When)

    not (isCoarse plan)
    || plan.Live.Value.Cite.Pairs |> List.exists (snd >> (=) record)
       && (cites record firing.Body || List.exists citesFromMemory node.Transitions)

/// Whether the end of a promise remembers the statements that its UNTIL uses. A coarse machine does so if they agree on a field;
/// otherwise they are numerous, and seldom make a quorum for a trigger.
let remembersUntil (plan: Plan) (until: Pattern) : bool =
    not (isCoarse plan)
    || until.Fields.IsEmpty
    || until.Fields |> List.exists (fun f -> f.IsEquals || f.IsUnivalent)
