/// Shortens a fair run that a walk, the coarse machine or another tool has found: steps are left out while what remains, with the steps
/// that are then due, still violates the property.
///
/// Leaving out steps only proposes states. The search for fair cycles judges them as it judges any graph, so the result is a real
/// counterexample whatever was proposed.
module internal Mommie.Checking.Liveness.Shortening

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Graph
open Mommie.Checking.Liveness.Counterexamples

/// Shortening ends once it has listed this many steps, or has tried this many runs.
let private mostListed: int = 20_000

let private mostTries: int = 400

/// A step, with the hashes by which it is recognised in another state.
[<NoEquality; NoComparison>]
type Taken =
    {
        Move: Move
        Bindings: uint64 list
        /// the statements that it uses, and the results of its EXTERNs
        Inputs: uint64 list
        After: State
    }

/// Makes runs of a property's machine. It lists the steps of each state once.
[<Sealed>]
type Runs(started: Started) =
    let machine = LiveMachine(started, Tracing = true)
    let within = StateConditions.bound started (context started)
    let known = Dictionary<uint64, Taken list>()
    let mutable listed: int = 0

    let list (state: State) : Taken list =
        let found = List<Taken>()

        let note (move: Move) (next: State) (failure: Firing.Failure option) : unit =
            if failure.IsNone && (within (Plain next)).IsTrue then
                let details = machine.Details

                found.Add
                    {
                        Move = move
                        Bindings = [ for _, value in details.Bindings -> value.Hash ]
                        Inputs =
                            [
                                for used in details.Used -> used.Value.Hash
                                for _, _, result in details.Answers -> result.Hash
                            ]
                        After = Array.copy next
                    }

        machine.Successors(state, MoveVisit note)
        listed <- listed + 1 + found.Count
        List.ofSeq found

    let edges (state: State) : Taken list =
        let key = fingerprint state

        if not (known.ContainsKey key) then
            known[key] <- list state

        known[key]

    member _.Listed: int = listed

    /// The steps between these states.
    member _.Steps(states: State list) : Taken list =
        List.pairwise states
        |> List.choose (fun (before, after) ->
            let wanted = fingerprint after
            edges before |> List.tryFind (fun edge -> fingerprint edge.After = wanted))

    /// The states of the run that takes each of the steps which is still possible.
    member _.Follow(start: State, steps: Taken list) : State list =
        let take (state: State) (step: Taken) : State =
            let alike =
                edges state
                |> List.filter (fun edge ->
                    edge.Move.Id = step.Move.Id
                    && edge.Move.Does = step.Move.Does
                    && edge.Bindings = step.Bindings)

            alike
            |> List.tryFind (fun edge -> edge.Inputs = step.Inputs)
            |> Option.orElse (List.tryHead alike)
            |> Option.fold (fun _ edge -> edge.After) state

        List.scan take start steps

    /// The states after `last` in a run that takes due steps within BOUND, until none is left or it has taken `most`.
    member _.Continued(last: State, most: int) : State list =
        let seen = HashSet [ fingerprint last ]

        let next (state: State) : (State * State) option =
            let due = HashSet<Duty>()
            machine.Owed(state, due.Add >> ignore)

            edges state
            |> List.tryFind (fun edge ->
                ValueOption.exists due.Contains edge.Move.Does
                && not edge.Move.Untimely
                && seen.Add(fingerprint edge.After))
            |> Option.map (fun edge -> edge.After, edge.After)

        Seq.unfold next last |> Seq.truncate most |> List.ofSeq

/// A violating lasso, and the graph that it is in.
[<NoEquality; NoComparison>]
type private Found =
    {
        Graph: Graph
        Case: Case
        Lasso: Cycles.Lasso
    }

    member this.Length: int = this.Lasso.Way.Length + this.Lasso.Cycle.Length

/// Takes out ever smaller pieces of the run, front to back. `judge` finds a lasso among some states.
let private shorten (options: Options) (runs: Runs) (judge: State list -> Found option) (first: Found) : Found =
    let mutable best = first
    let mutable size = max 1 (first.Length / 2)
    let mutable at = 0
    let mutable tries = 0
    let mutable hasGained = false

    let without (found: Found) (from: int, count: int) : Found option =
        let states = Cycles.statesOf found.Graph found.Lasso
        let steps = runs.Steps states

        let kept =
            List.truncate from steps @ List.skip (min steps.Length (from + count)) steps

        let run = runs.Follow(states.Head, kept) |> List.distinctBy fingerprint

        judge (run @ runs.Continued(List.last run, max 0 (found.Length - run.Length)))
        |> Option.filter (fun shorter -> shorter.Length < found.Length)

    try
        while size > 0
              && tries < mostTries
              && runs.Listed < mostListed
              && not options.Cancel.IsCancellationRequested do
            if at < best.Length then
                tries <- tries + 1

                match without best (at, size) with
                | Some shorter ->
                    best <- shorter
                    hasGained <- true
                | None -> at <- at + size
            else
                size <- if size = 1 && hasGained then 1 else size / 2
                at <- 0
                hasGained <- false
    with
    // These are about states beside the run, and leave the run as good as it was.
    | Interrupted
    | NoValue _
    | TooLarge _ -> ()

    best

/// The graph of these states and the steps between them, and a short violation if it has one.
let among (options: Options) (started: Started) (states: State list) : Graph * Violation option =
    let quiet = { options with Progress = None }
    let explorer = Explorer.Explorer started
    let graph = explorer.Among(quiet, defaultLimit, states)

    if graph.Stopped.IsSome then
        graph, None
    else
        let cases, conditions =
            violations started graph.States[0] started.World.Plan.Live.Value.Property.Formula

        let lassoIn (part: Graph) : Found option =
            if part.Stopped.IsSome || part.Initial = 0 then
                None
            else
                firstLasso options (cases, conditions) part
                |> Option.map (fun (case, lasso) ->
                    {
                        Graph = part
                        Case = case
                        Lasso = lasso
                    })

        let report (first: Found) : Violation =
            // The report still needs what is left of a limit on effort.
            let left = started.World.Left

            let found =
                shorten options (Runs started) (fun run -> lassoIn (explorer.Among(quiet, defaultLimit, run))) first

            started.World.Left <- left
            LassoReports.violation started found.Graph (found.Case, conditions) found.Lasso

        graph, Option.map report (lassoIn graph)
