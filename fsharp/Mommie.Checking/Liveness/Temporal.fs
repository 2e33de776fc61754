/// Temporal properties decided: each on its own machine, placement of faults by placement.
module internal Mommie.Checking.Liveness.Temporal

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Core.Semantics.Moves
open Mommie.Core.Semantics.Live
open Mommie.Core.Semantics.Trace
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Result
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Graph
open Mommie.Checking.Liveness.Answers
open Mommie.Checking.Liveness.Counterexamples
open Mommie.Checking.Liveness.Explorer
open Mommie.Checking.Liveness.PlacementOrbits
open Mommie.Checking.Liveness.WalkTurns

/// Up to 20,000 states, evenly spaced from the first.
let private sample (graph: Graph) : State list =
    [
        for i in 0 .. 1 + graph.States.Length / 20_000 .. graph.States.Length - 1 -> graph.States[i]
    ]

/// The `bound` line of a search.
let private describe (plan: Plan) (states: int64) : string =
    let live = plan.Live.Value

    let arriving =
        plan.Nodes |> List.collect (fun n -> Set.toList n.Explicit) |> List.distinct

    let kind = if live.Coarse then "coarse liveness" else "liveness"

    $"PROPERTY {live.Property.Name}: {kind} search: {states:N0} states"
    + (match arriving with
       | [] -> ""
       | names -> ", with a separate step for the delivery of each " + String.concat ", " names)

/// The answer of a walk, as that of the search beside which it was taken.
let private walked (plan: Plan) (answer: Answer) : Answer =
    let how = [ describe plan answer.States ]

    { answer with
        Bounds = how
        Remarks = how
    }

let private searchPlacements
    (options: Options)
    (started: Started, placements: (Value * Value) list)
    (orbits: Orbits, turns: WalkTurns)
    (explorer: Explorer)
    : Answer =
    let plan = started.World.Plan
    let live = plan.Live.Value
    let limit = defaultArg options.MaxStates defaultLimit
    let workBefore = explorer.Work
    let mutable untested = Vacuity.probes plan.Program live.Property
    let mutable states = 0L
    let mutable stopped = None
    let mutable unfinished = None
    let mutable cut = false
    let mutable found = None
    let mutable hasFairRun = false
    let mutable starves = false
    let mutable dropped: string list = []
    let mutable fired = Map.empty

    let walk (before: int64) (count: int) : bool =
        turns.Reached(before + int64 count, explorer.Work - workBefore)

    // An explorer counts one placement, and may have been made for another property.
    let reporting (before: int64) : Options =
        let ofProperty (p: Progress) : Progress =
            { p with
                Search = $"""{p.Search} {live.Property.Name}{if live.Coarse then " (coarse)" else ""}"""
                Distinct = before + p.Distinct
            }

        { options with
            Progress = options.Progress |> Option.map (fun report -> ofProperty >> report)
        }

    for placement in placements do
        if Option.isNone found && Option.isNone stopped then
            // The lines of `dropped` name their placement.
            let searched =
                if dropped.IsEmpty then
                    orbits.First placement
                else
                    placement

            let graph =
                explorer.Explore (walk states) (reporting states, max 1L (limit - states)) searched

            states <- states + int64 graph.States.Length

            match graph.Stopped with
            | Some why ->
                stopped <- Some why

                if states >= limit || options.Cancel.IsCancellationRequested then
                    unfinished <- Some(started, sample graph)
            | None ->
                cut <- cut || graph.Cut
                fired <- addFirings (Map.toList graph.Fired) fired

                if graph.Initial > 0 && searched = placement then
                    found <- search options (started, orbits.Machine) graph

                    if Option.isNone found then
                        let isFair = FairRuns.onFairRuns plan graph
                        hasFairRun <- hasFairRun || Array.contains true isFair
                        starves <- starves || FairRuns.starvesTimeout plan graph started.World isFair
                        dropped <- dropped @ FairRuns.dropped started.World graph isFair
                        untested <- Vacuity.remaining orbits.Machine (graph, isFair) untested

                if options.Cancel.IsCancellationRequested then
                    stopped <- Some "cancelled"

    let byWalk =
        if found.IsSome || stopped.IsSome then
            turns.Finish()
        else
            None

    let how =
        describe plan (byWalk |> Option.fold (fun _ answer -> answer.States) states)

    let remarked (a: Answer) : Answer = { a with Remarks = [ how ] }

    remarked
    <| match found, stopped with
       | _ when byWalk.IsSome -> walked plan byWalk.Value
       | Some(v, run), _ ->
           { violated live v states [ how ] with
               Run = run
           }
       | None, Some why ->
           { answer (Verdict.Undecided(live.Property.Name + ": " + why)) None states [ how ] with
               Unfinished = unfinished
           }
       | None, None when states = 0L ->
           answer (Verdict.Undecided "no initial state is within BOUND") None states [ how ]
       | None, None when cut && (Mommie.Core.Model.Links.limitIn plan.Model).IsSome ->
           let why =
               "a BOUND or the length of a queue cut off some runs, so how they continue is not known"

           { answer (Verdict.Undecided $"{live.Property.Name}: {why}") None states [ how ] with
               Fix = Some "Let a sender's timer wait for an idle system with TIMELY, or raise LINK AT MOST."
           }
       | None, None when cut ->
           answer
               (Verdict.Undecided(
                   live.Property.Name
                   + ": BOUND cut off some runs, so how they continue is not known"
               ))
               None
               states
               [ how ]
       | None, None when not hasFairRun ->
           { answer (Verdict.Undecided $"{live.Property.Name}: {FairRuns.lack plan.Model}") None states [ how ] with
               Fix = Some(FairRuns.fix plan.Model)
           }
       | None, None when starves ->
           let why =
               "in some runs the system is never idle again, so a TIMELY timeout that is FAIR never expires"

           { answer (Verdict.Undecided $"{live.Property.Name}: {why}") None states [ how ] with
               Fix = Some "Take that duration out of TIMELY or FAIR, or let the endless exchange wait for a timer."
           }
       | None, None ->
           { answer Verdict.Holds None states (dropped @ [ how ]) with
               Fired = fired
               Unmet = untested |> List.map _.Unmet
               Lies =
                   List.distinct [ plan.LieLog; explorer.Started.World.Plan.LieLog ]
                   |> List.collect _.Notes
           }

/// Searches the machine of a temporal property. Raises `NoValue`, `TooLarge`, `Unsupported`, `Interrupted`.
let decide (explorers: Sharing.Explorers) (options: Options) (started: Started) : Answer =
    started.World.Interrupt <- interrupt options.Cancel

    let attempt (placements: (Value * Value) list) (orbits: Orbits) : Answer =
        let turns = WalkTurns(options, started)

        try
            explorers.With(orbits.Machine, searchPlacements options (started, placements) (orbits, turns))
        with
        | NoValue _
        | TooLarge _ when turns.Finish().IsSome -> walked started.World.Plan (turns.Finish().Value)

    match placements started with
    | Error _ -> answer (Verdict.Undecided "FAULTY is not allowed by FAULTS") None 0L []
    | Ok placements ->
        let orbits =
            if options.Reductions.Contains Reduction.Symmetry then
                PlacementOrbits.find started placements
            else
                None

        try
            attempt placements (defaultArg orbits (none started))
        with OrderMatters ->
            attempt placements (none started)

/// Owed steps may never end, as with a retry that is FAIR.
let private longestContinuation: int = 2_000

/// Holds a run that another tool found against the definition: whether its states, and those in which it goes on by what is owed, all of them reachable, have a fair
/// run among them of which the property is false. `states` begin with the first of a run. Raises `NoValue`, `TooLarge`.
let confirm (options: Options) (started: Started) (states: State list) : Answer =
    let live = started.World.Plan.Live.Value

    let undecided why =
        answer (Verdict.Undecided(live.Property.Name + ": " + why)) None 0L []

    try
        // A tool may end a run where its rest does not matter to the formula.
        let rest = Shortening.Runs(started).Continued(List.last states, longestContinuation)
        let graph, found = Shortening.among options started (states @ rest)

        let reached =
            HashSet(Seq.init graph.States.Length (fun state -> fingerprint graph.States[state]))

        match graph.Stopped, found with
        | Some why, _ -> undecided why
        | None, _ when not (states |> List.map fingerprint |> List.forall reached.Contains) ->
            undecided "the run contains a state that the program does not reach by these steps"
        | None, Some v -> violated live v 0L []
        | None, None -> undecided "the counterexample is not fair, and a fair one may or may not exist"
    with Unsupported(_, message) ->
        undecided message
