/// Oracles for temporal properties: reductions on and off, the coarse machine, limits and rewrites.
module internal Mommie.Soundness.Tests.Oracles.Liveness

open System.Runtime.CompilerServices
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Checking.Result
open Mommie.Checking.Liveness
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Oracles.Subject

let private options (reductions: Set<Reduction>) (limit: int) : Options =
    { defaults with
        Reductions = reductions
        MaxStates = Some limit
    }

/// Runs a search on the plan's machine within a budget of work, as `Stages` would without one.
let private within
    (observe: Expr -> (Value.Value -> unit) option)
    (plan: Plan)
    (search: Start.Started -> 'a)
    : 'a option =
    try
        Start.startObserved observe plan
        |> Result.toOption
        |> Option.filter (fun _ -> plan.Problems.IsEmpty)
        |> Option.map (fun started ->
            started.World.Left <- 40L * int64 variantStates
            search started)
    with
    | World.Interrupted
    | World.TooLarge _
    | World.NoValue _ -> None

let private decide (observe: Expr -> (Value.Value -> unit) option) (limit: int) (plan: Plan) : Temporal.Answer option =
    within observe plan (Temporal.decide (options plan.Reductions limit) plan)
    |> Option.filter (fun answer -> not answer.Verdict.IsUndecided)

let private planOf (reductions: Set<Reduction>) (program: Program) : Plan =
    live reductions program program.Models.Head (program.Properties |> List.find (fun p -> not p.IsInvariant))

let private answers = ConditionalWeakTable<Subject, Temporal.Answer option ref>()

/// The exact machine's answer for the subject's property, if it decides it.
let answerOf (subject: Subject) : Temporal.Answer option =
    let search (property: Property) : Temporal.Answer option =
        let answer =
            decide subject.Recorder.Observe variantStates (planOf allReductions subject.Program)


        if answer.IsSome then
            Walk.all property.Formula
            |> Seq.filter Reads.isTemporal
            |> Seq.iter subject.Recorder.Mark

        answer

    answers.GetValue(subject, fun _ -> ref (Option.bind search subject.Temporal)).Value

let private against (other: Subject -> Temporal.Answer -> Verdict option) (subject: Subject) : Outcome =
    answerOf subject
    |> Option.bind (fun answer -> other subject answer |> Option.map (expect "Live" answer.Verdict.IsHolds))
    |> Option.defaultValue Outcome.Skipped

let private verdictOf (plan: Plan) : Verdict option =
    decide (fun _ -> None) variantStates plan |> Option.map _.Verdict

let private without (off: Reduction list) (subject: Subject) (_: Temporal.Answer) : Verdict option =
    verdictOf (planOf (allReductions - set off) subject.Program)

/// With a limit just below the size of the exact machine, the coarse one is searched.
let private limited (subject: Subject) (answer: Temporal.Answer) : Verdict option =
    let limit = max 1 (int answer.States - 1)
    Some (Stages.check (options allReductions limit) subject.Program subject.Model subject.Temporal.Value).Verdict

let private coarse (subject: Subject) (_: Temporal.Answer) : Verdict option =
    Some (Stages.coarsely (options allReductions variantStates) (planOf allReductions subject.Program)).Verdict

/// An action that is due but has no step makes every run unfair, and every property hold. TIMELY removes steps on purpose.
let private dueActionsHaveSteps (subject: Subject) : Outcome =
    let inGraph (graph: Graph.Graph) : Outcome =
        let isStuck (edges: Graph.Edge[]) (due: int[]) : bool =
            due
            |> Array.exists (fun duty -> edges |> Array.forall (fun edge -> edge.Does <> duty))

        if graph.Cut || graph.Stopped.IsSome then
            Outcome.Skipped
        elif Array.exists2 isStuck graph.Edges graph.Owed then
            Outcome.Differs "a due action has no step"
        else
            Outcome.Agrees

    let inMachine (started: Start.Started) : Outcome =
        Start.placements started
        |> Result.defaultValue []
        |> List.map (Graph.explore (fun _ -> false) defaults variantStates started >> inGraph)
        |> combine

    if
        (answerOf subject).IsNone
        || subject.Model.Timely.IsSome
        || subject.Model.Opening.IsSome
    then
        Outcome.Skipped
    else
        within (fun _ -> None) (CoarsePlan.make (planOf allReductions subject.Program)) inMachine
        |> Option.defaultValue Outcome.Skipped

/// Every run can be continued fairly, so `ALWAYS i` holds exactly if `i` is an invariant. Side condition: no TIMELY, no START
/// and no cut by BOUND, which remove steps.
let private invariantAsProperty (subject: Subject) : Outcome =
    let compare (claim: CloseCalls.Claim) : Outcome =
        let always =
            { subject.Temporal.Value with
                Formula = Editing.make TBool (Always claim.Formula)
                Timely = []
            }

        verdictOf (live allReductions subject.Program subject.Model always)
        |> Option.fold (fun _ -> expect (Show.expr subject.Program always.Formula) claim.Holds) Outcome.Skipped

    if
        (answerOf subject).IsNone
        || subject.Model.Timely.IsSome
        || subject.Model.Opening.IsSome
        || subject.Space.IsCut
    then
        Outcome.Skipped
    else
        subject.Claims |> List.distinctBy _.Holds |> List.map compare |> combine

let private afterRewrite (rewrite: Rewrites.Rewrite) (subject: Subject) (answer: Temporal.Answer) : Verdict option =
    if rewrite.Effect.IsSame || rewrite.Effect.IsNarrower && answer.Verdict.IsHolds then
        rewrite.Apply subject.Program |> Option.bind (planOf allReductions >> verdictOf)
    else
        None

/// The oracles that every program with a temporal property goes through.
let oracles: Oracle list =
    [
        yield 2, "deliver off", against (without [ Reduction.Deliver ])
        yield 3, "refraction off", against (without [ Reduction.Refraction ])
        yield 3, "all off", against (without (Set.toList allReductions))
        yield 1, "the coarse machine", against coarse
        yield 3, "a limit", against limited
        yield 1, "due actions have steps", dueActionsHaveSteps
        yield 2, "an invariant as ALWAYS", invariantAsProperty
        for rewrite in Rewrites.all do
            if rewrite.Effect.IsSame || rewrite.Effect.IsNarrower then
                yield rewrite.Period, rewrite.Name, against (afterRewrite rewrite)
    ]
    |> List.map (fun (period, name, compare) -> oracle period ("liveness: " + name) compare)
