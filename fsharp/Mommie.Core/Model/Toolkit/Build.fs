/// Builders of typed expressions. Those that take no span make expressions without a place in a text.
module Mommie.Core.Model.Build

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

let at (span: Span) (t: Type) (node: ExprNode) : Expr = { Node = node; Type = t; Span = span }

let make (t: Type) (node: ExprNode) : Expr = at Span.none t node

let namedAt (span: Span) (name: string) (t: Type) : Binder = { Name = name; Type = t; Span = span }

let named (name: string) (t: Type) : Binder = namedAt Span.none name t

let local (b: Binder) : Expr = make b.Type (Local b.Name)

let integer (n: int64) : Expr = make TInt (IntLiteral n)

let truth (value: bool) : Expr = make TBool (BoolLiteral value)

/// A comparison, or a Boolean connective.
let test (op: BinaryOp) (a: Expr) (b: Expr) : Expr = make TBool (Binary(op, a, b))

let negation (e: Expr) : Expr = make TBool (Unary(UnaryOp.Not, e))

/// `COUNT(set)`
let countOf (set: Expr) : Expr =
    make TInt (BuiltinCall(Builtin.Count, [ set ]))
