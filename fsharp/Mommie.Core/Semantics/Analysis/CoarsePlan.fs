/// An abstraction of a temporal property's machine that forgets what nodes hold (docs/reductions.md, The coarse machine).
///
/// Firings read what is available and remember only what may be cited, so little but promised statements makes an action due. Every fair
/// run of the exact machine has a fair run here with the same variables.
/// A property that holds here holds; a counterexample may be spurious.
module Mommie.Core.Semantics.CoarsePlan

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan

/// The record types that the node may test for absence. They keep their arrival steps.
let private readNonPositively (node: Node) : Set<string> =
    let ofInit, ofTransitions = Polarity.ofNode node

    let others = Polarity.ofUntil node @ Polarity.ofSelectors node

    set
        [
            for look in ofInit @ List.collect snd ofTransitions @ others do
                if not look.Sense.IsPositive then
                    look.Pattern.Record
        ]

/// The abstraction of a plan made by `Plan.live`. Its states have the same components.
let make (exact: Plan) : Plan =
    // With EVERY, promises can alternate forever, and only arrival steps show that none has to be kept.
    let cycles =
        exact.Program.Nodes |> List.collect _.Transitions |> List.exists isPeriodic

    let coarsen (node: NodePlan) : NodePlan =
        { node with
            Explicit = Set.intersect node.Explicit (readNonPositively node.Node)
        }

    { exact with
        Nodes = if cycles then exact.Nodes else List.map coarsen exact.Nodes
        Live = exact.Live |> Option.map (fun live -> { live with Coarse = true })
    }

/// Whether a KNOWN of the tracked type reads what is available when the node fires.
let readsAvailable (plan: Plan) (node: NodePlan) (record: string) : bool =
    plan.Live |> Option.exists _.Coarse && not (node.Explicit.Contains record)

/// Whether a firing remembers the statements of this type that its trigger uses.
let remembers (plan: Plan) (record: string) : bool =
    plan.Live
    |> Option.forall (fun live -> not live.Coarse || live.Cite.Pairs |> List.exists (snd >> (=) record))
