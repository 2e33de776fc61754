/// The built-in functions.
module Mommie.Core.Typing.Builtins

open Mommie.Core.Text
open Mommie.Core.Model.Types
open Mommie.Core.Typing.Subtyping
open Mommie.Core.Typing.Symbols
open Mommie.Core.Typing.Names
open Mommie.Core.Typing.Expect
open Mommie.Core.Typing.References

module S = Mommie.Core.Syntax.Tree
module M = Mommie.Core.Model.Tree

/// Types `COUNT(S)` and its like.
let builtin
    (ctx: Context)
    (infer: Infer)
    (scope: Scope)
    (hint: Type option)
    span
    (b: S.Builtin)
    (args: S.Expr list)
    : M.Expr =
    let parents = ctx.Symbols.Parents
    let made t args = made span t (M.BuiltinCall(b, args))

    let row = Mommie.Core.Model.BuiltinTable.row b
    let name, arity = row.Name, row.Arity

    let unexpected (e: M.Expr) what mend =
        if not (isError e.Type) then
            error ctx "MOM2101" e.Span $"expected {what} for {name}, found {show e.Type}" mend

        wrong span

    if args.Length <> arity then
        error
            ctx
            "MOM2104"
            span
            $"""expected {count arity "argument"} for {name}, found {args.Length}"""
            $"""Give {name} {count arity "argument"}."""

        for a in args do
            infer scope None a |> ignore

        wrong span
    else
        match b with
        | S.Builtin.Count ->
            let s = infer scope None args.Head

            match s.Type with
            | TSet _ -> made TInt [ s ]
            | TSeq _ -> unexpected s "a SET" "LEN(s) is the length of a sequence."
            | TMap _ -> unexpected s "a SET" "COUNT(DOMAIN(m)) counts the keys of a map."
            | _ -> unexpected s "a SET" "COUNT counts the members of a set."
        | S.Builtin.Min
        | S.Builtin.Max -> made TInt [ expectAs ctx infer scope (TSet TInt) $" for {name}" args.Head ]
        | S.Builtin.Sum ->
            let terms = infer scope None args.Head

            match terms.Type with
            | TSeq item
            | TMap(_, item) when isSubtype parents item TInt -> made TInt [ terms ]
            | TSet _ ->
                unexpected terms "a MAP or SEQ of Int" "A set merges equal terms. Write SUM(MAP{ x: term | x IN S })."
            | _ -> unexpected terms "a MAP or SEQ of Int" "SUM adds the values of a map or the items of a sequence."
        | S.Builtin.Digest ->
            let named = infer scope None args.Head

            match named.Type with
            | t when isError t -> wrong span
            | TRecord _
            | TOpaque _ -> made (TDigest named.Type) [ named ]
            | other ->
                report ctx (undigestible named.Span other)
                wrong span
        | S.Builtin.Weight ->
            let weights = infer scope None args[1]

            match weights.Type with
            | TMap(key, TInt) -> made TInt [ expectAs ctx infer scope (TSet key) " for WEIGHT" args[0]; weights ]
            | _ ->
                infer scope None args[0] |> ignore
                unexpected weights "a MAP to Int" "WEIGHT(S, w) adds w[x] for the members x of the set S."
        | S.Builtin.Closure
        | S.Builtin.Sort
        | S.Builtin.Position
        | S.Builtin.Compare _
        | S.Builtin.Choice _
        | S.Builtin.MakeCase _
        | S.Builtin.IsCase _
        | S.Builtin.CaseField _
        | S.Builtin.Universe
        | S.Builtin.Old
        | S.Builtin.Restarting
        | S.Builtin.Parts -> invalidArg (nameof b) $"{name} cannot be called like a function"
        | S.Builtin.Len ->
            let s = infer scope None args.Head

            match s.Type with
            | TSeq _ -> made TInt [ s ]
            | TSet _ -> unexpected s "a SEQ" "COUNT(S) counts the members of a set."
            | _ -> unexpected s "a SEQ" "LEN is the length of a sequence."
        | S.Builtin.Append ->
            let s, x =
                if needsContext args[0] && hint.IsNone then
                    let x = infer scope None args[1]
                    infer scope (Some(TSeq x.Type)) args[0], x
                else
                    let s = infer scope hint args[0]

                    let hint =
                        match s.Type with
                        | TSeq t -> Some t
                        | _ -> None

                    s, infer scope hint args[1]

            match s.Type with
            | TSeq t ->
                match join parents t x.Type with
                | Some t -> made (TSeq t) [ s; x ]
                | None ->
                    mismatch ctx x.Span " for APPEND" t x.Type
                    wrong span
            | _ ->
                unexpected s "a SEQ" "APPEND(s, x) adds x to the end of the sequence s; S UNION { x } adds it to a set."
        | S.Builtin.Concat ->
            let s, t = pair infer scope hint args[0] args[1]
            let mend = "APPEND(s, x) adds one element to a sequence; UNION joins sets."

            match s.Type, t.Type, join parents s.Type t.Type with
            | TSeq _, TSeq _, Some both -> made both [ s; t ]
            | TSeq _, TSeq _, None ->
                mismatch ctx t.Span " for CONCAT" s.Type t.Type
                wrong span
            | TSeq _, _, _ -> unexpected t "a SEQ" mend
            | _ -> unexpected s "a SEQ" mend
        | S.Builtin.Slice ->
            let s = infer scope hint args.Head

            let bounds =
                args.Tail |> List.map (expectAs ctx infer scope TInt " as an index for SLICE")

            match s.Type with
            | TSeq _ -> made s.Type (s :: bounds)
            | _ -> unexpected s "a SEQ" "SLICE(s, from, to) is the part of the sequence s with from <= index < to."
        | S.Builtin.Tail ->
            let s = infer scope hint args.Head

            match s.Type with
            | TSeq _ -> made s.Type [ s ]
            | _ -> unexpected s "a SEQ" "TAIL(s) is the sequence s without its first element."
        | S.Builtin.Get ->
            let m = infer scope None args.Head

            match m.Type with
            | TMap(k, v) ->
                let key = expectAs ctx infer scope k " as the key" args[1]
                made v [ m; key; expectAs ctx infer scope v " as the default of GET" args[2] ]
            | _ ->
                args.Tail |> List.iter (infer scope None >> ignore)
                unexpected m "a MAP" "GET(m, k, default) is m[k] if the map m has the key k, and default otherwise."
        | S.Builtin.Domain ->
            let m = infer scope None args.Head

            match m.Type with
            | TMap(k, _) -> made (TSet k) [ m ]
            | TSeq _ -> made (TSet TInt) [ m ]
            | _ -> unexpected m "a MAP or a SEQ" "DOMAIN gives the keys of a map or the indices of a sequence."
        | S.Builtin.Some ->
            let inner =
                match hint with
                | Some(TOption t) -> Some t
                | _ -> None

            let x = infer scope inner args.Head

            match inner with
            | Some t when isSubtype parents x.Type t -> made (TOption t) [ x ]
            | _ -> made (TOption x.Type) [ x ]
        | S.Builtin.Value ->
            let o = infer scope (hint |> Option.map TOption) args.Head

            match o.Type with
            | TOption t -> made t [ o ]
            | _ -> unexpected o "an OPTION" "VALUE(o) unwraps an OPTION: VALUE(SOME(x)) is x."
        | S.Builtin.Order ->
            let s = infer scope None args.Head

            let isOutput (role: string) (variable: string) : bool =
                nodeOfRole ctx.Symbols role
                |> Option.bind _.Names.TryFind(variable)
                |> Option.exists (fst >> _.IsOutputName)

            match s.Node, s.Type with
            | M.RoleSet role, _ -> made (TSeq(TRole role)) [ s ]
            | M.NodeVariable(node, role, output), TSet item when isOutput role output ->
                References.made span (TSeq item) (M.NodeVariable(node, role, Mommie.Core.Model.Outputs.orderOf output))
            | _, t ->
                if not (isError t) then
                    error
                        ctx
                        "MOM2111"
                        s.Span
                        "expected the set of a ROLE for ORDER: other sets have no defined order"
                        "Write ORDER(R) for the set R of a ROLE, or ORDER(p.out) for an OUTPUT in a claim."

                wrong span
        | S.Builtin.Honest
        | S.Builtin.Correct ->
            denied ctx "MOM2203" span name scope.Global "A node cannot know who is faulty. Use a quorum instead."
            let p = infer scope None args.Head

            match p.Type with
            | TSet t when isPrincipal t -> made (TSet t) [ p ]
            | t when isError t -> wrong span
            | t when isPrincipal t -> made TBool [ p ]
            | _ -> unexpected p "a principal or a set of principals" "Name a principal or the set of a ROLE."
