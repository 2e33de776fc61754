/// The components `cited`, `attached` and `spent` of a temporal property's machine (docs/internals/semantics.md, CITING). Each is a set of
/// citations: (receiver, published statement that carries it, cited statement as the receiver would hold it).
module Mommie.Core.Semantics.Citations

open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View

/// A citation.
let make (receiver: Value) (carrier: Value) (held: Value) : Value = tuple [| receiver; carrier; held |]

/// The principal that the citation is sent to.
let receiver (citation: Value) : Value = citation.Items[0]

/// The published statement that cites.
let carrier (citation: Value) : Value = citation.Items[1]

/// The cited statement, as its receiver would hold it.
let statement (citation: Value) : Value = citation.Items[2]

/// The statements of a record type that citations promise to the principal, as it would hold them.
let promisedTo (world: World) (state: View) (record: string) (principal: Value) : Value =
    set
        [
            for places in world.CitedAt do
                if places.Record = record then
                    for citation in state[places.Cited].Items do
                        if Value.Same(receiver citation, principal) then
                            statement citation
        ]

/// A held statement in the form that it has at a verifier.
let asVerifier (held: Value) : Value =
    Pool.held (Pool.issuer held) true (Pool.auditors held) (Pool.record held)

/// Removes the citations whose carrier satisfies the condition from one component.
let remove (state: View) (isEnded: Value -> bool) (place: int) : unit =
    state[place] <- sortedSet (state[place].Items |> Array.filter (carrier >> isEnded >> not))

/// Forgets the citations of the carriers that their issuer has retired, or whose issuer has crashed. `isEnded` is also given the
/// carrier's record type.
let forget (world: World) (state: View) (isEnded: string -> Value -> bool) : unit =
    for places in world.CitedAt do
        places.All |> List.iter (remove state (isEnded places.Carrier))

/// A RETIRE ends the citations to this principal that may have arrived, for as long as their carrier is not retired.
let spend (world: World) (state: View) (record: string) (principal: Value) (isRetired: Value -> bool) : unit =
    for places in world.CitedAt |> List.filter (fun places -> places.Record = record) do
        let lostOf (place: int) : Value =
            state[place].Items
            |> Array.filter (fun c -> Value.Same(receiver c, principal) && isRetired (statement c))
            |> sortedSet

        match places.History with
        | Some(attached, spent) ->
            let lost = lostOf attached
            state[spent] <- union state[spent] lost
            state[places.Cited] <- minus state[places.Cited] lost
        | None -> state[places.Cited] <- minus state[places.Cited] (lostOf places.Cited)
