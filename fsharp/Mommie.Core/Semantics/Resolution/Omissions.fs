/// Warnings for behaviour that a MODEL leaves out whatever its sizes are. A size that the user can raise has only a `bound` line.
module Mommie.Core.Semantics.Omissions

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.ResolvedModel

let private hasByzantine (plan: Plan) : bool =
    try
        plan.Byzantine
        && plan.Settings
           |> Result.bind (_.Placements.Value >> Result.mapError List.singleton)
           |> Result.exists (List.exists (fun (byzantine, _) -> byzantine.Items.Length > 0))
    with
    | World.TooLarge _
    | World.NoValue _ -> true

/// Whether LIES lets Byzantine nodes invent some record that holds the type.
let private mayInvent (plan: Plan) (t: Type) : bool =
    let isForbidden (record: string) : bool =
        plan.Model.Lies
        |> List.exists (fun lies ->
            lies.Record = record
            && lies.Conditions
               |> List.collect Walk.conjuncts
               |> List.exists (fun c -> c.Node = BoolLiteral false))

    plan.Looked
    |> List.exists (fun record ->
        not (isForbidden record)
        && List.contains t (Restrictions.typesIn plan.Program (TRecord record)))

let private ofResults (resolved: ResolvedModel) (plans: Plan list) : Diagnostic list =
    [
        for call, name in Learning.unsolved resolved.Universes do
            if plans |> List.exists (fun plan -> mayInvent plan call.Type) then
                if Learnable.isStatefulCall resolved.Program call then
                    Diagnostic.warning
                        "MOM4033"
                        call.Span
                        $"under EXTERN FREE, no lie can hold the result of this call of {name}, which the node tests"
                    |> Diagnostic.withMend "Check a MODEL without EXTERN FREE too."
                else
                    Diagnostic.warning
                        "MOM4033"
                        call.Span
                        $"a Byzantine node could compute this result of {name}, but the search gives it only those that honest nodes have computed"
                    |> Diagnostic.withMend
                        $"If {name} is a hash, write DIGEST of a record instead. Otherwise list the values of {show call.Type} in the MODEL, and define {name} there."
    ]

let private ofAuditors (plan: Plan) : Diagnostic list =
    [
        for n in plan.Nodes do
            for p in SkippedChecks.widenedAuditors (if plan.Live.IsSome then n.Tracked else []) n.Node do
                Diagnostic.warning
                    "MOM4033"
                    p.Span
                    $"a Byzantine {p.Record} that passes this auditor slot is taken to be auditable by ANYONE, so lies with fewer auditors are not searched"
                |> Diagnostic.withMend "Write a constant or a role's set in the slot."
    ]

let private ofDefinitions (plan: Plan) : Diagnostic list =
    [
        for node in plan.Program.Nodes do
            for defined, readers in Restrictions.unrecordedCalls plan.Program plan.Model (ExternPlans.externsOf node) do
                let others = String.concat " or " readers

                Diagnostic.warning
                    "MOM4033"
                    plan.Model.Span
                    $"MODEL {plan.Model.Name} defines {defined}, so calls of it do not change what {others} returns"
                |> Diagnostic.withMend $"Leave {defined} undefined, or define {others} too."
    ]

/// The omissions of the machine `first` and of the MODEL's PROPERTYs.
let find (resolved: ResolvedModel) (first: Plan) : Diagnostic list =
    let plans =
        first
        :: [
            for check in resolved.OtherChecks do
                if check.IsProperty then
                    resolved.Plan(check, allReductions)
        ]

    List.collect ofDefinitions plans
    @ (if hasByzantine first then
           ofResults resolved plans @ List.collect ofAuditors plans
       else
           [])
    |> List.distinct

/// The triggers that no lie has passed in a complete search with this plan.
let unpassed (plan: Plan) : Diagnostic list =
    [
        for want in plan.Wanted.Unmet do
            Diagnostic.warning
                "MOM4034"
                want.Pattern
                $"in MODEL {plan.Model.Name}, no lie passes this pattern: {want.Record}.{want.Field} needs the integer {want.Integer}, and Byzantine nodes have only 0 and 1"
            |> Diagnostic.withMend $"Write INT {min want.Integer 0L} .. {max want.Integer 1L}; in the MODEL."
    ]
