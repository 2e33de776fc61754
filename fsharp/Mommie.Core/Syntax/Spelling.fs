/// The spelling and precedence of operators and built-in functions, for everything that prints an expression.
module Mommie.Core.Syntax.Spelling

open Mommie.Core.Syntax.Tree

/// An operator as the grammar writes it.
let operatorText (op: BinaryOp) : string =
    match op with
    | BinaryOp.LeadsTo -> "LEADSTO"
    | BinaryOp.Implies -> "=>"
    | BinaryOp.Or -> "||"
    | BinaryOp.And -> "&&"
    | BinaryOp.Equal -> "=="
    | BinaryOp.NotEqual -> "!="
    | BinaryOp.Less -> "<"
    | BinaryOp.LessEqual -> "<="
    | BinaryOp.Greater -> ">"
    | BinaryOp.GreaterEqual -> ">="
    | BinaryOp.In -> "IN"
    | BinaryOp.SubsetEq -> "SUBSETEQ"
    | BinaryOp.Extends -> "EXTENDS"
    | BinaryOp.Union -> "UNION"
    | BinaryOp.Intersect -> "INTERSECT"
    | BinaryOp.Minus -> "MINUS"
    | BinaryOp.Range -> ".."
    | BinaryOp.Add -> "+"
    | BinaryOp.Subtract -> "-"
    | BinaryOp.Multiply -> "*"
    | BinaryOp.Divide -> "/"
    | BinaryOp.Modulo -> "%"

/// How tightly an operator binds: 1, the loosest, to 9.
let precedence (op: BinaryOp) : int =
    match op with
    | BinaryOp.LeadsTo -> 1
    | BinaryOp.Implies -> 2
    | BinaryOp.Or -> 3
    | BinaryOp.And -> 4
    | BinaryOp.Equal
    | BinaryOp.NotEqual
    | BinaryOp.Less
    | BinaryOp.LessEqual
    | BinaryOp.Greater
    | BinaryOp.GreaterEqual
    | BinaryOp.In
    | BinaryOp.SubsetEq
    | BinaryOp.Extends -> 5
    | BinaryOp.Union
    | BinaryOp.Intersect
    | BinaryOp.Minus -> 6
    | BinaryOp.Range -> 7
    | BinaryOp.Add
    | BinaryOp.Subtract -> 8
    | BinaryOp.Multiply
    | BinaryOp.Divide
    | BinaryOp.Modulo -> 9

/// `GREATEST` or `LEAST`
let extremeName (extreme: Extreme) : string =
    match extreme with
    | Extreme.Greatest -> "GREATEST"
    | Extreme.Least -> "LEAST"

/// The keyword of a built-in function. No two have the same, since analyses use it to name an uninterpreted function.
let builtinName (b: Builtin) : string =
    match b with
    | Builtin.Count -> "COUNT"
    | Builtin.Min -> "MIN"
    | Builtin.Max -> "MAX"
    | Builtin.Len -> "LEN"
    | Builtin.Append -> "APPEND"
    | Builtin.Domain -> "DOMAIN"
    | Builtin.Some -> "SOME"
    | Builtin.Value -> "VALUE"
    | Builtin.Order -> "ORDER"
    | Builtin.Honest -> "HONEST"
    | Builtin.Correct -> "CORRECT"
    | Builtin.Concat -> "CONCAT"
    | Builtin.Slice -> "SLICE"
    | Builtin.Tail -> "TAIL"
    | Builtin.Get -> "GET"
    | Builtin.Sum -> "SUM"
    | Builtin.Digest -> "DIGEST"
    | Builtin.Weight -> "WEIGHT"
    | Builtin.Closure -> "CLOSURE"
    | Builtin.Sort -> "SORT"
    | Builtin.Position -> "POSITION"
    | Builtin.Compare op -> "COMPARE " + operatorText op
    | Builtin.Choice extreme -> extremeName extreme
    | Builtin.MakeCase case -> "CASE " + case
    | Builtin.IsCase case -> "IS " + case
    | Builtin.CaseField(case, index) -> $"FIELD {index} OF {case}"
    | Builtin.Parts -> "PARTS"
    | Builtin.Universe -> "UNIVERSE"
    | Builtin.Old -> "OLD"
    | Builtin.Restarting -> "RESTARTING"

/// The built-in functions whose names are reserved words.
let reservedBuiltins: Builtin list =
    [
        Builtin.Count
        Builtin.Min
        Builtin.Max
        Builtin.Len
        Builtin.Append
        Builtin.Domain
        Builtin.Some
        Builtin.Value
        Builtin.Order
        Builtin.Honest
        Builtin.Correct
    ]

/// The built-in functions whose names a program may also declare.
let contextualBuiltins: Map<string, Builtin> =
    [
        Builtin.Concat
        Builtin.Slice
        Builtin.Tail
        Builtin.Get
        Builtin.Sum
        Builtin.Digest
        Builtin.Weight
    ]
    |> List.map (fun b -> builtinName b, b)
    |> Map.ofList

/// The keyword of a LINEARIZABLE's clause.
let unansweredName (kind: Unanswered) : string =
    match kind with
    | Unanswered.Unknown -> "UNKNOWN"
    | Unanswered.Refused -> "REFUSED"

/// The keyword of a FAULTS clause.
let faultName (kind: FaultKind) : string =
    match kind with
    | FaultKind.Byzantine -> "BYZANTINE"
    | FaultKind.Crash -> "CRASH"
    | FaultKind.Restart -> "RESTART"
    | FaultKind.Amnesia -> "AMNESIA"

/// The keywords that declare a variable.
let variableName (kind: VariableKind) : string =
    match kind with
    | VariableKind.Volatile -> "VAR"
    | VariableKind.Stable -> "STABLE VAR"
    | VariableKind.Ghost -> "GHOST VAR"
