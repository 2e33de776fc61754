/// CLOSURE, SORT and EXTENDS. The first two become built-in functions of a map comprehension, so no later stage has a new binder to learn.
module internal Mommie.Core.Typing.Traversals

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect
open Mommie.Core.Typing.References

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// `MAP{ x: value | x IN source }`
let table (span: Span) (x: M.Binder) (source: M.Expr) (value: M.Expr) : M.Expr =
    let key = made x.Span x.Type (M.Local x.Name)

    made
        span
        (TMap(x.Type, value.Type))
        (M.MapComprehension(key, value, [ M.Generate { Binder = x; Source = source } ]))

/// `CLOSURE x IN U FROM S : e` is `Closure(S, MAP{ x: e | x IN U UNION S })`. A member of `S` outside `U` is in the result anyway, so
/// making it a key adds nothing else.
let closure
    (ctx: Context)
    (infer: Infer)
    (scope: Scope)
    (span: Span)
    (g: S.Generator)
    (start: S.Expr)
    (step: S.Expr)
    : M.Expr =
    let universe, inUniverse = domain ctx infer scope "CLOSURE" g.Source

    // A universe such as `{}` or `{ NIL }` leaves the type open. The start then decides it, or else the step.
    let refined (part: S.Expr) (scopeFor: Type -> Scope) (known: Type) : Type =
        if List.contains TBottom (Digests.held (fun _ -> []) [ known ]) then
            match (silently ctx (fun () -> infer (scopeFor known) None part)).Type with
            | TSet found
            | found -> defaultArg (join ctx.Symbols.Parents known found) known
        else
            known

    let item =
        inUniverse
        |> refined start (fun _ -> scope)
        |> refined step (fun known -> fst (bind ctx g.Variable "a variable of CLOSURE" known scope))

    let first = expectAs ctx infer scope (TSet item) " after FROM" start
    let inner, x = bind ctx g.Variable "a variable of CLOSURE" item scope
    let next = expectAs ctx infer inner (TSet item) " as the step of CLOSURE" step

    let keys =
        made universe.Span (TSet item) (M.Binary(S.BinaryOp.Union, universe, first))

    made
        span
        (TSet item)
        (M.BuiltinCall(S.Builtin.Closure, [ first; table span x keys { next with Type = TSet item } ]))

/// Adds the advice for a SORT key that is a principal of type `found`: sort by its position in the ORDER of its role.
let private withPosition (ctx: Context) (scope: Scope) (key: S.Expr) (found: Type) (mismatch: Diagnostic) : Diagnostic =
    let index =
        Seq.initInfinite (fun n -> if n = 0 then "i" else $"i{n}")
        |> Seq.find (fun name -> (declared ctx scope name).IsNone)

    let written = Mommie.Core.Syntax.Printer.printExpression key
    let operand = if written.Contains ' ' then $"({written})" else written

    let position (set: string) : string =
        $"CHOOSE {index} IN DOMAIN(ORDER({set})) : ORDER({set})[{index}] == {operand}"

    let role =
        match found with
        | TRole name -> Map.tryFind name ctx.Symbols.Globals
        | _ -> None

    match role with
    | Some(RoleType set, _) ->
        mismatch
        |> Diagnostic.withMend $"Sort by the principal's position in ORDER({set}): `{position set}`."
        |> Diagnostic.withFix $"sort by position in ORDER({set})" key.Span $"({position set})"
    | _ ->
        let example = position "R"

        mismatch
        |> Diagnostic.withMend
            $"Only the principals of one role are ordered. For a member of the role set R, sort by `{example}`."

let private sortKey (ctx: Context) (infer: Infer) (scope: Scope) (key: S.Expr) : M.Expr =
    let what = " as a key of SORT"
    let typed = infer scope (Some TInt) key

    if isSubtype ctx.Symbols.Parents typed.Type TInt then
        typed
    else
        if isPrincipal typed.Type then
            Diagnostic.error "MOM2101" key.Span $"expected Int{what}, found {show typed.Type}"
            |> withPosition ctx scope key typed.Type
            |> report ctx
        else
            mismatch ctx key.Span what TInt typed.Type

        { typed with Type = TInt }

/// `SORT x IN S BY k, l` is `Sort(MAP{ x: SEQ{ k, l } | x IN S })`.
let sort (ctx: Context) (infer: Infer) (scope: Scope) (span: Span) (g: S.Generator) (keys: S.Expr list) : M.Expr =
    let source, item = domain ctx infer scope "SORT" g.Source
    let inner, x = bind ctx g.Variable "a variable of SORT" item scope
    let typed = keys |> List.map (sortKey ctx infer inner)

    made
        span
        (TSeq item)
        (M.BuiltinCall(S.Builtin.Sort, [ table span x source (made span (TSeq TInt) (M.SeqLiteral typed)) ]))

/// Why EXTENDS cannot compare records of this type, and the fix.
let private objection (ctx: Context) (record: string) : (string * string) option =
    let fields: Digests.Fields = recordFields ctx
    let digest = TDigest(TRecord record)

    if not (List.contains digest (Digests.held fields [ TRecord record ])) then
        Some($"a {record} holds no {show digest}, so it has no parent", $"Add a field: OPTION<{show digest}> parent;")
    elif Digests.holdsRecursively fields digest (TRecord record) then
        Some(
            $"a {record} holds its parents inside a record that contains itself",
            "Refer to the nested record by its digest."
        )
    else
        None

/// `a EXTENDS b`. Each operand is a record or its digest, and becomes a digest.
let extends (ctx: Context) (infer: Infer) (scope: Scope) (span: Span) (a: S.Expr) (b: S.Expr) : M.Expr =
    denied
        ctx
        "MOM2216"
        span
        "EXTENDS"
        scope.Global
        "A node cannot look inside a digest. Keep the records in a variable, and follow them with CLOSURE."

    let operand (e: S.Expr) : M.Expr =
        let typed = infer scope None e

        if typed.Type.IsTRecord then
            Digests.digestOf typed
        else
            typed

    let left, right = operand a, operand b

    let fault =
        match left.Type with
        | _ when isError left.Type || isError right.Type -> None
        | TDigest(TRecord record) when right.Type = left.Type -> objection ctx record
        | _ ->
            Some(
                "the operands of EXTENDS must be records of the same type, or their digests",
                "Unwrap an OPTION with VALUE(...)."
            )

    for message, fix in Option.toList fault do
        error ctx "MOM2113" span message fix

    made span TBool (M.Binary(S.BinaryOp.Extends, left, right))
