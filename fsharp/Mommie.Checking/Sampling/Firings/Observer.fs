/// Turns the values of expressions into features.
module internal Mommie.Checking.Firings.Observer

open System
open System.Collections.Generic
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Checking.Branches
open Mommie.Checking.Firings.Features
open Mommie.Checking.Firings.Selection

/// Numbers the expressions of each body as its selection does, and those of the FUNCTIONs that bodies call with negative numbers.
let private numbering
    (plan: Plan.Plan)
    (selectionOf: string * string option -> Selection)
    : Dictionary<Expr, Selection option * int> =
    let numbers = Dictionary<Expr, Selection option * int>(HashIdentity.Reference)
    let inFunctions = List<Expr>()

    for node in plan.Nodes do
        for key, body in bodiesOf node.Node do
            let selection = selectionOf key
            let own = selection.Number body

            for e, index in own do
                numbers.TryAdd(e, (Some selection, index)) |> ignore

            inFunctions.AddRange(called (plan.Program.Functions @ node.Node.Functions) (List.map fst own))

    inFunctions
    |> Seq.iteri (fun index e -> numbers.TryAdd(e, (None, -1 - index)) |> ignore)

    numbers

let private margin (a: int64) (b: int64) : int64 =
    int64 (Int128.Clamp(Int128.op_Implicit a - Int128.op_Implicit b, Int128.op_Implicit -2, Int128.op_Implicit 2))

let private division (index: int) (dividend: int64) (divisor: int64) : Feature =
    let remainder =
        (dividend % divisor + (if dividend < 0L then divisor else 0L)) % divisor

    Feature.Division(
        index,
        (if remainder > 1L && remainder = divisor - 1L then
             -1L
         else
             min remainder 2L),
        (if dividend < 0L then -1L else min (dividend / divisor) 2L)
    )

/// Reports the features of the expressions of the running body, and of the FUNCTIONs that bodies call.
let observer
    (plan: Plan.Plan)
    (selectionOf: string * string option -> Selection)
    (isRunning: Selection -> bool)
    (shown: Shown)
    : Expr -> (Value -> unit) option =
    let numbers = numbering plan selectionOf
    let latest = Dictionary<Expr, Value>(HashIdentity.Reference)
    let detail (feature: Feature) : unit = shown.Detailed.Add feature |> ignore

    let note (index: int) (feature: Feature) : unit =
        (if index < 0 then shown.Detailed else shown.Basic).Add feature |> ignore

    let operands (index: int) (op: BinaryOp) (a: int64) (b: int64) : unit =
        let difference = margin a b
        note index (Feature.Margin(index, difference))

        if abs difference <= 1L && magnitude a > 3 then
            detail (Feature.Close(index, difference, max (magnitude a) (magnitude b)))

        if a <> b && float a = float b then
            detail (Feature.Blurred(index, a > b))

        if (op.IsDivide || op.IsModulo) && b > 0L then
            detail (division index a b)

    let see (index: int) (e: Expr) (value: Value) : unit =
        latest[e] <- value
        note index (Feature.Value(index, abstraction value))

        if value.Kind = Kind.Int && magnitude value.Number <> 0 then
            detail (Feature.Magnitude(index, magnitude value.Number))

            if int64 (float value.Number) <> value.Number then
                detail (Feature.Inexact index)

        match e.Node with
        | Binary(op, a, b) when a.Type.IsTInt && latest.ContainsKey a && latest.ContainsKey b ->
            operands index op latest[a].Number latest[b].Number
        | _ -> ()

    fun e ->
        match numbers.TryGetValue e with
        | true, (None, index) -> Some(see index e)
        // A step may evaluate part of another body: lies arrive with the auditors that any pattern of the node asks for.
        | true, (Some body, index) ->
            Some(fun value ->
                if isRunning body then
                    see index e value)
        | _ -> None
