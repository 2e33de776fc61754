/// RETIRE in the machine for a temporal property. The component `retired` of a record type is a set of pairs (principal, published
/// statement): an issuer's pair ends the promise to every verifier, and a verifier's pair says that it has received and dropped its copy.
module Mommie.Core.Semantics.Retiring

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate

/// The member of `retired` which says that the principal has retired the statement.
let entry (principal: Value) (statement: Value) : Value = tuple [| principal; statement |]

/// Whether the principal has retired the published statement.
let hasRetired (world: World) (state: State) (record: string) (principal: Value) (statement: Value) : bool =
    match world.RetiredAt.TryGetValue record with
    | true, place -> contains state[place] (entry principal statement)
    | _ -> false

let private filter (keep: Value -> bool) (items: Value) : Value =
    sortedSet (Array.filter keep items.Items)

/// Publishes a statement anew if its issuer had retired it: it is sent again, also to those who have dropped it.
let republish (ctx: Context) (place: int) (statement: Value) : unit =
    if contains ctx.State[place] (entry ctx.Me statement) then
        ctx.State[place] <- ctx.State[place] |> filter (fun e -> not (Value.Same(e.Items[1], statement)))

/// Compiles a single-issuer pattern to a test of one statement, as held. A lie passes the verifier and auditor slots.
let private matcher (compiler: Compiler) (scope: Scope) (p: Pattern) : Context -> Value -> bool =
    let issuerSlot =
        match p.Issuer with
        | OneOf(b, _) -> Some(scope.Slot b.Name)
        | _ -> None

    let recordSlot = p.Binder |> Option.map (fun b -> scope.Slot b.Name)

    let test (e: Expr) (accepts: Value -> Value -> bool) : Context -> Value -> bool =
        let code = compiler.Expr scope e
        fun ctx held -> accepts (code ctx) held

    let unlessLie (check: Context -> Value -> bool) : Context -> Value -> bool =
        fun ctx held -> ctx.State.IsByzantine(Pool.issuer held) || check ctx held

    let tests: (Context -> Value -> bool) list =
        [
            if p.Verifier.IsVerifierMe then
                unlessLie (fun _ held -> Pool.isMine held)
            match p.Issuer with
            | ThePrincipal e -> test e (fun issuer held -> Value.Same(issuer, Pool.issuer held))
            | OneOf(_, e) -> test e (fun issuers held -> contains issuers (Pool.issuer held))
            | _ -> ()
            match p.Auditor with
            | NoAuditor -> ()
            | UniversallyAuditable -> unlessLie (fun _ held -> Pool.covers (Pool.auditors held) Pool.everyone)
            | AllAuditors e -> unlessLie (test e (fun wanted held -> Pool.covers (Pool.auditors held) wanted))
            for i, field in List.indexed p.Fields do
                match field with
                | Equals e -> test e (fun value held -> Value.Same(value, (Pool.record held).Items[i]))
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
        let passes = tests |> List.forall (fun check -> check ctx held)
        ctx.Issuer <- outer
        passes

/// Removes the node's entries in `promises` for these statements.
let private endPromises (ctx: Context) (record: string) (statements: Value[]) : unit =
    let place = ctx.Instance.Promises

    if place >= 0 then
        let isEnded (promise: Value) : bool =
            statements
            |> Array.exists (fun s -> Value.Same(Pool.issuer s, ctx.Me) && Promise.isOf record s promise)

        ctx.State[place] <- ctx.State[place] |> filter (isEnded >> not)

/// Compiles a RETIRE that changes the state (`RetirePlan.Effective`).
let compile (compiler: Compiler) (scope: Scope) (p: Pattern) : Context -> unit =
    let world = compiler.World
    let node = scope.Node.Value
    let matches = matcher compiler scope p
    let isExplicit = node.Explicit.Contains p.Record

    let dropped =
        node.Tracked
        |> List.tryFindIndex (fun record -> record = p.Record && node.Drops.Contains record)

    // Without arrival steps, whatever is addressed to the node may have arrived just before.
    let isReceived (ctx: Context) (s: Value) (k: int) : bool =
        contains (Pool.verifiers s) ctx.Me
        && (not isExplicit
            || contains ctx.State[ctx.Instance.Known[k]] (Pool.asHeld ctx.Me s))

    let isRetired (ctx: Context) (s: Value) : bool =
        (Value.Same(Pool.issuer s, ctx.Me) || Option.exists (isReceived ctx s) dropped)
        && matches ctx (Pool.asHeld ctx.Me s)

    fun ctx ->
        match world.RetiredAt.TryGetValue p.Record with
        | true, place ->
            let retired =
                ctx.State[world.PublishedAt[p.Record]].Items |> Array.filter (isRetired ctx)

            ctx.State[place] <- union ctx.State[place] (set (Array.map (entry ctx.Me) retired))
            endPromises ctx p.Record retired
        | _ -> ()

        for k in Option.toList dropped do
            let known = ctx.Instance.Known[k]
            ctx.State[known] <- ctx.State[known] |> filter (matches ctx >> not)
