/// The limits on integers that a proof assumes. The prover's integers are mathematical; a program's have 64 bits.
module Mommie.Induction.IntegerLimits

open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Induction.Claims
open Mommie.Induction.Outcome

/// The value of `3` or `-3`.
let rec internal literal (e: Expr) : int64 option =
    match e.Node with
    | IntLiteral value -> Some value
    | Unary(UnaryOp.Negate, operand) -> literal operand |> Option.filter ((<=) 0L) |> Option.map (~-)
    | _ -> None

/// Every expression that a walk visits, and those of the FUNCTIONs that they call.
let internal evaluatedBy (program: Program) (walk: Walk.Visitor -> unit) : Expr list =
    let found, entered = ResizeArray<Expr>(), HashSet<Function>(HashIdentity.Reference)

    let rec visit (e: Expr) : unit =
        found.Add e

        for called in Failures.callee program e |> Option.filter entered.Add |> Option.toList do
            Walk.expr { Walk.nothing with Expr = visit } called.Body

    walk { Walk.nothing with Expr = visit }
    List.ofSeq found

let private isSmall (e: Expr) : bool =
    literal e |> Option.exists (fun value -> -500_000L < value && value < 500_000L)

/// The limit that the outermost operation of an expression can exceed.
let private limitOf (program: Program) (e: Expr) : Limit option =
    match e.Node with
    | Binary(_, a, b) when isSmall a && isSmall b -> None
    | Binary((BinaryOp.Add | BinaryOp.Subtract | BinaryOp.Multiply), _, _) -> Some Limit.Overflow
    | Binary(BinaryOp.Divide, _, divisor) when literal divisor |> Option.forall ((=) -1L) -> Some Limit.Overflow
    // The total of these weights fits an Int, and so does any part of it.
    | BuiltinCall(Builtin.Sum, [ map ])
    | BuiltinCall(Builtin.Weight, [ _; map ]) when Weights.ofProgram program |> List.exists (fun w -> w.Node = map.Node) ->
        None
    | BuiltinCall(builtin, _) when BuiltinTable.canOverflow builtin -> Some Limit.Overflow
    | Binary(BinaryOp.Range, _, _) -> Some Limit.RangeSize
    | Unary(UnaryOp.Negate, _) when (literal e).IsNone -> Some Limit.Overflow
    | _ -> None

let private walkClaim (program: Program) (claim: Claim) (visitor: Walk.Visitor) : unit =
    match claim with
    | Claim.Invariant name ->
        for property in program.Properties |> List.filter (fun p -> p.Name = name) do
            Walk.expr visitor property.Formula
    | Claim.NoErrors ->
        for node in program.Nodes do
            node.Variables |> List.iter (_.Initial >> Walk.expr visitor)
            node.Init |> Option.iter (List.iter (Walk.statement visitor))
            node.Transitions |> List.iter (Walk.transition visitor)

/// An invariant depends only on its own arithmetic: a step that overflows is an error, and reaches no state.
let premisesOf (program: Program) (claim: Claim) : Premise list =
    let place =
        match claim with
        | Claim.Invariant name when List.contains name program.Pursued -> "the PROPERTY"
        | Claim.Invariant _ -> "the invariant"
        | Claim.NoErrors -> "any step"

    let premise (limit: Limit) : Premise =
        {
            Text =
                match limit with
                | Limit.Overflow -> $"no 64-bit integer overflow in {place}"
                | Limit.RangeSize -> $"no range of more than a million integers in {place}"
            Span = None
        }

    evaluatedBy program (walkClaim program claim)
    |> List.choose (limitOf program)
    |> List.distinct
    |> List.sort
    |> List.map premise
