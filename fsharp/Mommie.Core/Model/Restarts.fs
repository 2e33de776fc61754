/// What the RESTART and AMNESIA clauses of a program concern.
module Mommie.Core.Model.Restarts

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree

/// The role and those of which it is a subset.
let rec ancestry (program: Program) (role: string) : string list =
    let parent =
        program.Roles |> List.tryFind (fun r -> r.Name = role) |> Option.bind _.Parent

    role :: (Option.toList parent |> List.collect (ancestry program))

/// The clauses that may name a member of the role. SUBSET roles of one parent may overlap.
let clausesFor (program: Program) (role: string) : Fault list =
    let root: string -> string = ancestry program >> List.last
    program.Restarts |> List.filter (fun clause -> root clause.Role = root role)

/// Whether some member of the role may restart.
let mayRestart (program: Program) (role: string) : bool = not (clausesFor program role).IsEmpty

/// Whether every member of the role may restart, whichever others have. Only then may a running node take the step.
let restartsFreely (program: Program) (role: string) : bool =
    program.Restarts
    |> List.exists (fun clause ->
        clause.Kind = FaultKind.Restart
        && clause.AtMost.IsNone
        && List.contains clause.Role (ancestry program role))

/// Whether a clause of this kind has an AT MOST, so that the state must say who has restarted.
let isBounded (program: Program) (kind: FaultKind) : bool =
    program.Restarts
    |> List.exists (fun clause -> clause.Kind = kind && clause.AtMost.IsSome)

/// Whether a restart of this kind gives the variable its initial value.
let resets (kind: FaultKind) (variable: Variable) : bool =
    not variable.Ghost && (kind.IsAmnesia || not variable.Stable)

let private isZero (bound: Expr) : bool = bound.Node = IntLiteral 0L

/// The program as a MODEL sees it: `RESTARTS AT MOST 0` removes the clauses.
let inModel (model: Model) (program: Program) : Program =
    if Option.exists isZero model.MostRestarts then
        { program with Restarts = [] }
    else
        program

/// Whether the MODEL lets an instance fire again.
let allowsDuplicates (model: Model) : bool =
    Option.exists (isZero >> not) model.MostDuplicates
