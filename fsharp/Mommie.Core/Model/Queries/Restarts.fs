/// What the RESTART and AMNESIA clauses of a program concern.
module Mommie.Core.Model.Restarts

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree

/// The role and those of which it is a subset.
let rec ancestry (program: Program) (role: string) : string list =
    let parent = program.TryFindRole role |> Option.bind _.Parent
    role :: (Option.toList parent |> List.collect (ancestry program))

/// Whether the roles may have a member in common. SUBSET roles of one parent may overlap.
let mayOverlap (program: Program) (one: string) (other: string) : bool =
    List.last (ancestry program one) = List.last (ancestry program other)

/// The clauses that may name a member of the role.
let clausesFor (program: Program) (role: string) : Fault list =
    program.Restarts |> List.filter (_.Role >> mayOverlap program role)

/// Whether a clause may name a member of the role, whatever the bounds are. State layouts and generated C# provide for that.
let mayRestart (program: Program) (role: string) : bool = not (clausesFor program role).IsEmpty

/// The AT MOST of a clause. It binds every member of the role, also when another clause allows the step.
type Limit =
    {
        Role: string
        /// RESTART counts the members that have restarted in any way, and AMNESIA those that have lost their disk
        Counts: FaultKind
        Most: Expr
    }

/// The limits on a step of this kind. Amnesia is a restart too. All backends take their bounds from here.
let limits (program: Program) (step: FaultKind) : Limit list =
    [
        for clause in program.Restarts do
            if clause.Kind.IsRestart || clause.Kind = step then
                for most in Option.toList clause.AtMost ->
                    {
                        Role = clause.Role
                        Counts = clause.Kind
                        Most = most
                    }
    ]

/// The limits on a step of this kind that may bind a member of the role.
let limitsFor (program: Program) (step: FaultKind) (role: string) : Limit list =
    limits program step |> List.filter (_.Role >> mayOverlap program role)

/// Whether some member of the role can restart within the limits. `number` gives the value of a bound, if it is known.
let canRestart (program: Program) (number: Expr -> int64 option) (role: string) : bool =
    let isForbidden (clause: Fault) : bool =
        // Whoever takes the clause's step as a member of the role is in all of these roles.
        let roles = ancestry program role @ ancestry program clause.Role

        limits program clause.Kind
        |> List.exists (fun limit ->
            List.contains limit.Role roles
            && number limit.Most |> Option.exists (fun n -> n <= 0L))

    not (clausesFor program role |> List.forall isForbidden)

/// Whether a RESTART clause without AT MOST covers the role, so that its generated node has the restart step.
let hasRestartStep (program: Program) (role: string) : bool =
    program.Restarts
    |> List.exists (fun clause ->
        clause.Kind.IsRestart
        && clause.AtMost.IsNone
        && List.contains clause.Role (ancestry program role))

/// The sets whose members must not take the role's restart step at run time, since a node cannot know who else has taken it.
let exemptSets (program: Program) (role: string) : string list =
    let limited = limitsFor program FaultKind.Restart role |> List.map _.Role

    program.Roles
    |> List.filter (fun r -> List.contains r.Name limited)
    |> List.map _.Set

/// Whether a clause of this kind has an AT MOST, so that the state must say who has restarted.
let isBounded (program: Program) (kind: FaultKind) : bool =
    limits program kind |> List.exists (fun limit -> limit.Counts = kind)

/// Whether a restart of this kind gives the variable its initial value.
let resets (kind: FaultKind) (variable: Variable) : bool =
    not variable.Ghost && (kind.IsAmnesia || not variable.Stable)

/// The program as a MODEL sees it: `RESTARTS AT MOST 0` removes the clauses.
let inModel (model: Model) (program: Program) : Program =
    if Budgets.isZero model RunBudget.Restarts then
        { program with Restarts = [] }
    else
        program
