/// Searches a MODEL's states, and starts again with less of a reduction whose side condition fails.
module internal Mommie.Checking.Search.SafetySearch

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Reductions
open Mommie.Checking.Reporting
open Mommie.Checking.Result
open Mommie.Checking.Search.Explore

/// What the last search found.
type Outcome =
    {
        Explored: Explored
        /// the reductions that it used
        Reductions: Set<Reduction>
        /// the placements of faults that it searched
        Searched: (Value.Value * Value.Value) list
        Violation: Violation option
        /// whether only an earlier search, with more reductions, found the violation
        FoundEarlier: bool
        /// a temporal property that a random walk violated
        Walked: (Property * Liveness.Temporal.Answer) option
    }

/// The steps through the machine of each temporal property in the first turn beside a search, with four times as many in each next one.
let private stepsBeside = 1_000L

/// A START has already led to the interesting part, so its properties are walked as soon as the search has this many states.
let private statesAfterStart: int64 = 2_000L

/// Searches under these placements of faults.
let search
    (options: Options)
    (resolved: ResolvedModel.ResolvedModel)
    (started: Started)
    (placements: (Value.Value * Value.Value) list)
    : Outcome =
    let world = started.World
    let plan = world.Plan
    let model = plan.Model

    // They spare an exhaustive search states; walks go where they go.
    let options =
        if options.Manner.IsSimulation then
            { options with
                Reductions =
                    options.Reductions
                    - set [ Reduction.Placements; Reduction.Symmetry; Reduction.Lazy; Reduction.Dead ]
            }
        else
            options

    let choice =
        if options.Reductions.Contains Reduction.Placements then
            Placements.choose started placements
        else
            None

    let dead: DeadInstances.Rule list =
        if options.Reductions.Contains Reduction.Dead then
            DeadInstances.rules plan
        else
            []

    // Walks through the machines of the temporal properties, and what they found.
    let walks =
        lazy
            (plan.Temporal
             |> List.choose (fun p ->
                 Liveness.Temporal.PropertyWalks.Of(options, resolved, p)
                 |> Option.map (fun w -> p, w)))

    let mutable walked = None

    let walkThem seed depth count steps =
        walked <-
            walks.Value
            |> List.tryPick (fun (p, w) -> w.Take(seed, depth, count, steps) |> Option.map (fun v -> p, w.Answer v))

        Option.isSome walked

    let walkProperties turn =
        walkThem (int64 turn) (RandomWalk.depthInTurn turn) System.Int64.MaxValue (stepsBeside <<< (2 * turn))

    // What a reduction rests on is looked at while searching; where it fails, it is searched again with less of it. A violation of an earlier search
    // counts even if the last one finds none, for the machine made each step of its run again.
    let rec search (options: Options) (attempt: Request.Attempt) (before: Violation option) =
        let covering = choice |> Option.filter (fun _ -> attempt.SkipsPlacements)
        let searched = covering |> Option.fold (fun _ c -> c.Searched) placements
        let again = { options with Resume = None }
        let eager = { attempt with Deferred = Set.empty }
        let dropped = if attempt.DropsDead then dead else []

        let explored =
            try
                Ok(run options started searched placements covering dropped attempt walkProperties)
            with
            | OrderMatters -> Error { attempt with UsesSymmetry = false }
            // A KNOWN in the trigger of a forgotten instance may be the only one that lists a universe.
            | Sweeping.FiredMattersException
            | TooLarge _ when not dropped.IsEmpty -> Error { attempt with DropsDead = false }

        // Told at once, so that nothing of this search takes memory during the next one.
        let found (e: Explored) =
            before
            |> Option.orElseWith (fun () ->
                e.Fault
                |> Option.bind (fun (paths, f) ->
                    Reconstruction.tryRun started placements e attempt.Deferred paths f
                    |> Option.map (Findings.violation started f)))

        match explored with
        | Error less -> search again less before
        | Ok e when e.Uncovered -> search again { attempt with SkipsPlacements = false } (found e)
        | Ok e when e.Blamed.IsEmpty || e.ByWalk -> e, attempt, before
        | Ok e when e.Fault.IsSome ->
            // A shorter run is worth as many states as it took to find this one, and no more.
            match found e with
            | Some v when not options.ContinueAfterViolation ->
                let most = options.MaxStates |> Option.fold min e.Distinct
                search { again with MaxStates = Some most } eager (Some v)
            | before -> search again eager before
        | Ok e ->
            search
                again
                { attempt with
                    Deferred = Deferrable.less world attempt.Deferred e.Blamed
                }
                before

    let probe () =
        let limited =
            { options with
                MaxStates = Some(options.MaxStates |> Option.fold min statesAfterStart)
                Checkpoint = None
                Resume = None
            }

        let e, _, _ as found = search limited (firstAttempt limited started) None

        Some found
        |> Option.filter (fun _ -> e.Fault.IsNone && e.Stopped.IsSome && (walkProperties 0 || walkProperties 1))

    let walksEarly =
        model.Opening.IsSome
        && not plan.Temporal.IsEmpty
        && options.WalksBeside
        && not (
            options.Manner.IsSimulation
            || options.ContinueAfterViolation
            || options.SafetyOnly
        )

    let e, last, before =
        (if walksEarly then probe () else None)
        |> Option.defaultWith (fun () -> search options (firstAttempt options started) None)

    let searchedChoice = choice |> Option.filter (fun _ -> last.SkipsPlacements)

    let reductions =
        options.Reductions
        |> Set.filter (fun r ->
            match r with
            | Reduction.Placements -> choice.IsNone || searchedChoice.IsSome
            | Reduction.Lazy -> not last.Deferred.IsEmpty
            | Reduction.Symmetry -> last.UsesSymmetry
            | Reduction.Dead -> last.DropsDead && not dead.IsEmpty
            | _ -> true)

    let before = before |> Option.filter (fun _ -> e.Fault.IsNone)

    let violation =
        e.Fault
        |> Option.map (fun (paths, f) -> Findings.violation started f (Reconstruction.run started placements e paths f))
        |> Option.orElse before

    match options.Manner with
    | Manner.Simulation walks when violation.IsNone && e.Stopped.IsNone ->
        walkThem walks.Seed walks.Depth walks.Count System.Int64.MaxValue |> ignore
    | _ -> ()

    {
        Explored = e
        Reductions = reductions
        Searched = searchedChoice |> Option.fold (fun _ c -> c.Searched) placements
        Violation = violation
        FoundEarlier = before.IsSome
        Walked = walked
    }
