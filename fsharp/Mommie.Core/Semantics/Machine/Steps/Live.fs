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

    let unguided (state: State) (visit: MoveVisit) : unit =
        let busy = world.Model.Timely.IsSome && duties.IsBusy state

        for index in 0 .. world.Instances.Length - 1 do
            let instance = world.Instances[index]

            for t in firings.PassingAlone(state, instance) do
                firings.Visit(busy, index, state, t, visit)

            if isRunning state instance then
                if awaitsInit state instance then
                    firings.VisitInit(index, state, visit)
                    arrivals.Visit(instance.Plan.EarlyArrivals, index, state, visit)
                else
                    for t in firings.Of instance do
                        firings.Visit(busy, index, state, t, visit)

                    promiseEnds.Visit(index, state, visit)
                    arrivals.Visit(instance.Plan.Explicit, index, state, visit)
                    fairCalls.Visit(index, state, visit)
                    faults.VisitRestarts(index, state, visit)
                    faults.VisitLosses(index, state, visit)

                faults.VisitCrash(index, state, visit)

    member _.World = world

    /// See `Context.Watch`.
    member _.Watch() : unit = ctx.Watch()

    /// The statements of the node's k-th tracked type that it holds or is promised.
    member _.Sure(instance: Instance, state: State, k: int) : Value = holdings.Sure(instance, state, k)

    /// Whether `Details` are wanted.
    member _.Tracing
        with get () = ctx.Tracing
        and set (v: bool) = ctx.Tracing <- v

    /// What a trace says about the step being visited.
    member _.Details = firing.Details

    /// Visits every successor of the state, duplicates included.
    member _.Successors(state: State, visit: MoveVisit) : unit =
        let guided (move: Move) (next: State) (failure: Failure option) : unit =
            if guide.Advances(move.Id, Plain state, (if failure.IsSome then null else Plain next)) then
                visit.Invoke(move, next, failure)

        unguided state (if isInOpening world state then MoveVisit guided else visit)

    /// What is owed in the state: each a fair run does, unless it comes to a state in which it is not owed. Raises `NoValue` where a condition has none.
    member _.Owed(state: State, visit: Duty -> unit) = duties.Visit(state, visit)
