/// Oracles for deadlines and losses. TLC and the prover share the checker's order of deadlines, so they cannot test it.
module internal Mommie.Soundness.Tests.Oracles.Time

open System
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking.Liveness
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Exploration
open Mommie.Soundness.Tests.Oracles.Subject

/// The most pairs of a state and remaining times that one search in real time visits.
let private moments: int = 3_000

/// The matches that it may try.
let private work: int64 = 20_000L

let private inRealTime (subject: Subject) (started: Start.Started) (lengths: Map<string, int>) : Outcome =
    let valuationsOf = valuations started
    let strange = ResizeArray<Valuation>()

    let differs (what: string) : Outcome =
        let durations = [ for KeyValue(name, seconds) in lengths -> $"{name} = {seconds}" ]
        Outcome.Differs $"""with {String.concat ", " durations}, a run reaches {what}, the model does not"""

    let examine (state: World.State) : unit =
        strange.AddRange(valuationsOf state |> Seq.filter (subject.Space.Reached.ContainsKey >> not))

    let outcome =
        timed (fun deadline ->
            started.World.Left <- work
            started.World.Interrupt <- deadline

            try
                RealTime.Clocked(started, lengths).Search(moments, examine)
                Outcome.Agrees
            with
            | RealTime.FailedException message
            | World.NoValue(_, message, _) -> differs $"an error ({message})"
            | World.Interrupted
            | World.TooLarge _ -> Outcome.Skipped)

    if strange.Count > 0 then
        differs $"the probes %B{strange[0]} (last probe first)"
    else
        outcome

/// Runs with a clock reach only probe values that the model does. *Sinks* would drop the marks of settings, and *refraction* may
/// take a firing that sets a deadline again for one that changes nothing.
let realTime (subject: Subject) : Outcome =
    let program = subject.Program
    let random = Random(int subject.Space.States)

    if program.Clock.Deadlines.IsEmpty || not subject.Space.Ending.IsExhausted then
        Outcome.Skipped
    else
        startOf (Plan.stateReductions - Set [ Plan.Sinks; Plan.Refraction ]) (RealTime.marked program)
        |> Option.toList
        |> List.collect (fun started ->
            List.init 2 (fun _ -> inRealTime subject started (RealTime.lengths random program)))
        |> combine

let private spaceOf (program: Program) : Space option =
    explore (fun _ -> None) variantStates (safetyPlan Plan.stateReductions program)

let private unorderedSpace (subject: Subject) : Space option =
    if subject.Program.Clock.Assumed.IsEmpty then
        None
    else
        spaceOf (RealTime.unordered subject.Program)

let private moreRunsWithoutAssumptions (subject: Subject) : Outcome =
    unorderedSpace subject
    |> Option.fold
        (fun _ space -> Safety.isIncluded ("the program", subject.Space) ("the one without ASSUMEs", space))
        Outcome.Skipped

let private withLosses (most: int64 option) (subject: Subject) : Subject =
    let model =
        { subject.Model with
            Budgets =
                subject.Model.Budgets.Change(
                    Mommie.Core.Syntax.Tree.RunBudget.Losses,
                    fun _ -> most |> Option.map (IntLiteral >> Build.make Types.TInt)
                )
        }

    { subject with
        Program =
            { subject.Program with
                Models = [ model ]
            }
    }

let private ifLossy (compare: Subject -> Outcome) (subject: Subject) : Outcome =
    if subject.Model.Budgets.ContainsKey Mommie.Core.Syntax.Tree.RunBudget.Losses then
        compare subject
    else
        Outcome.Skipped

let private sameInvariants (subject: Subject) : Outcome =
    match spaceOf (withLosses None subject).Program with
    | Some space when not subject.Program.Links.IsEmpty ->
        Safety.isIncluded ("the program without LOSSES", space) ("the one with them", subject.Space)
    | Some space when space.Ending.IsExhausted && space.States <> subject.Space.States ->
        Outcome.Differs $"{subject.Space.States} states with LOSSES, {space.States} without"
    | Some space -> Safety.areSame ("the program", subject.Space) ("the one without LOSSES", space)
    | None -> Outcome.Skipped

let private answerWith (most: int64 option) (subject: Subject) : Answers.Answer option =
    Liveness.answerOf (withLosses most subject)

let private violationStays (subject: Subject) : Outcome =
    [ None; Some 1L; Some 2L ]
    |> List.choose (fun most ->
        answerWith most subject
        |> Option.map (fun answer -> defaultArg most 0L, answer.Verdict))
    |> List.pairwise
    |> List.map (fun ((few, before), (more, after)) ->
        if before.IsHolds then
            Outcome.Skipped
        else
            expect $"violated with {few} losses, so with {more}" false after)
    |> combine

let private zeroIsNone (subject: Subject) : Outcome =
    match answerWith None subject, answerWith (Some 0L) subject with
    | Some none, Some zero when none.States <> zero.States ->
        Outcome.Differs $"{zero.States} states with LOSSES AT MOST 0, {none.States} without"
    | Some none, Some zero -> expect "LOSSES AT MOST 0" none.Verdict.IsHolds zero.Verdict
    | _ -> Outcome.Skipped

/// The key under which a campaign counts the programs that reach more probe values without their ASSUMEs, or fail.
let orderMatters: string = "in which the order of deadlines matters"

/// The same for those whose PROPERTY holds only without their LOSSES.
let lossesMatter: string = "in which losses matter"

/// Those of these keys that apply to the subject.
let traits (subject: Subject) : string list =
    let isWider (space: Space) : bool =
        space.Ending.IsFailed
        || space.Reached
           |> Map.exists (fun bits _ -> not (subject.Space.Reached.ContainsKey bits))

    [
        if
            subject.Space.Ending.IsExhausted
            && Option.exists isWider (unorderedSpace subject)
        then
            orderMatters
        if
            subject.Model.Budgets.ContainsKey Mommie.Core.Syntax.Tree.RunBudget.Losses
            && Liveness.answerOf subject |> Option.exists _.Verdict.IsViolated
            && answerWith None subject |> Option.exists _.Verdict.IsHolds
        then
            lossesMatter
    ]

/// The oracles for programs with deadlines or losses.
let oracles: Oracle list =
    [
        oracle 1 "real time" realTime
        oracle 1 "no ASSUMEs about durations" moreRunsWithoutAssumptions
        oracle 1 "no LOSSES" (ifLossy sameInvariants)
        oracle 1 "liveness: more LOSSES" (ifLossy violationStays)
        oracle 2 "liveness: LOSSES AT MOST 0" (ifLossy zeroIsNone)
    ]
