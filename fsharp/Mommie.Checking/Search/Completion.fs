/// Tells the states within the script of a START from which a run can complete it, from the dead ends.
///
/// A script omits the values that its steps bind, so a search also visits runs that fit only its beginning. Their violations are real,
/// but they match no SCENARIO: a dead end must neither reach a REACHABLE nor exercise an invariant.
module internal Mommie.Checking.Search.Completion

open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Checking

/// For one thread. Raises `TooLarge` and `Interrupted`.
[<Sealed>]
type Completion(started: Started) =
    let world: World = started.World
    let machine = Machine started
    let bound = StateConditions.bound started (context started)
    let known = Dictionary<uint64, bool>()

    /// Those that advance the script come first. With *deliver* or *lies* off there are others.
    let successors (state: State) : State seq =
        let found = List<State>()

        machine.Successors(
            state,
            Visit(fun _ next failure ->
                if failure.IsNone then
                    found.Add next)
        )

        found
        |> Seq.sortBy (fun next -> Value.Same(next[world.StageAt], state[world.StageAt]))

    // Within a script each step advances the stage or adds a statement or call, so there are no cycles.
    let rec completes (state: State) : bool =
        goOn world
        let key = fingerprint state

        if not (known.ContainsKey key) then
            known[key] <-
                (bound (Plain state)).IsTrue
                && (not (isInOpening world state) || Seq.exists completes (successors state))

        known[key]

    /// Whether the state is within the script, and no run from it completes that within BOUND.
    member _.IsDeadEnd(view: View) : bool =
        view[world.StageAt].Number > 0L
        && not (completes (Array.init world.Size (fun place -> view[place])))

    /// The states within the script that are no dead ends.
    member _.Prefix(placements: (Value * Value) list) : State seq =
        let waiting = Stack<State>()
        let seen = HashSet<uint64>()
        initial started placements waiting.Push

        seq {
            while waiting.Count > 0 do
                let state = waiting.Pop()

                if isInOpening world state && seen.Add(fingerprint state) && completes state then
                    yield state
                    Seq.iter waiting.Push (successors state)
        }
