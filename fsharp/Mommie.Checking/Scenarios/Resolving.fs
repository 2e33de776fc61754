/// Runs a SCENARIO as a test, and resolves a START into scripts. Both search one machine, whatever reductions are asked for.
module Mommie.Checking.Scenarios.Resolving

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Step
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Scenarios.Matcher

/// What became of a scenario.
type Report =
    {
        /// MOM4029, or an error of the MODEL; None if some run matches
        Problem: Diagnostic option
        /// a match, or else the longest prefix of one
        Run: Trace.Recording option
    }

let private reductions: Set<Plan.Reduction> = Plan.stateReductions.Remove Plan.Sinks

/// The search from the initial states of one placement of faults and interpretation of EXTERNs.
type private Attempt =
    {
        First: State
        Outcome: Outcome
        /// the EXTERNs by whose results an initial state without a shortest match differs from those with one
        Unfavourable: string list
    }

let private names (principals: Value) : string list = [ for p in principals.Items -> p.Text ]

let private unfavourable (matcher: Matcher) (initial: Point list) (outcome: Outcome) : string list =
    let results (point: Point) : (Value * Value)[] =
        pairs (matcher.State point).[Place.oracle]

    match outcome with
    | Outcome.Matched(ends, _) when initial.Length > 1 ->
        let matching = origins ends
        let others = initial |> List.except matching |> Seq.collect results |> Seq.distinct

        // If each result occurs in some match, it is a combination of results that has none.
        let blamed =
            match others |> Seq.except (Seq.collect results matching) |> List.ofSeq with
            | [] -> List.ofSeq others
            | single -> single

        [ for call, _ in blamed -> call.Items[0].Text ]
    | _ -> []

/// `outside` is given an initial state of each placement and interpretation that has none within BOUND, and so no attempt.
let private attempts
    (started: Start.Started)
    (matcher: Matcher)
    (steps: ScenarioStep[])
    (outside: State -> unit)
    (placement: Value * Value)
    : Attempt seq =
    let states = ResizeArray<State>()
    Start.initial started [ placement ] states.Add

    let attempt (points: Point list) : Attempt =
        let first = matcher.State points.Head

        let isHopeless =
            steps
            |> Array.exists (Mismatch.ofPlacement started.World first >> Option.isSome)

        let outcome =
            if isHopeless then
                Outcome.Stuck(-1, points.Head, None)
            else
                matcher.Search points

        {
            First = first
            Outcome = outcome
            Unfavourable = unfavourable matcher points outcome
        }

    states
    |> Seq.groupBy (fun state -> isTrue state[Place.adversarial])
    |> Seq.choose (fun (_, group) ->
        match matcher.Points group with
        | [] ->
            outside (Seq.head group)
            None
        | points -> Some(attempt points))

let private traceTo (started: Start.Started) (matcher: Matcher) (last: Point) : Trace.Trace =
    let machine = Machine(started, Tracing = true)
    let origin, later = runTo last

    let told (before: State) (number: int, (move: StepId, point: Point)) : Trace.Step * State =
        let after = matcher.State point
        let found = ResizeArray<Trace.Step>()

        let note (id: StepId) (next: View) (_: Failure option) : unit =
            match next with
            | :? Plain as plain when found.Count = 0 && fingerprint plain.Values = fingerprint after ->
                found.Add(TraceBuilder.step started.World (number + 1) id machine.Details before after)
            | _ -> ()

        machine.Move(move, Plain before, ViewVisit note)
        found[0], after

    let chosen, variables = TraceBuilder.start started.World (matcher.State origin)

    {
        Start = chosen
        Initial = variables
        Steps = fst (List.mapFold told (matcher.State origin) (List.indexed later))
        Cycle = None
    }

let private recording
    (options: Result.Options)
    (world: World)
    (scenario: Scenario)
    (kind: string, message: string, span: Span)
    (trace: Trace.Trace)
    : Trace.Recording =
    {
        Program = world.Program.Name
        File = scenario.DeclaredAt.File
        Hash = TraceFile.hash options.Program
        Model = world.Model.Name
        ModelChanges = ""
        Open = false
        Nodes = []
        Reductions =
            [
                for reduction, name in Plan.reductionNames do
                    if reductions.Contains reduction then
                        name
            ]
        Principals = world.Model.Principals
        Violated =
            Some
                {
                    Kind = kind
                    Property = scenario.Title
                    Conjunct = ""
                    Message = message
                    Span = span
                    Values = []
                }
        Trace = trace
    }

let private report
    (options: Result.Options)
    (started: Start.Started)
    (matcher: Matcher)
    (scenario: Scenario)
    (made: Attempt list)
    : Report =
    let world = started.World
    let title = $"SCENARIO {scenario.Title} in MODEL {world.Model.Name}"

    let record claim point =
        Some(recording options world scenario claim (traceTo started matcher point))

    let progress (attempt: Attempt) : int =
        match attempt.Outcome with
        | Outcome.Matched _ -> System.Int32.MaxValue
        | Outcome.Stuck(index, _, _) -> index

    let stopped =
        made
        |> List.tryPick (fun a ->
            match a.Outcome with
            | Outcome.Stuck(_, _, why) -> why
            | Outcome.Matched _ -> None)

    match made |> List.sortByDescending progress |> List.tryHead |> Option.map _.Outcome with
    | None ->
        {
            Problem =
                Some(
                    Diagnostic.error
                        "MOM4029"
                        scenario.DeclaredAt
                        $"no run matches {title}: no initial state is within BOUND"
                )
            Run = None
        }
    | Some(Outcome.Matched(ends, _)) ->
        {
            Problem = None
            Run = record ("scenario", "a shortest match", scenario.DeclaredAt) ends.Head
        }
    | Some(Outcome.Stuck(index, at, _)) ->
        let state = matcher.State at

        let step, span =
            List.tryItem index scenario.Outline
            |> Option.defaultWith (fun () ->
                scenario.Outline
                |> List.find (fst >> Mismatch.ofPlacement world state >> Option.isSome))

        let why = Mismatch.explain started (traceTo started matcher at).Steps state step

        let problem =
            match stopped with
            | Some reason ->
                Diagnostic.warning
                    "MOM4029"
                    span
                    $"{title} is undecided ({reason}); the longest match ends before this step: {why}"
            | None ->
                Diagnostic.error
                    "MOM4029"
                    span
                    $"no run matches {title}; the longest match ends before this step: {why}"
            |> Diagnostic.withMend
                "A SCENARIO claims that its run is possible: if it records a bug, delete it once the bug is fixed. \
                 Otherwise correct this step, or add those that lead to it. `mommie explore` lists the enabled steps."

        {
            Problem = Some problem
            Run = record ("mismatch", why, span) at
        }

let private resolution (world: World) (made: Attempt list) (outside: State seq) : Resolution =
    let plan = world.Plan

    let script (first: State) (requires: Expr list, beats: Beat list) : Script =
        {
            Liars = names first[Place.byz]
            Crashing =
                if plan.Crashes then
                    Some(names first[Place.mayCrash])
                else
                    None
            IsAdversarial =
                if plan.Externs then
                    Some(isTrue first[Place.adversarial])
                else
                    None
            Requires = requires
            Beats = beats
        }

    let placement: State -> string = TraceBuilder.placement world

    let matches =
        [
            for a in made do
                match a.Outcome with
                | Outcome.Matched(ends, parts) -> script a.First (beats world ends parts), ends
                | Outcome.Stuck _ -> ()
        ]

    let taken =
        matches |> List.collect (snd >> moves) |> List.choose (Guiding.cueOf world)

    {
        Scripts = List.map fst matches
        Unfavourable = made |> List.collect _.Unfavourable |> List.distinct |> List.sort
        Untaken =
            matches
            |> List.collect (fun (found, _) -> List.collect _.Cues found.Beats)
            |> List.map (fun cue -> { cue with Guard = None })
            |> List.except taken
        Unmatched =
            [
                for a in made do
                    if a.Outcome.IsStuck && placement a.First <> "" then
                        placement a.First
                for state in outside do
                    if placement state <> "" then
                        placement state + ": the initial states are outside BOUND"
            ]
        CutShort =
            made
            |> List.tryPick (fun a ->
                match a.Outcome with
                | Outcome.Stuck(_, _, why) -> why
                | Outcome.Matched _ -> None)
    }

/// `take` chooses how many of the attempts are made.
let private searchUnwatched
    (options: Result.Options)
    (program: Program)
    (model: Model)
    (written: Scenario)
    (take: Attempt seq -> Attempt list)
    : Resolution * Report =
    let failed (problem: Diagnostic) : Resolution * Report =
        {
            Scripts = []
            Unmatched = []
            CutShort = Some problem.Message
            Unfavourable = []
            Untaken = []
        },
        { Problem = Some problem; Run = None }

    let plan =
        ResolvedModel.planOf (ResolvedModel.Check.Scenario written) reductions program model

    // The plan's copy has its patterns in the form that the machine evaluates.
    let scenario = plan.Model.Opening.Value.Scenario
    let steps = [| for step, _ in scenario.Outline -> step |]

    try
        match
            (if plan.Problems.IsEmpty then
                 Start.start plan
             else
                 Error plan.Problems)
        with
        | Error problems -> failed problems.Head
        | Ok started ->
            match Start.assumptions started, Start.placements started with
            | problem :: _, _
            | [], Error problem -> failed problem
            | [], Ok placements ->
                started.World.Interrupt <- Result.interrupt options.Cancel
                started.World.Left <- options.MaxEffort

                let matcher =
                    Matcher(Result.renamed (fun kind -> $"{kind} {written.Title}") options, started, steps)

                let outside = ResizeArray<State>()

                let made =
                    take (Seq.collect (attempts started matcher steps outside.Add) placements)

                started.World.Interrupt <- System.Threading.CancellationToken.None
                started.World.Left <- System.Int64.MaxValue
                resolution started.World made outside, report options started matcher scenario made
    with
    | NoValue(span, message, kind) ->
        failed (
            Diagnostic.error "MOM4003" span $"in SCENARIO {scenario.Title}: {message}"
            |> Mending.withFix kind
        )
    | TooLarge(message, _) -> failed (Diagnostic.error "MOM4011" model.Span $"MODEL {model.Name}: {message}")
    | Interrupted ->
        failed (Diagnostic.warning "MOM4029" scenario.DeclaredAt $"SCENARIO {scenario.Title} is undecided: cancelled")
    | error when Search.MemoryLimit.isExhaustion error ->
        $"SCENARIO {scenario.Title} is undecided: {Search.MemoryLimit.exhausted}"
        |> Diagnostic.warning "MOM4029" scenario.DeclaredAt
        |> failed

/// The same within the memory limit. A search that the watchdog cancels is cut short, like one that the user does.
let private search
    (options: Result.Options)
    (program: Program)
    (model: Model)
    (written: Scenario)
    (take: Attempt seq -> Attempt list)
    : Resolution * Report =
    use watchdog = new Search.MemoryLimit.Watchdog(options)

    let watched: Result.Options =
        { options with
            Cancel = watchdog.Cancel
        }

    let found, outcome = searchUnwatched watched program model written take

    let reword (problem: Diagnostic) : Diagnostic =
        { problem with
            Message = watchdog.Reword problem.Message
        }

    { found with
        CutShort = Option.map watchdog.Reword found.CutShort
    },
    { outcome with
        Problem = Option.map reword outcome.Problem
    }

/// Whether some run of the MODEL, from its initial states, matches the scenario.
let test (options: Result.Options) (program: Program) (model: Model) (scenario: Scenario) : Report =
    let untilMatch (all: Attempt seq) : Attempt list =
        let made = ResizeArray<Attempt>()

        all
        |> Seq.exists (fun attempt ->
            made.Add attempt
            attempt.Outcome.IsMatched)
        |> ignore

        List.ofSeq made

    snd (search options program model scenario untilMatch)

/// The MODEL with its START resolved, and the report if that took a search.
let resolve (options: Result.Options) (program: Program) (model: Model) : Model * Report option =
    match model.Opening with
    | Some({ Resolved = None } as opening) ->
        let found, outcome = search options program model opening.Scenario List.ofSeq

        { model with
            Opening = Some { opening with Resolved = Some found }
        },
        Some outcome
    | _ -> model, None

/// The program with the STARTs of the named MODELs resolved, or of all if none is named. Every placement must be decided, and one must match.
let resolveAll
    (cancel: System.Threading.CancellationToken)
    (program: Program)
    (models: string list)
    : Result<Program, Diagnostic list> =
    let isWanted (model: Model) : bool =
        models.IsEmpty || List.contains model.Name models

    let resolved =
        [
            for m in program.Models ->
                if isWanted m then
                    resolve { Result.defaults with Cancel = cancel } program m
                else
                    m, None
        ]

    let problems =
        [
            for model, outcome in resolved do
                match outcome, Mommie.Core.Model.Openings.resolution model with
                | Some { Problem = Some problem }, _ ->
                    { problem with
                        Severity = Severity.Error
                    }
                | _, Some { CutShort = Some why } ->
                    Diagnostic.error "MOM4029" model.Span $"the START of MODEL {model.Name} is undecided: {why}"
                | _ -> ()
        ]

    if problems.IsEmpty then
        Ok
            { program with
                Models = List.map fst resolved
            }
    else
        Error problems
