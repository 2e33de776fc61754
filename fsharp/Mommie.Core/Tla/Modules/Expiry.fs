/// A MODEL's TIMELY line in TLA+: a timeout waits until no work is due, or counts as early.
module internal Mommie.Core.Tla.Expiry

open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Allocation

let private busyName (e: Emission) : string = named e "busy" "Busy"
let private expiryName (e: Emission) : string = named e "expiry" "Expiry"

/// The variables that a transition's action determines. `Expiry` determines `early` for a TIMELY one.
let variablesOf (e: Emission) (all: string list) (t: Plan.TransitionPlan) : string list =
    if Timeouts.allowsEarly e.Plan && Timeouts.isTimely e.Plan t.Transition then
        List.except [ stateName e "early" ] all
    else
        all

let private isDue (e: Emission) (step: Live.Step) (owed: Definition) : Expr =
    e.Names.StartDefinition()
    let self = e.Names.Fresh "self"
    let due = Apply(owed.Name, [ Name self ])
    Exists([ bound self (roleSet e step.Role) ], (if step.Once then due else Infix("#", due, Set [])))

/// `Busy` and `Expiry`. `work`: the steps that keep the system busy while they are due.
let conditions (e: Emission) (work: Live.Step list) : Definition list =
    let busy = Name(busyName e)

    let expiry =
        if Timeouts.allowsEarly e.Plan then
            let early = Name(stateName e "early")

            let counted =
                conj
                    [
                        Infix("<", early, Int e.Plan.Model.Timely.Value.Except)
                        equal (Prime early) (Infix("+", early, Int 1L))
                    ]

            If(busy, counted, Prefix("UNCHANGED", early))
        else
            negate busy

    let due = work |> List.choose (fun step -> step.Owed |> Option.map (isDue e step))

    [
        { define (busyName e) [] (disj due) with
            Comments = [ "Whether some node has work to do." ]
        }
        { define (expiryName e) [] expiry with
            Comments = [ "A TIMELY duration may end." ]
        }
    ]

/// The action of a TIMELY transition, restricted by `Expiry`.
let restrict (e: Emission) (action: Definition) : Definition =
    e.Names.StartDefinition()
    let self = e.Names.Fresh "self"

    define
        (named e ("expire " + action.Name) ("Expire_" + action.Name))
        [ self ]
        (conj [ Apply(action.Name, [ Name self ]); Name(expiryName e) ])
