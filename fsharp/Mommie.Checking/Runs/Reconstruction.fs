/// Runs found again from fingerprints.
module internal Mommie.Checking.Runs.Reconstruction

open System.Collections.Generic
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Reductions
open Mommie.Checking.Search.Explore

/// Visits the successors of a state, as the search kept them.
let private successors (machine: Machine) (explored: Explored) (state: State) (visit: Visit) : unit =
    machine.Successors(
        state,
        Visit(fun id successor failure ->
            if failure.IsNone then
                explored.Sweep successor

            visit.Invoke(id, successor, failure))
    )

/// The step that leads from a state to one with the fingerprint (or fails like the given step), told.
let private follow
    (world: World)
    (machine: Machine)
    (explored: Explored)
    number
    (state: State)
    (wanted: StepId -> State -> Failure option -> bool)
    =
    let result = ref None

    let isIt (id: StepId) (successor: State) (failure: Failure option) : bool =
        if result.Value.IsNone && wanted id successor failure then
            result.Value <- Some(successor, TraceBuilder.step world number id machine.Details state successor)

        result.Value.IsSome

    let isThis (id: StepId) (next: View) (failure: Failure option) : bool =
        match next with
        | :? Plain as plain -> isIt id plain.Values failure
        | _ -> isIt id [||] failure

    // The others, of which there may be many, are not made.
    let stopIf (isFound: bool) : unit =
        if isFound then
            raise Enough

    try
        match explored.Leads.TryFind number with
        | Some { Move = move; Draw = Some draw } -> machine.Draw(move, Plain state, draw, isThis)
        | Some lead ->
            machine.Context.OmitsLies <- lead.OmitsLies

            try
                machine.Move(lead.Move, Plain state, ViewVisit(fun id next why -> stopIf (isThis id next why)))
            finally
                machine.Context.OmitsLies <- false
        | None -> ()

        stopIf result.Value.IsSome
        successors machine explored state (Visit(fun id next why -> stopIf (isIt id next why)))
    with Enough ->
        ()

    result.Value

/// The step to a state with the fingerprint behind firings that were put off, all of them one principal's: those firings and the step, told, and the state.
/// Nothing where there are none within BOUND.
let private behind
    (started: Started)
    (machine: Machine)
    (explored: Explored)
    late
    number
    (state: State)
    (hash: uint64)
    =
    let world = started.World
    let isLate = Closure.isLate world late
    let within = StateConditions.bound started (context started)

    // Breadth-first, with the steps to each state, the last one first.
    let from (principal: Value) =
        let seen = HashSet<uint64>([ explored.Fingerprint state ])
        let waiting = Queue<State * Trace.Step list>([ state, [] ])
        let mutable result = None

        while waiting.Count > 0 && Option.isNone result do
            let at, told = waiting.Dequeue()
            let number = number + told.Length

            // Each with its step told: what is told is that of the visit.
            Visit(fun id successor failure ->
                if Option.isNone result && failure.IsNone then
                    let tell () =
                        TraceBuilder.step world number id machine.Details at successor :: told

                    if explored.Fingerprint successor = hash then
                        result <- Some(successor, tell ())
                    elif
                        isLate id
                        && Value.Same(world.Instances[id.Instance].Principal, principal)
                        && within (Plain successor) = StateConditions.Truth.True
                        && seen.Add(explored.Fingerprint successor)
                    then
                        waiting.Enqueue(successor, tell ()))
            |> successors machine explored at

        result

    if Set.isEmpty late then
        None
    else
        world.Instances |> Seq.map _.Principal |> Seq.distinct |> Seq.tryPick from

/// The runs along the fingerprints, each with its first state, its steps and its last state. Without *symmetry* there is one at most.
/// With it, they end in different states of one orbit.
let private along
    (started: Started)
    placements
    (machine: Machine)
    (explored: Explored)
    late
    (path: uint64 list)
    : (State * Trace.Step list * State) seq =
    let firsts = List<State>()
    let tried = HashSet<uint64>()

    initial started placements (fun s ->
        if explored.Fingerprint s = path.Head then
            firsts.Add s)

    let steps (number: int) (state: State) (hash: uint64) : (State * Trace.Step list) seq =
        let isNext (_: StepId) (next: State) (failure: Failure option) : bool =
            failure.IsNone
            && explored.Fingerprint next = hash
            && tried.Add(fingerprint next)

        seq {
            yield!
                Seq.initInfinite (fun _ -> follow started.World machine explored number state isNext)
                |> Seq.takeWhile Option.isSome
                |> Seq.map (fun found -> fst found.Value, [ snd found.Value ])

            yield!
                behind started machine explored late number state hash
                |> Option.filter (fst >> fingerprint >> tried.Add)
                |> Option.toList
        }

    // Depth first, with a stack of its own: a run may have tens of thousands of steps.
    let from (first: State) : (State * Trace.Step list * State) seq =
        let frames =
            Stack<IEnumerator<State * Trace.Step list> * Trace.Step list * uint64 list>()

        frames.Push((Seq.singleton(first, []).GetEnumerator(), [], path.Tail))

        seq {
            while frames.Count > 0 do
                let choices, earlier, rest = frames.Peek()

                if choices.MoveNext() then
                    let state, taken = choices.Current
                    let told = taken @ earlier
                    let number = 1 + (List.tryHead told |> Option.fold (fun _ -> _.Number) 0)

                    match rest with
                    | [] -> yield first, List.rev told, state
                    | hash :: later -> frames.Push(((steps number state hash).GetEnumerator(), told, later))
                else
                    frames.Pop() |> ignore
        }

    Seq.collect from firsts

/// The fault in the last state of a run: the step that fails, if one does, and why. None if this state of the orbit does not have it.
let private exhibited
    (started: Started)
    (machine: Machine)
    (explored: Explored)
    (fault: Fault)
    (number: int, state: State)
    : (Trace.Step list * Failure) option =
    let world = started.World

    let ofCondition (truth: View -> StateConditions.Truth) (expected: Failure option) =
        match truth (Plain state), expected with
        | StateConditions.Truth.NoValue failure, Some _ -> Some([], failure)
        | StateConditions.Truth.False, None ->
            let none: Failure =
                {
                    Span = world.Model.Span
                    Message = ""
                    Assertion = None
                    Cause = None
                }

            Some([], none)
        | _ -> None

    match fault with
    | Fault.Invariant(i, _, failure) ->
        ofCondition (StateConditions.condition started (context started) world.Plan.Invariants[i].Formula) failure
    | Fault.Bound(_, failure) -> ofCondition (StateConditions.bound started (context started)) (Some failure)
    // `Findings` adds the step, which has a successor.
    | Fault.Step(_, failure) when (Mommie.Core.Model.StepClaims.at world.Plan.Invariants failure.Span).IsSome ->
        let claims =
            Option.toList (Mommie.Core.Model.StepClaims.at world.Plan.Invariants failure.Span)

        ClaimViolations.byNextStep started claims (Trace.empty, state)
        |> Option.map (fun _ -> [], failure)
    | Fault.Step(id, failure) ->
        let seen = ref failure

        let isIt (move: StepId) (_: State) (found: Failure option) : bool =
            found |> Option.iter (fun f -> seen.Value <- f)

            found
            |> Option.exists (fun f ->
                Mommie.Core.Text.Span.same f.Span failure.Span
                // Under *symmetry* it may happen at another node than the one where it was found.
                && (if explored.Symmetric then
                        move.Kind = id.Kind && move.Transition = id.Transition
                    else
                        move = id && f.Message = failure.Message))

        follow world machine explored number state isIt
        |> Option.map (fun (_, step) -> [ step ], seen.Value)

let private traceOf (started: Started) (first: State) (steps: Trace.Step list) : Trace.Trace =
    let chosen, variables = TraceBuilder.start started.World first

    {
        Start = chosen
        Initial = variables
        Steps = steps
        Cycle = None
    }

/// The run to a fault found with these transitions put off: its trace, the last state, and why an evaluation fails there. Nothing where there is no such run:
/// the search visits states then that are not reached.
let tryRun (started: Started) placements (explored: Explored) late (paths: uint64 list seq) (fault: Fault) =
    let machine = Machine started
    machine.Tracing <- true

    paths
    |> Seq.collect (along started placements machine explored late)
    |> Seq.tryPick (fun (first, steps, state) ->
        exhibited started machine explored fault (steps.Length + 1, state)
        |> Option.map (fun (last, failure) -> traceOf started first (steps @ last), state, failure))

/// The search has a fault to which no run of the reference semantics leads.
exception NoRun

/// The run to a fault found with nothing put off. Raises `NoRun`.
let run (started: Started) placements (explored: Explored) (paths: uint64 list seq) (fault: Fault) =
    match tryRun started placements explored Set.empty paths fault with
    | Some found -> found
    | None -> raise NoRun

/// The runs of the walks that were kept. Raises `NoRun`.
let kept (started: Started) (placements: (Value * Value) list) (explored: Explored) : Trace.Trace list =
    [
        for path, leads in explored.Passing do
            let machine = Machine(started, Tracing = true)

            match
                along started placements machine { explored with Leads = leads } Set.empty path
                |> Seq.tryHead
            with
            | Some(first, steps, _) -> traceOf started first steps
            | None -> raise NoRun
    ]
