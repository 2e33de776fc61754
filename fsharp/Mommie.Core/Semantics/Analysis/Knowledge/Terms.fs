/// Builds the expressions that the analyses of lies add to a program.
module internal Mommie.Core.Semantics.Terms

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build

let empty (item: Type) : Expr = make (TSet item) (SetLiteral [])

let singleton (e: Expr) : Expr =
    at e.Span (TSet e.Type) (SetLiteral [ e ])

/// The union of sets of one type, if there are any.
let unionOf (sets: Expr list) : Expr option =
    match sets with
    | [] -> None
    | first :: rest ->
        Some(
            List.fold
                (fun a b ->
                    { first with
                        Node = Binary(BinaryOp.Union, a, b)
                    })
                first
                rest
        )

/// The union of the sets if the condition holds, and otherwise nothing. They are evaluated only then.
let onlyIf (condition: Expr) (sets: Expr list) : Expr list =
    [
        for s in Option.toList (unionOf sets) ->
            { s with
                Node = IfThenElse(condition, s, { s with Node = SetLiteral [] })
            }
    ]

/// `{ item | qualifiers }`
let setOf (item: Expr) (qualifiers: Qualifier list) : Expr =
    if qualifiers.IsEmpty then
        singleton item
    else
        at item.Span (TSet item.Type) (SetComprehension(item, qualifiers))

/// Whether a failure can happen in some states and not in others. Arithmetic on constants is left out, such as a quorum's size.
let isOccasional (program: Program) (model: Model) (e: Expr) (kind: ErrorKind) : bool =
    match e.Node with
    | CallPure(name, _)
    | CallReads(name, _) -> not (Learnable.isTotal program model name)
    | _ when kind.IsEmptyQuorum ->
        Failures.patternsOf e
        |> List.choose Failures.quorumSize
        |> List.exists (Reads.isClosed >> not)
    | _ -> not (kind.IsOverflow && Reads.isClosed e)

/// Conditions that cannot fail, and under which the expression is defined. None if there are no such conditions.
let definedIf (program: Program) (model: Model) (e: Expr) : Expr list option =
    match Definedness.condition program (isOccasional program model) e with
    | { Node = BoolLiteral true } -> Some []
    | { Node = BoolLiteral false } -> None
    | condition -> Some [ condition ]

/// A GHOST variable of the node.
let ghost (node: Node) (name: string) (initial: Expr) : Variable =
    {
        Name = name
        Type = initial.Type
        Initial = initial
        Ghost = true
        Stable = false
        Doc = []
        Span = node.Span
    }
