/// Values that a deployment gives to the constants of a program.
module Mommie.Core.Typing.Constants

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// Types the value of a constant: an expression of constants, FUNCTIONs, principals (with the type name of their role; None for
/// one that is of no role) and values of opaque types (with the name of the type). The expression is there exactly if there are
/// no diagnostics. Codes: MOM2xxx, at the expression.
let value
    (p: M.Program)
    (principals: (string * string option * Span) list)
    (values: (string * string * Span) list)
    (c: M.Constant)
    (e: S.Expr)
    : M.Expr option * Diagnostic list =
    let ctx: Context = context (AtNode.symbolsOf p) (Reporter())

    let roles role =
        role
        |> Option.map (ancestors ctx.Symbols.Parents >> List.rev)
        |> Option.defaultValue []

    let scope =
        { constantScope "the value of a CONST" with
            Atoms =
                [
                    for name, role, at in principals do
                        name, (PrincipalName(roles role), at)
                    for name, t, at in values do
                        name, (OpaqueValue t, at)
                ]
                |> Map.ofList
        }

    let typed =
        Expect.expectAs ctx (Expressions.infer ctx) scope c.Type $" for {c.Name}" e

    let diagnostics = ctx.Diagnostics |> List.ofSeq |> List.distinct |> Diagnostic.sort

    // A type that was reported elsewhere leaves no value either.
    (if List.isEmpty diagnostics && not (isError typed.Type) then
         Some typed
     else
         None),
    diagnostics
