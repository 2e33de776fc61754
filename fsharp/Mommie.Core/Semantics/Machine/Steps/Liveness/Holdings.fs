/// What a node holds, and what is promised to it, in the machine for a temporal property.
module internal Mommie.Core.Semantics.Holdings

open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Firing

/// The node's k-th tracked record type.
let recordAt (instance: Instance) (k: int) : string = instance.Plan.Tracked[k]

/// Whether statements of that type arrive by steps of their own.
let isExplicit (instance: Instance) (k: int) : bool =
    instance.Plan.Explicit.Contains(recordAt instance k)

/// Reads states. `ctx` has the statements that the current step has used.
[<Sealed>]
type Holdings(world: World, ctx: Context) =
    let live: Liveness = world.Plan.Live.Value
    let retirable: Set<string> = live.Retire.Retirable
    let hasLosses: bool = (Losing.counter world).IsPresent

    /// Whether the issuer of a published statement that it has not retired still sees to it that it arrives.
    let promised (state: View) (record: string) (s: Value) : bool =
        not (contains state[Place.crashed] (Pool.issuer s))
        && (not (live.Until.Contains record)
            || world.Instances
               |> Array.exists (fun i ->
                   i.Promises >= 0
                   && Value.Same(i.Principal, Pool.issuer s)
                   && state[i.Promises].Items |> Array.exists (Promise.isOf record s)))

    /// The statements of a type that their issuers promise to a principal, as it would hold them.
    let addressed (state: View) (record: string) (n: Value) : Value =
        match world.PublishedAt.TryGetValue record with
        | true, place when not (live.Retire.Unpromised.Contains record) ->
            state.Visible(place, n, everything).Items
            |> Array.filter (fun s ->
                contains (Pool.verifiers s) n
                && not (Losing.hasLost world state record n s)
                && not (Retiring.hasRetired world state record n s)
                && not (Retiring.hasRetired world state record (Pool.issuer s) s)
                && (Value.Same(Pool.issuer s, n) || promised state record s))
            |> Array.map (Pool.asHeld n)
            |> set
        | _ -> emptySet

    /// Whether a statement used is sure for good: then nobody needs to remember that it was used.
    let forGood (instance: Instance) (state: View) (u: Used) : bool =
        not u.Lie
        && u.Mine
        && not (retirable.Contains u.Record)
        && (Value.Same(u.Issuer, instance.Principal)
            || not hasLosses
               && not (live.Until.Contains u.Record)
               && not (live.Cite.Remembered.Contains(instance.Plan.Node.Role, u.Record))
               && not (contains state[Place.mayCrash] u.Issuer))

    member _.IsPromised(state: View, record: string, s: Value) : bool = promised state record s

    /// What the node holds of a tracked type, less what it has shelved.
    member _.Usable(instance: Instance, state: View, k: int) : Value =
        Retiring.unshelved world state (recordAt instance k) instance.Principal state[instance.Known[k]]

    /// What is sure of the node, of a tracked type. Only a citation brings back a shelved statement.
    member _.Sure(instance: Instance, state: View, k: int) : Value =
        let n = instance.Principal
        let record = recordAt instance k

        union state[instance.Known[k]] (addressed state record n)
        |> Retiring.unshelved world state record n
        |> union (Citations.promisedTo world state record n)

    /// What the node holds after using statements; of the types that it does not remember, no more than before.
    member _.AfterUse (remembers: string -> bool) (instance: Instance) (state: View) (held: Value[]) : Value[] =
        let held = Array.copy held

        for u in ctx.Used do
            match List.tryFindIndex ((=) u.Record) instance.Plan.Tracked with
            | Some k when
                remembers u.Record
                && not (isExplicit instance k)
                && not (forGood instance state u)
                ->
                held[k] <- add held[k] (heldAs u)
            | _ -> ()

        held
