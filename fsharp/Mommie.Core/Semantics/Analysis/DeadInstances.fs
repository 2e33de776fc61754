/// Reduction *dead*: which fired instances a search may forget (docs/internals/reductions.md).
///
/// A rule's condition contradicts the trigger, and no transition makes it false again. Only a restart can, and that empties `fired`.
/// Nodes collect their fired instances by the same analysis.
module Mommie.Core.Semantics.DeadInstances

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.Growth

/// When an instance of a transition can never be enabled again.
type Rule =
    {
        Role: string
        /// the index in `NodePlan.Transitions`
        Transition: int
        /// reads only the instance's names, constants, ME and the node's variables
        Condition: Expr
    }

/// The analysis takes all else for constant, which CORRECT is not.
let private isLocal (condition: Expr) : bool =
    Reads.through [] [ condition ] |> Set.forall _.IsVariable

let private ofNode (program: Program) (node: NodePlan) : Rule list =
    let firings: Lazy<Stability.Firings> =
        lazy Stability.Firings(Inlining.Inliner(program, node.Node), fun _ -> false)

    [
        for index, t in List.indexed node.Transitions do
            if t.Memory.IsKept then
                let dead = Deadness.ofTrigger firings.Value t.Transition
                let condition = Deadness.conditionOf dead

                if dead <> Deadness.never && isLocal condition then
                    {
                        Role = node.Node.Role
                        Transition = index
                        Condition = condition
                    }
    ]

/// The rules for the transitions that keep `fired`.
let rules (plan: Plan) : Rule list =
    if plan.Reductions.Contains Dead && permits plan Dead then
        List.collect (ofNode plan.Program) plan.Nodes
    else
        []

/// By record type: when a statement can make no difference to a node until it restarts, once it has run its INIT. In the condition, the
/// record is a local with the name of its type, and its issuer is ISSUER.
let statements (program: Program) (node: Node) : Map<string, Expr> =
    (Deadness.rules (Stability.Firings(Inlining.Inliner(program, node), fun _ -> false)) None).Statements
    |> Map.filter (fun _ -> isLocal)

/// The Int variables that no transition of the node lowers.
let neverLowered (program: Program) (node: Node) : Set<string> =
    let firings = Stability.Firings(Inlining.Inliner(program, node), fun _ -> false)

    Set
        [
            for v in node.Variables do
                if v.Type.IsTInt && (firings.LoweredBy v).IsNone then
                    v.Name
        ]

/// Whether each firing leaves its own instance dead.
let diesByFiring (program: Program) (node: Node) (t: Transition) : bool =
    let firings = Stability.Firings(Inlining.Inliner(program, node), fun _ -> false)
    let dead = Deadness.ofTrigger firings t
    dead <> Deadness.never && firings.Ensures(t, [], Deadness.conditionOf dead)
