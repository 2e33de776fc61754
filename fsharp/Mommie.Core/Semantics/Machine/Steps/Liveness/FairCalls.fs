/// The calls of FAIR inputs, which are steps of their own in the machine for a temporal property.
module internal Mommie.Core.Semantics.FairCalls

open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves

/// Makes these calls, for one thread.
[<Sealed>]
type FairCalls(world: World, firing: Firing) =
    let plan: Plan = world.Plan
    let live: Liveness = plan.Live.Value

    /// The calls of FAIR inputs, by role and input.
    let fairCalls: Map<string * string, Value[][]> =
        plan.Nodes
        |> List.collect (fun n ->
            n.Inputs
            |> List.filter (fun name -> List.contains name live.Property.Fair)
            |> List.map (fun name -> (n.Node.Role, name), calls world n name))
        |> Map.ofList

    /// FAIR inputs of which a call can come: their places.
    member _.Callable(index: int, instance: Instance, state: View) : int list =
        [
            for i, name in List.indexed instance.Plan.Inputs do
                if
                    instance.Queues[i] >= 0
                    && state[instance.Queues[i]].Items.Length = 0
                    && state[instance.Calls[i]].Number < firing.Limit(index, i)
                    && fairCalls[instance.Plan.Node.Role, name].Length > 0
                then
                    i
        ]

    member this.Visit(index: int, state: View, visit: LiveVisit) : unit =
        let instance = world.Instances[index]
        firing.Clear()

        for i in this.Callable(index, instance, state) do
            for a in fairCalls[instance.Plan.Node.Role, instance.Plan.Inputs[i]] do
                let next = state.Copy()
                next[instance.Calls[i]] <- ofInt (state[instance.Calls[i]].Number + 1L)
                next[instance.Queues[i]] <- ofSeq [| tuple a |]

                visit.Invoke(
                    {
                        Id =
                            {
                                Kind = Trace.StepKind.Call
                                Instance = index
                                Transition = i
                            }
                        Does = ValueSome(duty Trace.StepKind.Call index i nil)
                        Untimely = false
                    },
                    next,
                    None
                )
