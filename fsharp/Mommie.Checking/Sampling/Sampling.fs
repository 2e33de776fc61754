/// Reachable states of many instances of a program, for discarding false lemmas.
module Mommie.Checking.Sampling

open System
open System.Collections.Generic
open System.Threading
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Thinning
open Mommie.Checking.Sample
open Mommie.Checking.Swarm

let private maxSamples = 3600
let private maxWrittenModels = 3
let private laterModels: int = 5
let private maxLength = 160

/// The work for each transition of the program, over all instances; a unit takes about half a microsecond.
let private effortPerTransition = 800_000L

let private configuration (started: Started) (state: State) : Configuration =
    let world = started.World

    let answer (name: string) (arguments: Value list) : Value option =
        let declared = world.Program.FindExtern name
        let ctx = context started
        ctx.State <- View.Plain state

        try
            Some(started.Compiler.Answer (declared, declared.Span) ctx None (Array.ofList arguments))
        with NoValue _ ->
            None

    {
        Roles = world.Roles
        Constants = world.Constants |> Seq.map (fun c -> c.Key, c.Value) |> Map.ofSeq
        Byzantine = state[Place.byz]
        MayCrash = state[Place.mayCrash]
        // The compiler caches functions, and callers may be on any thread.
        Pure = fun name arguments -> lock started.Compiler (fun () -> answer name arguments)
    }

let private nodeState (state: State) (instance: Instance) : NodeState =
    {
        Principal = instance.Principal
        Role = instance.Plan.Node.Role
        Started = instance.Started < 0 || isTrue state[instance.Started]
        Variables =
            instance.Plan.Node.Variables
            |> List.mapi (fun index variable -> variable.Name, state[instance.Base + index])
            |> Map.ofList
        Fired =
            [
                for t, place in Seq.zip instance.Plan.Transitions instance.Fired do
                    if place >= 0 then
                        for binders in state[place].Items -> t.Transition.Name, List.ofArray binders.Items
            ]
    }

/// With what the program's views see of them, for which the prover has relations of their own.
let private statements (world: World) (state: State) : PublishedStatement list =
    let seen = Viewed.all world

    [
        for place in world.PublishedAt.Values do
            for statement in state[place].Items do
                for record in Pool.record statement :: seen (Pool.record statement) ->
                    {
                        Issuer = Pool.issuer statement
                        Verifiers = Pool.verifiers statement
                        Record = record
                    }
    ]

let private samples (started: Started) (runs: Run list) : Sample list =
    let configurations = Dictionary<State, Configuration>(HashIdentity.Reference)

    runs
    |> List.map (fun run ->
        let first, _ = unwind run

        if not (configurations.ContainsKey first) then
            configurations[first] <- configuration started first

        {
            Configuration = configurations[first]
            Nodes =
                [
                    for instance in started.World.Instances do
                        if not (isByzantine run.State instance.Principal) then
                            nodeState run.State instance
                ]
            Shared = started.World.SharedAt |> Map.map (fun _ place -> run.State[place])
            Published = statements started.World run.State
        })

/// The written MODELs, widened, and one synthesised MODEL of each shape. Each round has other constants.
let private instances (round: int) (program: Program) : Model list =
    let synthesiser = Instances.Synthesiser program

    let synthesised =
        List.choose synthesiser.Instance [ round * Instances.shapes .. (round + 1) * Instances.shapes - 1 ]

    // What the first round has missed is a rare order of events, and walks find those soonest with three nodes of each role.
    let middling =
        synthesised
        |> List.sortBy (_.Principals >> List.sumBy (fun (_, members) -> abs (members.Length - 3)))
        |> List.truncate laterModels

    List.truncate maxWrittenModels synthesiser.Widened
    @ if round = 0 then synthesised else middling

let private ofRound
    (round: int)
    (observer: Started -> Event -> unit)
    (percent: int)
    (cancel: CancellationToken)
    (program: Program)
    : Sample list =
    let models = instances round program
    let transitions = program.Nodes |> List.sumBy _.Transitions.Length

    let effort =
        effortPerTransition * int64 (Math.Clamp(transitions, 3, 16)) * int64 percent
        / 100L

    let dice = Dice(int64 round, 0L)

    let explore (walker: Walker) : Sample list =
        let observe = observer walker.Started

        if round > 0 then
            walker.SeekPairs()

        // Weighted reservoir sampling: the states with the highest random priority are kept.
        let kept = PriorityQueue<Run, int>()

        let keep (event: Event) =
            observe event

            match event with
            | Event.Reached(run, isNotable) ->
                kept.Enqueue(run, -dice.Below(if isNotable then 100_000 else 600_000))

                if kept.Count > maxSamples * percent / 100 / models.Length then
                    kept.Dequeue() |> ignore
            | Event.Failed _ -> ()

        walker.Explore(effort / int64 models.Length, maxLength, keep)
        samples walker.Started [ for struct (run, _) in kept.UnorderedItems -> run ]

    models
    |> List.indexed
    |> List.collect (fun (index, model) ->
        Walker.Of(program, model, int64 (101 * round + index), cancel)
        |> Option.map explore
        |> Option.defaultValue [])
    |> List.map (fun sample -> dice.Below Int32.MaxValue, sample)
    |> List.sortBy fst
    |> List.map snd

/// A percentage of `collect`. `observer` is asked once for each instance, and its result sees every event there.
let internal observed: (Started -> Event -> unit) -> int -> CancellationToken -> Program -> Sample list =
    ofRound 0

/// As many samples again as `collect` has, from other instances and walks in each round. Rounds count from 1.
let further (round: int) (cancel: CancellationToken) (program: Program) : Sample list =
    ofRound round (fun _ -> ignore) 100 cancel (Lowering.numbered program)

/// A few thousand reachable states, in random order. Unless cancelled, the result depends on the program alone.
let collect (cancel: CancellationToken) (program: Program) : Sample list =
    observed (fun _ -> ignore) 100 cancel program
