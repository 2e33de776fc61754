/// Checking a MODEL of a program.
module Mommie.Checking.Checker

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Checking.Runs
open Mommie.Checking.Reporting
open Mommie.Checking.Reporting.Findings
open Mommie.Checking.Result
open Mommie.Checking.Search.Explore

/// The names of the reductions, in the order in which summaries list them.
let internal names (reductions: Set<Reduction>) =
    reductionNames
    |> List.filter (fun (r, _) -> reductions.Contains r)
    |> List.map snd

/// The restrictions of a search with this plan, and of the other checks that the options ask for.
let private boundLines (options: Options) (resolved: ResolvedModel) (plan: Plan) : BoundLines.Lines =
    BoundLines.describe resolved plan (if options.SafetyOnly then [] else resolved.OtherChecks)

let private nothing (options: Options) (plan: Plan) (lines: BoundLines.Lines) (refusal: Refusal) : ModelResult =
    {
        Name = plan.Model.Name
        Verdict = Verdict.Undecided refusal.Reason
        Manner = options.Manner
        Walked = None
        Checked = []
        DistinctStates = 0L
        GeneratedStates = 0L
        LivenessStates = None
        Depth = 0
        Reductions = names options.Reductions
        Bounds = lines.All
        Remarks = lines.Remarks
        Limits = lines.Limits
        Coverage = []
        Untaken = []
        Violation = None
        ByWalk = false
        Unmet = []
        Spent = []
        LackedIntegers = []
        LeftOut = []
        Explosion = None
        CollisionProbability = 0.0
        Diagnostics = refusal.Errors
    }

/// The result for a run to a fault that was found by a walk outside `check`.
let internal ofRun (started: Started) (fault: Fault) (run: Trace.Trace * State * Failure) : ModelResult =
    let plan = started.World.Plan
    let found = violation started fault run

    let options =
        { defaults with
            Reductions = plan.Reductions
        }

    let told: Refusal =
        {
            Reason = ""
            Errors = complaint plan.Model found :: unordered plan.Program plan.Model found
        }

    { nothing options plan (BoundLines.describe (ResolvedModel(plan.Program, plan.Model)) plan []) told with
        Verdict = Verdict.Violated
        Checked = plan.Invariants |> List.map _.Name
        Depth = found.Trace.Steps.Length
        Violation = Some found
        ByWalk = true
    }

/// Why nothing can hold in a MODEL whose START was not resolved for every placement of faults.
let internal unresolved (model: Model) : string option =
    Mommie.Core.Model.Openings.resolution model
    |> Option.bind _.CutShort
    |> Option.map (fun why -> "START is undecided for some placement of faults: " + why)

/// The answer for a temporal property, and what would shrink its search if that stopped early.
type internal Decided = Liveness.Answers.Answer * Lazy<Explosion option>

/// The searches behind a MODEL's result, given its placements of faults. They are made on demand, or have been made by shards.
[<NoEquality; NoComparison>]
type internal Searches =
    {
        Safety: Options -> Started -> (Value.Value * Value.Value) list -> Search.Established.Established
        Temporal: Options -> (Value.Value * Value.Value) list -> Property -> Decided
    }

/// Raised by `Searches` if a shard could not make one.
exception internal RefusedException of Refusal

let internal onDemand (resolved: ResolvedModel) : Searches =
    let checks = Liveness.Stages.Checks resolved

    {
        Safety = fun options -> Search.SafetySearch.search Search.SafetySearch.whole options resolved
        Temporal =
            fun options placements property ->
                let answer = checks.Check(options, property)
                answer, lazy (Shrinking.livenessExplosion resolved.Program placements answer)
    }

/// Searches the states, then decides the temporal properties, and reports both.
let private explored
    (searches: Searches)
    (options: Options)
    (resolved: ResolvedModel)
    (started: Started)
    (placements: (Value.Value * Value.Value) list)
    : ModelResult =
    let written = resolved.Program
    let world = started.World
    let plan = world.Plan
    let model = plan.Model
    let simulated = options.Manner.IsSimulation
    let e = searches.Safety options started placements
    let violation = e.Violation

    let walked =
        e.Refuted
        |> Option.map (fun (name, answer) -> plan.Temporal |> List.find (fun p -> p.Name = name), answer)

    // Temporal properties only where the invariants, evaluations and ASSERTs left nothing to say.
    let decided: (Property * Decided) list =
        if violation.IsSome then
            []
        elif walked.IsSome then
            [ for p, answer in Option.toList walked -> p, (answer, lazy None) ]
        elif e.Stopped.IsSome || simulated || options.SafetyOnly then
            []
        else
            plan.Temporal |> List.map (fun p -> p, searches.Temporal options placements p)

    let answers = [ for p, (answer, _) in decided -> p, answer ]

    let violation =
        violation |> Option.orElse (answers |> List.tryPick (fun (_, a) -> a.Violation))

    let covered =
        if not answers.IsEmpty && answers |> List.forall (fun (_, a) -> a.Verdict.IsHolds) then
            coverage plan e.Fired @ coverageOfSinks written plan (List.map snd answers)
        else
            coverage plan e.Fired

    let complete =
        not simulated
        && e.Stopped.IsNone
        && (violation.IsNone || options.ContinueAfterViolation)

    let empty = unchecked resolved

    let verdict =
        match violation, Option.orElse (unresolved model) e.Stopped with
        | Some _, _ -> Verdict.Violated
        | None, Some reason -> Verdict.Undecided reason
        | None, None when simulated -> Verdict.Undecided(walksOnly e)
        | None, None when e.Distinct = 0L -> Verdict.Undecided "no initial state is within BOUND"
        | None, None when not e.Completed -> Verdict.Undecided "no run completes its START"
        | None, None when not empty.IsEmpty -> Verdict.Undecided "the MODEL checks no property"
        | None, None ->
            answers
            |> List.tryPick (fun (_, a) ->
                match a.Verdict with
                | Verdict.Undecided why -> Some(Verdict.Undecided why)
                | Verdict.Holds
                | Verdict.Violated -> None)
            |> Option.defaultValue Verdict.Holds

    let allowance = Budgets.Allowance options.Amounts

    let lies =
        if verdict.IsHolds then
            e.Lies @ List.collect (fun (_, a: Liveness.Answers.Answer) -> a.Lies) answers
        else
            []

    let lines =
        if verdict.IsHolds then
            boundLines options resolved plan
            |> BoundLines.reached resolved plan (lies, e.Cut)
        else
            boundLines options resolved plan

    let advice =
        Advisers.advise
            {
                Options = options
                Resolved = resolved
                Machine = started
                Placements = placements
                Safety = e
                Answers = List.map snd answers
                Verdict = verdict
                LieNotes = lies
                Allowance = allowance
            }

    let beyondLimit =
        [
            if lies |> List.exists _.Fact.IsWithheld then
                Budgets.withheldLies (Plan.adversary plan).MostLies

            for most in Option.toList options.MaxStates do
                let largest = List.max (e.Distinct :: [ for _, a in answers -> a.States ])

                if verdict.IsUndecided && not simulated && largest >= most then
                    Budgets.outOfStates most most $"""what lies beyond the first {Budgets.counted most "state"}"""
        ]

    let silent =
        if complete && e.Generated > 0L then
            silent model covered
        else
            []

    let eager =
        [
            if
                not plan.Program.Clock.Orders.IsEmpty
                && options.Reductions.Contains Reduction.Lazy
            then
                "the reduction lazy is off, since the order of deadlines ties nodes together"
        ]

    let cut =
        [
            if e.Cut then
                BoundLines.cutOff model
        ]

    let timely = if answers.IsEmpty then [] else Timeouts.describe model

    let open' =
        if simulated then
            plan.Temporal
            |> List.filter (fun p -> walked |> Option.forall (fun (q, _) -> q.Name <> p.Name))
            |> List.map (fun p ->
                onlyWalked model p (e.Walked |> Option.bind _.Judged.TryFind(p.Name) |> Option.defaultValue 0L))
        else
            answers |> List.choose (undecided written model)

    {
        Name = model.Name
        Verdict = verdict
        Manner = options.Manner
        Walked = e.Walked
        Checked =
            (plan.Invariants |> List.map _.Name)
            @ (answers
               |> List.filter (fun (_, a) -> a.States > 0L)
               |> List.map (fun (p, _) -> p.Name))
        DistinctStates = e.Distinct
        GeneratedStates = e.Generated
        LivenessStates =
            answers
            |> List.filter (fun (_, a) -> not a.Verdict.IsHolds)
            |> List.sortBy (fun (_, a) -> a.Violation.IsNone)
            |> List.tryPick (fun (_, a) -> Some a.States |> Option.filter (fun states -> states > 0L))
        Depth = e.Depth
        Reductions = names e.Reductions
        Limits = lines.Limits
        // No limit of the search qualifies a violation.
        Remarks =
            (if violation.IsSome then lines.All else lines.Remarks)
            @ eager
            @ cut
            @ timely
            @ (answers |> List.collect (fun (_, a) -> a.Remarks))
        Bounds =
            lines.All
            @ eager
            @ cut
            @ (match e.FoundEarlier, e.Stopped with
               | true, Some _ ->
                   [
                       "the run may not be the shortest: the search for a shorter one was stopped early"
                   ]
               | _ -> [])
            @ timely
            @ (answers |> List.collect (fun (_, a) -> a.Bounds))
        Coverage = covered
        Untaken =
            match e.Walked with
            | Some walks when violation.IsNone -> Branches.untaken written walks.Outcomes
            | _ -> []
        Violation = violation
        ByWalk = e.ByWalk || (answers |> List.exists (fun (_, a) -> a.ByWalk))
        Unmet = advice.Unmet
        Spent = advice.Spent
        LackedIntegers = advice.Lacked
        LeftOut = beyondLimit @ allowance.Shortfalls
        Explosion =
            if violation.IsSome then
                None
            else
                e.Explosion
                |> Option.orElseWith (fun () -> decided |> List.tryPick (fun (_, (_, explosion)) -> explosion.Value))
        CollisionProbability = min 1.0 (float e.Distinct * float e.Generated / 18446744073709551616.0)
        Diagnostics =
            Diagnostic.sort (
                open'
                @ empty
                @ (violation |> Option.toList |> List.map (complaint world.Model))
                @ (violation |> Option.toList |> List.collect (unordered written model))
                @ silent
                @ (advice.Unmet |> List.map (Search.VacuityWarnings.describe model))
                @ oversized started
                @ advice.Warnings
            )
    }

/// The result with its violation, if `replay` accepts that. Otherwise it is undecided, and says that the checker has a bug.
let internal confirmed (resolved: ResolvedModel) (result: ModelResult) : ModelResult =
    result.Violation
    |> Option.map (Recording.ofViolation "" "" resolved.Program resolved.Model result)
    |> Option.bind (Replay.objection resolved)
    |> Option.map (Refusals.unreplayable resolved.Model)
    |> Option.fold
        (fun _ refusal ->
            { result with
                Verdict = Verdict.Undecided refusal.Reason
                Violation = None
                Diagnostics = refusal.Errors
            })
        result

let private cannotResume (options: Options) (model: Model) (reason: string) : Refusal =
    {
        Reason = "the checkpoint cannot be resumed"
        Errors =
            [
                Diagnostic.error
                    "MOM4030"
                    model.Span
                    $"""MODEL {model.Name} cannot resume from {Option.defaultValue "" options.Resume}: {reason}"""
                |> Diagnostic.withMend
                    "Resume with the program, MODEL and options that the checkpoint was made with, or start again without --resume."
            ]
    }

/// Runs `work` on the plan's machine, with the reductions that it permits, until the watchdog cancels it.
let internal watched
    (watchdog: Search.MemoryLimit.Watchdog)
    (options: Options)
    (resolved: ResolvedModel, plan: Plan)
    (work: Options -> Started -> (Value.Value * Value.Value) list -> 'a)
    : Result<'a, Refusal> =
    let permitted =
        { options with
            Reductions = Set.intersect options.Reductions plan.Reductions
            Cancel = watchdog.Cancel
        }

    try
        Refusals.guarded resolved plan (fun started placements ->
            started.World.Left <- options.MaxEffort
            started.World.SuccessorEffort <- options.SuccessorEffort
            work permitted started placements)
    with
    | RefusedException refusal -> Error refusal
    | Search.BreadthFirst.CannotResume reason -> Error(cannotResume options resolved.Model reason)
    | error when Search.MemoryLimit.isExhaustion error ->
        Error
            {
                Reason = Search.MemoryLimit.exhausted
                Errors = []
            }

let private searchPlan (searches: Searches) (options: Options) (resolved: ResolvedModel) (plan: Plan) : ModelResult =
    use watchdog = new Search.MemoryLimit.Watchdog(options)

    let refused (refusal: Refusal) : ModelResult =
        let permitted =
            { options with
                Reductions = Set.intersect options.Reductions plan.Reductions
            }

        nothing permitted plan (boundLines options resolved plan) refusal

    match watched watchdog options (resolved, plan) (fun permitted -> explored searches permitted resolved) with
    | Ok result -> watchdog.Amend result
    | Error refusal when refusal.Reason = Search.MemoryLimit.exhausted ->
        { refused refusal with
            Checked = plan.Invariants |> List.map _.Name
        }
    | Error refusal -> watchdog.Amend(refused refusal)

/// `search`, given its searches.
let internal searchBy (searches: Searches) (options: Options) (resolved: ResolvedModel) (check: Check) : ModelResult =
    let plan = resolved.Plan(check, options.Reductions)

    let searchSample (limited: Options) (sample: ResolvedModel) : ModelResult =
        searchPlan (onDemand sample) limited sample (sample.Plan(check, options.Reductions))

    let refuted: ModelResult option =
        if plan.PureChoices.IsEmpty then
            None
        else
            Refusals.guarded resolved plan (fun started _ -> PureTables.size started.Compiler)
            |> Result.toOption
            |> Option.bind (Search.FirstTries.withFewTables searchSample options resolved)

    let refutedWithoutNesting () : ModelResult option =
        if check.IsInvariants then
            Search.FirstTries.withoutNesting
                searchSample
                (confirmed resolved >> _.Verdict.IsViolated)
                options
                (resolved, plan)
        else
            None

    let result =
        refuted
        |> Option.orElseWith refutedWithoutNesting
        |> Option.defaultWith (fun () -> searchPlan searches options resolved plan)

    { result with
        Diagnostics = result.Diagnostics @ Explosion.CollectedStatements.advice plan result
    }

/// Searches the machine of the invariants or of a REACHABLE. A violation has yet to be `confirmed`.
let internal search (options: Options) (resolved: ResolvedModel) (check: Check) : ModelResult =
    searchBy (onDemand resolved) options resolved check

/// The result of a MODEL that `check` refuses before its first step. Its START must be resolved.
let refusal (options: Options) (resolved: ResolvedModel) : ModelResult option =
    let plan = resolved.Plan(Check.Invariants, options.Reductions)

    let prepare (started: Started) (placements: (Value.Value * Value.Value) list) : unit =
        Step.Machine started |> ignore

        initial started placements (fun _ ->
            if options.Cancel.IsCancellationRequested then
                raise Interrupted)

    match Refusals.guarded resolved plan prepare with
    | Ok() -> None
    | Error refusal -> Some(nothing options plan (boundLines options resolved plan) refusal)

/// Checks one MODEL of a typed program. Never raises on account of the program.
let check (options: Options) (program: Program) (model: Model) : ModelResult =
    let resolved =
        ResolvedModel(program, fst (Scenarios.Resolving.resolve options program model))

    search options resolved Check.Invariants |> confirmed resolved

/// Checks every MODEL of a program, in the order of the declarations.
let checkAll (options: Options) (program: Program) : ModelResult list =
    program.Models |> List.map (check options program)
