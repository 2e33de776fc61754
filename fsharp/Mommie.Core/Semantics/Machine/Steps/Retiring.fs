/// RETIRE in the machine for a temporal property. The component `retired` of a record type is a set of pairs (principal, published
/// statement): an issuer's pair ends the promise to every verifier, and a verifier's pair says that it has received and dropped its copy.
/// The component `shelved` pairs a principal with a held statement that it has retired, but keeps for KNOWN and UNLESS.
module Mommie.Core.Semantics.Retiring

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate

/// The member of `retired` which says that the principal has retired the statement.
let entry (principal: Value) (statement: Value) : Value = tuple [| principal; statement |]

/// Whether the pair is in the record type's component `retired` or `shelved`, whichever `places` locates.
let isNoted
    (places: Dictionary<string, int>)
    (state: View)
    (record: string)
    (principal: Value)
    (statement: Value)
    : bool =
    match places.TryGetValue record with
    | true, place -> contains state[place] (entry principal statement)
    | _ -> false

/// Whether the principal has retired the published statement.
let hasRetired (world: World) (state: View) (record: string) (principal: Value) (statement: Value) : bool =
    isNoted world.RetiredAt state record principal statement

let private filter (keep: Value -> bool) (items: Value) : Value =
    sortedSet (Array.filter keep items.Items)

/// Publishes a statement anew if its issuer had retired it: it is sent again, also to those who have dropped it.
let republish (ctx: Context) (place: int) (statement: Value) : unit =
    if contains ctx.State[place] (entry ctx.Me statement) then
        ctx.State[place] <- ctx.State[place] |> filter (fun e -> not (Value.Same(e.Items[1], statement)))

/// Those of the principal's held statements that it has not shelved.
let unshelved (world: World) (state: View) (record: string) (principal: Value) (held: Value) : Value =
    match world.ShelvedAt.TryGetValue record with
    | true, place -> held |> filter (fun h -> not (contains state[place] (entry principal h)))
    | _ -> held

/// A statement arrives at a principal that may have shelved it.
let unshelve (world: World) (state: View) (record: string) (principal: Value) (held: Value) : unit =
    match world.ShelvedAt.TryGetValue record with
    | true, place -> state[place] <- minus state[place] (sortedSet [| entry principal held |])
    | _ -> ()

/// Removes the node's entries in `promises` for these statements.
let private endPromises (ctx: Context) (record: string) (statements: Value[]) : unit =
    let place = ctx.Instance.Promises

    if place >= 0 then
        let isEnded (promise: Value) : bool =
            statements
            |> Array.exists (fun s -> Value.Same(Pool.issuer s, ctx.Me) && Promise.isOf record s promise)

        ctx.State[place] <- ctx.State[place] |> filter (isEnded >> not)

/// Notes the statements published before this body that a RETIRE covers, and ends the promises of the node's own.
let private note (ctx: Context) (record: string) (isCovered: Value -> bool) : unit =
    match ctx.World.RetiredAt.TryGetValue record with
    | true, place ->
        let retired = ctx.Before[ctx.World.PublishedAt[record]] |> filter isCovered
        ctx.State[place] <- union ctx.State[place] (set (Array.map (entry ctx.Me) retired.Items))
        endPromises ctx record retired.Items

        Citations.forget ctx.World ctx.State (fun carrierType carrier ->
            carrierType = record
            && Value.Same(Pool.issuer carrier, ctx.Me)
            && contains retired carrier)
    | _ -> ()

/// Whether the running body is the first to publish this held statement. No RETIRE of that body covers it.
let private isNew (ctx: Context) (record: string) (held: Value) : bool =
    Value.Same(Pool.issuer held, ctx.Me)
    && ctx.Before[ctx.World.PublishedAt[record]].Items
       |> Array.forall (fun s -> not (Value.Same(Pool.asHeld ctx.Me s, held)))

/// Drops or shelves the held matches of a RETIRE, and ends the citations that may have brought them.
let private release (ctx: Context) (record: string) (known: int) (matches: Value -> bool) : unit =
    let node = ctx.Instance.Plan

    let gone =
        ctx.State[known] |> filter (fun h -> not (isNew ctx record h) && matches h)

    // The issuer of a cited lie may have made the receiver a verifier too.
    let hasArrived (cited: Value) : bool =
        contains gone cited
        || ctx.State.IsByzantine(Pool.issuer cited)
           && contains gone (Citations.asVerifier cited)

    Citations.spend
        ctx.World
        ctx.State
        record
        ctx.Me
        (if node.Explicit.Contains record then
             hasArrived
         else
             matches)

    if node.Drops.Contains record then
        ctx.State[known] <- minus ctx.State[known] gone
    else
        let place = ctx.World.ShelvedAt[record]
        ctx.State[place] <- union ctx.State[place] (set (Array.map (entry ctx.Me) gone.Items))

/// Compiles a RETIRE that changes the state (`RetirePlan.Effective`).
let compile (compiler: Compiler) (scope: Scope) (p: Pattern) : Context -> unit =
    let node = scope.Node.Value
    let isExplicit = node.Explicit.Contains p.Record

    let isStrict =
        isExplicit && compiler.World.Plan.Live.Value.Retire.Strict.ContainsKey p.Record

    let matches = Selector.compile compiler scope (not isStrict) p

    let released =
        node.Tracked
        |> List.tryFindIndex (fun record -> record = p.Record && node.Releases record)

    // Without arrival steps, whatever is addressed to the node may have arrived just before.
    let isReceived (ctx: Context) (s: Value) (k: int) : bool =
        node.Drops.Contains p.Record
        && contains (Pool.verifiers s) ctx.Me
        && (not isExplicit
            || contains ctx.State[ctx.Instance.Known[k]] (Pool.asHeld ctx.Me s))

    let isRetired (ctx: Context) (s: Value) : bool =
        (Value.Same(Pool.issuer s, ctx.Me) || Option.exists (isReceived ctx s) released)
        && matches ctx (Pool.asHeld ctx.Me s)

    fun ctx ->
        note ctx p.Record (isRetired ctx)

        for k in Option.toList released do
            release ctx p.Record ctx.Instance.Known[k] (matches ctx)
