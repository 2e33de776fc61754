/// What a fair run owes in a state, and whether the system is busy.
module internal Mommie.Core.Semantics.Duties

open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Trigger
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Holdings

/// Finds duties, for one thread.
[<Sealed>]
type Duties
    (world: World, firing: Firing, holdings: Holdings, firings: LiveFirings.Firings, fairCalls: FairCalls.FairCalls) =
    let ctx: Context = firing.Context
    let plan: Plan = world.Plan
    let live: Liveness = plan.Live.Value
    let owed: Map<string, Trigger[]> = firing.Triggers Reading.Held

    /// Visits the instances of a transition that are due if the node holds `held`.
    let dueInstances (index: int) (state: View) (held: Value[]) (t: Trigger) (visit: Duty -> unit) : unit =
        let instance = world.Instances[index]

        let fair =
            (t.Plan.Transition.Delay.IsNone
             || t.Plan.Transition.Passes.IsSome
             || LiveFirings.isDelay live.Property.Fair t)
            && not (live.Retire.NeverDue.Contains(instance.Plan.Node.Role, t.Plan.Transition.Name))
            && (t.Input < 0
                || instance.Queues[t.Input] >= 0
                   && state[instance.Queues[t.Input]].Items.Length > 0)

        if fair then
            let idle = firings.Idle(index, instance, state, t)
            let opens = firing.Begin(instance, state, t)
            ctx.Held <- held

            if t.Input >= 0 then
                let call = state[instance.Queues[t.Input]].Items[0]
                Array.iteri (fun i slot -> ctx.Frame[slot] <- call.Items[i]) t.Arguments

            let note (_: View -> unit) : bool =
                let due = duty Trace.StepKind.Transition index t.Index (firing.InstanceOf t)

                if not (List.contains due idle) then
                    visit due

                false

            if opens then
                ctx.AsksDue <- true

                try
                    firing.Matches(instance, state, t, id, note)
                finally
                    ctx.AsksDue <- false

    /// Visits what is due at a node that has started.
    let duties (index: int) (state: View) (visit: Duty -> unit) : unit =
        let instance = world.Instances[index]

        let sures =
            Array.init instance.Known.Length (fun k -> holdings.Sure(instance, state, k))

        let held =
            sures
            |> Array.mapi (fun k sure ->
                if isExplicit instance k then
                    state[instance.Known[k]]
                else
                    sure)

        for t in owed[instance.Plan.Node.Role] do
            dueInstances index state held t visit

        for k in 0 .. instance.Known.Length - 1 do
            if isExplicit instance k then
                for h in (minus sures[k] (holdings.Usable(instance, state, k))).Items do
                    visit (duty Trace.StepKind.Deliver index k h)

        for i in fairCalls.Callable(index, instance, state) do
            visit (duty Trace.StepKind.Call index i nil)

    /// Whether a node would have work to do once its promised statements have arrived.
    let hasWork (state: View) (index: int) : bool =
        let instance = world.Instances[index]

        let held =
            instance.Known
            |> Array.mapi (fun k place -> union state[place] (holdings.Sure(instance, state, k)))

        let isDue (t: Trigger) : bool =
            let found = List<Duty>()
            dueInstances index state held t found.Add
            found.Count > 0

        awaitsInit state instance
        || owed[instance.Plan.Node.Role]
           |> Array.exists (fun t -> Timeouts.isWork plan t.Plan.Transition && isDue t)

    /// Whether the node makes a TIMELY timeout early.
    member _.IsBusy(index: int, state: View) : bool =
        isRunning state world.Instances[index] && hasWork state index

    /// Visits what the node owes in the state.
    member _.Visit(index: int, state: View, visit: Duty -> unit) : unit =
        let instance = world.Instances[index]

        for t in firings.PassingAlone(state, instance) do
            dueInstances index state (instance.Known |> Array.map (fun place -> state[place])) t visit

        if isRunning state instance then
            if awaitsInit state instance then
                visit (duty Trace.StepKind.Init index -1 nil)
            else
                duties index state visit
