/// The steps in which a promise ends because its UNTIL holds, in the machine for a temporal property.
module internal Mommie.Core.Semantics.PromiseEnds

open Mommie.Core.Model
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Holdings

/// Takes these steps, for one thread.
[<Sealed>]
type PromiseEnds(started: Started, firing: Firing, holdings: Holdings) =
    let world: World = started.World
    let ctx: Context = firing.Context
    let plan: Plan = world.Plan

    /// By role and PUBLISH with UNTIL: the scope, the slots of what it keeps, the variables it keeps, the pattern, and whether
    /// the node remembers what that uses.
    let untils =
        plan.Nodes
        |> List.map (fun n ->
            n.Node.Role,
            Promise.sites n.Node
            |> Array.map (fun p ->
                p.Until
                |> Option.map (fun until ->
                    let names, variables = Promise.reads n.Node until
                    let scope = Scope(Some n)
                    let slots = names |> List.map scope.Slot |> Array.ofList

                    let way (record: string) : Source * Use =
                        if n.Explicit.Contains record then
                            Source.Held, Use.None
                        elif CoarsePlan.remembersUntil plan until then
                            Source.Available, Use.Keep
                        else
                            Source.Available, Use.None

                    let matcher = Matching.compile started.Compiler scope way 0 [] everyLie until

                    let remembers =
                        Views.typesOf until |> List.exists (fun record -> snd (way record) = Use.Keep)

                    scope, slots, Array.ofList variables, matcher, remembers)))
        |> Map.ofList

    /// Promises whose UNTIL holds in what is available to their publisher, which holds from then on what it used for that.
    member _.Visit(index: int, state: View, visit: LiveVisit) : unit =
        let instance = world.Instances[index]

        if instance.Promises >= 0 then
            for p in state[instance.Promises].Items do
                match untils[instance.Plan.Node.Role][Promise.site p] with
                | None -> ()
                | Some(scope, slots, variables, matcher, remembers) ->
                    firing.EnterHolding(instance, state)
                    let values = Promise.kept p
                    let seen = state.Copy()

                    variables
                    |> Array.iteri (fun i v -> seen[instance.Base + v] <- values[slots.Length + i])

                    ctx.State <- seen
                    ctx.Frame <- Array.zeroCreate (max 1 scope.Size)
                    slots |> Array.iteri (fun i slot -> ctx.Frame[slot] <- values[i])

                    matcher ctx (fun () ->
                        let next = state.Copy()
                        let held = holdings.AfterUse (fun _ -> remembers) instance state ctx.Held
                        instance.Known |> Array.iteri (fun k place -> next[place] <- held[k])
                        next[instance.Promises] <- minus state[instance.Promises] (sortedSet [| p |])

                        for places in world.CitedAt do
                            Citations.remove
                                next
                                (fun carrier -> not (holdings.IsPromised(next, places.Carrier, carrier)))
                                places.Cited

                        visit.Invoke(ordinary (plainly Trace.StepKind.Deliver index) ValueNone, next, None)

                        false)
                    |> ignore

            firing.Clear()
