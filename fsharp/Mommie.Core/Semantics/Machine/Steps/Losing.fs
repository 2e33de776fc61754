/// LOSSES in the machine for a temporal property (docs/internals/semantics.md, Losses). The component `lost` of a record type is a set of
/// pairs (verifier, published statement): the issuer no longer promises the statement to that verifier.
module Mommie.Core.Semantics.Losing

open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View

let private verifier (pair: Value) : Value = pair.Items[0]
let private statement (pair: Value) : Value = pair.Items[1]

let private remove (isRemoved: Value -> bool) (items: Value) : Value =
    sortedSet (Array.filter (isRemoved >> not) items.Items)

/// Whether the principal has lost the published statement since it was last published.
let hasLost (world: World) (state: View) (record: string) (principal: Value) (published: Value) : bool =
    Retiring.isNoted world.LostAt state record principal published

/// The statements of a type that the principal has lost, as it would hold them.
let lostBy (world: World) (state: View) (record: string) (principal: Value) : Value =
    match world.LostAt.TryGetValue record with
    | true, place ->
        state[place].Items
        |> Array.filter (fun pair -> Value.Same(verifier pair, principal))
        |> Array.map (statement >> Pool.asHeld principal)
        |> set
    | _ -> emptySet

/// The counter of losses.
let counter (world: World) : Counter =
    world.Counters.Of Mommie.Core.Syntax.Tree.RunBudget.Losses

/// Whether the MODEL allows another loss.
let mayLose (world: World) (state: View) : bool =
    let losses = counter world
    losses.IsPresent && state[losses.At].Number < losses.Most

/// The state after the principal has lost a statement, given as it would hold it.
///
/// Citations are removed and not masked by `lost`. Otherwise a PUBLISH by the issuer would bring back a lost citation, which would
/// then outlive the issuer's crash although nobody has sent it again.
let lose (world: World) (state: View) (record: string) (principal: Value) (held: Value) : View =
    let next = state.Copy()
    let losses = (counter world).At
    next[losses] <- ofInt (state[losses].Number + 1L)

    match world.LostAt.TryGetValue record with
    | true, place when Pool.isMine held ->
        for s in state[world.PublishedAt[record]].Items do
            if Value.Same(Pool.asHeld principal s, held) then
                next[place] <- add next[place] (Retiring.entry principal s)
    | _ -> ()

    let isLost (citation: Value) : bool =
        Value.Same(Citations.receiver citation, principal)
        && Value.Same(Citations.statement citation, held)

    for places in world.CitedAt do
        if places.Record = record then
            next[places.Cited] <- remove isLost state[places.Cited]

    next

/// A PUBLISH promises its statement again to all who have lost it. `place` is that of its type's `lost`.
let renew (state: View) (place: int) (published: Value) : unit =
    state[place] <- state[place] |> remove (fun pair -> Value.Same(statement pair, published))
