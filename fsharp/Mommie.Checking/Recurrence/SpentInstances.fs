/// Instances that have fired in a MODEL, and would change the state if they could fire again.
///
/// From some states of a finished search, the reference machine runs a transition as if it had never fired. An instance that is in
/// `fired` and then has an effect is no finding yet, since refraction exists to stop most such repetitions. It also takes a new
/// occasion: another record, issuer or state (`findNewCauses`), or a trigger that has been false (`findReenabled`).
///
/// Both walks have a budget, so they can miss a transition. They serve warnings only, and no verdict depends on them.
module internal Mommie.Checking.Recurrence.SpentInstances

open System.Collections.Generic
open System.Threading
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Result

/// The result of a move. `Used` is known only while the machine is tracing.
type private Successor = { After: State; Used: Used list }

/// The reference machine, which lists at most `mostPerMove` successors of a move and counts its work.
[<Sealed>]
type private Stepper(started: Started, mostPerMove: int, isTracing: bool) =
    let machine = Machine started
    let mutable moves: int = 0
    let mutable firings: int = 0

    do machine.Tracing <- isTracing

    member _.Moves: StepId[] = machine.Moves
    member _.Firings: int = firings
    member _.Work: int = moves + firings

    /// Some successors by the move, and whether they are all.
    member _.Successors(state: State, move: StepId) : Successor list * bool =
        let found = List<Successor>()
        let isComplete = ref true

        let visit (_: StepId) (next: View) (failure: Failure option) : unit =
            match next with
            | :? Plain as plain when failure.IsNone && found.Count < mostPerMove ->
                let used: Used list = if isTracing then machine.Details.Used else []

                found.Add
                    {
                        After = Array.copy plain.Values
                        Used = used
                    }
            | _ ->
                isComplete.Value <- false
                machine.Enough <- found.Count >= mostPerMove

        try
            machine.Move(move, Plain state, ViewVisit visit)
        with
        | TooLarge _
        | NoValue _ -> isComplete.Value <- false

        moves <- moves + 1
        firings <- firings + found.Count
        List.ofSeq found, isComplete.Value

/// A transition that keeps `fired`, at one node.
type private Site =
    {
        Move: StepId
        Node: Instance
        Written: Transition
        /// the place of `fired` in a state
        Place: int
    }

let private siteOf (world: World) (move: StepId) : Site option =
    if
        move.Kind.IsTransition
        && world.Instances[move.Instance].Fired[move.Transition] >= 0
    then
        let node = world.Instances[move.Instance]

        Some
            {
                Move = move
                Node = node
                Written = node.Plan.Transitions[move.Transition].Transition
                Place = node.Fired[move.Transition]
            }
    else
        None

/// The sites that a walk still watches. A finding closes those of its transition at every node.
[<Sealed>]
type private Watch(sites: Site seq, found: List<Spent>) =
    let isReported (site: Site) : bool =
        found.Exists(fun s -> s.Role = site.Node.Plan.Node.Role && s.Transition = site.Written.Name)

    let mutable watched: Site list =
        sites |> Seq.filter (isReported >> not) |> List.ofSeq

    member _.Sites: Site list = watched

    /// Asks each site why it would fire again, and records the answers.
    member _.Check(cause: Site -> SpentCause option) : unit =
        for site in watched do
            for why in (if isReported site then [] else Option.toList (cause site)) do
                found.Add
                    {
                        Role = site.Node.Plan.Node.Role
                        Transition = site.Written.Name
                        Span = site.Written.Span
                        Cause = why
                    }

                watched <- List.filter (isReported >> not) watched

let private same (a: Value) (b: Value) : bool =
    if isAbsent a || isAbsent b then
        isAbsent a && isAbsent b
    else
        Value.Same(a, b)

/// The firings that would be possible if nothing had fired, each with its instance, and whether they are all.
let private unrefracted (stepper: Stepper) (site: Site) (state: State) : (Value * Successor) list * bool =
    let successors, isComplete =
        stepper.Successors(Array.updateAt site.Place emptySet state, site.Move)

    successors |> List.map (fun next -> next.After[site.Place].Items[0], next), isComplete

/// The places that a firing changes, other than by recording itself, taking in statements and teaching Byzantine nodes.
let private effects (site: Site) (before: State) (next: Successor) : int seq =
    seq { 0 .. before.Length - 1 }
    |> Seq.filter (fun place ->
        List.tryItem (place - site.Node.Base) site.Node.Plan.Node.Variables
        |> Option.forall (Learnable.isAdded >> not))
    |> Seq.filter (fun place -> place <> site.Place && not (Array.contains place site.Node.Known))
    |> Seq.filter (fun place -> not (isAbsent before[place] || same before[place] next.After[place]))

/// Expands each state once, lowest rank first, while `goesOn`. `rank` gets the number of states seen, and can leave a state out.
let private walk
    (allowance: Budgets.Allowance)
    (isNeeded: unit -> bool)
    (rank: int -> State -> uint64 option)
    (goesOn: unit -> bool)
    (expand: State -> 'path -> (State * 'path) list)
    (start: (State * 'path) seq)
    : unit =
    let seen = HashSet<uint64>()
    let waiting = PriorityQueue<State * 'path, uint64>()

    let enqueue (state: State, path: 'path) : unit =
        if seen.Add(fingerprint state) then
            rank seen.Count state
            |> Option.iter (fun order -> waiting.Enqueue((state, path), order))

    Seq.iter enqueue start

    while waiting.Count > 0 && goesOn () do
        let state, path = waiting.Dequeue()
        List.iter enqueue (expand state path)

    if waiting.Count > 0 && isNeeded () then
        allowance.RanOut "MOM4018"

/// An instance that fired on the way to a state, and the statements that made it fire.
type private Earlier =
    {
        FiredAt: int
        Which: Value
        Reasons: Used list
    }

/// The statements of a firing that tell one occasion from another. More issuers in a quorum are no other occasion.
let private reasons (t: Transition) (used: Used list) : Used list =
    used
    |> List.filter (fun u -> Causes.isCause t u.Record)
    |> List.map (fun u ->
        if Causes.countsIssuers t u.Record then
            u
        else
            { u with Issuer = absent })

/// What is new about a second firing of an instance, if anything is.
let private novelty (t: Transition) (first: Used list) (second: Used list) : SpentCause option =
    let alike (u: Used) : Used list =
        first
        |> List.filter (fun old -> old.Record = u.Record && same old.Value u.Value)

    let isNew (u: Used) : bool =
        alike u |> List.forall (fun old -> not (same old.Issuer u.Issuer))

    match List.tryFind isNew second with
    | Some u when (alike u).IsEmpty -> Some(SpentCause.Record u.Record)
    | Some u -> Some(SpentCause.Issuer u.Record)
    | None when t.When.IsEmpty -> Some SpentCause.State
    | None -> None

/// Finds instances that another record, issuer or state would fire again. A state does not say why its instances fired, so this walk
/// remembers it along each path. It goes breadth first through 300 states and 5,000 firings, and checks every path into a state.
let private findNewCauses
    (allowance: Budgets.Allowance)
    (started: Started)
    (states: State seq)
    (found: List<Spent>)
    : unit =
    let stepper = Stepper(started, 8, true)

    let mayDiffer (site: Site) : bool =
        site.Written.On.IsNone
        && (site.Written.When.IsEmpty || not (Causes.areDetermined site.Written))

    let watch =
        Watch(stepper.Moves |> Seq.choose (siteOf started.World) |> Seq.filter mayDiffer, found)

    let goesOn () : bool =
        not watch.Sites.IsEmpty && int64 stepper.Firings < allowance.Of 5_000L

    let cause (state: State) (path: Earlier list) (site: Site) : SpentCause option =
        match path |> List.filter (fun e -> e.FiredAt = site.Place) with
        | earlier when earlier.IsEmpty || not (goesOn ()) -> None
        | earlier ->
            fst (unrefracted stepper site state)
            |> List.tryPick (fun (instance, next) ->
                earlier
                |> List.tryFind (fun e -> Value.Same(e.Which, instance))
                |> Option.filter (fun _ -> not (Seq.isEmpty (effects site state next)))
                |> Option.bind (fun e -> novelty site.Written e.Reasons (reasons site.Written next.Used)))

    let fired (state: State) (move: StepId) (next: Successor) : Earlier list =
        [
            for site in Option.toList (siteOf started.World move) do
                match (minus next.After[site.Place] state[site.Place]).Items with
                | [| instance |] ->
                    {
                        FiredAt = site.Place
                        Which = instance
                        Reasons = reasons site.Written next.Used
                    }
                | _ -> ()
        ]

    let expand (state: State) (path: Earlier list) : (State * Earlier list) list =
        [
            for move in stepper.Moves do
                for next in fst (stepper.Successors(state, move)) do
                    let longer: Earlier list = fired state move next @ path
                    watch.Check(cause next.After longer)
                    next.After, longer
        ]

    let rank (seen: int) (_: State) : uint64 option =
        if int64 seen <= allowance.Of 300L then
            Some(uint64 seen)
        else
            if not watch.Sites.IsEmpty then
                allowance.RanOut "MOM4018"

            None

    states
    |> Seq.map (fun state -> Array.copy state, [])
    |> walk allowance (fun () -> not watch.Sites.IsEmpty) rank goesOn expand

/// Finds instances that were disabled and are enabled again, which can hide a second vote after a restart, or end a livelock. One step
/// is evidence enough, so this walk needs no paths. It goes in the order of fingerprints, which reaches deep states early and is
/// reproducible, and it takes a small share of the time of a search that generated so many states.
let private findReenabled
    (allowance: Budgets.Allowance)
    (started: Started)
    (generated: int64)
    (states: State seq)
    (found: List<Spent>)
    : unit =
    let stepper = Stepper(started, 32, false)
    let budget: int64 = allowance.Of(min 30_000L (3_000L + generated / 100L))
    let within = StateConditions.bound started (context started)
    let watch = Watch(Seq.choose (siteOf started.World) stepper.Moves, found)

    let goesOn () : bool =
        not watch.Sites.IsEmpty && int64 stepper.Work < budget

    // An incomplete list of firings does not show that an instance is disabled, nor does a script that leaves it out.
    let disabled (state: State) (site: Site) : Value =
        let fired: Value = state[site.Place]

        if isAbsent fired || fired.Items.Length = 0 || isInOpening started.World state then
            emptySet
        else
            match unrefracted stepper site state with
            | firings, true -> minus fired (set (List.map fst firings))
            | _, false -> emptySet

    let cause (state: State) (successors: State list) (site: Site) : SpentCause option =
        let dormant: Value = disabled state site

        let wouldFire (later: State) : bool =
            goesOn ()
            && fst (unrefracted stepper site later)
               |> List.exists (fun (instance, next) ->
                   contains dormant instance
                   // A restart forgets what has fired.
                   && contains later[site.Place] instance
                   && effects site later next
                      |> Seq.exists (fun place -> place < started.World.Counted))

        if dormant.Items.Length > 0 && List.exists wouldFire successors then
            Some SpentCause.Reenabled
        else
            None

    let expand (state: State) () : (State * unit) list =
        let successors: State list =
            stepper.Moves
            |> Seq.collect (fun move -> fst (stepper.Successors(state, move)))
            |> Seq.map _.After
            |> Seq.distinctBy fingerprint
            |> List.ofSeq

        watch.Check(cause state successors)
        successors |> List.map (fun next -> next, ())

    let rank (_: int) (state: State) : uint64 option =
        if (within (Plain state)).IsTrue then
            Some(fingerprint state)
        else
            None

    states
    |> Seq.map (fun state -> Array.copy state, ())
    |> walk allowance (fun () -> not watch.Sites.IsEmpty) rank goesOn expand

/// Runs a walk until it ends, is cancelled or has tried 500,000 lies and matches.
let private bounded
    (allowance: Budgets.Allowance)
    (world: World)
    (cancel: CancellationToken)
    (action: unit -> unit)
    : unit =
    world.Left <- allowance.Of 500_000L
    world.Interrupt <- interrupt cancel

    try
        action ()
    with Interrupted ->
        allowance.RanOut "MOM4018"

    world.Left <- System.Int64.MaxValue
    world.Interrupt <- CancellationToken.None

/// At most one finding for each transition, from the given states and their successors: a search that defers firings has few of its own.
let find
    (allowance: Budgets.Allowance)
    (started: Started)
    (cancel: CancellationToken)
    (generated: int64)
    (states: State seq)
    : Spent list =
    let found = List<Spent>()
    // A new cause says what to name in the trigger, so it goes first.
    bounded allowance started.World cancel (fun () -> findNewCauses allowance started states found)
    bounded allowance started.World cancel (fun () -> findReenabled allowance started generated states found)
    found |> Seq.sortBy (fun s -> s.Role, s.Transition) |> List.ofSeq
