/// The types of expressions, found from the inside out. A hint carries what the context would like down to `{}`, NIL and
/// the other literals that do not tell their own type.
module Mommie.Core.Typing.Expressions

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect
open Mommie.Core.Typing.References

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// Reports `x IN S` in a comprehension where x is declared already: probably a membership test, which renaming would turn into a loop.
let private shadowingGenerator (ctx: Context) (scope: Scope) (g: S.Generator) : unit =
    let name = g.Variable

    for what, at in Option.toList (declared ctx scope name.Text) do
        let condition =
            $"({name.Text} IN {Mommie.Core.Syntax.Printer.printExpression g.Source})"

        Diagnostic.error "MOM2002" name.Span $"'{name.Text}' is already {what}, and names cannot be shadowed"
        |> Diagnostic.withMend
            $"To test membership, write it in parentheses: {condition}. To range over the set, choose another name."
        |> Diagnostic.withFix "make it a condition" (Span.join name.Span g.Source.Span) condition
        |> Diagnostic.orElse
            {
                Sentence = "Choose another name; or, to test membership, write it in parentheses."
                Fix = None
            }
        |> Diagnostic.withRelated at $"'{name.Text}' is introduced here"
        |> report ctx

let private isRange (e: S.Expr) : bool =
    match e.Node with
    | S.Binary(S.BinaryOp.Range, _, _) -> true
    | _ -> false

/// Types an expression. `hint` is what the context would like; it is no check.
let rec infer (ctx: Context) (scope: Scope) (hint: Type option) (e: S.Expr) : M.Expr =
    let span = e.Span
    let made t node = made span t node
    let parents = ctx.Symbols.Parents
    // What is inside asks for a value in one state, unless said otherwise.
    let inner = inOneState scope
    let infer' = infer ctx

    match e.Node with
    | S.IntLiteral n -> made TInt (M.IntLiteral n)
    | S.StringLiteral s -> made TString (M.StringLiteral s)
    | S.BoolLiteral b -> made TBool (M.BoolLiteral b)
    | S.Nil ->
        match hint with
        | Some(TOption t) -> made (TOption t) M.Nil
        | _ -> made (TOption TBottom) M.Nil
    | S.Me ->
        denied ctx "MOM2201" span "ME" scope.Me "Name a principal, or quantify over the set of a ROLE."

        match scope.Node with
        | Some n when Map.containsKey n.Role ctx.Symbols.Globals -> made (TRole n.Role) M.Me
        | Some _
        | None -> made errorType M.Me
    | S.Issuer ->
        match scope.Issuer with
        | Some t -> made t M.Issuer
        | None ->
            error
                ctx
                "MOM2206"
                span
                "ISSUER is allowed only in a pattern's WHERE, where it is the issuer of the matched statement"
                "Name the issuer in the slot ('c C == 1') and use that name."

            wrong span
    | S.NoOneSet _ ->
        denied ctx "MOM2213" span "NOONE" scope.NoOne "Write {} for an empty set."
        made (TSet TBottom) M.NoOneSet
    | S.AnyoneSet ->
        error
            ctx
            "MOM2213"
            span
            "ANYONE is not allowed here: it is not a set, and can only be used alone as the auditor slot"
            "Write [.., .., ANYONE], or name the set of a ROLE."

        wrong span
    | S.Identifier x ->
        StepForms.tryName ctx scope { Text = x; Span = span }
        |> Option.defaultWith (fun () -> identifier ctx scope hint span x)
    | S.Linearizable _ ->
        error
            ctx
            "MOM2505"
            span
            "LINEARIZABLE must be the whole formula of an INVARIANT"
            "Give it an INVARIANT of its own."

        wrong span
    | S.Call(name, args) ->
        match Calls.contextualBuiltin ctx inner name with
        | Some b -> Builtins.builtin ctx infer' inner hint span b args
        | None ->
            Timing.tryCall ctx infer' inner span name args
            |> Option.orElseWith (fun () -> ProofForms.tryCall ctx infer' inner span name args)
            |> Option.orElseWith (fun () -> StepForms.tryCall ctx infer' inner (hint, span) (name, args))
            |> Option.defaultWith (fun () -> Calls.call ctx infer' inner span name args)
    | S.BuiltinCall(b, args) -> Builtins.builtin ctx infer' inner hint span b args
    | S.Unary(S.UnaryOp.Not, a) ->
        let a = expectAs ctx infer' scope TBool " after '!'" a
        made TBool (M.Unary(S.UnaryOp.Not, a))
    | S.Unary(S.UnaryOp.Negate, a) ->
        made TInt (M.Unary(S.UnaryOp.Negate, expectAs ctx infer' inner TInt " after '-'" a))
    | S.Binary(op, a, b) -> binary ctx scope hint span op a b
    | S.Quantified(q, gs, body) ->
        let what =
            match q with
            | S.Quantifier.Forall -> "FORALL"
            | S.Quantifier.Exists -> "EXISTS"

        let scope, gs = generators ctx scope what gs
        let body = expectAs ctx infer' scope TBool $" under {what}" body
        made TBool (M.Quantified(q, gs, body))
    | S.OverStatements(q, p, body) -> infer' scope hint (ProofForms.overStatements ctx scope q p body span)
    | S.Choose(g, body) ->
        let inner, gs = generators ctx inner "CHOOSE" [ g ]
        let body = expectAs ctx infer' inner TBool " under CHOOSE" body
        made gs.Head.Binder.Type (M.Choose(gs.Head, body))
    | S.ExprNode.Closure(g, start, step) -> Traversals.closure ctx infer' inner span g start step
    | S.ExprNode.Sort(g, keys) -> Traversals.sort ctx infer' inner span g keys
    | S.ChooseBy(extreme, g, keys) -> Ordering.choice ctx infer' inner span extreme (g, keys)
    | S.Match(subject, arms) -> Matches.expression ctx infer' inner (hint, span) (subject, arms)
    | S.Let(name, value, body) ->
        let value = infer' inner None value
        let scope, b = bind ctx name "a LET name" value.Type scope
        let body = infer' scope hint body
        made body.Type (M.Let(b, value, body))
    | S.IfThenElse(c, a, b) ->
        let c = expectAs ctx infer' inner TBool " as the condition of IF" c
        let a, b = pair infer' inner hint a b

        match join parents a.Type b.Type with
        | Some t -> made t (M.IfThenElse(c, a, b))
        | None ->
            error
                ctx
                "MOM2103"
                b.Span
                $"the branches of IF have different types: THEN is {show a.Type} and ELSE is {show b.Type}"
                "Give both branches the same type."

            wrong span
    | S.Always a ->
        denied ctx "MOM2207" span "ALWAYS" scope.Temporal "Move it to the top level of a PROPERTY."
        made TBool (M.Always(expectAs ctx infer' scope TBool " after ALWAYS" a))
    | S.Eventually a ->
        denied ctx "MOM2207" span "EVENTUALLY" scope.Temporal "Move it to the top level of a PROPERTY."
        made TBool (M.Eventually(expectAs ctx infer' scope TBool " after EVENTUALLY" a))
    | S.Field(target, x) -> fieldOf ctx inner span (infer' inner None target) x
    | S.TupleItem(target, i) ->
        let target = infer' inner None target

        match target.Type with
        | TTuple ts when i >= 1 && i <= ts.Length -> made ts[i - 1] (M.TupleItem(target, i))
        | t when isError t -> wrong span
        | TTuple ts ->
            error
                ctx
                "MOM2107"
                span
                $"a tuple of length {ts.Length} has no member {i}"
                $"Its members are .1 to .{ts.Length}."

            wrong span
        | t ->
            error
                ctx
                "MOM2107"
                span
                $"expected a tuple before '.{i}', found {show t}"
                "Only tuples have numbered members."

            wrong span
    | S.Index(target, key) ->
        let target = infer' inner None target

        match target.Type with
        | TMap(k, v) ->
            let key = expectAs ctx infer' inner k " as the key" key
            made v (M.MapAt(target, key))
        | TSeq _ when isRange key ->
            infer' inner None key |> ignore

            error
                ctx
                "MOM2101"
                key.Span
                "expected Int as the index, found a range"
                "Write SLICE(s, from, to) for a part of a sequence, or TAIL(s) for all but its first element."

            wrong span
        | TSeq t ->
            let key = expectAs ctx infer' inner TInt " as the index" key
            made t (M.SeqAt(target, key))
        | t ->
            infer' inner None key |> ignore

            if not (isError t) then
                error
                    ctx
                    "MOM2108"
                    span
                    $"expected a MAP or a SEQ before '[', found {show t}"
                    "Only maps and sequences can be indexed."

            wrong span
    | S.With(record, changes) -> Calls.withFields ctx infer' inner hint span record changes
    | S.Tuple items ->
        let hints =
            match hint with
            | Some(TTuple ts) when ts.Length = items.Length -> List.map Some ts
            | _ -> List.map (fun _ -> None) items

        let items = List.map2 (infer' inner) hints items
        made (TTuple(items |> List.map _.Type)) (M.Tuple items)
    | S.RecordLiteral(name, fields) -> Calls.recordLiteral ctx infer' inner span name fields
    | S.SetLiteral items ->
        let hint =
            match hint with
            | Some(TSet t) -> Some t
            | _ -> None

        let items, t = elements ctx inner hint "in the set" items
        made (TSet t) (M.SetLiteral items)
    | S.SeqLiteral items ->
        let hint =
            match hint with
            | Some(TSeq t) -> Some t
            | _ -> None

        let items, t = elements ctx inner hint "in the sequence" items
        made (TSeq t) (M.SeqLiteral items)
    | S.SetComprehension(item, qs) ->
        let hint =
            match hint with
            | Some(TSet t) -> Some t
            | _ -> None

        let inner, qs = qualifiers ctx inner qs
        let item = infer' inner hint item
        made (TSet item.Type) (M.SetComprehension(item, qs))
    | S.MapLiteral pairs ->
        let hk, hv = mapHint hint
        let keys, k = elements ctx inner hk "among the keys" (List.map fst pairs)
        let values, v = elements ctx inner hv "among the values" (List.map snd pairs)
        made (mapType parents hint k v) (M.MapLiteral(List.zip keys values))
    | S.MapComprehension(key, value, qs) ->
        let hk, hv = mapHint hint
        let inner, qs = qualifiers ctx inner qs
        let key = infer' inner hk key
        let value = infer' inner hv value
        made (mapType parents hint key.Type value.Type) (M.MapComprehension(key, value, qs))
    | S.Known p ->
        denied ctx "MOM2202" span "KNOWN" scope.Known "KNOWN queries one node's statements, so use it inside a NODE."
        let p, _ = Patterns.single ctx infer' PatternNames.Place.Node inner p
        Declaring.refuseUnion ctx "KNOWN" p
        made TBool (M.Known p)
    | S.Published p ->
        denied
            ctx
            "MOM2204"
            span
            "PUBLISHED"
            scope.Global
            "A node sees only the statements that it holds. Use KNOWN instead."

        let p, _ = Patterns.single ctx infer' PatternNames.Place.Published inner p
        made TBool (M.Published p)

and private mapHint hint =
    match hint with
    | Some(TMap(k, v)) -> Some k, Some v
    | _ -> None, None

/// MAP is not covariant, so a map that is made here takes the type its context asks for where its parts fit.
and private mapType parents hint k v =
    match hint with
    | Some(TMap(hk, hv)) when isSubtype parents k hk && isSubtype parents v hv -> TMap(hk, hv)
    | _ -> TMap(k, v)

/// Elements of a literal and the least type that holds them all.
and private elements ctx (scope: Scope) hint what (items: S.Expr list) : M.Expr list * Type =
    let parents = ctx.Symbols.Parents
    // An element that tells its own type is typed before those that do not.
    let first =
        if hint.IsNone && List.exists needsContext items then
            List.tryFindIndex (needsContext >> not) items
        else
            None

    let typed =
        match first with
        | Some i ->
            let known = infer ctx scope None items[i]

            items
            |> List.mapi (fun j e -> if i = j then known else infer ctx scope (Some known.Type) e)
        | None -> items |> List.map (infer ctx scope hint)

    let t =
        (TBottom, typed)
        ||> List.fold (fun t e ->
            match join parents t e.Type with
            | Some t -> t
            | None ->
                error
                    ctx
                    "MOM2103"
                    e.Span
                    $"expected {show t} like the others {what}, found {show e.Type}"
                    "All elements must have the same type."

                errorType)

    match hint with
    | Some h when items.IsEmpty -> typed, h
    | Some h when not (isError t) && isSubtype parents t h -> typed, h
    | _ -> typed, t

and private binary ctx (scope: Scope) hint span op a b : M.Expr =
    let parents = ctx.Symbols.Parents
    let inner = inOneState scope
    let made t node = made span t node
    let node a b = M.Binary(op, a, b)
    let infer' = infer ctx

    let both (scope: Scope) want result what =
        let a = expectAs ctx infer' scope want what a
        let b = expectAs ctx infer' scope want what b
        made result (node a b)

    let incomparable (a: M.Expr) (b: M.Expr) =
        let mend =
            match a.Type, b.Type with
            | TOption t, u when comparable parents t u ->
                $"Compare with SOME(...), or take VALUE(...) of the left side."
            | t, TOption u when comparable parents t u ->
                $"Compare with SOME(...), or take VALUE(...) of the right side."
            | TRole _, TRole _ -> "Principals of different roles are never the same."
            | _ -> "Compare values of the same type."

        error ctx "MOM2102" span $"values of type {show a.Type} and {show b.Type} can never be equal" mend

    let set (e: M.Expr) =
        match e.Type with
        | TSet t -> t
        | t when isError t -> errorType
        | t ->
            error
                ctx
                "MOM2101"
                e.Span
                $"expected a SET, found {show t}"
                (match t with
                 | TSeq _
                 | TMap _ -> "DOMAIN(...) is the set of its indices or keys."
                 | _ -> "To make a set with this one member, put it in braces: {...}.")

            errorType

    let setHint =
        match hint with
        | Some(TSet _) -> hint
        | _ -> None

    match op with
    | S.BinaryOp.LeadsTo ->
        denied ctx "MOM2207" span "LEADSTO" scope.Temporal "Move it to the top level of a PROPERTY."
        let a = expectAs ctx infer' inner TBool " before LEADSTO" a
        let b = expectAs ctx infer' inner TBool " after LEADSTO" b
        made TBool (M.LeadsTo(a, b))
    | S.BinaryOp.Implies -> both scope TBool TBool " beside '=>'"
    | S.BinaryOp.Or -> both scope TBool TBool " beside '||'"
    | S.BinaryOp.And -> both scope TBool TBool " beside '&&'"
    | S.BinaryOp.Equal
    | S.BinaryOp.NotEqual ->
        let a, b = pair infer' inner None a b

        if not (comparable parents a.Type b.Type) then
            incomparable a b

        made TBool (node a b)
    | S.BinaryOp.Less
    | S.BinaryOp.LessEqual
    | S.BinaryOp.Greater
    | S.BinaryOp.GreaterEqual -> made TBool (Ordering.comparison ctx infer' inner span op (a, b))
    | S.BinaryOp.In ->
        let a, b =
            if needsContext a then
                let b = infer' inner None b

                let hint =
                    match b.Type with
                    | TSet t -> Some t
                    | _ -> None

                infer' inner hint a, b
            else
                let a = infer' inner None a
                a, infer' inner (Some(TSet a.Type)) b

        let t = set b

        if not (comparable parents a.Type t) then
            error
                ctx
                "MOM2102"
                span
                $"a value of type {show a.Type} can never be a member of a {show b.Type}"
                "Test a value of the set's element type."

        made TBool (node a b)
    | S.BinaryOp.SubsetEq ->
        let a, b = pair infer' inner None a b
        let ta, tb = set a, set b

        if not (comparable parents ta tb) then
            incomparable a b

        made TBool (node a b)
    | S.BinaryOp.Extends -> Traversals.extends ctx infer' inner span a b
    | S.BinaryOp.Union ->
        let a, b = pair infer' inner setHint a b

        match join parents (set a) (set b) with
        | Some t -> made (TSet t) (node a b)
        | None ->
            error
                ctx
                "MOM2103"
                span
                $"cannot take the UNION of {show a.Type} and {show b.Type}"
                "Use sets with the same element type."

            wrong span
    | S.BinaryOp.Intersect ->
        let a, b = pair infer' inner setHint a b
        let ta, tb = set a, set b

        if not (comparable parents ta tb) then
            error
                ctx
                "MOM2102"
                span
                $"{show a.Type} and {show b.Type} can never have a member in common"
                "Use sets with the same element type."

        made (TSet(if isSubtype parents tb ta then tb else ta)) (node a b)
    | S.BinaryOp.Minus ->
        let a, b =
            match hint, a.Node with
            | Some(TMap _), _
            | _, S.MapLiteral _ -> infer' inner hint a, infer' inner None b
            | _ -> pair infer' inner setHint a b

        let requireCommon (left: Type) (members: string) (mend: string) : unit =
            if not (comparable parents left (set b)) then
                error
                    ctx
                    "MOM2102"
                    span
                    $"MINUS has no effect: {show b.Type} and {members} can never have a member in common"
                    mend

        match a.Type with
        | TMap(key, value) ->
            if b.Type.IsTMap then
                error ctx "MOM2101" b.Span $"expected a SET, found {show b.Type}" "Write m MINUS DOMAIN(other)."
            else
                requireCommon key $"the keys of {show a.Type}" "m MINUS S is the map m without the keys in the set S."

            Mommie.Core.Model.MapMinus.lower span (key, value) a b
        | TSeq _ ->
            error
                ctx
                "MOM2101"
                a.Span
                $"expected a SET or a MAP, found {show a.Type}"
                "TAIL(s) drops the first element of a sequence, and SLICE(s, from, to) keeps a range."

            wrong span
        | _ ->
            let item = set a
            requireCommon item (show a.Type) "Use sets with the same element type."
            made (TSet item) (node a b)
    | S.BinaryOp.Range -> both inner TInt (TSet TInt) " beside '..'"
    | S.BinaryOp.Add -> both inner TInt TInt " beside '+'"
    | S.BinaryOp.Subtract -> both inner TInt TInt " beside '-'"
    | S.BinaryOp.Multiply -> both inner TInt TInt " beside '*'"
    | S.BinaryOp.Divide -> both inner TInt TInt " beside '/'"
    | S.BinaryOp.Modulo -> both inner TInt TInt " beside '%'"

/// Binders of FORALL, EXISTS, CHOOSE, CITING FORALL; a later one may use the names of earlier ones.
and generators (ctx: Context) (scope: Scope) (what: string) (gs: S.Generator list) : Scope * M.Generator list =
    let scope, gs =
        ((scope, []), gs)
        ||> List.fold (fun (scope, found) g ->
            let source, t = domain ctx (infer ctx) (inOneState scope) what g.Source
            let scope, b = bind ctx g.Variable $"a variable of {what}" t scope

            let made: M.Generator = { Binder = b; Source = source }
            scope, made :: found)

    scope, List.rev gs

and private qualifiers ctx (scope: Scope) (qs: S.Qualifier list) : Scope * M.Qualifier list =
    let from (scope: Scope) place p =
        let p, scope = Patterns.single ctx (infer ctx) place scope p
        p, scope

    let scope, qs =
        ((scope, []), qs)
        ||> List.fold (fun (scope, found) q ->
            match q with
            | S.Generate g when (declared ctx scope g.Variable.Text).IsSome ->
                let source, t = domain ctx (infer ctx) (inOneState scope) "a comprehension" g.Source
                shadowingGenerator ctx scope g

                let (scope, b), _ =
                    capture ctx (fun () -> bind ctx g.Variable "a variable of a comprehension" t scope)

                let generator: M.Generator = { Binder = b; Source = source }
                scope, M.Generate generator :: found
            | S.Generate g ->
                let scope, gs = generators ctx scope "a comprehension" [ g ]
                scope, M.Generate gs.Head :: found
            | S.Condition c -> scope, M.Condition(expectAs ctx (infer ctx) scope TBool " as a condition" c) :: found
            | S.FromKnown p ->
                denied
                    ctx
                    "MOM2202"
                    p.Span
                    "KNOWN"
                    scope.Known
                    "KNOWN queries one node's statements, so use it inside a NODE."

                let p, scope = from scope PatternNames.Place.Node p
                Declaring.refuseUnion ctx "KNOWN" p
                scope, M.FromKnown p :: found
            | S.FromPublished p ->
                denied
                    ctx
                    "MOM2204"
                    p.Span
                    "PUBLISHED"
                    scope.Global
                    "A node sees only the statements that it holds. Use KNOWN instead."

                let p, scope = from scope PatternNames.Place.Published p
                scope, M.FromPublished p :: found)

    scope, List.rev qs
