/// Renaming of binders and of the places that read them. `f` maps a name to its new name.
module Mommie.Core.Model.Rename

open Mommie.Core.Model.Tree

let private binder (f: string -> string) = Rewrite.binder (Rewrite.renaming f)

let private generator (f: string -> string) = Rewrite.generator (Rewrite.renaming f)

let private pattern (f: string -> string) = Rewrite.pattern (Rewrite.renaming f)

let expr (f: string -> string) : Expr -> Expr = Rewrite.expr (Rewrite.renaming f)

let rec private citation f c =
    match c with
    | CitePattern p -> CitePattern(pattern f p)
    | CiteForall(gs, inner) -> CiteForall(List.map (generator f) gs, citation f inner)

let rec statement (f: string -> string) (s: Statement) : Statement =
    let one = expr f
    let block = List.map (statement f)

    let node =
        match s.Node with
        | LocalValue(b, e) -> LocalValue(binder f b, one e)
        | LocalExtern(b, g, args) -> LocalExtern(binder f b, g, List.map one args)
        | CallExtern(g, args) -> CallExtern(g, List.map one args)
        | Assign(x, e) -> Assign(x, one e)
        | AssignAt(x, k, e) -> AssignAt(x, one k, one e)
        | If(c, a, b) -> If(one c, block a, block b)
        | ForEach(b, set, body) -> ForEach(binder f b, one set, block body)
        | PublishStatement p ->
            PublishStatement
                { p with
                    Verifiers = one p.Verifiers
                    Auditors = one p.Auditors
                    Record = one p.Record
                    Until = Option.map (pattern f) p.Until
                    Citing = List.map (citation f) p.Citing
                }
        | Emit(o, args) -> Emit(o, List.map one args)
        | Assert e -> Assert(one e)
        | Retire p -> Retire(pattern f p)
        | Annotation(GhostCode code) -> Annotation(GhostCode(block code))
        | Annotation(Maintains invariant) ->
            Annotation(
                Maintains
                    { invariant with
                        Visited = binder f invariant.Visited
                        Maintained = one invariant.Maintained
                    }
            )

    { s with Node = node }
