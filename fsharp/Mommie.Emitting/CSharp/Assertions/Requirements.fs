/// What assertions require of a trigger before its body runs: all that the state and the bindings decide.
module internal Mommie.Core.CSharp.Requirements

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.CSharp.Tree
open Mommie.Core.CSharp.Environment
open Mommie.Core.CSharp.Patterns
open Mommie.Core.CSharp.Expressions

let private require (env: Env) (span: Span) (text: string) (condition: CsExpr) : CsStatement list =
    [
        Statements.at env span
        Do(call env.Scope "Require" [ Lambda([], condition); Word(Names.quote text) ])
    ]

let private local (env: Env) (b: Binder) : CsExpr = Word(env.Context.Local b.Name)

let private own (env: Env) (e: Expr) : CsExpr = translate env e.Type e

let private ofIssuers (env: Env) (p: Pattern) : CsExpr list =
    let quorum (op: string) (b: Binder) (set: Expr) (size: Expr) : CsExpr list =
        let measured: CsExpr =
            match weightsOf env p with
            | Some weights -> call (Word(env.Context.Runtime "Integers")) "Weight" [ local env b; weights ]
            | None -> Member(local env b, "Size")

        [
            call (local env b) "IsSubsetOf" [ asPrincipals env set ]
            Infix(op, measured, own env size)
        ]

    match p.Issuer with
    | OneOf(b, set) -> [ call (asPrincipals env set) "Contains" [ local env b ] ]
    | AtLeast(Some b, set, (Threshold.Members size | Threshold.Weight(size, _))) -> quorum ">=" b set size
    | ExactlyMany(b, set, size) -> quorum "==" b set size
    | AnyIssuer
    | ThePrincipal _
    | AtLeast(None, _, _)
    | AllOf _ -> []

let private ofRecord (env: Env) (p: Pattern) (b: Binder) : CsExpr list =
    let cx = env.Context

    [
        for field, c in List.zip (cx.Record(p.Record).Fields) p.Fields do
            match c with
            | Equals e ->
                Infix("==", Member(local env b, cx.FieldName(p.Record, field.Name)), translate env field.Type e)
            | Univalent
            | Multivalent
            | MultivalentBind _
            | MultivalentSame _ -> ()

        if b.Type.IsTRecord then
            for e in p.Is do
                Infix("==", local env b, translate env b.Type e)
    ]

/// Whether the condition reads a field of the record on which a quorum's members may differ.
let private readsMultivalent (p: Pattern) (condition: Expr) : bool =
    let read = p.Binder |> Option.fold (fun _ b -> Walk.fieldsRead b.Name condition) 0L

    p.Fields
    |> List.indexed
    |> List.exists (fun (i, c) -> not (c.IsEquals || c.IsUnivalent) && (read >>> i) &&& 1L = 1L)

/// A conjunct of a pattern's WHERE, unless it depends on an issuer or a field that no name is bound to.
let private ofCondition (env: Env) (p: Pattern) (condition: Expr) : CsExpr option =
    let ofIssuer (inner: Env) (issuer: CsExpr) : CsExpr =
        translate { inner with Issuer = Some issuer } TBool condition

    match p.Issuer with
    | OneOf(b, _) -> Some(ofIssuer env (local env b))
    | ThePrincipal e -> Some(ofIssuer env (own env e))
    | _ when readsMultivalent p condition -> None
    | _ when not (Walk.exists _.Node.IsIssuer condition) -> Some(translate env TBool condition)
    | AtLeast(Some b, _, _)
    | ExactlyMany(b, _, _) ->
        let issuer = env.Context.Fresh("issuer", env.Depth)
        Some(call (local env b) "All" [ Lambda([ issuer ], ofIssuer env (Word issuer)) ])
    | AnyIssuer
    | AtLeast(None, _, _)
    | AllOf _ -> None

let private ofPattern (env: Env) (p: Pattern) : CsStatement list =
    match
        ofIssuers env p
        @ List.collect (ofRecord env p) (Option.toList p.Binder)
        @ List.choose (ofCondition env p) (List.collect Walk.conjuncts p.Where)
    with
    | [] -> []
    | conditions -> require env p.Span (Show.pattern env.Context.Program p) (conjunction conditions)

/// The statements that check a transition's trigger.
let ofTransition (env: Env) (t: Transition) : CsStatement list =
    let show = Show.expr env.Context.Program

    [
        yield! List.collect (ofPattern env) t.When

        for g in t.Picks do
            let isMember =
                call (translate env (sourceType g) g.Source) "Contains" [ local env g.Binder ]

            yield! require env g.Binder.Span $"FOR {g.Binder.Name} IN {show g.Source}" isMember

        for e in Option.toList t.Where do
            yield! require env e.Span $"WHERE {show e}" (translate env TBool e)

        for p in Option.toList t.Unless do
            yield! require env p.Span $"UNLESS {Show.pattern env.Context.Program p}" (Prefix("!", known env p))
    ]
