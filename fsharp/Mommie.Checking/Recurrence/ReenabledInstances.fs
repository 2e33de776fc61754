/// Instances that fired, were disabled and are enabled again. Refraction blocks them, which can hide a second vote after a restart, or end a livelock.
///
/// One step is evidence enough: before it, a fired instance is disabled; after it, the instance would fire and change the state if it were not in `fired`.
module internal Mommie.Checking.Recurrence.ReenabledInstances

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Result

/// The moves and firings to evaluate after a search that generated so many states: a small share of its time.
let private budgetAfter (generated: int64) : int =
    int (min 30_000L (3_000L + generated / 100L))

/// The firings of one move that are listed in one state.
let private maxFirings: int = 32

/// The reference machine, with a count of the work done.
[<Sealed>]
type private Stepper(started: Started, budget: int) =
    let machine = Machine started
    let mutable work: int = 0

    member _.Moves: StepId[] = machine.Moves
    member _.HasBudget: bool = work < budget

    /// Some successors by the move, and whether they are all.
    member _.Successors(state: State, move: StepId) : State list * bool =
        let found = List<State>()
        let isComplete = ref true

        let visit (_: StepId) (next: View) (failure: Failure option) : unit =
            match next with
            | :? Plain as plain when failure.IsNone && found.Count < maxFirings -> found.Add(Array.copy plain.Values)
            | _ ->
                isComplete.Value <- false
                machine.Enough <- true

        try
            machine.Move(move, Plain state, ViewVisit visit)
        with
        | TooLarge _
        | NoValue _ -> isComplete.Value <- false

        work <- work + 1 + found.Count
        List.ofSeq found, isComplete.Value

/// A transition that keeps `fired`, at one node.
type private Site =
    {
        Move: StepId
        Node: Instance
        /// the place of `fired`
        Place: int
        Finding: Spent
    }

let private siteOf (world: World) (move: StepId) : Site option =
    if
        move.Kind.IsTransition
        && world.Instances[move.Instance].Fired[move.Transition] >= 0
    then
        let node = world.Instances[move.Instance]
        let transition = node.Plan.Transitions[move.Transition].Transition

        Some
            {
                Move = move
                Node = node
                Place = node.Fired[move.Transition]
                Finding =
                    {
                        Role = node.Plan.Node.Role
                        Transition = transition.Name
                        Span = transition.Span
                        Cause = SpentCause.Reenabled
                    }
            }
    else
        None

/// The firings that would be possible if nothing had fired, as instance and successor, and whether they are all.
let private unrefracted (stepper: Stepper) (site: Site) (state: State) : (Value * State) list * bool =
    let successors, isComplete =
        stepper.Successors(Array.updateAt site.Place emptySet state, site.Move)

    successors |> List.map (fun next -> next[site.Place].Items[0], next), isComplete

/// The fired instances that are certainly disabled.
let private disabled (stepper: Stepper) (site: Site) (state: State) : Value =
    let fired = state[site.Place]

    if isAbsent fired || fired.Items.Length = 0 then
        emptySet
    else
        match unrefracted stepper site state with
        | firings, true -> minus fired (set (List.map fst firings))
        | _, false -> emptySet

/// Whether a firing does more than record itself and take in statements.
let private hasEffect (world: World) (site: Site) (before: State) (after: State) : bool =
    seq { 0 .. world.Counted - 1 }
    |> Seq.filter (fun place -> place <> site.Place && not (Array.contains place site.Node.Known))
    |> Seq.exists (fun place -> not (isAbsent before[place] || Value.Same(before[place], after[place])))

let private isReenabled (world: World) (stepper: Stepper) (site: Site) (state: State) (successors: State list) : bool =
    let dormant = disabled stepper site state

    let wouldFire (next: State) : bool =
        stepper.HasBudget
        && fst (unrefracted stepper site next)
           |> List.exists (fun (instance, after) -> contains dormant instance && hasEffect world site next after)

    dormant.Items.Length > 0 && List.exists wouldFire successors

/// Reports each such transition once. It explores from the given states in the order of fingerprints, which reaches deep states early and is reproducible.
let search (started: Started) (generated: int64) (states: State seq) (report: Spent -> unit) : unit =
    let world = started.World
    let stepper = Stepper(started, budgetAfter generated)
    let within = StateConditions.bound started (context started)
    let sites = List<Site>(Seq.choose (siteOf world) stepper.Moves)
    let seen = HashSet<uint64>()
    let waiting = PriorityQueue<State, uint64>()

    let enqueue (state: State) : unit =
        if seen.Add(fingerprint state) && (within (Plain state)).IsTrue then
            waiting.Enqueue(state, fingerprint state)

    Seq.iter (Array.copy >> enqueue) states

    while sites.Count > 0 && waiting.Count > 0 && stepper.HasBudget do
        let state = waiting.Dequeue()

        let successors =
            stepper.Moves
            |> Seq.collect (fun move -> fst (stepper.Successors(state, move)))
            |> List.ofSeq
            |> List.distinctBy fingerprint

        for site in sites.ToArray() do
            if
                sites.Exists(fun other -> other.Place = site.Place)
                && isReenabled world stepper site state successors
            then
                report site.Finding
                sites.RemoveAll(fun other -> other.Finding = site.Finding) |> ignore

        List.iter enqueue successors
