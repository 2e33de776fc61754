/// Top-down rewriting of expressions, patterns and statements.
module Mommie.Core.Model.Rewrite

open Mommie.Core.Model.Tree

/// What a rewrite changes.
type Rules =
    {
        /// the new name of a binder, and of the places that read it
        Rename: string -> string
        /// what replaces an expression; with None, its parts are rewritten
        Replace: Expr -> Expr option
    }

let renaming (rename: string -> string) : Rules =
    {
        Rename = rename
        Replace = fun _ -> None
    }

let replacing (replace: Expr -> Expr option) : Rules = { Rename = id; Replace = replace }

let binder (f: Rules) (b: Binder) : Binder = { b with Name = f.Rename b.Name }

let rec expr (f: Rules) (e: Expr) : Expr =
    f.Replace e |> Option.defaultWith (fun () -> parts f e)

/// Rewrites the parts of an expression, without offering the whole for replacement.
and parts (f: Rules) (e: Expr) : Expr =
    let one = expr f
    let all = List.map one

    let node =
        match e.Node with
        | IntLiteral _
        | StringLiteral _
        | BoolLiteral _
        | Nil
        | EnumMember _
        | Me
        | Issuer
        | NoOneSet
        | AnyoneSet
        | RoleSet _
        | Constant _
        | PrincipalAtom _
        | OpaqueAtom _
        | Variable _ -> e.Node
        | Local x -> Local(f.Rename x)
        | NodeVariable(n, r, x) -> NodeVariable(one n, r, x)
        | CallFunction(g, args) -> CallFunction(g, all args)
        | CallNodeFunction(r, g, args) -> CallNodeFunction(r, g, all args)
        | CallPure(g, args) -> CallPure(g, all args)
        | CallReads(g, args) -> CallReads(g, all args)
        | MakeRecord(r, args) -> MakeRecord(r, all args)
        | BuiltinCall(b, args) -> BuiltinCall(b, all args)
        | Unary(o, a) -> Unary(o, one a)
        | Binary(o, a, b) -> Binary(o, one a, one b)
        | Quantified(q, gs, body) -> Quantified(q, List.map (generator f) gs, one body)
        | Choose(g, body) -> Choose(generator f g, one body)
        | Let(b, value, body) -> Let(binder f b, one value, one body)
        | IfThenElse(a, b, c) -> IfThenElse(one a, one b, one c)
        | Always a -> Always(one a)
        | Eventually a -> Eventually(one a)
        | LeadsTo(a, b) -> LeadsTo(one a, one b)
        | Field(a, x, i) -> Field(one a, x, i)
        | TupleItem(a, i) -> TupleItem(one a, i)
        | MapAt(a, b) -> MapAt(one a, one b)
        | SeqAt(a, b) -> SeqAt(one a, one b)
        | With(a, changes) -> With(one a, changes |> List.map (fun (x, i, value) -> x, i, one value))
        | Tuple items -> Tuple(all items)
        | SetLiteral items -> SetLiteral(all items)
        | SeqLiteral items -> SeqLiteral(all items)
        | SetComprehension(item, qs) -> SetComprehension(one item, List.map (qualifier f) qs)
        | MapLiteral pairs -> MapLiteral(pairs |> List.map (fun (k, value) -> one k, one value))
        | MapComprehension(k, value, qs) -> MapComprehension(one k, one value, List.map (qualifier f) qs)
        | Known p -> Known(pattern f p)
        | Published p -> Published(pattern f p)

    { e with Node = node }

and generator (f: Rules) (g: Generator) : Generator =
    {
        Binder = binder f g.Binder
        Source = expr f g.Source
    }

and private qualifier (f: Rules) (q: Qualifier) : Qualifier =
    match q with
    | Generate g -> Generate(generator f g)
    | Condition e -> Condition(expr f e)
    | FromKnown p -> FromKnown(pattern f p)
    | FromPublished p -> FromPublished(pattern f p)

and pattern (f: Rules) (p: Pattern) : Pattern =
    { p with
        Issuer =
            match p.Issuer with
            | AnyIssuer -> AnyIssuer
            | ThePrincipal e -> ThePrincipal(expr f e)
            | OneOf(b, e) -> OneOf(binder f b, expr f e)
            | AllOf e -> AllOf(expr f e)
            | AtLeast(b, s, Threshold.Members n) ->
                AtLeast(Option.map (binder f) b, expr f s, Threshold.Members(expr f n))
            | AtLeast(b, s, Threshold.Weight(n, w)) ->
                AtLeast(Option.map (binder f) b, expr f s, Threshold.Weight(expr f n, expr f w))
            | ExactlyMany(b, s, n) -> ExactlyMany(binder f b, expr f s, expr f n)
        Verifier =
            match p.Verifier with
            | VerifierMe
            | AnyVerifier -> p.Verifier
            | Addressee e -> Addressee(expr f e)
        Auditor =
            match p.Auditor with
            | NoAuditor -> NoAuditor
            | UniversallyAuditable -> UniversallyAuditable
            | AllAuditors e -> AllAuditors(expr f e)
        Binder = Option.map (binder f) p.Binder
        Fields =
            p.Fields
            |> List.map (fun x ->
                match x with
                | Equals e -> Equals(expr f e)
                | MultivalentSame e -> MultivalentSame(expr f e)
                | MultivalentBind b -> MultivalentBind(binder f b)
                | Univalent
                | Multivalent -> x)
        Is = List.map (expr f) p.Is
        Where = List.map (expr f) p.Where
    }

/// Rewrites a citation. `onPattern` rewrites its pattern.
let rec citation (f: Rules) (onPattern: Pattern -> Pattern) (c: Citation) : Citation =
    match c with
    | CitePattern p -> CitePattern(onPattern p)
    | CiteForall(gs, inner) -> CiteForall(List.map (generator f) gs, citation f onPattern inner)

/// Rewrites a statement. `onPattern` rewrites its patterns, and `block` the statements inside it.
let statement
    (f: Rules)
    (onPattern: Pattern -> Pattern)
    (block: Statement list -> Statement list)
    (s: Statement)
    : Statement =
    let one = expr f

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
                    Until = Option.map onPattern p.Until
                    Citing = List.map (citation f onPattern) p.Citing
                }
        | Emit(o, args) -> Emit(o, List.map one args)
        | Assert e -> Assert(one e)
        | Retire p -> Retire(onPattern p)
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
