/// A MODEL's TIMELY line in TLA+: a timeout waits until the system is idle, or counts as early.
module internal Mommie.Core.Tla.Expiry

open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Allocation
open Mommie.Core.Tla.Effects

let private busyName (e: Emission) : string = named e "busy" "Busy"

/// The variables that a transition's action determines. `restrict` determines `early` for a TIMELY one.
let variablesOf (e: Emission) (all: string list) (t: Plan.TransitionPlan) : string list =
    if Timeouts.allowsEarly e.Plan && Timeouts.isTimely e.Plan t.Transition then
        List.except [ stateName e "early" ] all
    else
        all

/// `Busy`, after the definitions that it needs.
let busy (e: Emission) : Definition list =
    let work =
        [
            for node in e.Plan.Nodes do
                for t in node.Transitions |> List.filter (_.Transition >> Timeouts.isWork e.Plan) do
                    for instances in Option.toList (Live.work e node t) -> node, instances
        ]

    let atSome (node: Plan.NodePlan) (condition: Expr -> Expr) : Expr =
        e.Names.StartDefinition()
        let self = e.Names.Fresh "self"
        Exists([ bound self (roleSet e node.Node.Role) ], condition (Name self))

    let cases =
        [
            for node in e.Plan.Nodes |> List.filter _.Started do
                atSome node (fun self -> conj (alive e node self false))
            for node, instances in work do
                atSome node (fun self -> Infix("#", Apply(instances.Name, [ self ]), Set []))
        ]

    List.map snd work
    @ [
        { define (busyName e) [] (disj cases) with
            Comments = [ "Whether some node has work to do." ]
        }
    ]

/// The step of a TIMELY transition, from the names of its action and of that action where nothing promised would have prevented it.
let restrict (e: Emission) (action: string) (unprevented: string) : Definition =
    e.Names.StartDefinition()
    let self = e.Names.Fresh "self"
    let onTime = [ negate (Name(busyName e)); Apply(unprevented, [ Name self ]) ]

    let step =
        if Timeouts.allowsEarly e.Plan then
            let early = Name(stateName e "early")

            let counted =
                [
                    Infix("<", early, Int e.Plan.Model.Timely.Value.Except)
                    Apply(action, [ Name self ])
                    equal (Prime early) (Infix("+", early, Int 1L))
                ]

            disj [ conj (onTime @ [ Prefix("UNCHANGED", early) ]); conj counted ]
        else
            conj onTime

    define (named e ("expire " + action) ("Expire_" + action)) [ self ] step
