/// The pattern of a CITING or RETIRE as a test of one statement. As in running nodes, the size of a quorum is ignored.
module Mommie.Core.Semantics.Selector

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate

/// A test of a statement, as held.
type Test = Context -> Value -> bool

/// Compiles the pattern. `liesPass`: every lie passes the verifier and auditor slots.
let compile (compiler: Compiler) (scope: Scope) (liesPass: bool) (p: Pattern) : Test =
    let issuerSlot =
        match p.Issuer with
        | OneOf(b, _) -> Some(scope.Slot b.Name)
        | _ -> None

    let recordSlot = p.Binder |> Option.map (fun b -> scope.Slot b.Name)

    let test (e: Expr) (accepts: Value -> Value -> bool) : Test =
        let code = compiler.Expr scope e
        fun ctx held -> accepts (code ctx) held

    let unlessLie (check: Test) : Test =
        fun ctx held -> liesPass && ctx.State.IsByzantine(Pool.issuer held) || check ctx held

    let saysAsMapped (field: int) (values: Value) (held: Value) : bool =
        let value = lookup values (Pool.issuer held)
        not (isAbsent value) && Value.Same(value, (Pool.record held).Items[field])

    let tests: Test list =
        [
            if p.Verifier.IsVerifierMe then
                unlessLie (fun _ held -> Pool.isMine held)
            match p.Issuer with
            | ThePrincipal e -> test e (fun issuer held -> Value.Same(issuer, Pool.issuer held))
            | OneOf(_, e)
            | AtLeast(_, e, _)
            | ExactlyMany(_, e, _)
            | AllOf e -> test e (fun issuers held -> contains issuers (Pool.issuer held))
            | AnyIssuer -> ()
            match p.Auditor with
            | NoAuditor -> ()
            | UniversallyAuditable -> unlessLie (fun _ held -> Pool.covers (Pool.auditors held) Pool.everyone)
            | AllAuditors e -> unlessLie (test e (fun wanted held -> Pool.covers (Pool.auditors held) wanted))
            for i, field in List.indexed p.Fields do
                match field with
                | Equals e -> test e (fun value held -> Value.Same(value, (Pool.record held).Items[i]))
                | MultivalentSame e -> test e (saysAsMapped i)
                | _ -> ()
            for e in p.Is do
                test e (fun value held -> Value.Same(value, Pool.record held))
            for e in p.Where do
                test e (fun value _ -> isTrue value)
        ]

    fun ctx held ->
        let outer = ctx.Issuer
        ctx.Issuer <- Pool.issuer held
        issuerSlot |> Option.iter (fun slot -> ctx.Frame[slot] <- Pool.issuer held)
        recordSlot |> Option.iter (fun slot -> ctx.Frame[slot] <- Pool.record held)

        try
            tests |> List.forall (fun check -> check ctx held)
        finally
            ctx.Issuer <- outer

/// Compiles a citation to a function that selects its matches among statements.
let ofCitation (compiler: Compiler) (scope: Scope) (citation: Citation) : Context -> Value[] -> Value[] =
    let generators, p = Walk.flatten citation

    let sources =
        generators
        |> List.map (fun g -> compiler.Expr scope g.Source, scope.Slot g.Binder.Name)

    let matches = compile compiler scope false p

    let rec each (sources: (Code * int) list) (ctx: Context) (statements: Value[]) : Value[] =
        match sources with
        | [] -> Array.filter (matches ctx) statements
        | (source, slot) :: rest ->
            (source ctx).Items
            |> Array.collect (fun item ->
                ctx.Frame[slot] <- item
                each rest ctx statements)

    each sources
