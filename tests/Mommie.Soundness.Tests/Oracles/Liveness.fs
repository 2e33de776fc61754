/// Oracles for temporal properties: reductions on and off, the coarse machine, limits and rewrites.
module internal Mommie.Soundness.Tests.Oracles.Liveness

open System.Collections.Generic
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

let private options (deadline: System.Threading.CancellationToken) (reductions: Set<Reduction>) (limit: int) : Options =
    { defaults with
        Cancel = deadline
        Reductions = reductions
        MaxStates = Some limit
    }

/// Runs a search on the plan's machine within a budget of work, as `Stages` would without one.
let private within
    (observe: Expr -> (Value.Value -> unit) option)
    (plan: Plan)
    (search: Start.Started -> 'a)
    : 'a option =
    Exploration.timed (fun deadline ->
        try
            Start.startObserved observe plan
            |> Result.toOption
            |> Option.filter (fun _ -> plan.Problems.IsEmpty)
            |> Option.map (fun started ->
                started.World.Left <- 40L * int64 variantStates
                started.World.Interrupt <- deadline
                search started)
        with
        | World.Interrupted
        | World.TooLarge _
        | World.NoValue _ -> None)

let private decide (observe: Expr -> (Value.Value -> unit) option) (limit: int) (plan: Plan) : Answers.Answer option =
    within observe plan (fun started ->
        Temporal.decide (Sharing.Explorers()) (options started.World.Interrupt plan.Reductions limit) started)
    |> Option.filter (fun answer -> not answer.Verdict.IsUndecided)

let private planOf (reductions: Set<Reduction>) (program: Program) : Plan =
    Mommie.Testing.Plans.live
        reductions
        program
        program.Models.Head
        (program.Properties |> List.find (fun p -> not p.IsInvariant))

let private answers = ConditionalWeakTable<Subject, Answers.Answer option ref>()

/// The exact machine's answer for the subject's property, if it decides it.
let answerOf (subject: Subject) : Answers.Answer option =
    let search (property: Property) : Answers.Answer option =
        let answer =
            decide subject.Recorder.Observe variantStates (planOf allReductions subject.Program)


        if answer.IsSome then
            Walk.all property.Formula
            |> Seq.filter Reads.isTemporal
            |> Seq.iter subject.Recorder.Mark

        answer

    answers.GetValue(subject, fun _ -> ref (Option.bind search subject.Temporal)).Value

let private against (other: Subject -> Answers.Answer -> Verdict option) (subject: Subject) : Outcome =
    answerOf subject
    |> Option.bind (fun answer -> other subject answer |> Option.map (expect "Live" answer.Verdict.IsHolds))
    |> Option.defaultValue Outcome.Skipped

let private verdictOf (plan: Plan) : Verdict option =
    decide (fun _ -> None) variantStates plan |> Option.map _.Verdict

let private without (off: Reduction list) (subject: Subject) (_: Answers.Answer) : Verdict option =
    verdictOf (planOf (allReductions - set off) subject.Program)

/// With a limit just below the size of the exact machine, the coarse one is searched.
let private limited (subject: Subject) (answer: Answers.Answer) : Verdict option =
    let limit = max 1 (int answer.States - 1)

    Exploration.timed (fun deadline ->
        Stages.check
            (options deadline allReductions limit)
            (ResolvedModel.ResolvedModel(subject.Program, subject.Model))
            subject.Temporal.Value)
    |> _.Verdict
    |> Some

let private coarse (subject: Subject) (_: Answers.Answer) : Verdict option =
    Exploration.timed (fun deadline ->
        Stages.coarsely (options deadline allReductions variantStates) (planOf allReductions subject.Program))
    |> _.Verdict
    |> Some

/// The states that the edges lead to from a state, itself included.
let private reachable (follows: Graph.Edge -> bool) (graph: Graph.Graph) (first: int) : HashSet<int> =
    let found, waiting = HashSet [ first ], Stack [ first ]

    while waiting.Count > 0 do
        for edge in graph.Edges[waiting.Pop()] do
            if follows edge && found.Add edge.Target then
                waiting.Push edge.Target

    found

/// The states in which a fair run can stay: their component takes every action that is due in all of its states.
let private fairStates (graph: Graph.Graph) : int[] =
    let onwards =
        Array.init graph.States.Length (reachable (fun edge -> not edge.Untimely) graph)

    let isFair (members: int[]) : bool =
        let inside = HashSet members

        let isTaken (duty: int) : bool =
            members
            |> Seq.collect (fun state -> graph.Edges[state])
            |> Seq.exists (fun edge -> edge.Does = duty && not edge.Untimely && inside.Contains edge.Target)

        members
        |> Seq.map (fun state -> set graph.Owed[state])
        |> Set.intersectMany
        |> Set.forall isTaken

    [| 0 .. graph.States.Length - 1 |]
    |> Array.groupBy (fun state ->
        onwards[state]
        |> Seq.filter (fun other -> onwards[other].Contains state)
        |> Seq.min)
    |> Array.map snd
    |> Array.filter isFair
    |> Array.concat

/// Without these two conditions, runs would be unfair by construction, and properties would hold vacuously. Both concern the
/// states after the START, whose script removes steps. So does TIMELY, but only of its timeouts.
let private fairnessIsFeasible (world: World.World) (graph: Graph.Graph) : Outcome =
    let isTimeout (duty: Moves.Duty) : bool =
        duty.Kind.IsTransition
        && Timeouts.isTimely world.Plan world.Instances[duty.Instance].Plan.Transitions[duty.Transition].Transition

    let isStuck (state: int) : bool =
        graph.Owed[state]
        |> Seq.exists (fun duty ->
            not (isTimeout graph.Duties[duty])
            && graph.Edges[state] |> Seq.forall (fun edge -> edge.Does <> duty))

    let afterStart =
        [ 0 .. graph.States.Length - 1 ]
        |> List.filter (fun state -> not (World.isInOpening world graph.States[state]))

    let fair = fairStates graph

    if List.exists isStuck afterStart then
        Outcome.Differs "a due action has no step"
    elif
        afterStart
        |> List.forall (fun state -> (reachable (fun _ -> true) graph state).Overlaps fair)
    then
        Outcome.Agrees
    else
        Outcome.Differs "a run cannot be continued fairly"

let private dueActionsHaveSteps (subject: Subject) : Outcome =
    let inMachine (started: Start.Started) : Outcome =
        let explorer = Explorer.Explorer started

        Start.placements started
        |> Result.defaultValue []
        |> List.map (explorer.Explore (fun _ -> false) (defaults, variantStates))
        |> List.filter (fun graph -> not graph.Cut && graph.Stopped.IsNone)
        |> List.map (fairnessIsFeasible started.World)
        |> combine

    answerOf subject
    |> Option.bind (fun _ -> within (fun _ -> None) (CoarsePlan.make (planOf allReductions subject.Program)) inMachine)
    |> Option.defaultValue Outcome.Skipped

/// An invariant that holds also holds as `ALWAYS i`. A violation after the START can be continued fairly, so it violates
/// `ALWAYS i` too, unless TIMELY or a cut by BOUND removes steps.
let private invariantAsProperty (subject: Subject) : Outcome =
    let compare (claim: CloseCalls.Claim) : Outcome =
        let always =
            { subject.Temporal.Value with
                Formula = Build.make TBool (Always claim.Formula)
                Timely = []
            }

        verdictOf (Mommie.Testing.Plans.live allReductions subject.Program subject.Model always)
        |> Option.fold (fun _ -> expect (Show.expr subject.Program always.Formula) claim.Holds) Outcome.Skipped

    let space = subject.Space

    let violated () : CloseCalls.Claim option =
        if subject.Model.Timely.IsSome || space.IsCut || space.AfterStart.IsEmpty then
            None
        else
            CloseCalls.derive
                subject.Program
                { space with
                    Reached = space.AfterStart
                }
            |> List.tryFind (fun claim -> not claim.Holds)

    if (answerOf subject).IsNone then
        Outcome.Skipped
    else
        List.choose
            id
            [
                List.tryFind (fun (claim: CloseCalls.Claim) -> claim.Holds) subject.Claims
                violated ()
            ]
        |> List.map compare
        |> combine

/// `EVENTUALLY FALSE` holds only if there is no fair run, and then so does every property.
let private hasFairRun (applies: Model -> bool) (subject: Subject) : Outcome =
    let never = Build.make TBool (Eventually(Build.make TBool (BoolLiteral false)))

    if subject.Space.Ending.IsExhausted && applies subject.Model then
        expect "EVENTUALLY FALSE" false (verify (withTemporal never subject.Program)).Verdict
    else
        Outcome.Skipped

let private removesSteps (model: Model) : bool =
    model.Timely.IsSome || model.Opening.IsSome

/// Whether the rewrite keeps this verdict on a temporal property.
let private keeps (holds: bool) (rewrite: Rewrites.Rewrite) : bool =
    match rewrite.Effect with
    | Rewrites.Effect.Same -> true
    | Rewrites.Effect.Narrower -> holds
    | Rewrites.Effect.FewerPromises -> not holds
    | Rewrites.Effect.SameStates
    | Rewrites.Effect.Wider -> false

let private afterRewrite (rewrite: Rewrites.Rewrite) (subject: Subject) (answer: Answers.Answer) : Verdict option =
    if keeps answer.Verdict.IsHolds rewrite then
        rewrite.Apply subject.Program |> Option.bind (planOf allReductions >> verdictOf)
    else
        None

/// The oracles for liveness. All but those for `EVENTUALLY FALSE` need a program with a temporal property.
let oracles: Oracle list =
    let named (period: int) (name: string) (compare: Subject -> Outcome) : Oracle =
        oracle period ("liveness: " + name) compare

    let off (period: int) (name: string) (reduction: Reduction) : Oracle =
        named period name (against (without [ reduction ]))
        |> testing [ Tested.Temporal(respondent reduction) ]

    [
        yield off 2 "deliver off" Reduction.Deliver
        yield off 3 "refraction off" Reduction.Refraction
        yield named 3 "all off" (against (without (Set.toList allReductions)))
        yield
            named 1 "the coarse machine" (against coarse)
            |> testing [ Tested.Temporal SearchReductions.coarse ]
        yield named 3 "a limit" (against limited)
        yield
            named 1 "due actions have steps" dueActionsHaveSteps
            |> testing [ Tested.Temporal BackEnds.checker ]
        yield named 2 "an invariant as ALWAYS" invariantAsProperty
        for rewrite in Rewrites.all do
            if keeps true rewrite || keeps false rewrite then
                yield named rewrite.Period rewrite.Name (against (afterRewrite rewrite))
        yield named 1 "EVENTUALLY FALSE with START or TIMELY" (hasFairRun removesSteps)
        yield named 8 "EVENTUALLY FALSE otherwise" (hasFairRun (removesSteps >> not))
    ]
