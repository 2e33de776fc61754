/// Checking a MODEL of a program.
module Mommie.Checking.Checker

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Start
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

let private nothing (options: Options) (plan: Plan) reason diagnostics : ModelResult =
    {
        Name = plan.Model.Name
        Verdict = Verdict.Undecided reason
        Manner = options.Manner
        Walked = None
        Checked = []
        DistinctStates = 0L
        GeneratedStates = 0L
        LivenessStates = None
        Depth = 0
        Reductions = names options.Reductions
        Bounds = (plan.Limits |> List.map _.Text) @ plan.Bounds
        Limits = plan.Limits
        Coverage = []
        Violation = None
        ByWalk = false
        Unmet = []
        Spent = []
        Explosion = None
        CollisionProbability = 0.0
        Diagnostics = diagnostics
    }

/// The result for a run to a fault that was found by a walk outside `check`.
let internal ofRun (started: Started) (fault: Fault) (run: Trace.Trace * State * Failure) : ModelResult =
    let plan = started.World.Plan
    let found = violation started fault run

    let options =
        { defaults with
            Reductions = plan.Reductions
        }

    { nothing options plan "" (complaint plan.Model found :: unordered plan.Program found) with
        Verdict = Verdict.Violated
        Checked = plan.Invariants |> List.map _.Name
        Depth = found.Trace.Steps.Length
        Violation = Some found
        ByWalk = true
    }

/// Searches the states, then decides the temporal properties, and reports both.
let private explored
    (options: Options)
    (written: Program)
    (started: Started)
    (placements: (Value.Value * Value.Value) list)
    : ModelResult =
    let world = started.World
    let plan = world.Plan
    let model = plan.Model
    let simulated = options.Manner.IsSimulation
    let outcome = Search.SafetySearch.search options written started placements
    let e, violation, walked = outcome.Explored, outcome.Violation, outcome.Walked

    // Temporal properties only where the invariants, evaluations and ASSERTs left nothing to say.
    let answers =
        if violation.IsSome then
            []
        elif walked.IsSome then
            Option.toList walked
        elif e.Stopped.IsSome || simulated || options.SafetyOnly then
            []
        else
            plan.Temporal
            |> List.map (fun p -> p, Liveness.Stages.check options written world.Model p)

    let violation =
        violation |> Option.orElse (answers |> List.tryPick (fun (_, a) -> a.Violation))

    let covered = coverage plan e
    let limits = plan.Limits @ world.Limits

    let complete =
        not simulated
        && e.Stopped.IsNone
        && (violation.IsNone || options.ContinueAfterViolation)

    let empty = unchecked written plan

    let unresolved =
        Mommie.Core.Model.Openings.resolution model
        |> Option.bind _.CutShort
        |> Option.map (fun why -> "START is undecided for some placement of faults: " + why)

    let verdict =
        match violation, Option.orElse unresolved e.Stopped with
        | Some _, _ -> Verdict.Violated
        | None, Some reason -> Verdict.Undecided reason
        | None, None when simulated -> Verdict.Undecided(walksOnly e)
        | None, None when e.Distinct = 0L -> Verdict.Undecided "no initial state is within BOUND"
        | None, None when not empty.IsEmpty -> Verdict.Undecided "the MODEL checks no property"
        | None, None ->
            answers
            |> List.tryPick (fun (_, a) ->
                match a.Verdict with
                | Verdict.Undecided why -> Some(Verdict.Undecided why)
                | Verdict.Holds
                | Verdict.Violated -> None)
            |> Option.defaultValue Verdict.Holds

    let unmet =
        if verdict = Verdict.Holds && not options.SafetyOnly then
            e.Unmet
            @ (answers |> List.collect (fun (_, a) -> a.Unmet))
            @ Search.EmptyLies.find started placements
        else
            []

    let spent =
        if verdict = Verdict.Holds && not options.SafetyOnly then
            SpentInstances.find started options.Cancel e.Generated e.Sample
        else
            []

    let silent =
        if complete && e.Generated > 0L then
            silent model covered
        else
            []

    let open' =
        if simulated then
            plan.Temporal
            |> List.filter (fun p -> walked |> Option.forall (fun (q, _) -> q.Name <> p.Name))
            |> List.map (onlyWalked model)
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
        Reductions = names outcome.Reductions
        Limits = limits
        Bounds =
            (limits |> List.map _.Text)
            @ plan.Bounds
            @ (if e.Cut then
                   [ "BOUND cut: states outside were checked but not explored" ]
               else
                   [])
            @ (match outcome.FoundEarlier, e.Stopped with
               | true, Some reason ->
                   [
                       sprintf
                           "the violation was found by a search that leaves out more; that without, which finds a shortest run, was not finished: %s"
                           reason
                   ]
               | _ -> [])
            @ (if answers.IsEmpty then [] else Timeouts.describe model)
            @ (answers |> List.collect (fun (_, a) -> a.Bounds))
        Coverage = covered
        Violation = violation
        ByWalk = e.ByWalk || (answers |> List.exists (fun (_, a) -> a.ByWalk))
        Unmet = unmet
        Spent = spent
        Explosion =
            e.Census
            |> Option.filter (fun census -> violation.IsNone && not options.SafetyOnly && not census.States.IsEmpty)
            |> Option.map (Shrinking.explosion written started outcome.Searched)
            |> Option.orElseWith (fun () ->
                if violation.IsSome then
                    None
                else
                    Shrinking.livenessExplosion written placements (List.map snd answers))
        CollisionProbability = min 1.0 (float e.Distinct * float e.Generated / 18446744073709551616.0)
        Diagnostics =
            Diagnostic.sort (
                open'
                @ empty
                @ (violation |> Option.toList |> List.map (complaint world.Model))
                @ (violation |> Option.toList |> List.collect (unordered written))
                @ silent
                @ (unmet |> List.map (Search.VacuityWarnings.describe model))
                @ oversized started
                @ (if verdict.IsHolds && not options.SafetyOnly then
                       RetiredReads.find started e.Sample @ HiddenFaults.find started e.Sample
                   else
                       [])
            )
    }

/// Checks one MODEL of a typed program. Never raises on account of the program.
let check (options: Options) (program: Program) (model: Model) : ModelResult =
    let model, _ = Scenarios.Resolving.resolve options program model
    let plan = Plan.make options.Reductions program model

    let options =
        { options with
            Reductions = Set.intersect options.Reductions plan.Reductions
        }

    let resolution = Mommie.Core.Model.Openings.resolution model

    if not plan.Problems.IsEmpty then
        nothing options plan (Plan.hinders plan) plan.Problems
    elif resolution |> Option.exists _.Scripts.IsEmpty then
        nothing options plan "no match of its START was found" []
    else
        try
            match start plan with
            | Error problems -> nothing options plan "a constant is undefined" problems
            | Ok started ->
                started.World.Left <- options.MaxEffort

                match assumptions started with
                | [] ->
                    match placements started with
                    | Ok placements -> explored options program started placements
                    | Error d -> nothing options plan "FAULTY is not allowed by FAULTS" [ d ]
                | wrong -> nothing options plan "an ASSUME is false" wrong
        with
        | Interrupted -> nothing options plan "cancelled" []
        | TooLarge message ->
            nothing
                options
                plan
                "a universe is too large"
                [
                    Diagnostic.error "MOM4011" model.Span (sprintf "MODEL %s: %s" model.Name message)
                    |> Diagnostic.withMend "Make the MODEL smaller, or restrict what Byzantine nodes say with LIES."
                ]
        | Search.BreadthFirst.CannotResume reason ->
            let path = Option.defaultValue "" options.Resume

            nothing
                options
                plan
                "the checkpoint cannot be resumed"
                [
                    Diagnostic.error
                        "MOM4030"
                        model.Span
                        (sprintf "MODEL %s cannot resume from %s: %s" model.Name path reason)
                    |> Diagnostic.withMend
                        "Resume with the program, MODEL and options that the checkpoint was made with, or start again without --resume."
                ]
        | NoValue(span, message, kind) ->
            nothing
                options
                plan
                "an expression that the MODEL needs is undefined"
                [
                    Diagnostic.error "MOM4003" span (sprintf "in MODEL %s: %s" model.Name message)
                    |> Mending.withFix kind
                ]

/// Checks every MODEL of a program, in the order of the declarations.
let checkAll (options: Options) (program: Program) : ModelResult list =
    program.Models |> List.map (check options program)
