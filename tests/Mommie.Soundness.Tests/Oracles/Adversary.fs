/// The oracle for the universe of lies: concrete Byzantine nodes reach nothing that the model does not.
module internal Mommie.Soundness.Tests.Oracles.Adversary

open System
open Mommie.Core.Model
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.StateConditions
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Oracles.Subject

let private walks: int = 24

let private stepsPerWalk: int = 16

/// A firing may take in every subset of the lies, so a walk has few.
let private liesPerWalk: int = 5

/// A node's variables are read until it has fired more transitions than this. Beyond, they may derive from more lies than a MODEL follows.
let private spiedFirings: int = 2

/// The matches that all walks together may try.
let private work: int64 = 20_000L

/// A walk has reached what the model does not.
exception private StrongerException of string

/// A hash of the placement of faults and of every node's variables. It tells more states apart than the probes do.
let private variablesOf (started: Start.Started) (state: State) : Exploration.Valuation =
    started.World.Instances
    |> Array.collect (fun node -> Array.sub state node.Base node.Plan.Node.Variables.Length)
    |> Array.append [| state[Place.byz] |]
    |> fingerprint
    |> int64

/// Random runs of a machine without *lies*, in which only a `Forger` speaks for the Byzantine nodes.
/// `variables`: what the model reaches of `variablesOf`, if that is to be compared. `foreseen`: what the forger knows from the start.
[<Sealed>]
type private Walker
    (subject: Subject, variables: Exploration.Space option, foreseen: (Types.Type * Value) list, started: Start.Started)
    =
    let world: World = started.World
    let random = Random(int subject.Space.States)
    let forger = ByzantineNode.Forger(subject.Program, started, random, foreseen)
    let machine = Step.Machine started
    let isWithinBound: View.View -> Truth = bound started (Start.context started)

    let valuationsOf: State -> Exploration.Valuation seq =
        Exploration.valuations started

    let lies = ResizeArray<Value>()
    let firings: int[] = Array.zeroCreate world.Instances.Length

    let report (what: string) : unit =
        let sent = lies |> Seq.map (Show.value subject.Program) |> String.concat ", "
        raise (StrongerException $"Byzantine nodes that send {sent} reach {what}, the model does not")

    // The model withholds values from here on, as its `bound` line says.
    let isPastLimit (state: State) : bool =
        world.Instances
        |> Array.exists (fun node ->
            node.Plan.Node.Variables
            |> List.tryFindIndex (fun v -> v.Name = Learnable.acceptedLies)
            |> Option.map (fun index -> state[node.Base + index])
            |> Option.exists (fun count -> not (isAbsent count) && count.Number > int64 spiedFirings))

    let examine (state: State) : unit =
        for bits in valuationsOf state do
            if not (subject.Space.Reached.ContainsKey bits) then
                report $"the probes %B{bits} (last probe first)"

        if
            variables
            |> Option.exists (fun space -> not (space.Reached.ContainsKey(variablesOf started state)))
        then
            report "some values of the variables"

    /// The state after a Byzantine node has sent a lie to everyone.
    let withLie (state: State) : State =
        let name = world.Plan.Looked[random.Next world.Plan.Looked.Length]
        let byzantine = state[Place.byz].Items
        let next = Array.copy state

        for lie in Option.toList (forger.Forge(state, name)) do
            let issuer, place = byzantine[random.Next byzantine.Length], world.PublishedAt[name]
            next[place] <- add state[place] (Pool.statement issuer (set world.Principals) Pool.everyone lie)

            if next[place] <> state[place] then
                lies.Add lie

        next

    /// The other states within BOUND that a step of an honest node leads to.
    let successors (state: State) : (Firing.StepId * State)[] =
        let found = ResizeArray<Firing.StepId * State>()

        let visit (id: Firing.StepId) (next: View.View) (failure: Firing.Failure option) : unit =
            match failure with
            | Some error -> report $"an error ({error.Message})"
            | None -> found.Add(id, Array.init world.Size (fun place -> next[place]))

        for move in machine.Moves do
            if not move.Kind.IsLie then
                machine.Move(move, View.Plain state, Step.ViewVisit visit)

        Seq.iter (snd >> examine) found

        found.FindAll(fun (_, next) -> next <> state && (isWithinBound (View.Plain next)).IsTrue).ToArray()

    let step (state: State) (_: int) : State =
        for index, node in Array.indexed world.Instances do
            if firings[index] <= spiedFirings then
                forger.Spy(state, node)

        let before =
            if lies.Count < liesPerWalk && random.Next 2 = 0 then
                withLie state
            else
                state

        match
            (if foreseen.IsEmpty || not (isPastLimit before) then
                 successors before
             else
                 [||])
        with
        | [||] -> before
        | options ->
            let id, next = options[random.Next options.Length]

            if id.Transition >= 0 then
                firings[id.Instance] <- firings[id.Instance] + 1

            next

    /// Takes one walk from one of the states. Raises `StrongerException`.
    member _.Walk(initial: State[]) : unit =
        lies.Clear()
        forger.Reset()
        Array.Clear firings
        let first = initial[random.Next initial.Length]

        if (isWithinBound (View.Plain first)).IsTrue then
            List.fold step first [ 1..stepsPerWalk ] |> ignore

let private reachableVariables (subject: Subject) : Exploration.Space option =
    safetyPlan (Plan.stateReductions.Remove Plan.Sinks) subject.Program
    |> Exploration.exploreFor (fun started -> variablesOf started >> Seq.singleton) (fun _ -> None) variantStates
    |> Option.filter _.Ending.IsExhausted

let private attack
    (subject: Subject)
    (walkerOf: Start.Started -> Walker)
    (started: Start.Started)
    (deadline: Threading.CancellationToken)
    : Outcome =
    let initial = ResizeArray<State>()

    let placements =
        Start.placements started
        |> Result.defaultValue []
        |> List.filter (fun (byzantine, _) -> byzantine.Items.Length > 0)

    try
        started.World.Left <- work
        started.World.Interrupt <- deadline
        Start.initial started placements (Array.copy >> initial.Add)

        if initial.Count = 0 || started.World.Plan.Looked.IsEmpty then
            Outcome.Skipped
        else
            let walker = walkerOf started
            List.replicate walks (initial.ToArray()) |> List.iter walker.Walk
            Outcome.Agrees
    with
    | StrongerException difference -> excusingLies subject (Outcome.Differs difference)
    | NoValue(_, message, _) ->
        Outcome.Differs $"concrete Byzantine nodes reach an error ({message}), the model does not"
    | Interrupted
    | TooLarge _ -> Outcome.Skipped

let private hasLiars (subject: Subject) : bool =
    subject.Space.Ending.IsExhausted
    && subject.Program.Faults |> List.exists _.Kind.IsByzantine

/// *Sinks* is off too, because a Byzantine node learns from statements that no honest node reads.
let private walking (subject: Subject) (walkerOf: Start.Started -> Walker) : Outcome =
    startOf (Plan.stateReductions - Set [ Plan.Lies; Plan.Sinks ]) subject.Program
    |> Option.fold (fun _ -> attack subject walkerOf >> Exploration.timed) Outcome.Skipped

let private noStronger (subject: Subject) : Outcome =
    if hasLiars subject then
        walking subject (fun started -> Walker(subject, reachableVariables subject, [], started))
    else
        Outcome.Skipped

/// A real Byzantine node can compute ahead. If that lets it reach other probes than the model does, the checker must warn.
let private foresightIsReported (subject: Subject) : Outcome =
    let foreseen () : (Types.Type * Value) list option =
        ByzantineNode.foresee (safetyPlan (Plan.stateReductions.Remove Plan.Sinks) subject.Program)

    match (if hasLiars subject then foreseen () else None) with
    | None
    | Some [] -> Outcome.Skipped
    | Some values ->
        match walking subject (fun started -> Walker(subject, None, values, started)) with
        | Outcome.Differs _ as difference ->
            let result = verify subject.Program

            if not result.Verdict.IsHolds then
                Outcome.Skipped
            elif result.Diagnostics |> List.exists (fun d -> d.Code = "MOM4033") then
                Outcome.Excused "the checker warns that it lacks a lie"
            else
                difference
        | outcome -> outcome

/// The oracle for the warning about missing lies.
let foresight: Oracle =
    oracle 1 "Byzantine nodes that compute ahead" foresightIsReported

/// The oracles for programs with Byzantine nodes.
let oracles: Oracle list =
    [ oracle 1 "concrete Byzantine nodes" noStronger; foresight ]
