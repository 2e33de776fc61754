/// The WHERE of a section, which may depend on a field that a line lacks.
module internal Mommie.Checking.Logs.Conditions

open Mommie.Core.Model.Types
open Mommie.Core.Semantics.Value
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas
open Mommie.Checking.Logs.Dialect

module S = Mommie.Core.Syntax.Tree

/// Kleene's logic over the tests. A binder may hide a negation, so a missing field under one is an error.
let rec condition (dialect: Dialect) (e: S.Expr) : Subject -> Truth =
    let either (test: S.Expr) (whenTrue: Subject -> Truth) (whenFalse: Subject -> Truth) : Subject -> Truth =
        let holds = condition dialect test

        fun subject ->
            match holds subject with
            | Truth.True -> whenTrue subject
            | Truth.False -> whenFalse subject
            | unknown ->
                match whenTrue subject with
                | both when both = whenFalse subject -> both
                | _ -> unknown

    let yes, no = (fun (_: Subject) -> Truth.True), (fun (_: Subject) -> Truth.False)

    match e.Node with
    | S.Binary(S.BinaryOp.And, a, b) -> either a (condition dialect b) no
    | S.Binary(S.BinaryOp.Or, a, b) -> either a yes (condition dialect b)
    | S.Binary(S.BinaryOp.Implies, a, b) -> either a (condition dialect b) yes
    | S.IfThenElse(test, a, b) -> either test (condition dialect a) (condition dialect b)
    | S.Unary(S.UnaryOp.Not, a) -> either a no yes
    | S.Binary(S.BinaryOp.NotEqual, a, b) ->
        either
            { e with
                Node = S.Binary(S.BinaryOp.Equal, a, b)
            }
            no
            yes
    | S.Let _
    | S.Quantified _ ->
        dialect.Formula(Some TBool, e).Evaluate
        >> fun v -> if isTrue v then Truth.True else Truth.False
    | _ -> dialect.Formula(Some TBool, e).Test

/// To skip a line in doubt could drop an event, and to take it could invent one.
let applies (dialect: Dialect) (where: S.Expr) : Subject -> bool =
    condition dialect where
    >> function
        | Truth.Unknown(span, reason) -> untranslatable span reason
        | known -> known.IsTrue
