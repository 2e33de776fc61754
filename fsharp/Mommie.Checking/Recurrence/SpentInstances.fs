/// Instances that fired, and would do something else if they could fire again.
///
/// What a pattern matches without a name is no part of the instance: another record, or another issuer, does not make a transition fire again. That is the
/// language's meaning, and seldom what was meant. It is looked for where a search came by, in some of its states.
module internal Mommie.Checking.Recurrence.SpentInstances

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Context
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result

/// So many states are looked at.
let private mostStates = 300

/// So many lies and matches are tried in all.
let private mostTried = 500_000L

/// So many firings of one transition are tried in one state, and so many in all.
let private perState = 8

let private inAll = 5_000

/// What a firing used, by record type: of quorums the record alone, for more issuers are not another cause; nothing of quorums whose issuers say different things.
let private causes (t: Transition) (used: Used list) =
    used
    |> List.filter (fun u -> Causes.isCause t u.Record)
    |> List.map (fun u -> struct (u.Record, (if Causes.countsIssuers t u.Record then u.Issuer else absent), u.Value))

/// Whether an instance may fire for something else than it did.
let private mayDiffer (t: Transition) =
    t.On.IsNone && (t.When.IsEmpty || not (Causes.areDetermined t))

let private same (a: Value) (b: Value) =
    (isAbsent a && isAbsent b)
    || (not (isAbsent a) && not (isAbsent b) && Value.Same(a, b))

let private without causes (struct (record, issuer: Value, value: Value)) =
    causes
    |> List.forall (fun (struct (r, i: Value, v: Value)) -> r <> record || not (same i issuer) || not (same v value))

/// An instance that fired on the way to a state.
type private Firing =
    {
        /// the place of what its transition has fired
        Place: int
        Instance: Value
        /// record types, issuers and records of what it used
        Causes: struct (string * Value * Value) list
    }

/// The transitions that may have such instances, as role and name, by the place of what they have fired.
let private candidates (world: World) =
    let found = Dictionary<int, struct (string * string)>()

    for i in world.Instances do
        i.Plan.Transitions
        |> List.iteri (fun index t ->
            if i.Fired[index] >= 0 && mayDiffer t.Transition then
                found[i.Fired[index]] <- struct (i.Plan.Node.Role, t.Transition.Name))

    found

/// Runs the action until it ends, is cancelled or has tried `mostTried` lies and matches.
let private bounded (world: World) (cancel: System.Threading.CancellationToken) (action: unit -> unit) : unit =
    world.Left <- mostTried
    world.Interrupt <- interrupt cancel

    try
        action ()
    with Interrupted ->
        ()

    world.Left <- System.Int64.MaxValue
    world.Interrupt <- System.Threading.CancellationToken.None

let private look
    (started: Started)
    (cancel: System.Threading.CancellationToken)
    (states: State seq)
    (wanted: Dictionary<int, struct (string * string)>)
    : Spent list =
    let world = started.World
    let machine = Machine started
    machine.Tracing <- true
    let found = Dictionary<struct (string * string), Spent>()
    let seen = HashSet<uint64>()
    let waiting = Queue<struct (State * Firing list)>()
    let mutable tried = 0

    // Calls `visit` with some successors by the move: the state, what was used.
    let firings (move: StepId) (state: State) (visit: State -> Used list -> unit) =
        let mutable count = 0

        try
            machine.Move(
                move,
                Plain state,
                ViewVisit(fun _ next failure ->
                    match next, failure with
                    | :? Plain as p, None when count < perState ->
                        count <- count + 1
                        tried <- tried + 1
                        visit (Array.copy p.Values) machine.Details.Used

                        if count >= perState || tried >= inAll then
                            machine.Enough <- true
                    | _ -> ())
            )
        with
        | TooLarge _
        | NoValue _ -> ()

    let transitionOf (move: StepId) =
        let instance = world.Instances[move.Instance]
        instance, instance.Plan.Transitions[move.Transition].Transition, instance.Fired[move.Transition]

    // Whether an instance that fired on the way would do something else if it could fire again.
    let again (state: State) (history: Firing list) (move: StepId) =
        let instance, t, place = transitionOf move
        let key = struct (instance.Plan.Node.Role, t.Name)

        if wanted.ContainsKey place && history |> List.exists (fun h -> h.Place = place) then
            let anew = Array.copy state
            anew[place] <- emptySet

            firings move anew (fun next used ->
                let which = next[place].Items[0]

                let before =
                    history
                    |> List.tryFind (fun h -> h.Place = place && Value.Same(h.Instance, which))
                    |> Option.map _.Causes

                let changes =
                    Seq.zip anew next
                    |> Seq.indexed
                    |> Seq.exists (fun (i, (a, b)) -> i <> place && not (same a b))

                match before with
                | Some before when changes && not (found.ContainsKey key) ->
                    let spent cause =
                        found[key] <-
                            {
                                Role = instance.Plan.Node.Role
                                Transition = t.Name
                                Span = t.Span
                                Cause = cause
                            }

                        for KeyValue(place, _) in wanted |> Seq.filter (fun pair -> pair.Value = key) |> Array.ofSeq do
                            wanted.Remove place |> ignore

                    match causes t used |> List.tryFind (without before) with
                    | Some(struct (record, _, value)) ->
                        if
                            before
                            |> List.forall (fun (struct (r, _, v)) -> r <> record || not (same v value))
                        then
                            spent (SpentCause.Record record)
                        else
                            spent (SpentCause.Issuer record)
                    | None when t.When.IsEmpty -> spent SpentCause.State
                    | None -> ()
                | _ -> ())

    let add (state: State) history =
        if seen.Count < mostStates && seen.Add(fingerprint state) then
            waiting.Enqueue(struct (state, history))

    for s in states do
        add (Array.copy s) []

    // A state can be come to in several ways, and its instances have fired for different reasons: each way counts.
    let arrive (state: State) (history: Firing list) =
        for move in machine.Moves do
            if tried < inAll && move.Kind = Trace.StepKind.Transition then
                again state history move

        add state history

    let follow () =
        let struct (state, history) = waiting.Dequeue()

        for move in machine.Moves do
            // The machine does one thing at a time.
            let next = List<struct (State * Used list)>()
            firings move state (fun state used -> next.Add(struct (state, used)))

            for struct (after, used) in next do
                let which =
                    if move.Kind = Trace.StepKind.Transition then
                        let _, t, place = transitionOf move

                        if wanted.ContainsKey place then
                            minus after[place] state[place]
                            |> _.Items
                            |> Array.tryExactlyOne
                            |> Option.map (fun instance ->
                                {
                                    Place = place
                                    Instance = instance
                                    Causes = causes t used
                                })
                        else
                            None
                    else
                        None

                arrive after (Option.toList which @ history)

    bounded world cancel (fun () ->
        while waiting.Count > 0 && wanted.Count > 0 && tried < inAll do
            follow ())

    found.Values |> Seq.sortBy (fun s -> s.Role, s.Transition) |> List.ofSeq

/// Looks in the states and in those that follow, for a search that puts firings off has few of its own; what is found of a transition is told once.
let find
    (started: Started)
    (cancel: System.Threading.CancellationToken)
    (generated: int64)
    (states: State seq)
    : Spent list =
    let newCauses =
        match candidates started.World with
        | none when none.Count = 0 -> []
        | wanted -> look started cancel states wanted

    let reenabled = List<Spent>()
    bounded started.World cancel (fun () -> ReenabledInstances.search started generated states reenabled.Add)

    newCauses @ List.ofSeq reenabled
    |> List.distinctBy (fun s -> s.Role, s.Transition)
