/// The firings of transitions in the machine for a temporal property, timeouts included.
module internal Mommie.Core.Semantics.LiveFirings

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Trigger
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Holdings

/// Whether the transition waits for one of these DURATIONs.
let isDelay (names: string list) (t: Trigger) : bool =
    match t.Plan.Transition.Delay with
    | Some d -> List.contains d.Duration names
    | None -> false

/// Fires transitions, for one thread.
[<Sealed>]
type Firings(started: Started, firing: Firing, holdings: Holdings) =
    let world: World = started.World
    let ctx: Context = firing.Context
    let plan: Plan = world.Plan
    let live: Liveness = plan.Live.Value
    let triggers: Map<string, Trigger[]> = firing.Triggers Reading.Live

    /// By role and transition: the record types of which a firing remembers what it uses.
    let remembered: Map<string, Set<string>[]> =
        Map
            [
                for n in plan.Nodes ->
                    n.Node.Role,
                    [|
                        for t in n.Transitions ->
                            Set(n.Tracked |> List.filter (CoarsePlan.remembers plan n.Node t.Transition))
                    |]
            ]

    /// Whether what is promised and has not arrived would have prevented the firing.
    let isPrevented (instance: Instance) (state: View) (t: Trigger) : bool =
        let held = ctx.Held

        ctx.Held <-
            held
            |> Array.mapi (fun k h ->
                if isExplicit instance k then
                    union h (holdings.Sure(instance, state, k))
                else
                    h)

        let prevented = not (firing.IsEnabled t)
        ctx.Held <- held
        prevented

    /// By role: the transitions that let deadlines pass.
    let passings: Map<string, Trigger[]> =
        triggers |> Map.map (fun _ -> Array.filter _.Plan.Transition.Passes.IsSome)

    /// The passing transitions of the deadlines that the firing being visited has set, if it can recur forever. It counts as taking them.
    /// They stay enabled when a running deadline is set again, so fairness would otherwise end a lease that is always renewed in time.
    let postponed (index: int) (t: Transition) : Duty list =
        if ctx.AssignedDeadlines.Count > 0 && recurs t && t.Passes.IsNone then
            [
                for passing in passings[world.Instances[index].Plan.Node.Role] do
                    if ctx.AssignedDeadlines.Contains passing.Plan.Transition.Passes.Value then
                        duty Trace.StepKind.Transition index passing.Index (tuple [||])
            ]
        else
            []

    /// By role and transition: the others that could take the same message. A firing counts for them too. An equal message may be the
    /// next head, so fairness would otherwise force a choice among them that a node need never make.
    let rivals: Map<string, int list[]> =
        Map
            [
                for n in plan.Nodes ->
                    n.Node.Role,
                    [|
                        for t in n.Node.Transitions ->
                            Mommie.Core.Model.Links.rivals world.Program n.Node t
                            |> List.map (fun rival -> n.Node.Transitions |> List.findIndex (_.Name >> (=) rival.Name))
                    |]
            ]

    /// Visits the firings of a transition. `onTime`: only those that no promised statement would have prevented.
    let transition
        (onTime: bool)
        (index: int)
        (instance: Instance)
        (state: View)
        (t: Trigger)
        (visit: LiveVisit)
        : unit =
        let timely = isDelay live.Property.Timely t

        let move (does: Duty voption) (untimely: bool) : Move =
            {
                Id =
                    {
                        Kind = Trace.StepKind.Transition
                        Instance = index
                        Transition = t.Index
                    }
                Does = does
                Untimely = untimely
            }

        let fire (takeCall: View -> unit) : unit =
            firing.Matches(
                instance,
                state,
                t,
                holdings.AfterUse remembered[instance.Plan.Node.Role].[t.Index].Contains instance state,
                fun remember ->
                    let does = duty Trace.StepKind.Transition index t.Index (firing.InstanceOf t)

                    let move =
                        move
                            (if firing.IsDuplicate then ValueNone else ValueSome does)
                            (timely && isPrevented instance state t)

                    let prepare (next: View) : unit =
                        takeCall next
                        remember next

                    let forRivals =
                        if move.Does.IsSome then
                            [
                                for rival in rivals[instance.Plan.Node.Role][t.Index] ->
                                    { does with Transition = rival }
                            ]
                        else
                            []

                    let tell (next: View) (failure: Failure option) : unit =
                        if failure.IsNone then
                            for other in postponed index t.Plan.Transition @ forRivals do
                                visit.Invoke({ move with Does = ValueSome other }, next.Copy(), None)

                        visit.Invoke(move, next, failure)

                    if not (onTime && isPrevented instance state t) then
                        firing.Run(instance, state, prepare, t.Body, isExplicit instance, tell)

                    false
            )

        try
            if firing.Begin(instance, state, t) then
                firing.Called(index, instance, state, t, fire)
        with NoValue(span, message, kind) ->
            visit.Invoke(move ValueNone false, null, Some(noSuccessor kind span message))

    /// Fires a TIMELY transition: on time unless the system is busy, and early while the MODEL allows that.
    let expire (busy: bool) (index: int) (state: View) (t: Trigger) (visit: LiveVisit) : unit =
        let instance = world.Instances[index]

        let counted (move: Move) (next: View) (failure: Failure option) : unit =
            if failure.IsNone then
                next[world.EarlyAt] <- ofInt (state[world.EarlyAt].Number + 1L)

            visit.Invoke(move, next, failure)

        if not busy then
            transition true index instance state t visit

        if
            world.EarlyAt >= 0
            && state[world.EarlyAt].Number < plan.Model.Timely.Value.Except
        then
            transition false index instance state t (LiveVisit counted)

    /// The transitions of the node.
    member _.Of(instance: Instance) : Trigger[] = triggers[instance.Plan.Node.Role]

    /// The passing transitions of an honest node that takes no others: it has crashed, or has yet to run its INIT.
    member _.PassingAlone(state: View, instance: Instance) : Trigger[] =
        if
            state.IsByzantine instance.Principal
            || isRunning state instance && not (awaitsInit state instance)
        then
            [||]
        else
            passings[instance.Plan.Node.Role]

    /// The instances of a recurring transition that can fire without changing the state. They are not owed: a fair run could never get rid of them.
    member _.Idle(index: int, instance: Instance, state: View, t: Trigger) : Duty list =
        let found = List<Duty>()

        let note (move: Move) (next: View) (failure: Failure option) : unit =
            if failure.IsNone && next.Same state then
                ValueOption.iter found.Add move.Does

        if Mommie.Core.Model.Links.mayIdle world.Program t.Plan.Transition then
            transition false index instance state t (LiveVisit note)

        List.ofSeq found

    /// Visits the firings of a transition. `busy`: whether a TIMELY timeout would be early.
    member _.Visit(busy: bool, index: int, state: View, t: Trigger, visit: LiveVisit) : unit =
        if Timeouts.isTimely plan t.Plan.Transition then
            expire busy index state t visit
        else
            transition false index world.Instances[index] state t visit

    /// Visits the ways in which the node's INIT can run.
    member _.VisitInit(index: int, state: View, visit: LiveVisit) : unit =
        let instance = world.Instances[index]
        firing.EnterHolding(instance, state)

        let move =
            ordinary (plainly Trace.StepKind.Init index) (ValueSome(duty Trace.StepKind.Init index -1 nil))

        firing.Initialise(instance, state, isExplicit instance, fun next failure -> visit.Invoke(move, next, failure))
