/// The module and the configuration of one MODEL: what its constants are, its bounds, what is checked.
module Mommie.Core.Tla.Models

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Names
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Universes

/// What TLC prints where BOUND leaves out a state of the machine of a temporal property.
let boundCuts = "BOUND cuts"

/// What TLC prints once for each choice of faults and EXTERNs under which a temporal property's machine completes its START.
let startCompleted: string = Staging.completed

/// The two files of a MODEL.
type ModelFiles =
    {
        Module: Module
        Configuration: string
        /// by the name of a model value: the principal or opaque value that it stands for
        Atoms: Map<string, string>
    }

/// BOUND as a state constraint, if there is one. The conditions of a role hold at each of its honest nodes.
let private stateConstraint (e: Emission) (plan: Plan.Plan) : Definition list =
    let self = e.Names.Fresh "self"

    let bounds =
        (plan.Model.Bounds
         |> List.map (fun (role, condition) ->
             let place =
                 { outside e with
                     Role = Some role
                     Self = Name self
                 }

             role, expr place condition)
         |> List.groupBy fst
         |> List.map (fun (role, conditions) -> Forall([ bound self (honest e role) ], conj (List.map snd conditions))))
        @ (plan.Model.GlobalBounds |> List.map (expr (outside e)))

    let boundName = e.Names.Fresh "Bound"

    if bounds.IsEmpty then
        []
    else
        match plan.Live with
        | None ->
            [
                { define boundName [] (conj bounds) with
                    Comments = [ "BOUND" ]
                }
            ]
        | Some _ ->
            [
                { define boundName [] (If(conj bounds, Bool true, negate (Apply("PrintT", [ String boundCuts ])))) with
                    Comments =
                        [
                            "BOUND. If it cuts, TLC says so, and finding no error does not mean that the property holds."
                        ]
                }
            ]

/// The temporal property, wrapped in another formula.
///
/// As a part of another formula TLC takes it for a temporal one always, never for an invariant or for a condition on the first state, which no
/// fairness would be asked with. TLC calls a property violated where a run has done all that its negation asks of the way, without a look at
/// what that asks of the end of time ([]<>, <>[]); a part that is never done makes it look.
let private temporalProperty (e: Emission) (plan: Plan.Plan) : Definition option =
    plan.Live
    |> Option.map (fun live ->
        let name = e.Names.Global(Key.property live.Property.Name, live.Property.Name)
        let own = e.Names.Global("definition of " + name, "MC_" + name)

        if Formula.nests live.Property then
            { define own [] (Infix("\\/", Name name, Prefix("<>", Infix("#", Name "vars", Name "vars")))) with
                Comments =
                    [
                        $"{name}. The other part is false; with it TLC searches whole runs, instead of stopping at a part of one."
                    ]
            }
        else
            define own [] (Infix("=>", Bool true, Name name)))

/// The text of the .cfg file.
let private configuration
    (e: Emission)
    (plan: Plan.Plan)
    (assigned: string seq)
    (property: Definition option)
    (constraints: Definition list)
    (announcement: Definition option)
    : string =
    let ofSteps, ofStates =
        List.partition Mommie.Core.Model.StepClaims.isAboutSteps plan.Invariants

    let lines =
        [
            yield $"\\* MODEL {plan.Model.Name} of {where e plan.Model.Span}"
            yield "SPECIFICATION Spec"
            yield "CONSTANTS"
            for a in assigned do
                yield "  " + a
            if not ofStates.IsEmpty then
                yield "INVARIANTS"

                for p in ofStates do
                    yield "  " + e.Names.Global(Key.property p.Name, p.Name)
            for p in ofSteps do
                yield "PROPERTY " + e.Names.Global(Key.property p.Name, p.Name)
            match property with
            | Some d -> yield "PROPERTY " + d.Name
            | None -> ()
            for d in constraints do
                yield "CONSTRAINT " + d.Name
            for d in Option.toList announcement do
                yield "ACTION_CONSTRAINT " + d.Name
            yield "CHECK_DEADLOCK FALSE"
        ]

    String.concat "\n" lines + "\n"

/// The files of a MODEL. `base'`: the emission of the program's module, complete; `moduleName`: its name.
let build (base': Emission) (moduleName: string) (name: string) (plan: Plan.Plan) : ModelFiles =
    let e =
        { base' with
            Names = base'.Names.Extend()
            Demands = HashSet<string>(base'.Demands)
            Changing = HashSet<string>(base'.Changing)
        }

    let atoms =
        (plan.Model.Principals |> List.collect snd)
        @ (plan.Model.Carriers |> List.collect snd)
        |> List.distinct

    let atomNames = atoms |> List.map (fun a -> e.Names.Value(Key.atom a, a))
    let values = ModelConstants.assign base' e plan atomNames
    let bound' = stateConstraint e plan
    let property = temporalProperty e plan

    let announcement =
        [
            if e.Plan.Byzantine then
                "byz"
            if e.Plan.Externs then
                "externs"
            if e.Plan.Crashes then
                "mayCrash"
            for name in e.Plan.PureChoices do
                "oracle " + name
        ]
        |> List.map (stateName e)
        |> Staging.announcing e

    let constants =
        List.except (Staging.atoms e) atomNames
        @ ModelConstants.assignOwnOrders base' e plan values

    // Operators that only the MODEL needs.
    let helpers = Demanded.demandedOperators e base'.Demands |> List.map snd |> List.rev
    Modules.noteChanging e (Seq.append helpers bound')

    let units =
        [
            if not constants.IsEmpty then
                yield Constants(constants |> List.map (fun a -> { Name = a; Arity = 0; Comment = None }))
            yield! helpers |> List.map Unit.Define |> Modules.sorted
            yield! values.Definitions |> Seq.map Unit.Define
            yield! bound' |> List.map (Modules.ofEachState e >> Unit.Define)
            yield! property |> Option.toList |> List.map Unit.Define
            for assumption, definition in Option.toList announcement do
                yield assumption
                yield Unit.Define definition
        ]

    {
        Module =
            {
                Name = name
                Preamble =
                    [
                        $"MODEL {plan.Model.Name} of {where e plan.Model.Span}"
                        + (match plan.Live with
                           | Some live -> $", PROPERTY {live.Property.Name}"
                           | None -> "")
                    ]
                    @ plan.Model.Doc
                Extends = [ moduleName ]
                Units = units
            }
        Configuration = configuration e plan values.Assignments property bound' (Option.map snd announcement)
        Atoms = List.zip atomNames atoms |> Map.ofList
    }
