/// Runs through the scenario of a START, from whose ends random walks set out. A walk would seldom find its own way through.
module internal Mommie.Checking.Liveness.Prefixes

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Checking

let private mostRuns: int = 32
let private mostStates: int = 20_000

/// A depth-first search that prefers the steps of the scenario to arrivals.
let private through (started: Started) (placement: Value * Value) : State list list =
    let world = started.World
    let machine = LiveMachine started
    let within = StateConditions.bound started (context started)
    let seen = HashSet<uint64>()
    let waiting = Stack<State list>()
    let found = List<State list>()

    let push (before: State list) (state: State) : unit =
        if
            seen.Count < mostStates
            && seen.Add(fingerprint state)
            && (within (View.Plain state)).IsTrue
        then
            waiting.Push(state :: before)

    initial started [ placement ] (push [])

    while waiting.Count > 0 && found.Count < mostRuns do
        let run = waiting.Pop()

        if isInOpening world run.Head then
            let next = List<State>()

            machine.Successors(
                run.Head,
                MoveVisit(fun _ state failure ->
                    if failure.IsNone then
                        next.Add state)
            )

            next
            |> Seq.sortBy (fun state -> not (Value.Same(state[world.StageAt], run.Head[world.StageAt])))
            |> Seq.iter (push run)
        else
            found.Add(List.rev run)

    List.ofSeq found

/// Some runs of a temporal property's machine that end with the scenario, with no more arrivals than they need.
let find (exact: Started) (placement: Value * Value) : State list list =
    match start (CoarsePlan.make exact.World.Plan) with
    | Ok coarse ->
        coarse.World.Interrupt <- exact.World.Interrupt

        through coarse placement
        |> List.choose (Concretization.follow coarse.World exact Concretization.Late)
    | Error _ -> []
