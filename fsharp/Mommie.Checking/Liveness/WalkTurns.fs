/// The random walks beside the search of a temporal property's machine.
///
/// A turn of walks is due at 10,000 states, and whenever there are four times as many. Walks run on the reference machine, so a turn waits
/// until the search has done that much work of the same kind. A search that completes without a violation needs no turn that is still
/// waiting. Any other takes them all, so the answer does not depend on how well the caches did.
module internal Mommie.Checking.Liveness.WalkTurns

open System.Collections.Generic
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result
open Mommie.Checking.Liveness.Answers
open Mommie.Checking.Liveness.Walking

let private firstDue: int64 = 10_000L

/// A turn takes one step for this many states.
let private statesPerStep: int64 = 10L

[<NoEquality; NoComparison>]
type private Turn =
    {
        Number: int
        Due: int64
        /// what the search had reached when it became due
        States: int64
    }

/// The turns of one search.
[<Sealed>]
type WalkTurns(options: Options, started: Started) =
    let walks: Lazy<PropertyWalks option> =
        lazy (PropertyWalks.On(options, started.World.Plan, started))

    let waiting = Queue<Turn>()

    let mutable next: Turn =
        {
            Number = 0
            Due = firstDue
            States = 0L
        }

    let mutable found: Answer option = None

    let take (turn: Turn) (walks: PropertyWalks) : Answer option =
        let depth = Mommie.Checking.Search.RandomWalk.depthInTurn turn.Number

        walks.Take(walksOf System.Int64.MaxValue (int64 turn.Number) depth, turn.Due / statesPerStep)
        |> Option.map (fun violation ->
            { walks.Answer violation with
                States = turn.States
            })

    let takeUpTo (work: int64) : unit =
        while found.IsNone && waiting.Count > 0 && waiting.Peek().Due <= work do
            found <- Option.bind (take (waiting.Dequeue())) walks.Value

    /// Says whether a walk has violated the property. `work` is as in `Explorer.Work`.
    member _.Reached(states: int64, work: int64) : bool =
        if options.WalksBeside && states >= next.Due then
            waiting.Enqueue { next with States = states }

            next <-
                { next with
                    Number = next.Number + 1
                    Due = 4L * next.Due
                }

        takeUpTo work
        found.IsSome

    /// Takes the turns that are waiting, and gives the answer of the first walk that violates the property.
    member _.Finish() : Answer option =
        takeUpTo System.Int64.MaxValue
        found
