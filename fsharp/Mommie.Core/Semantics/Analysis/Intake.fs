/// The INTAKE test: whom a PUBLISH can address, as far as a receiver can tell from the issuer and the constants.
/// Generated nodes enforce these bounds, and deployment proofs assume no more.
module Mommie.Core.Semantics.Intake

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

let private principals (node: ExprNode) : Expr = Build.make (TSet TPrincipal) node

let private asSet (e: Expr) : Expr =
    if e.Type.IsTSet then e else principals (SetLiteral [ e ])

let private combined (op: BinaryOp) (a: Expr) (b: Expr) : Expr =
    principals (Binary(op, asSet a, asSet b))

let private members (role: string) : Expr =
    Build.make (TSet(TRole role)) (RoleSet role)

/// Whether an auditor slot may be ANYONE.
let mayBeAnyone (slot: Expr) : bool = Walk.exists _.Node.IsAnyoneSet slot

/// A fixed superset of a slot's value; None if it may contain anybody.
let rec bound (program: Program) (publication: Publications.Publication) (slot: Expr) : Expr option =
    let again = bound program publication

    match slot.Node, slot.Type with
    | AnyoneSet, _ -> Some slot
    | _ when mayBeAnyone slot -> None
    | _ when Publications.isFixed program slot -> Some slot
    | SetLiteral items, _ -> items |> List.map again |> List.reduce (Option.map2 (combined BinaryOp.Union))
    | Binary(BinaryOp.Union, a, b), _ -> Option.map2 (combined BinaryOp.Union) (again a) (again b)
    | Binary(BinaryOp.Intersect, a, b), _ ->
        match again a, again b with
        | Some x, Some y -> Some(combined BinaryOp.Intersect x y)
        | x, y -> Option.orElse x y
    | Binary(BinaryOp.Minus, a, b), _ when Publications.isFixed program b ->
        again a |> Option.map (fun all -> combined BinaryOp.Minus all b)
    | Binary(BinaryOp.Minus, a, _), _ -> again a
    | _, (TRole role | TSet(TRole role)) -> Some(members role)
    | _ when Publications.isOfRoles publication.Names slot ->
        program.Roles
        |> List.filter _.Parent.IsNone
        |> List.map (_.Name >> members)
        |> List.reduce (combined BinaryOp.Union)
        |> Some
    | _ -> None

/// The parts of a slot that depend on the node's state, each with whether the bound accounts for its use.
let rec private openParts (program: Program) (slot: Expr) : (Expr * bool) list =
    let again = openParts program

    match slot.Node with
    | _ when mayBeAnyone slot || Publications.isFixed program slot -> []
    | SetLiteral items -> List.collect again items
    | Binary((BinaryOp.Union | BinaryOp.Intersect), a, b) -> again a @ again b
    | Binary(BinaryOp.Minus, a, b) -> again a @ [ for part, _ in again b -> part, false ]
    | _ -> [ slot, true ]

/// Whether the slots admit every pair of verifier and auditor, and of two auditors, that their bounds do. They admit fewer if
/// a value from the state occurs twice or is subtracted, as in `[ME, c, c]` and `R MINUS { leader }`, or is a single auditor.
/// Receivers do not count auditors, so a Byzantine issuer can name two for `[ME, V, c]`, and one can cite to the other.
let isTight (program: Program) (publication: Publications.Publication) : bool =
    let slots = [ publication.Publish.Verifiers; publication.Publish.Auditors ]
    let parts = List.collect (openParts program) slots

    let subtractsFromAnybody (e: Expr) : bool =
        match e.Node with
        | Binary(BinaryOp.Minus, a, _) -> (bound program publication a).IsNone
        | _ -> false

    List.forall snd parts
    && openParts program publication.Publish.Auditors
       |> List.forall (fun (part, _) -> part.Type.IsTSet)
    && (List.distinct parts).Length = parts.Length
    && not (List.exists (Walk.exists subtractsFromAnybody) slots)
