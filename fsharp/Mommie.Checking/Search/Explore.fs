/// Exploration of a MODEL's state space: what the search found, in the terms of the reference semantics.
module internal Mommie.Checking.Search.Explore

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result
open Mommie.Checking.StateConditions
open Mommie.Checking.Reductions
open Mommie.Checking.Search

/// What was found wrong.
[<RequireQualifiedAccess>]
type Fault =
    /// an invariant (by index) that is false or has no value in a state
    | Invariant of index: int * state: State * failure: Failure option
    /// BOUND has no value in a state
    | Bound of state: State * failure: Failure
    /// a step that has no successor
    | Step of id: StepId * failure: Failure

/// What the exploration established.
type Explored =
    {
        Distinct: int64
        Generated: int64
        Depth: int
        /// whether BOUND left out some state
        Cut: bool
        /// by role and transition index
        Fired: Dictionary<struct (string * int), int64>
        /// the first fault, and the runs that may lead to its state (of a step: the state it starts from), as fingerprints: one nearly always
        Fault: (uint64 list seq * Fault) option
        /// the fingerprint of a state, the same for all that are one by symmetry
        Fingerprint: State -> uint64
        /// whether states are one by symmetry at all
        Symmetric: bool
        /// whether the placements left out are not covered after all
        Uncovered: bool
        /// transitions that cannot be put off
        Blamed: Set<Deferrable.Name>
        /// whether a random walk beside the search found the fault
        ByWalk: bool
        /// what the walks came to, where the MODEL was simulated
        Walked: Walked option
        /// what the invariants ask about and did not come up
        Unmet: Unmet list
        /// some states
        Sample: State seq
        /// what had been found, if it stopped early
        Census: Census.Census option
        /// why it stopped before everything was explored
        Stopped: string option
    }

/// The first invariant that is not true in the state.
let private broken (started: Started) (state: State) : Fault =
    let ctx = context started

    started.World.Plan.Invariants
    |> List.indexed
    |> List.tryPick (fun (i, p) ->
        match condition started ctx p.Formula (Plain state) with
        | Truth.True -> None
        | Truth.False -> Some(Fault.Invariant(i, state, None))
        | Truth.NoValue failure -> Some(Fault.Invariant(i, state, Some failure)))
    |> Option.defaultWith (fun () -> invalidOp "a part of an invariant is false, and the invariant is true")

/// What a checkpoint belongs to.
let private identity (options: Options) (world: World) =
    let reductions =
        Plan.reductionNames
        |> List.filter (fun (r, _) -> options.Reductions.Contains r)
        |> List.map snd

    String.concat
        "\n"
        [
            options.Program
            world.Model.Name
            String.concat " " reductions
            world.Plan.Invariants |> List.map _.Name |> String.concat " "
            string options.ContinueAfterViolation
            string world.Size
        ]
    |> System.Text.Encoding.UTF8.GetBytes
    |> System.Security.Cryptography.SHA256.HashData
    |> System.Convert.ToHexString

/// The transitions that are put off at first: those of the checkpoint where there is one to go on from. Raises `Search.CannotResume`.
let late (options: Options) (started: Started) : Set<Deferrable.Name> =
    match options.Resume, options.Manner with
    | Some path, _ -> BreadthFirst.lateIn path (identity options started.World)
    | None, Manner.BreadthFirst when options.Reductions.Contains Plan.Lazy -> Deferrable.choose started.World Set.empty
    | None, _ -> Set.empty

/// The walks taken in the first turn, with four times as many in each next one, and their length.
let private walksBeside = 1024L, 100

/// Random walks beside a search that gets large: some violations are deep, and no walk is long. What they find follows from the number of the turn. `others`:
/// whether walks through other machines find something in that turn.
let private beside
    (request: Request.Request)
    (all: (Value * Value) list)
    (others: int -> bool)
    (turn: int)
    : Request.Found =
    let count, depth = walksBeside

    // Walks go where they go: nothing is left out for them.
    let found, _ =
        RandomWalk.run
            {
                Count = count <<< (2 * turn)
                Seed = int64 turn
                Depth = depth
            }
            { request with
                Placements = all
                Choice = None
                Symmetric = false
                Late = Set.empty
                Checkpoint = None
                Resume = None
                MaxStates = None
                Beside = None
            }

    { found with
        ByWalk = found.Fault.IsSome || (found.Stopped.IsNone && others turn)
    }

/// Explores. `others`: whether walks through other machines find something, in turns beside a search that gets large; it ends then. Raises `World.TooLarge` and
/// (for initial values) `World.NoValue`, and `Search.CannotResume`.
let run
    (options: Options)
    (started: Started)
    (placements: (Value * Value) list)
    (all: (Value * Value) list)
    (choice: Placements.Choice option)
    (late: Set<Deferrable.Name>)
    (others: int -> bool)
    : Explored =
    let world = started.World

    let request: Request.Request =
        {
            Started = started
            Placements = placements
            Choice = choice
            Symmetric = options.Reductions.Contains Plan.Symmetry
            Late = late
            Workers = options.Workers
            AtOnce = options.AtOnce
            MaxStates = options.MaxStates
            MaxDepth = options.MaxDepth
            ContinueAfterFault = options.ContinueAfterViolation
            Memory =
                options.Memory
                |> Option.defaultWith (fun () -> System.GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 10L * 8L)
            Identity = lazy (identity options world)
            Checkpoint = options.Checkpoint |> Option.map (fun path -> path, options.CheckpointEvery)
            Resume = options.Resume
            Cancel = options.Cancel
            Beside = None
            BesideAfter = options.WalksAfter
            Report =
                options.Progress
                |> Option.map (fun f ->
                    fun distinct generated depth waiting ->
                        f
                            {
                                Model = world.Model.Name
                                Distinct = distinct
                                Generated = generated
                                Depth = depth
                                Waiting = waiting
                            })
        }

    let request =
        if options.WalksBeside && not options.ContinueAfterViolation then
            { request with
                Beside = Some(beside request all others)
            }
        else
            request

    let found, walked =
        match options.Manner with
        | Manner.BreadthFirst -> BreadthFirst.run request, None
        | Manner.DepthFirst most -> DepthFirst.run most request, None
        | Manner.Simulation walks ->
            let found, walked = RandomWalk.run walks request
            found, Some walked

    // What was found is told all the same.
    started.World.Interrupt <- System.Threading.CancellationToken.None

    let fired = Dictionary<struct (string * int), int64>()

    found.Moves
    |> Array.iteri (fun i m ->
        if m.Kind = Trace.StepKind.Transition then
            let key = struct (world.Instances[m.Instance].Plan.Node.Role, m.Transition)

            fired[key] <-
                found.Fired[i]
                + (match fired.TryGetValue key with
                   | true, n -> n
                   | _ -> 0L))

    let fault =
        found.Fault
        |> Option.map (fun f ->
            let state = found.Store.Decode f.Vector

            found.Runs,
            match f.Kind with
            | Request.FaultKind.Inside
            | Request.FaultKind.Outside -> broken started state
            | Request.FaultKind.Bound failure -> Fault.Bound(state, failure)
            | Request.FaultKind.Step(id, failure) -> Fault.Step(id, failure))

    {
        Distinct = found.Distinct
        Generated = found.Generated
        Depth = found.Depth
        Cut = found.Cut
        Fired = fired
        Fault = fault
        Fingerprint = found.Symmetry.Fingerprint
        Symmetric = found.Symmetry.Any
        Uncovered = found.Uncovered
        Blamed = found.Blamed
        ByWalk = found.ByWalk
        Walked = walked
        Unmet = found.Unmet
        Sample = found.Sample |> Seq.map found.Store.Decode
        Census = found.Census
        Stopped = found.Stopped
    }
