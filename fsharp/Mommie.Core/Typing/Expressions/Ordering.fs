/// The operands of `<`, `<=`, `>` and `>=`: integers, or principals of one role.
module internal Mommie.Core.Typing.Ordering

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Expect
open Mommie.Core.Typing.References

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// The role whose ORDER ranks a principal. A MODEL may list a SUBSET role in another order than its parent, so only the outermost role
/// gives two principals one order whatever their static types.
let private rankedBy (ctx: Context) (principal: M.Expr) : string option =
    match principal.Type with
    | TRole role -> Some(List.last (ancestors ctx.Symbols.Parents role))
    | _ -> None

/// The ORDER is an argument, so the symmetry reduction sees that the role is ranked.
let private position (role: string) (principal: M.Expr) : M.Expr =
    let at = made principal.Span
    let members = at (TSet(TRole role)) (M.RoleSet role)
    let order = at (TSeq(TRole role)) (M.BuiltinCall(S.Builtin.Order, [ members ]))
    at TInt (M.BuiltinCall(S.Builtin.Position, [ order; principal ]))

/// Types both operands. Principals become their positions, so every later stage compares integers.
let operands (ctx: Context) (infer: Infer) (scope: Scope) (span: Span) (a: S.Expr) (b: S.Expr) : M.Expr * M.Expr =
    let left, right = infer scope (Some TInt) a, infer scope (Some TInt) b

    let integer (written: S.Expr) (typed: M.Expr) : M.Expr =
        expectAs ctx (fun _ _ _ -> typed) scope TInt " to compare by order" written

    match rankedBy ctx left, rankedBy ctx right with
    | Some role, Some other when role = other -> position role left, position role right
    | _ when isError left.Type || isError right.Type -> left, right
    | _ when isPrincipal left.Type && isPrincipal right.Type ->
        error
            ctx
            "MOM2101"
            span
            $"expected principals of one role to compare by order, found {show left.Type} and {show right.Type}"
            "Only the principals of one role are ordered, as in its ORDER. Give both sides the type of that role."

        left, right
    | _ when left.Type.IsTTuple && right.Type.IsTTuple ->
        error
            ctx
            "MOM2101"
            span
            $"expected Int to compare by order, found {show left.Type}"
            "Compare the members: a.1 < b.1 || a.1 == b.1 && a.2 < b.2. Each may be an Int, or a principal of one role."

        left, right
    | _ -> integer a left, integer b right
