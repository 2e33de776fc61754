/// `<`, `<=`, `>`, `>=`, GREATEST and LEAST, whose operands are keys: integers, principals of one role, and tuples of keys.
module internal Mommie.Core.Typing.Ordering

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Expect
open Mommie.Core.Typing.References

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// The roles whose ORDERs rank the principals in keys of these two types, or None if the types have no order in common. A MODEL may list
/// a SUBSET role in another order than its parent, so only the outermost role gives two principals one order whatever their static types.
let rec private ranking (parents: Parents) (a: Type) (b: Type) : string list option =
    let outermost: string -> string = ancestors parents >> List.last

    match a, b with
    | (TInt | TBottom), (TInt | TBottom) -> Some []
    | TRole left, TRole right when outermost left = outermost right -> Some [ outermost left ]
    | TTuple left, TTuple right when left.Length = right.Length ->
        List.map2 (ranking parents) left right |> List.reduce (Option.map2 (@))
    | _ -> None

let private orderOf (span: Span) (role: string) : M.Expr =
    let members = made span (TSet(TRole role)) (M.RoleSet role)
    made span (TSeq(TRole role)) (M.BuiltinCall(S.Builtin.Order, [ members ]))

let private ordered: string = "an Int, a principal of one role, or a tuple of those"

/// Types a comparison. Principals become their positions, so later stages compare integers or tuples.
let comparison
    (ctx: Context)
    (infer: Infer)
    (scope: Scope)
    (span: Span)
    (op: S.BinaryOp)
    (a: S.Expr, b: S.Expr)
    : M.ExprNode =
    let left, right = infer scope (Some TInt) a, infer scope (Some TInt) b

    let integer (written: S.Expr) (typed: M.Expr) : M.Expr =
        expectAs ctx (fun _ _ _ -> typed) scope TInt " to compare by order" written

    let refuse (expected: string) (fix: string) : M.ExprNode =
        error
            ctx
            "MOM2101"
            span
            $"expected {expected} to compare by order, found {show left.Type} and {show right.Type}"
            fix

        M.Binary(op, left, right)

    match ranking ctx.Symbols.Parents left.Type right.Type with
    | Some roles -> Keys.comparison op (List.map (orderOf span) roles) left right
    | None when isError left.Type || isError right.Type -> M.Binary(op, left, right)
    | None when isPrincipal left.Type && isPrincipal right.Type ->
        refuse
            "principals of one role"
            "Only the principals of one role are ordered, as in its ORDER. Give both sides the type of that role."
    | None when left.Type.IsTTuple && (ranking ctx.Symbols.Parents left.Type left.Type).IsNone ->
        refuse
            "tuples of ordered values"
            $"Each member must be {ordered}. Turn a Bool, an ENUM or an OPTION into one with IF or MATCH."
    | None when left.Type.IsTTuple || right.Type.IsTTuple ->
        refuse "tuples of the same ordered types" $"Give both sides the same shape. Each member may be {ordered}."
    | None when left.Type.IsTRecord && right.Type.IsTRecord ->
        refuse
            "integers, principals or tuples"
            "Compare tuples of their fields, the most significant first: (a.x, a.y) < (b.x, b.y)."
    | None -> M.Binary(op, integer a left, integer b right)

/// `GREATEST x IN S BY k, l` is `Choice(MAP{ x: (k, l) | x IN S })`.
let choice
    (ctx: Context)
    (infer: Infer)
    (scope: Scope)
    (span: Span)
    (extreme: S.Extreme)
    (g: S.Generator, keys: S.Expr list)
    : M.Expr =
    let word = Mommie.Core.Syntax.Spelling.extremeName extreme
    let source, item = domain ctx infer scope word g.Source
    let inner, x = Names.bind ctx g.Variable $"a variable of {word}" item scope
    let typed = List.map (infer inner (Some TInt)) keys

    let ordersOf (key: M.Expr) : M.Expr list =
        match ranking ctx.Symbols.Parents key.Type key.Type with
        | Some roles -> List.map (orderOf key.Span) roles
        | None ->
            if not (isError key.Type) then
                error
                    ctx
                    "MOM2101"
                    key.Span
                    $"expected an ordered value as a key of {word}, found {show key.Type}"
                    $"A key may be {ordered}."

            []

    let key =
        match typed with
        | [ only ] -> only
        | _ -> made span (TTuple(typed |> List.map _.Type)) (M.Tuple typed)

    made
        span
        item
        (M.BuiltinCall(S.Builtin.Choice extreme, Traversals.table span x source key :: List.collect ordersOf typed))
