/// The steps in which a statement arrives at a node, in the machine for a temporal property.
module internal Mommie.Core.Semantics.Arrivals

open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Holdings

/// Takes arrival steps, for one thread.
[<Sealed>]
type Arrivals(started: Started, firing: Firing, holdings: Holdings) =
    let world: World = started.World
    let ctx: Context = firing.Context
    let live: Liveness = world.Plan.Live.Value
    let forms = lieForms started

    /// Statements of these explicit types that arrive.
    member _.Visit(records: Set<string>, index: int, state: View, visit: LiveVisit) : unit =
        let instance = world.Instances[index]

        for k in 0 .. instance.Known.Length - 1 do
            if records.Contains(recordAt instance k) then
                firing.EnterHolding(instance, state)
                let record = recordAt instance k
                let n = instance.Principal
                let arriving = List<Value>()

                match world.PublishedAt.TryGetValue record with
                | true, place ->
                    for s in state.Visible(place, n, everything).Items do
                        arriving.Add(Pool.asHeld n s)
                | _ -> ()

                for mine, auditors in forms[instance.Plan.Node.Role][k] do
                    for mine, a in Pool.heldLies n mine (auditors ctx) do
                        for l in state[Place.byz].Items do
                            for x in ctx.Liar.Lies(ctx.State, record) do
                                arriving.Add(Pool.held l mine a x)

                for cited in (Citations.promisedTo world state record n).Items do
                    arriving.Add cited

                    // Its issuer may have made the node a verifier too, so that a RETIRE matches it.
                    if live.Retire.Strict.ContainsKey record && state.IsByzantine(Pool.issuer cited) then
                        arriving.Add(Citations.asVerifier cited)

                for h in (minus (set arriving) (holdings.Usable(instance, state, k))).Items do
                    let next = state.Copy()
                    next[instance.Known[k]] <- add state[instance.Known[k]] h
                    Retiring.unshelve world next record n h
                    firing.Clear()
                    ctx.Used.Add(usedOf record (state.IsByzantine(Pool.issuer h)) h)

                    visit.Invoke(
                        ordinary
                            (plainly Trace.StepKind.Deliver index)
                            (ValueSome(duty Trace.StepKind.Deliver index k h)),
                        next,
                        None
                    )

        firing.Clear()
