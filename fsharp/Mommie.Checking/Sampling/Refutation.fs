/// Looks for runs that violate what the prover is asked to prove, in written and synthesised MODELs.
module Mommie.Checking.Refutation

open System
open System.Collections.Generic
open System.Threading
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result
open Mommie.Checking.Sample
open Mommie.Checking.StateConditions
open Mommie.Checking.Swarm
open Mommie.Checking.Witness

/// Something that is claimed of every reachable state.
[<RequireQualifiedAccess>]
type Goal =
    /// the INVARIANT, lemma or loop invariant is defined and true
    | Invariant of name: string
    /// no step has an evaluation error or a failed ASSERT
    | NoErrors
    /// no trigger uses a statement that its node has retired
    | Retire

/// A run that violates a goal.
type Refuted =
    {
        Goal: Goal
        /// To record or replay the run of a synthesised MODEL, add this to the program's `Models`.
        Model: Model
        /// the text of a synthesised MODEL; None for a written one
        Source: string option
        /// its verdict is Violated
        Result: ModelResult
    }

/// Whether a proof assumes the error away, or only a finite MODEL has it.
let private isAssumedAway (kind: ErrorKind) : bool =
    match kind with
    | ErrorKind.Overflow
    | ErrorKind.RangeTooLarge
    | ErrorKind.OutsideUniverse
    | ErrorKind.EmptyUniverse -> true
    | ErrorKind.DivisionByZero
    | ErrorKind.MissingKey
    | ErrorKind.DuplicateKey
    | ErrorKind.IndexOutOfRange
    | ErrorKind.ValueOfNil
    | ErrorKind.EmptyExtremum
    | ErrorKind.ChooseNotUnique
    | ErrorKind.EqualSortKeys
    | ErrorKind.NoSoleExtreme
    | ErrorKind.OtherCase
    | ErrorKind.EmptyQuorum
    | ErrorKind.NoSuchVariable
    | ErrorKind.UnrecordedResult
    | ErrorKind.OrderDependence
    | ErrorKind.RetiredStatement
    | ErrorKind.InvalidModel
    | ErrorKind.Misplaced -> false

let private isArtefact (model: Model) (span: Span) (cause: ErrorKind option) : bool =
    Option.exists isAssumedAway cause
    || (model.Externs |> List.map _.Body)
       @ List.map snd model.Bounds
       @ model.GlobalBounds
       |> List.exists (Walk.exists (fun e -> Span.same e.Span span))

/// The goal that a failing step refutes. An error in ghost code refutes nothing, since the program does not have it.
let private goalAt (program: Program) (span: Span) (cause: ErrorKind option) : Goal option =
    match Proofs.loopAt program span with
    | Some label -> Some(Goal.Invariant label)
    | None when Proofs.isGhostCode program span -> None
    | None when cause = Some ErrorKind.RetiredStatement -> Some Goal.Retire
    | None -> Some Goal.NoErrors

/// Whether a proof says something about the runs of the MODEL.
let isCoveredByProofs (program: Program) (model: Model) : bool =
    let subject =
        Mommie.Core.Semantics.Features.ofProgram { program with Models = [ model ] }

    Stances.supports BackEnds.prover (Mommie.Core.Semantics.Features.uses subject)

/// The goal that the result of checking the MODEL refutes, if any.
let refutes (program: Program) (model: Model) (result: ModelResult) : Goal option =
    match result.Violation with
    | Some v when v.Kind = ViolationKind.Temporal -> None
    // A proof assumes that there are no duplicates, for example, and a failing step does not show whether it is one.
    | Some _ when not (isCoveredByProofs program model) -> None
    | Some v when v.Kind = ViolationKind.Evaluation && isArtefact model v.Span v.Cause -> None
    | Some v when v.Trace.Steps |> List.exists _.Fails -> goalAt program v.Span v.Cause
    | Some v -> Some(Goal.Invariant v.Property)
    | None -> None

/// The conditions on role sizes and constants that every instance of a proof satisfies.
let premises (program: Program) : Expr list = Parameters.premises program

/// The written MODELs that a proof speaks about: the ASSUMEs hold, and no constant quorum size is below 1.
let writtenModels (program: Program) : Model list = (Instances.Synthesiser program).Written

/// One small instance of each shape that the searches use, where constants for it are found.
let smallModels (cancel: CancellationToken) (program: Program) : Model seq =
    seq { 0 .. Instances.shapes - 1 }
    |> Seq.takeWhile (fun _ -> not cancel.IsCancellationRequested)
    |> Seq.choose (Instances.Synthesiser program).Instance

/// A violating walk.
type private Finding =
    {
        Plan: Plan.Plan
        Run: Run
        Ending: Ending
        /// smaller is easier to read
        Size: int
    }

/// Narrows a synthesised MODEL to the goal and the Byzantine nodes of the run, so that `verify` finds it sooner.
let private focus (goal: Goal) (finding: Finding) : Model =
    let model = finding.Plan.Model

    let byzantine =
        [
            for p in finding.Run.State[Place.byz].Items -> Build.make TPrincipal (PrincipalAtom p.Text)
        ]

    // Whether crashes are part of the state depends on the invariants that are checked.
    if finding.Plan.Crashes then
        model
    else
        { model with
            Faulty =
                if finding.Plan.Byzantine then
                    Some(Build.make (TSet TPrincipal) (SetLiteral byzantine))
                else
                    None
            Check =
                match goal with
                | Goal.Invariant name when List.contains name model.Check -> [ name ]
                | Goal.Invariant _
                | Goal.Retire
                | Goal.NoErrors -> model.Check
        }

/// The refutations so far, at most one for each goal.
[<Sealed>]
type private Refuter(program: Program, goals: Goal list) =
    let refuted = Dictionary<Goal, Refuted>()
    let findings = Dictionary<Goal, Finding>()

    let isOpen (goal: Goal) =
        List.contains goal goals && not (refuted.ContainsKey goal)

    let openInvariants () =
        program.Properties
        |> List.filter (fun p -> p.IsInvariant && isOpen (Goal.Invariant p.Name))

    let add (goal: Goal) (model: Model) (result: ModelResult) =
        let written = program.Models |> List.tryFind (fun m -> m.Name = model.Name)

        refuted[goal] <-
            {
                Goal = goal
                Model = defaultArg written model
                Source =
                    if written.IsSome then
                        None
                    else
                        Some(ModelText.print program model)
                Result = result
            }

    member _.IsDone: bool = not (List.exists isOpen goals)

    /// In the order of the goals.
    member _.Refuted: Refuted list =
        goals
        |> List.distinct
        |> List.filter refuted.ContainsKey
        |> List.map (fun goal -> refuted[goal])

    /// Searches a MODEL with the checker, and again after each refutation for the goals that remain.
    member this.Search(options: Options, model: Model) : unit =
        if not this.IsDone && not options.Cancel.IsCancellationRequested then
            let checking =
                { model with
                    Check = openInvariants () |> List.map _.Name
                }

            let result = Checker.check options program checking

            match refutes program model result with
            | Some goal when isOpen goal ->
                add goal checking result
                this.Search(options, model)
            | _ -> ()

    /// Notes the smallest violations among the events of one instance.
    member _.Observer(started: Started) : Event -> unit =
        let world = started.World
        let ctx = context started

        let ofSteps, ofStates = List.partition StepClaims.isAboutSteps (openInvariants ())
        let invariants = ofStates |> List.map (fun p -> p, condition started ctx p.Formula)
        let stepClaims = [ for p in ofSteps -> StepCheck.StepClaim(started, p) ]

        let isReal (failure: Firing.Failure) =
            not (isArtefact world.Model failure.Span failure.Cause)

        let violates (truth: View.View -> Truth) (run: Run) () =
            try
                match truth (View.Plain run.State) with
                | Truth.True -> false
                | Truth.False -> true
                | Truth.NoValue failure -> isReal failure
            with
            | Interrupted
            | TooLarge _ -> false

        let broken (claim: StepCheck.StepClaim) (move: Firing.StepId, before: Run, after: Run) : Firing.Failure option =
            try
                claim.Judge(move, View.Plain before.State, View.Plain after.State)
            with
            | Interrupted
            | TooLarge _ -> None

        let note (goal: Goal) (run: Run) (ending: Ending) (isViolation: unit -> bool) =
            let size = run.Length + 4 * world.Principals.Length

            if
                (not (findings.ContainsKey goal) || size < findings[goal].Size)
                && isViolation ()
            then
                findings[goal] <-
                    {
                        Plan = world.Plan
                        Run = run
                        Ending = ending
                        Size = size
                    }

        fun event ->
            match event with
            | Event.Reached(run, _) ->
                for property, truth in invariants do
                    note (Goal.Invariant property.Name) run (Ending.Invariant property) (violates truth run)

                for (move, before), claim in List.allPairs (Option.toList run.Last) stepClaims do
                    for failure in Option.toList (broken claim (move, before, run)) do
                        note (Goal.Invariant claim.Claim.Name) before (Ending.Step(move, failure)) (fun () ->
                            isReal failure)
            | Event.Failed(run, move, failure) ->
                for goal in
                    goalAt program failure.Span failure.Cause
                    |> Option.filter isOpen
                    |> Option.toList do
                    note goal run (Ending.Step(move, failure)) (fun () -> isReal failure)

    /// Turns the noted violations into refutations.
    member _.Conclude() : unit =
        for KeyValue(goal, finding) in findings do
            let model = focus goal finding

            Witness.results finding.Plan finding.Run finding.Ending
            |> Seq.tryFind (fun result -> refutes program model result = Some goal)
            |> Option.iter (add goal model)

        findings.Clear()

let private within (limit: TimeSpan) (cancel: CancellationToken) (action: CancellationToken -> unit) : unit =
    use timeout = CancellationTokenSource.CreateLinkedTokenSource cancel
    timeout.CancelAfter(TimeSpan.FromTicks(Math.Clamp(limit.Ticks, 0L, TimeSpan.FromDays(40).Ticks)))
    action timeout.Token

/// Searches the MODELs breadth-first, each for an equal share of the time.
let private searchAll (refuter: Refuter) (options: Options) (limit: TimeSpan) (models: Model list) : unit =
    for model in models do
        within (limit / float models.Length) options.Cancel (fun cancel ->
            // Which variables are sinks depends on the invariants checked, and the trace must replay with all of them.
            let reductions = options.Reductions.Remove Plan.Sinks

            refuter.Search(
                { options with
                    Reductions = reductions
                    Cancel = cancel
                },
                model
            ))

let private quickStates = 3_000L
let private quickLimit = TimeSpan.FromSeconds 3.0

let private quickWithin
    (limit: TimeSpan)
    (percent: int)
    (cancel: CancellationToken)
    (program: Program)
    (goals: Goal list)
    : Refuted list * Sample list =
    let refuter = Refuter(program, goals)

    let options =
        { defaults with
            MaxStates = Some quickStates
            Cancel = cancel
        }

    searchAll refuter options limit (writtenModels program)
    let samples = Sampling.observed refuter.Observer percent cancel program
    refuter.Conclude()
    refuter.Refuted, samples

/// Runs refute on the queues of links. Samples must have the positions and counters that the prover has, so they take a second search.
let private withNumberedSamples
    (search: Program -> Refuted list * Sample list)
    (program: Program)
    : Refuted list * Sample list =
    let numbered = Lowering.numbered program

    if obj.ReferenceEquals(numbered, program) then
        search program
    else
        fst (search program), snd (search numbered)

/// A short search of the written MODELs, then the walks of `Sampling.collect`, whose samples are returned too.
let quick (cancel: CancellationToken) (program: Program) (goals: Goal list) : Refuted list * Sample list =
    withNumberedSamples (fun each -> quickWithin quickLimit 100 cancel each goals) program

/// As `quick`, with a percentage of its walks and samples. Only work limits it, so a busy machine gives the same result.
let quickScaled
    (percent: int)
    (cancel: CancellationToken)
    (program: Program)
    (goals: Goal list)
    : Refuted list * Sample list =
    withNumberedSamples (fun each -> quickWithin (TimeSpan.FromHours 1.0) percent cancel each goals) program

/// Walks through the widened MODELs and one new synthesised MODEL of each shape, longer in each round.
let private walkRound (refuter: Refuter) (program: Program) (cancel: CancellationToken) (round: int) : unit =
    let synthesiser = Instances.Synthesiser program
    let effort = 500_000L * int64 (min round 8)
    let maxLength = if round % 2 = 1 then 160 else 400

    seq { round * Instances.shapes .. (round + 1) * Instances.shapes - 1 }
    |> Seq.choose synthesiser.Instance
    |> Seq.append synthesiser.Widened
    |> Seq.takeWhile (fun _ -> not refuter.IsDone && not cancel.IsCancellationRequested)
    |> Seq.iteri (fun index model ->
        for walker in Option.toList (Walker.Of(program, model, int64 (101 * round + index), cancel)) do
            walker.Explore(effort, maxLength, refuter.Observer walker.Started)
            refuter.Conclude())

let private maxRounds = 12

/// Searches and walks until every goal is refuted or the time is up. Shortening a run may take a little longer.
let thorough (cancel: CancellationToken) (limit: TimeSpan) (program: Program) (goals: Goal list) : Refuted list =
    let refuter = Refuter(program, goals)
    let synthesiser = Instances.Synthesiser program

    within limit cancel (fun cancel ->
        let options =
            { defaults with
                WalksBeside = true
                WalksAfter = 10_000L
                Cancel = cancel
            }

        within (limit / 4.0) cancel (fun early -> walkRound refuter program early 1)
        searchAll refuter options (limit / 4.0) synthesiser.Written
        searchAll refuter options (limit / 8.0) (Option.toList (synthesiser.Instance Instances.smallest))

        for round in 2..maxRounds do
            if not refuter.IsDone && not cancel.IsCancellationRequested then
                walkRound refuter program cancel round)

    refuter.Refuted
