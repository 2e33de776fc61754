/// Random walks through the machine for a temporal property.
///
/// A walk takes any steps first, and then those alone that are owed, until nothing is or they have gone round a fair cycle. If that happens within BOUND, the
/// formula is evaluated of the states, with the last one or the cycle repeated for ever. What is chosen follows from a seed and the number of the walk.
module internal Mommie.Checking.Liveness.Walks

open System.Collections.Generic
open System.Threading
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Checking.StateConditions
open Mommie.Core.Semantics.Thinning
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
        | Atom(i, wanted) -> Array.init states.Count (fun k -> conditions[i] states[k] = wanted)
        | And(a, b) -> Array.map2 (&&) (along a) (along b)
        | Or(a, b) -> Array.map2 (||) (along a) (along b)
        | Always a -> along a |> backwards (&&)
        | Eventually a -> along a |> backwards (||)

    (along formula)[0]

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

    // A step of those wanted, to another state within BOUND: first a move is chosen, each alike, then one of its successors.
    let step (dice: Dice) (state: State) (wanted: Move -> bool) : (Move * State) option =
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
            let move = dice.Below order.Count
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
                         step dice states[at] isOwed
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

    /// The steps that were taken or looked for.
    member _.Steps = steps

    /// Whether there is a state to set out from.
    member _.CanStart: bool = starts.Length > 0

    /// A walk of so many free steps at most: its states, if it is fair and violates the property.
    member _.Walk(dice: Dice, depth: int) : State list option =
        if starts.Length = 0 then
            None
        else
            let struct (start, (cases, conditions)) = starts[dice.Below starts.Length]
            let states = List<State>(start)
            let last () = states[states.Count - 1]
            // A scenario has already led to the interesting part, so short walks are more likely.
            let most = if hasOpening then depth >>> dice.Below 8 else depth
            let free = start.Length - 1 + dice.Below(most + 1)
            let mutable going = true

            while going && states.Count <= free do
                match step dice (last ()) (fun _ -> true) with
                | Some(_, next) -> states.Add next
                | None -> going <- false

            complete dice states
            |> Option.filter (fun cycle ->
                cases |> List.exists (fun case -> isTrueOf conditions states cycle case.Formula))
            |> Option.map (fun _ -> List.ofSeq states)

/// Takes so many walks, each with so many free steps at most, or until so many steps are taken: the states of the first that violates the property.
let find
    (cancel: CancellationToken)
    (walker: Walker)
    (seed: int64)
    depth
    (walks: int64)
    (steps: int64)
    : State list option =
    let last =
        if steps = System.Int64.MaxValue then
            steps
        else
            walker.Steps + steps

    let mutable number = 0L
    let mutable found = None

    while Option.isNone found
          && number < walks
          && walker.Steps < last
          && walker.CanStart
          && not cancel.IsCancellationRequested do
        found <-
            try
                walker.Walk(Dice(seed, number), depth)
            with NoValue _ ->
                // Whether that is a violation the search says.
                None

        number <- number + 1L

    found
