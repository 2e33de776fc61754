/// The operators and built-in functions on taints.
module internal Mommie.Induction.TaintOperators

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Induction.Outcome
open Mommie.Induction.Taints

/// An evaluated operand.
type Operand = { Expr: Expr; Taint: Taint }

let private mayBePositive (operand: Operand) : bool =
    IntegerLimits.literal operand.Expr |> Option.forall ((<) 0L)

let private mayBeNegative (operand: Operand) : bool = has Mark.Negative operand.Taint

let private mayMagnify (operand: Operand) : bool =
    IntegerLimits.literal operand.Expr
    |> Option.forall (fun factor -> factor <> 0L && factor <> 1L)

/// The hazard, if the operand has the mark.
let hazardOf (operation: Expr) (limit: Limit) (operand: Operand) (mark: Mark) : Hazard option =
    sourceOf mark operand.Taint
    |> Option.map (fun source ->
        {
            Limit = limit
            Operation = operation
            Operand = operand.Expr
            LacksUpperBound = List.contains mark upward
            Source = source
        })

/// The operands that make an operation fail when they are extreme, each with the mark that it takes.
let private weakSpots (op: BinaryOp) (a: Operand) (b: Operand) : (Operand * Mark) list =
    let isOne (operand: Operand) : bool =
        IntegerLimits.literal operand.Expr = Some 1L

    [
        for x, y in [ a, b; b, a ] do
            if op.IsAdd && mayBePositive y then
                x, (if isOne y then Mark.Largest else Mark.High)

            if op.IsAdd && mayBeNegative y then
                x, Mark.Low

            if op.IsMultiply && mayMagnify y then
                yield! [ x, Mark.High; x, Mark.Low ]
        if op.IsSubtract then
            if mayBeNegative b then
                a, Mark.High

            if mayBePositive b then
                a, (if isOne b then Mark.Smallest else Mark.Low)

            if mayBeNegative a then
                b, Mark.High

            b, Mark.Low
        if op.IsDivide && mayBeNegative b then
            a, Mark.Smallest
        if op.IsRange then
            yield! [ b, Mark.High; a, Mark.Low ]
    ]

/// The first way in which a Byzantine node can make a binary operation fail.
let hazardIn (operation: Expr) (op: BinaryOp) (a: Operand) (b: Operand) : Hazard option =
    let limit = if op.IsRange then Limit.RangeSize else Limit.Overflow

    weakSpots op a b
    |> List.tryPick (fun (x, mark) -> hazardOf operation limit x mark)

let binary (op: BinaryOp) (a: Taint) (b: Taint) : Taint =
    let scaled (taint: Taint) : Taint =
        if has Mark.Negative (join a b) then
            join taint (negate taint)
        else
            taint

    match op with
    | BinaryOp.Add -> shifted (join a b)
    | BinaryOp.Subtract -> shifted (join a (negate b))
    | BinaryOp.Multiply -> shifted (scaled (join a b))
    | BinaryOp.Divide -> scaled a
    | BinaryOp.Modulo -> only [ Mark.High ] (join b (negate b))
    | BinaryOp.Range -> nest Part.Item (join (only downward a) (only upward b))
    | BinaryOp.Union -> join a b
    | BinaryOp.Intersect -> meet a b
    | BinaryOp.Minus -> a
    | BinaryOp.LeadsTo
    | BinaryOp.Implies
    | BinaryOp.Or
    | BinaryOp.And
    | BinaryOp.Equal
    | BinaryOp.NotEqual
    | BinaryOp.Less
    | BinaryOp.LessEqual
    | BinaryOp.Greater
    | BinaryOp.GreaterEqual
    | BinaryOp.In
    | BinaryOp.Extends
    | BinaryOp.SubsetEq -> clean

/// `x`, given that `x <= limit`.
let atMost (limit: Taint) (x: Taint) : Taint =
    join (only downward x) (only upward (meet x limit))

/// `x`, given that `x >= limit`.
let atLeast (limit: Taint) (x: Taint) : Taint =
    join (only upward x) (only downward (meet x limit))

/// `certain` are members that the first operand is known to have. Each of them bounds MIN and MAX.
let builtin (name: Builtin) (operands: Operand list) (certain: Taint list) : Taint =
    let at (index: int) : Taint = operands[index].Taint

    let extremum (bound: Taint -> Taint -> Taint) : Taint =
        List.foldBack bound certain (project Part.Item (at 0))

    match name with
    | Builtin.Min -> extremum atMost
    | Builtin.Max -> extremum atLeast
    | Builtin.Sum -> shifted (project Part.Item (at 0))
    | Builtin.Weight -> shifted (project Part.Item (at 1))
    | Builtin.Closure -> join (at 0) (nest Part.Item (project Part.Key (at 1)))
    | Builtin.Sort -> nest Part.Item (project Part.Key (at 0))
    | Builtin.Choice _ -> project Part.Key (at 0)
    | Builtin.MakeCase label ->
        compose (
            operands
            |> List.mapi (fun index field -> Part.CaseField(label, index), field.Taint)
        )
    | Builtin.CaseField(label, index) -> project (Part.CaseField(label, index)) (at 0)
    | Builtin.Parts -> flatten (at 0)
    | Builtin.Append -> join (at 0) (nest Part.Item (at 1))
    | Builtin.Concat -> join (at 0) (at 1)
    | Builtin.Get -> join (project Part.Item (at 0)) (at 2)
    | Builtin.Domain when operands.Head.Expr.Type.IsTMap -> nest Part.Item (project Part.Key (at 0))
    | Builtin.Slice
    | Builtin.Tail
    | Builtin.Old
    | Builtin.Digest
    | Builtin.Some
    | Builtin.Value -> at 0
    | Builtin.Domain
    | Builtin.Universe
    | Builtin.Restarting
    | Builtin.Count
    | Builtin.Len
    | Builtin.Order
    | Builtin.Position
    | Builtin.Compare _
    | Builtin.IsCase _
    | Builtin.Honest
    | Builtin.Correct -> clean
