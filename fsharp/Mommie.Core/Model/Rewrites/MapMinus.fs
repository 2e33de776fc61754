/// `m MINUS S` on a map, as `MAP{ k: m[k] | k IN DOMAIN(m), !(k IN S) }`. The analyses and the back ends know that form: it bounds a
/// variable's growth, and a node carries it out in place.
module internal Mommie.Core.Model.MapMinus

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Model.Build

/// The start of the names that the form binds. No program can spell one, since it has a space.
let private prefix: string = "minus "

let private isOwn (b: Binder) : bool =
    b.Name.StartsWith(prefix, System.StringComparison.Ordinal)

/// Whether an operand is always defined, and cheap enough to evaluate for each key.
let rec private isPlain (e: Expr) : bool =
    match e.Node with
    | IntLiteral _
    | EnumMember _
    | Me
    | RoleSet _
    | Constant _
    | Local _
    | Variable _ -> true
    | Field(whole, _, _)
    | TupleItem(whole, _) -> isPlain whole
    | SetLiteral [ only ] -> isPlain only
    | _ -> false

/// Any other operand is evaluated once, by a LET, so that it is an error if undefined even when the map is empty.
let lower (span: Span) (keyType: Type, valueType: Type) (map: Expr) (keys: Expr) : Expr =
    // The number exceeds those in the operands, so no name hides another.
    let number =
        Walk.boundNames (fun visitor -> List.iter (Walk.expr visitor) [ map; keys ])
        |> List.length

    let bound (what: string) (t: Type) : Binder * Expr =
        let binder = namedAt span $"{prefix}{what}{number + 1}" t
        binder, at span t (Local binder.Name)

    let once (what: string) (operand: Expr) (body: Expr -> Expr) : Expr =
        if isPlain operand then
            body operand
        else
            let binder, name = bound what operand.Type
            at span map.Type (Let(binder, operand, body name))

    let binder, key = bound "key" keyType

    once "map" map (fun m ->
        once "set" keys (fun removed ->
            let domain = at span (TSet keyType) (BuiltinCall(Builtin.Domain, [ m ]))
            let isRemoved = at span TBool (Binary(BinaryOp.In, key, removed))

            MapComprehension(
                key,
                at span valueType (MapAt(m, key)),
                [
                    Generate { Binder = binder; Source = domain }
                    Condition(at span TBool (Unary(UnaryOp.Not, isRemoved)))
                ]
            )
            |> at span map.Type))

/// The operands as they were written, if `lower` has made the expression.
let rec (|Written|_|) (e: ExprNode) : (Expr * Expr) option =
    match e with
    | Let(binder, value, { Node = Written(map, keys) }) when isOwn binder ->
        let restored (operand: Expr) : Expr =
            if operand.Node = Local binder.Name then value else operand

        Some(restored map, restored keys)
    | MapComprehension(_, { Node = MapAt(map, _) }, [ Generate g; Condition { Node = Unary(_, isRemoved) } ]) when
        isOwn g.Binder
        ->
        match isRemoved.Node with
        | Binary(BinaryOp.In, _, keys) -> Some(map, keys)
        | _ -> None
    | _ -> None
