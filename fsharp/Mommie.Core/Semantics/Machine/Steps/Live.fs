/// The machine in which temporal properties are checked: the steps of docs/internals/semantics.md, Liveness, what each step takes of what is
/// fair, and what is owed in a state.
///
/// A statement is *sure* of a node when the node holds it, or when it is promised to the node and so arrives in every fair run. Of a record
/// type that a node looks at in WHEN, ANDWHEN and UNTIL alone, a firing reads what is available, and what it used without its being sure for good is
/// held from then on; whether the firing is owed reads what is sure. Statements of other types arrive by steps of their own.
///
/// Each kind of step has a module under `Liveness`. This one says which of them a node may take, and in which order they are visited.
module Mommie.Core.Semantics.Live

open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves

/// Some of a node's steps. They depend only on what they read through the view and, if `IsTimely`, on whether some node is busy.
[<NoEquality; NoComparison>]
type Part =
    {
        IsTimely: bool
        Visit: bool -> View -> LiveVisit -> unit
    }

/// The machine of a MODEL for the temporal property of its plan, for one thread.
[<Sealed>]
type LiveMachine(started: Started) =
    let world = started.World
    let firing = Firing started
    let ctx = firing.Context
    let holdings = Holdings.Holdings(world, ctx)
    let firings = LiveFirings.Firings(started, firing, holdings)
    let arrivals = Arrivals.Arrivals(started, firing, holdings)
    let guide = Guiding.Guide(started, firing)
    let faults = LiveFaults.Faults(started, firing, holdings)
    let promiseEnds = PromiseEnds.PromiseEnds(started, firing, holdings)
    let fairCalls = FairCalls.FairCalls(world, firing)
    let duties = Duties.Duties(world, firing, holdings, firings, fairCalls)

    let isOpening (state: View) : bool =
        world.StageAt >= 0 && state[world.StageAt].Number > 0L

    let guided (state: View) (visit: LiveVisit) : LiveVisit =
        let admit (move: Move) (next: View) (failure: Failure option) : unit =
            if guide.Advances(move.Id, state, next) then
                visit.Invoke(move, next, failure)

        if isOpening state then LiveVisit admit else visit

    let partsOf (index: int) (instance: Instance) : Part[] =
        let isReady (state: View) : bool =
            isRunning state instance && not (awaitsInit state instance)

        let isStarting (state: View) : bool =
            isRunning state instance && awaitsInit state instance

        let part (applies: View -> bool) (steps: int * View * LiveVisit -> unit) : Part =
            {
                IsTimely = false
                Visit =
                    fun _ state visit ->
                        if applies state then
                            steps (index, state, guided state visit)
            }

        let arriving (records: Set<string>) (_: int, state: View, visit: LiveVisit) : unit =
            arrivals.Visit(records, index, state, visit)

        let transition (t: Trigger.Trigger) : Part =
            let passesAlone (state: View) : bool =
                firings.PassingAlone(state, instance)
                |> Array.exists (fun passing -> passing.Index = t.Index)

            {
                IsTimely = Timeouts.isTimely world.Plan t.Plan.Transition
                Visit =
                    fun busy state visit ->
                        if isReady state || passesAlone state then
                            firings.Visit(busy, index, state, t, guided state visit)
            }

        [|
            yield! Array.map transition (firings.Of instance)
            part isStarting firings.VisitInit
            part isStarting (arriving instance.Plan.EarlyArrivals)
            part isReady promiseEnds.Visit
            part isReady (arriving instance.Plan.Explicit)
            part isReady fairCalls.Visit
            part isReady faults.VisitRestarts
            part isReady faults.VisitLosses
            part (fun state -> isRunning state instance) faults.VisitCrash
        |]

    let parts: Part[][] = Array.mapi partsOf world.Instances

    member _.World = world

    /// See `Context.Watch`.
    member _.Watch() : unit = ctx.Watch()

    /// The statements of the node's k-th tracked type that it holds or is promised.
    member _.Sure(instance: Instance, state: State, k: int) : Value = holdings.Sure(instance, Plain state, k)

    /// Whether `Details` are wanted.
    member _.Tracing
        with get () = ctx.Tracing
        and set (v: bool) = ctx.Tracing <- v

    /// What a trace says about the step being visited.
    member _.Details = firing.Details

    /// By node, in the order of `Successors`.
    member _.Parts: Part[][] = parts

    /// Whether the node makes a TIMELY timeout early.
    member _.IsBusy(index: int, state: View) : bool = duties.IsBusy(index, state)

    /// Visits every successor of the state, duplicates included.
    member _.Successors(state: State, visit: MoveVisit) : unit =
        let view = Plain state

        let plain =
            LiveVisit(fun move next failure -> visit.Invoke(move, stateOf next, failure))

        let busy =
            world.Model.Timely.IsSome
            && Seq.exists (fun index -> duties.IsBusy(index, view)) (seq { 0 .. parts.Length - 1 })

        for own in parts do
            for part in own do
                part.Visit busy view plain

    /// What is owed within the scenario of a START. No step does it, so no fair run stops there.
    member _.OwedByStart(state: View) : Duty option =
        if isOpening state then
            Some(duty Trace.StepKind.Drop 0 -1 nil)
        else
            None

    /// Visits the node's share of `Owed`.
    member _.OwedBy(index: int, state: View, visit: Duty -> unit) : unit = duties.Visit(index, state, visit)

    /// What is owed in the state: each a fair run does, unless it comes to a state in which it is not owed. Raises `NoValue` where a condition has none.
    member this.Owed(state: State, visit: Duty -> unit) =
        let view = Plain state
        Option.iter visit (this.OwedByStart view)

        for index in 0 .. parts.Length - 1 do
            duties.Visit(index, view, visit)
