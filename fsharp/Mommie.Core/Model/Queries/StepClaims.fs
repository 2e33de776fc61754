/// INVARIANTs about steps: those with OLD or RESTARTING. Such a claim must be true of every step that changes a variable that it reads,
/// or that publishes a new statement of a type that it reads, and of every restart if it has RESTARTING. It says nothing about other
/// steps, or about the initial state.
module Mommie.Core.Model.StepClaims

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree

/// Whether the expression itself is an OLD or RESTARTING.
let isStepOperator (e: Expr) : bool =
    match e.Node with
    | BuiltinCall((Builtin.Old | Builtin.Restarting), _) -> true
    | _ -> false

let isRestarting (e: Expr) : bool =
    match e.Node with
    | BuiltinCall(Builtin.Restarting, _) -> true
    | _ -> false

let isAboutSteps (claim: Property) : bool =
    Walk.exists isStepOperator claim.Formula

/// Whether every restart is judged. Otherwise `RESTARTING => !p.leader` would hold precisely because a restart wrongly keeps `leader`.
let watchesRestarts (claim: Property) : bool = Walk.exists isRestarting claim.Formula

/// What an INVARIANT asks of a single state.
let ofState (claim: Property) : Expr =
    if isAboutSteps claim then
        { claim.Formula with
            Node = BoolLiteral true
        }
    else
        claim.Formula

/// The variables that the claim reads, by role and name. Named conditions are expanded, so no FUNCTION reads any.
let variablesOf (claim: Property) : (string * string) list =
    [
        for source in Reads.through [] [ claim.Formula ] do
            match source with
            | Reads.Source.NodeVariable(role, name) -> role, name
            | _ -> ()
    ]

/// The record types whose statements it reads.
let recordsOf (claim: Property) : string list =
    [
        for source in Reads.through [] [ claim.Formula ] do
            match source with
            | Reads.Source.Published record -> record
            | _ -> ()
    ]

/// Whether the statement can change what the claim reads.
let isChangedBy (role: string) (claim: Property) (s: Statement) : bool =
    match s.Node with
    | Assign(name, _)
    | AssignAt(name, _, _) -> List.contains (role, name) (variablesOf claim)
    | PublishStatement p -> List.contains p.RecordType (recordsOf claim)
    | _ -> false

/// The claim that a failure at this span violates. A step that breaks one fails at the claim's declaration.
let at (claims: Property list) (span: Span) : Property option =
    claims
    |> List.tryFind (fun claim -> Span.same claim.Span span && isAboutSteps claim)
