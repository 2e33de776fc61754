/// The steps that a random walk can take: listed where that is cheap, and otherwise drawn.
module internal Mommie.Checking.Search.Mover

open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Memoisation.Successors

/// The memos of the walks, shared by all threads.
type Listings =
    {
        Honest: SharedSuccessors
        Lying: SharedSuccessors
    }

let cheapListings (whole: SharedSuccessors) : Listings =
    let cheap (omitsLies: bool) : SharedSuccessors =
        SharedSuccessors(whole.Store, whole.Moves, (fun _ -> false), whole.AtOnce, [], Listing.Cheap omitsLies)

    {
        Honest = cheap true
        Lying = cheap false
    }

let wholeListings (whole: SharedSuccessors) : Listings = { Honest = whole; Lying = whole }

let private outcomeOf (store: Store) (id: StepId) (before: State) (after: State) : Outcome =
    let differs (place: int) : bool =
        not (
            obj.ReferenceEquals(before[place], after[place])
            || Value.Same(before[place], after[place])
        )

    let published, others =
        [| 0 .. before.Length - 1 |]
        |> Array.filter differs
        |> Array.partition (fun place -> store.Layout.PublishedIndex place >= 0)

    {
        Id = id
        Places =
            [|
                for place in others do
                    if place <> Place.oracle then
                        struct (place, after[place])
            |]
        Statements =
            [|
                for place in published do
                    for s in (minus after[place] before[place]).Items -> struct (place, s)
            |]
        Updates =
            [|
                for call, answer in pairs after[Place.oracle] do
                    if isAbsent (lookup before[Place.oracle] call) then
                        store.Updates.Answer(call, answer)
            |]
        Failure = None
    }

/// One per thread.
[<Sealed>]
type Mover(listings: Listings, started: Started) =
    let store = listings.Honest.Store
    let honest = SuccessorGenerator(listings.Honest, started)
    let lying = lazy SuccessorGenerator(listings.Lying, started)
    // A failure is confirmed with the statements that the draw has used.
    let machine = lazy Machine(started, Tracing = true)
    let stepClaims = StepCheck.claimsOf started
    let decodedFrom: int[] = Array.create store.Layout.Width -1
    let mutable decoded: State = [||]

    let decode (vector: int[]) : State =
        if not (System.MemoryExtensions.SequenceEqual(System.ReadOnlySpan vector, System.ReadOnlySpan decodedFrom)) then
            decoded <- store.Decode vector
            vector.CopyTo(decodedFrom, 0)

        decoded

    member _.Listings: Listings = listings

    member _.Listing(omitsLies: bool) : SuccessorGenerator =
        if omitsLies then honest else lying.Value

    /// The first way in which the draw fails or changes the state.
    member _.Draw(move: int, vector: int[], draw: Draw) : Outcome option =
        let before = decode vector
        let view = Plain before
        let found = ref None

        let accept (id: StepId) (next: View) (failure: Failure option) : bool =
            let broken =
                if failure.IsNone && not stepClaims.IsEmpty then
                    StepCheck.judge stepClaims (id, view, next)
                else
                    failure

            found.Value <-
                match broken, next with
                | None, (:? Plain as plain) ->
                    Some(outcomeOf store id before plain.Values)
                    |> Option.filter (fun way -> way.Places.Length + way.Statements.Length + way.Updates.Length > 0)
                | _ ->
                    Some
                        { outcomeOf store id before before with
                            Failure = broken
                        }

            found.Value.IsSome

        machine.Value.Draw(listings.Honest.Moves[move], view, draw, accept)
        found.Value
