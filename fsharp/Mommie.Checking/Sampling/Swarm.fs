/// Swarm testing on the reference semantics: random walks that differ in which nodes and transitions they favour.
///
/// These walks sample states and firings for the prover and for generated tests. A step lists the successors of one move only, and gives
/// up after a fixed effort, so that instances far too large to search can be walked. The scheduler and the archive are those of `verify`'s walks.
module internal Mommie.Checking.Swarm

open System
open System.Collections.Generic
open System.Threading
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Thinning
open Mommie.Checking.Search.Scheduler
open Mommie.Checking.Search.Archive
open Mommie.Checking.Literals

/// A reachable state with the run that leads to it.
[<ReferenceEquality>]
type Run =
    {
        State: State
        /// the last step and the run before it
        Last: (StepId * Run) option
        Length: int
        /// by kind of move, how often the run has taken it
        Firings: int[]
    }

/// The run's first state, and each step with the state after it.
let unwind (run: Run) : State * (StepId * State) list =
    let rec back (run: Run) (steps: (StepId * State) list) =
        match run.Last with
        | Some(move, before) -> back before ((move, run.State) :: steps)
        | None -> run.State, steps

    back run []

/// What a walk reports.
[<RequireQualifiedAccess>]
type Event =
    /// a state not seen before; it is notable if its firing profile is new or a walk ends there
    | Reached of run: Run * isNotable: bool
    /// a step from the end of the run has an evaluation error or a failed ASSERT
    | Failed of run: Run * move: StepId * failure: Failure

/// All variables are state, and `fired` is kept wherever the prover keeps it.
/// An intake is exponential in the statements available, so large instances and odd seeds deliver them one by one.
let plan (program: Program) (model: Model) (seed: int64) : Plan.Plan =
    let reduced =
        ResolvedModel.planOf ResolvedModel.Check.Runs (Plan.stateReductions.Remove Plan.Sinks) program model

    let hasIntake =
        reduced.Nodes
        |> List.collect _.Transitions
        |> List.exists (_.Intake.IsEmpty >> not)

    let plan =
        if
            hasIntake
            && (seed % 2L = 1L
                || model.Principals |> List.exists (fun (_, members) -> members.Length > 5))
        then
            ResolvedModel.planOf ResolvedModel.Check.Runs (reduced.Reductions.Remove Plan.Deliver) program model
        else
            reduced

    let remembering (node: Plan.NodePlan) : Plan.NodePlan =
        { node with
            Transitions =
                node.Transitions
                |> List.map (fun t ->
                    { t with
                        Memory =
                            match Refraction.memory (fun _ -> false) program node.Node t.Transition with
                            | Refraction.Memory.Idempotent when not program.Pursued.IsEmpty -> Refraction.Memory.Kept
                            | memory -> memory
                    })
        }

    if model.Externs.IsEmpty && program.Pursued.IsEmpty then
        plan
    else
        { plan with
            Nodes = List.map remembering plan.Nodes
        }

/// The matches and lies that one step may try.
let private maxEffort = 1500L

/// A step lists every subset of the statements that it may take in, so moves with more than this are skipped.
let private maxIntake = 11

/// Of the ways in which PURE EXTERNs can answer, only the first are listed.
let private maxInitialStates = 64

let private differs (a: State) (b: State) : bool =
    Array.exists2 (fun (x: Value) (y: Value) -> not (Object.Equals(x, y))) a b

let private isSpontaneous (t: Transition) : bool =
    t.On.IsNone && (t.Delay.IsSome || t.When.IsEmpty)

/// The preferences of one phase of a walk.
type private Phase =
    {
        Bias: Bias
        /// the chance in percent of taking a successor without listing the later ones, which favours low values
        Haste: int
        /// how often a transition that needs neither an input nor a new statement may have fired in the run
        MaxTimeouts: int
    }

/// Sees every successor that a walk lists, whether or not the walk takes it.
type IWatcher =
    /// The machine to walk on.
    abstract Machine: Machine

    /// A move is about to be tried.
    abstract Begin: move: StepId -> unit

    /// It has a successor of `before`, or None if it fails. `Machine.Details` describes the step.
    abstract Visit: move: StepId * before: State * after: State option -> unit

/// For each variable of each role, how many different values the nodes hold, as a hash.
let private spread (world: World) (state: State) : uint64 =
    [
        for _, nodes in world.Instances |> Array.groupBy _.Plan.Node.Role do
            for k in 0 .. nodes[0].Plan.Node.Variables.Length - 1 ->
                nodes |> Array.distinctBy (fun node -> state[node.Base + k]) |> Array.length
    ]
    |> List.fold (fun hash count -> hash * 1000003UL + uint64 count) 0UL

/// Walks through one instance. Everything follows from the seed.
[<Sealed>]
type Walker
    private
    (
        started: Started,
        placements: (Value * Value) list,
        seed: int64,
        watcher: IWatcher option,
        cancel: CancellationToken
    ) =
    let world = started.World

    let machine =
        watcher
        |> Option.map _.Machine
        |> Option.defaultWith (fun () -> Machine started)

    let moves = machine.Moves
    let dice = Dice(seed, 0L)
    let seen = HashSet<uint64>()
    let profiles = HashSet<uint64>()
    let scheduler = Scheduler(world, moves)

    /// By profile, and by `spread`: a watcher needs nodes that disagree, for the bodies that combine a quorum's values.
    /// A walker that seeks pairs has those too.
    let archive = Archive<Run> [| 1L; (if watcher.IsSome then 3L else 1L); 6L |]

    let pairs = StatementPairs.Pairs world
    let pairsSeen = HashSet<uint64>()
    let mutable seeksPairs = false

    let initialStates = Dictionary<Value * Value, State list>()
    let mutable work = 0L

    let transitionOf (index: int) : Plan.TransitionPlan option =
        if moves[index].Kind.IsTransition then
            Some world.Instances[moves[index].Instance].Plan.Transitions[moves[index].Transition]
        else
            None

    let bySize (candidates: (Value * Value) list) =
        candidates
        |> List.groupBy (fun (byzantine, mayCrash) -> byzantine.Items.Length + mayCrash.Items.Length)
        |> List.map snd

    // A sender or primary is named by a constant, or is the first of its role.
    let leaders =
        Seq.append world.Constants.Values (world.Roles.Values |> Seq.choose (_.Items >> Array.tryHead))
        |> Seq.filter (fun v -> v.Kind = Kind.Principal)
        |> Seq.distinct
        |> List.ofSeq

    /// Placements in groups that are equally likely: by number of faults, and those with a Byzantine leader.
    let placementGroups: (Value * Value) list list =
        let groups = bySize placements

        let faultyLeaders =
            leaders
            |> List.map (fun leader -> placements |> List.filter (fun (byzantine, _) -> contains byzantine leader))
            |> List.filter (List.isEmpty >> not)

        groups @ List.tail groups @ faultyLeaders

    let listInitial (placement: Value * Value) : State list =
        let states = List<State>()

        try
            initial started [ placement ] (fun state ->
                states.Add state

                if states.Count = maxInitialStates then
                    raise Enough)
        with
        | NoValue _
        | TooLarge _
        | Interrupted -> ()

        work <- work + 200L * int64 (1 + states.Count)
        List.ofSeq states

    let beginning () : Run option =
        let placement = pick dice (pick dice placementGroups)

        if not (initialStates.ContainsKey placement) then
            initialStates[placement] <- listInitial placement

        match initialStates[placement] with
        | [] -> None
        | states ->
            Some
                {
                    State = pick dice states
                    Last = None
                    Length = 0
                    Firings = Array.zeroCreate scheduler.Kinds
                }

    let drawPhase (maxLength: int) : Phase =
        {
            Bias = scheduler.Draw dice
            Haste = pick dice [ 0; 0; 0; 20; 60 ]
            MaxTimeouts = maxLength / pick dice [ 10; 16; 24; 32; 48 ]
        }

    /// The number of statements whose subsets the move would list.
    let intake (index: int) (view: View) : int =
        match transitionOf index |> Option.fold (fun _ -> _.Intake) Set.empty with
        | types when types.IsEmpty -> 0
        | types ->
            let instance = moves[index].Instance

            (world.Instances[instance].Plan.Tracked, machine.Arriving(instance, view))
            ||> Seq.map2 (fun record arriving -> if types.Contains record then arriving.Length else 0)
            |> Seq.sum

    /// A random successor by one move that differs from the state, by reservoir sampling.
    let successor (run: Run) (index: int) (haste: int) (report: Event -> unit) : State option =
        let view = Plain run.State
        let chosen = ref None
        let count = ref 0

        let visit (move: StepId) (next: View) (failure: Failure option) =
            work <- work + 6L

            match watcher, next with
            | Some w, (:? Plain as plain) -> w.Visit(move, run.State, Some plain.Values)
            | Some w, _ -> w.Visit(move, run.State, None)
            | None, _ -> ()

            match next, failure with
            | (:? Plain as plain), None when differs plain.Values run.State ->
                count.Value <- count.Value + 1
                let isFinal = dice.Below 100 < haste

                if isFinal || dice.Below count.Value = 0 then
                    chosen.Value <- Some plain.Values

                if isFinal then
                    raise Enough
            | _, Some failure -> report (Event.Failed(run, move, failure))
            | _ -> ()

        world.Left <- maxEffort
        world.Reordered <- 0L
        watcher |> Option.iter _.Begin(moves[index])

        try
            match intake index view with
            | size when size > maxIntake -> work <- work + int64 size
            | size ->
                work <- work + (2L <<< size)
                machine.Move(moves[index], view, ViewVisit visit)
        with
        | Enough -> ()
        | NoValue _
        | Interrupted -> ()
        | TooLarge _ -> work <- work + maxEffort

        work <- work + 2L + int64 run.Length / 8L + 2L * (maxEffort - world.Left)
        work <- work + world.Reordered
        world.Left <- Int64.MaxValue
        chosen.Value

    let extended (run: Run) (index: int) (state: State) : Run =
        {
            State = state
            Last = Some(moves[index], run)
            Length = run.Length + 1
            Firings = scheduler.Counted(run.Firings, index)
        }

    /// Draws moves by weight, without replacement, until one changes the state.
    let step (run: Run) (phase: Phase) (report: Event -> unit) : Run option =
        let isExcluded (index: int) : bool =
            isByzantine run.State world.Instances[moves[index].Instance].Principal
            || run.Firings[scheduler.KindOf index] >= phase.MaxTimeouts
               && transitionOf index |> Option.exists (_.Transition >> isSpontaneous)

        let weights =
            phase.Bias.Honest
            |> Array.mapi (fun index weight -> if isExcluded index then 0L else weight)

        let mutable total = Array.sum weights
        let mutable next = None

        while next.IsNone && total > 0L do
            let index = pickWeighted dice weights total
            total <- total - weights[index]
            weights[index] <- 0L
            next <- successor run index phase.Haste report |> Option.map (extended run index)

        next

    let hasNewPair (run: Run) : bool =
        let features =
            run.Last
            |> Option.fold (fun _ (_, before) -> pairs.Of(before.State, run.State)) []

        for feature in features do
            archive.Add(2, feature, run, run.Length)

        not (List.filter pairsSeen.Add features).IsEmpty

    let record (run: Run) (isLast: bool) (report: Event -> unit) : unit =
        work <- work + 10L

        if seen.Add(fingerprint run.State) then
            let profile = profileOf run.Firings + uint64 run.State[Place.byz].Items.Length

            if not isLast then
                archive.Add(0, profile, run, run.Length)
                archive.Add(1, spread world run.State, run, run.Length)

            let isNew = if seeksPairs then hasNewPair run else profiles.Add profile
            report (Event.Reached(run, isNew || isLast))

    /// A walker for the MODEL, unless the MODEL cannot be run.
    static member Of(program: Program, model: Model, seed: int64, cancel: CancellationToken) : Walker option =
        Walker.Of(plan program model seed, seed, (fun _ -> None), cancel)

    /// A walker for a plan, with a watcher or without.
    static member Of
        (plan: Plan.Plan, seed: int64, watch: Started -> IWatcher option, cancel: CancellationToken)
        : Walker option =
        try
            match (if plan.Problems.IsEmpty then start plan else Error []) with
            | Error _ -> None
            | Ok started ->
                started.World.Interrupt <- cancel

                match Start.placements started with
                | Ok(_ :: _ as placements) -> Some(Walker(started, placements, seed, watch started, cancel))
                | _ -> None
        with
        | NoValue _
        | TooLarge _
        | Interrupted -> None

    member _.Started: Started = started

    /// From now on, favours states with a new kind of pair of statements, and calls those notable.
    member _.SeekPairs() : unit = seeksPairs <- true

    /// Takes walks of at most `maxLength` steps until about `effort` units of work are done, or no new states turn up.
    member _.Explore(effort: int64, maxLength: int, report: Event -> unit) : unit =
        let limit = work + effort
        let mutable fruitless = 0

        let rec walk (run: Run) (phase: Phase) (length: int) =
            let isCut = run.Length >= length || work >= limit || cancel.IsCancellationRequested

            match (if isCut then None else step run phase report) with
            | None -> record run true report
            | Some next ->
                record run false report
                walk next (if dice.Below 16 = 0 then drawPhase maxLength else phase) length

        while work < limit && fruitless < 50 && not cancel.IsCancellationRequested do
            let before = seen.Count

            let first =
                match archive.Restart dice with
                | Some(origin, run) ->
                    archive.Used origin
                    Some run
                | None -> beginning ()

            for run in Option.toList first do
                walk run (drawPhase maxLength) (min maxLength (run.Length + 10 + dice.Below(1 + maxLength / 2)))

            fruitless <- if seen.Count = before then fruitless + 1 else 0
