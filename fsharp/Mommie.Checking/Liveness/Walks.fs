/// Random walks through the machine for a temporal property.
///
/// A walk takes any steps first, and then those alone that are owed, until nothing is or they have gone round a fair cycle. If that happens within BOUND, the
/// formula is evaluated of the states, with the last one or the cycle repeated for ever. What is chosen follows from a seed, the number of the walk and the walks before it.
module internal Mommie.Checking.Liveness.Walks

open System.Collections.Generic
open System.Threading
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Checking
open Mommie.Checking.StateConditions
open Mommie.Core.Semantics.Thinning
open Mommie.Checking.Search.Scheduler
open Mommie.Checking.Search.Archive
open Mommie.Checking.Liveness.Formula

/// Of more initial states than these for a placement of faults the others are left out.
let private mostStarts = 4096

/// So many owed steps are taken at most.
let private patience = 1_000

/// Whether the formula is true of the run through the states that repeats those from the index `cycle` on.
let private isTrueOf (conditions: Condition[]) (states: List<State>) (cycle: int) (formula: Formula) : bool =
    let backwards join (truths: bool[]) =
        Array.scanBack join truths (Array.reduce join truths[cycle..])
        |> Array.truncate truths.Length

    // At each state.
    let rec along formula : bool[] =
        match formula with
        | Constant c -> Array.create states.Count c
        | Atom(i, wanted) -> Array.init states.Count (fun k -> conditions[i](Plain states[k]) = wanted)
        | And(a, b) -> Array.map2 (&&) (along a) (along b)
        | Or(a, b) -> Array.map2 (||) (along a) (along b)
        | Always a -> along a |> backwards (&&)
        | Eventually a -> along a |> backwards (||)

    (along formula)[0]

/// The archive holds whole states, so it is emptied after this many walks.
let private epoch: int64 = 1_024L

/// The free steps of a walk.
type private Prefix =
    {
        /// the latest first
        States: State list
        /// by kind of move
        Counts: int[]
        /// the ways to violate the property, which the placement of faults decides
        Cases: Case list * Condition[]
    }

/// What the scheduler weighs: each transition of each node, and each other kind of step.
let private movesOf (world: World) : StepId[] =
    [|
        for index, instance in Array.indexed world.Instances do
            for t in 0 .. instance.Plan.Transitions.Length - 1 ->
                {
                    Kind = Trace.StepKind.Transition
                    Instance = index
                    Transition = t
                }

            for kind in
                [
                    Trace.StepKind.Init
                    Trace.StepKind.Deliver
                    Trace.StepKind.Call
                    Trace.StepKind.Crash
                    Trace.StepKind.Restart
                    Trace.StepKind.Amnesia
                    Trace.StepKind.Loss
                ] ->
                {
                    Kind = kind
                    Instance = index
                    Transition = 0
                }
    |]

/// Takes walks, on one thread. Raises `NoValue`, `TooLarge`, `Unsupported`.
[<Sealed>]
type Walker(started: Started, placements: (Value * Value) list) =
    let machine = LiveMachine started
    let formula = started.World.Plan.Live.Value.Property.Formula
    let within = bound started (context started)
    let isWithin (state: State) = within (Plain state) = Truth.True

    let hasOpening = started.World.StageAt >= 0

    // With the ways to violate the property, which the placement decides.
    let starts =
        [|
            for placement in placements do
                let found = List<State>()

                initial started [ placement ] (fun s ->
                    if found.Count = mostStarts then
                        raise Enough

                    if isWithin s then
                        found.Add(Array.copy s))

                if found.Count > 0 then
                    let cases = violations started found[0] formula

                    if hasOpening then
                        for run in Prefixes.find started placement do
                            struct (run, cases)
                    else
                        for s in found do
                            struct ([ s ], cases)
        |]

    let mutable steps = 0L
    let mutable judged = 0L
    let weighed: StepId[] = movesOf started.World
    let scheduler = Scheduler(started.World, weighed)
    let indices = dict [ for index, move in Array.indexed weighed -> move, index ]
    let mutable archive = Archive<Prefix> [| 1L |]

    let indexOf (move: Move) : int =
        indices[if move.Id.Kind.IsTransition then
                    move.Id
                else
                    { move.Id with Transition = 0 }]

    // A step of those wanted, to another state within BOUND: first a move is chosen by weight, then one of its successors.
    let step (dice: Dice) (bias: Bias) (state: State) (wanted: Move -> bool) : (Move * State) option =
        steps <- steps + 1L
        let moves = Dictionary<StepId, List<Move * State>>()
        let order = List<List<Move * State>>()

        machine.Successors(
            state,
            MoveVisit(fun move next failure ->
                if failure.IsNone && wanted move then
                    match moves.TryGetValue move.Id with
                    | true, others -> others.Add((move, Array.copy next))
                    | _ ->
                        let others = List<Move * State>([ move, Array.copy next ])
                        moves[move.Id] <- others
                        order.Add others)
        )

        let here = fingerprint state
        let mutable chosen = None

        while chosen.IsNone && order.Count > 0 do
            let weights = [| for ways in order -> bias.Honest[indexOf (fst ways[0])] |]
            let move = pickWeighted dice weights (Array.sum weights)
            let which = dice.Below order[move].Count
            let taken, next = order[move].[which]

            if isWithin next && fingerprint next <> here then
                chosen <- Some(taken, next)
            else
                order[move].RemoveAt which

                if order[move].Count = 0 then
                    order.RemoveAt move

        chosen

    // Adds owed steps to a run until it is fair: the index from which its states are repeated. None if that is not reached.
    let complete (dice: Dice) (states: List<State>) : int option =
        let first = states.Count - 1
        let firstVisit = Dictionary<uint64, int>()
        // For each step from `first` on: what was owed before it and is not what it did.
        let left = List<HashSet<Duty>>()

        let rec go () : int option =
            let at = states.Count - 1
            let owed = HashSet<Duty>()
            machine.Owed(states[at], (fun d -> owed.Add d |> ignore))
            firstVisit.TryAdd(fingerprint states[at], at) |> ignore
            let since = firstVisit[fingerprint states[at]]

            let isNeglected (d: Duty) : bool =
                left |> Seq.skip (since - first) |> Seq.forall (fun duties -> duties.Contains d)

            let isOwed (move: Move) : bool =
                not move.Untimely && ValueOption.exists owed.Contains move.Does

            if not (Seq.exists isNeglected owed) then
                Some since
            else
                match
                    (if at - first < patience then
                         step dice scheduler.Uniform states[at] isOwed
                     else
                         None)
                with
                | Some(move, next) ->
                    owed.Remove move.Does.Value |> ignore
                    left.Add owed
                    states.Add next
                    go ()
                | None -> None

        go ()

    // Adds at most so many free steps.
    let rec extend (dice: Dice) (bias: Bias) (free: int) (prefix: Prefix) : Prefix =
        match
            (if free > 0 then
                 step dice bias prefix.States.Head (fun _ -> true)
             else
                 None)
        with
        | None -> prefix
        | Some(move, state) ->
            let next =
                { prefix with
                    States = state :: prefix.States
                    Counts = scheduler.Counted(prefix.Counts, indexOf move)
                }

            if profileOf next.Counts <> profileOf prefix.Counts then
                archive.Add(0, profileOf next.Counts, next, next.States.Length)

            extend dice (scheduler.AfterStep(dice, bias)) (free - 1) next

    let freeSteps (dice: Dice) (isPlain: bool) (depth: int) : Prefix =
        let bias = if isPlain then scheduler.Uniform else scheduler.Draw dice

        match (if isPlain then None else archive.Restart dice) with
        | Some(origin, prefix) ->
            archive.Used origin
            extend dice bias (min (dice.Below 12) (1 + depth - Array.sum prefix.Counts) - 1) prefix
        | None ->
            let struct (start, cases) = dice.Pick starts
            // A scenario has already led to the interesting part, so short walks are more likely.
            let most = if hasOpening then depth >>> dice.Below 8 else depth

            {
                States = List.rev start
                Counts = Array.zeroCreate scheduler.Kinds
                Cases = cases
            }
            |> extend dice bias (dice.Below(most + 1))

    /// The steps that were taken or looked for.
    member _.Steps = steps

    /// The walks that became fair runs, of which the property was evaluated.
    member _.Judged: int64 = judged

    /// Whether there is a state to set out from.
    member _.CanStart: bool = starts.Length > 0

    /// The walk of this number: its states, if it is fair and violates the property.
    member _.Walk(walks: Result.Walks, number: int64) : State list option =
        if number % epoch = 0L then
            archive <- Archive<Prefix> [| 1L |]

        let dice = Dice(walks.Seed, number)
        let prefix = freeSteps dice (walks.IsUniform || isPlain number) walks.Depth
        let states = List<State>(List.rev prefix.States)
        let cases, conditions = prefix.Cases

        complete dice states
        |> Option.filter (fun cycle ->
            let isViolated =
                cases |> List.exists (fun case -> isTrueOf conditions states cycle case.Formula)

            judged <- judged + 1L
            isViolated)
        |> Option.map (fun _ -> List.ofSeq states)

/// Takes the walks, or as many as fit into so many steps: the states of the first that violates the property.
let find
    (cancel: CancellationToken, beforeWalk: unit -> unit)
    (walker: Walker)
    (walks: Result.Walks)
    (steps: int64)
    : State list option =
    let clock = System.Diagnostics.Stopwatch.StartNew()

    let last =
        if steps = System.Int64.MaxValue then
            steps
        else
            walker.Steps + steps

    let mutable number = 0L
    let mutable found = None

    while Option.isNone found
          && number < walks.Count
          && walks.Time |> Option.forall (fun time -> clock.Elapsed < time)
          && walker.Steps < last
          && walker.CanStart
          && not cancel.IsCancellationRequested do
        beforeWalk ()

        found <-
            try
                walker.Walk(walks, number)
            with NoValue _ ->
                // Whether that is a violation the search says.
                None

        number <- number + 1L

    found
