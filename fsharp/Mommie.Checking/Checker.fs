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
open Mommie.Checking.Reductions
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

/// The violation behind a fault. By symmetry the run may lead to another state than the one that was found.
let private violation
    (started: Started)
    (fault: Fault)
    (trace: Trace.Trace, last: State, failing: Failure)
    : Violation =
    let world = started.World
    let plan = world.Plan

    let noValue property (f: Failure) =
        {
            Kind = ViolationKind.Evaluation
            Property = property
            Conjunct = ""
            Span = f.Span
            Message = f.Message
            Cause = f.Cause
            Values = []
            Trace = trace
        }

    match fault with
    | Fault.Invariant(i, _, Some failure) -> noValue plan.Invariants[i].Name failure
    | Fault.Bound(_, failure) -> noValue "BOUND" failure
    | Fault.Invariant(i, _, None) ->
        let p = plan.Invariants[i]
        let part, values = FalseConjunct.decide started last p.Formula
        let text = Show.expr world.Program part

        {
            Kind = ViolationKind.Invariant
            Property = p.Name
            Conjunct = text
            Span = part.Span
            Message = sprintf "%s is false: %s" p.Name text
            Cause = None
            Values = values
            Trace = trace
        }
    | Fault.Step _ ->
        let failure = failing

        let name =
            match List.tryLast trace.Steps with
            | Some s -> s.Transition
            | None -> ""

        let values =
            match List.tryLast trace.Steps with
            | Some s -> s.Bindings
            | None -> []

        match failure.Assertion with
        | Some condition ->
            {
                Kind = ViolationKind.Assertion
                Property = name
                Conjunct = Show.expr world.Program condition
                Span = failure.Span
                Message = failure.Message
                Cause = None
                Values = values
                Trace = trace
            }
        | None ->
            { noValue name failure with
                Values = values
            }

/// The diagnostic of a temporal property that was not decided.
let private notDecided (model: Model) (p: Property) why mend =
    Diagnostic.warning
        "MOM4005"
        p.Span
        (sprintf "the temporal property %s of MODEL %s is not decided: %s" p.Name model.Name why)
    |> Diagnostic.withMend mend

let private coverage (plan: Plan) (explored: Explored) =
    plan.Nodes
    |> List.collect (fun n ->
        n.Transitions
        |> List.mapi (fun i t ->
            {
                Role = n.Node.Role
                Transition = t.Transition.Name
                Span = t.Transition.Span
                Fired =
                    (match explored.Fired.TryGetValue(struct (n.Node.Role, i)) with
                     | true, n -> n
                     | _ -> 0L)
            }))

/// The diagnostic that shows a violation at its place.
let internal complaint (model: Model) (v: Violation) : Diagnostic =
    Mending.diagnostic model.Name (Recording.violated v) v.Trace v.Cause

/// Why walks decide nothing, and what they came to.
let private walksOnly (e: Explored) =
    let made = e.Walked |> Option.map _.Made |> Option.defaultValue 0L

    sprintf
        "it was simulated, not exhausted: no violation in %d random walk%s, the longest of %d step%s, through %s%d distinct states"
        made
        (if made = 1L then "" else "s")
        e.Depth
        (if e.Depth = 1 then "" else "s")
        (match e.Walked with
         | Some { Uncounted = true } -> "more than "
         | _ -> "")
        e.Distinct

/// What to know of a run in which different delays are over: nothing orders them.
let private unordered (program: Program) (v: Violation) : Diagnostic list =
    let text (d: Delay) =
        match d.Times with
        | Some e -> $"{d.Duration} * {Show.expr program e}"
        | None -> d.Duration

    let delays =
        v.Trace.Steps
        |> List.choose (fun s ->
            program.Nodes
            |> List.collect _.Transitions
            |> List.tryFind (fun t -> Span.same t.Span s.Span && t.Name = s.Transition)
            |> Option.bind _.Delay
            |> Option.map (fun d -> text d, s.Span))
        |> List.distinctBy fst

    match delays with
    | [] -> []
    | (first, span) :: _ ->
        let others =
            program.Nodes
            |> List.collect _.Transitions
            |> List.choose _.Delay
            |> List.map text
            |> List.distinct
            |> List.filter ((<>) first)

        if others.IsEmpty then
            []
        else
            [
                Diagnostic.info
                    "MOM4020"
                    span
                    $"in this run {first} is over; a MODEL does not order durations: any may be over before any other, and before {others.Head}"
                |> Diagnostic.withMend
                    "Where that cannot happen, let the transition of the longer one ask for a statement that tells the end of the shorter one (docs/language.md, Transitions)."
            ]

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

/// Quorums that the MODEL cannot fill.
let private oversized (started: Started) : Diagnostic list =
    let world = started.World

    [
        for n in world.Plan.Nodes do
            for t in n.Transitions do
                for p in t.Transition.When do
                    match p.Issuer with
                    | AtLeast(_, set, count)
                    | ExactlyMany(_, set, count) ->
                        match constant started set, constant started count with
                        | Some members, Some n when n.Number > int64 members.Items.Length ->
                            let name = Show.expr world.Program set

                            Diagnostic.warning
                                "MOM4017"
                                p.Span
                                $"{t.Transition.Name} asks for {n.Number} of {name}, which has {members.Items.Length} in MODEL {world.Model.Name}: it never fires there"
                            |> Diagnostic.withMend $"Give {name} more members in the MODEL, or ask for fewer."
                        | _ -> ()
                    | _ -> ()
    ]

/// Whether a MODEL starts, satisfies the ASSUMEs and can fill its quorums.
let private isViable (reductions: Set<Reduction>) (program: Program) (model: Model) : bool =
    try
        match start (Plan.make reductions program model) with
        | Ok started ->
            (assumptions started).IsEmpty
            && (oversized started).IsEmpty
            && (placements started).IsOk
        | Error _ -> false
    with
    | NoValue _
    | TooLarge _ -> false

/// What would shrink a search of these placements. `sample` begins with an initial state.
let private suggestions
    (written: Program)
    (started: Started)
    (searched: (Value.Value * Value.Value) list)
    (sample: State list)
    : Suggestion list =
    Explosion.Suggestions.find
        {
            Written = written
            Started = started
            Placements = searched
            Sample = sample
            IsViable = isViable started.World.Plan.Reductions written
        }

/// What made a search of these placements large, and what would shrink it.
let private explosion
    (written: Program)
    (started: Started)
    (searched: (Value.Value * Value.Value) list)
    (census: Search.Census.Census)
    : Explosion =
    // The first value of every group is that of the first initial state.
    let initial = Array.zeroCreate census.Store.Layout.Width

    {
        Largest = Explosion.Components.largest census
        Suggestions = suggestions written started searched (List.map census.Store.Decode (initial :: census.States))
    }

/// The same for the first temporal property whose search stopped early.
let private livenessExplosion
    (written: Program)
    (placements: (Value.Value * Value.Value) list)
    (answers: Liveness.Temporal.Answer list)
    : Explosion option =
    answers
    |> List.choose _.Unfinished
    |> List.tryFind (fun (_, sample) -> not sample.IsEmpty)
    |> Option.map (fun (started, sample) ->
        {
            Largest = Explosion.Components.largestAmong started.World sample
            Suggestions = suggestions written started placements sample
        })

/// The steps through the machine of each temporal property in the first turn beside a search, with four times as many in each next one.
let private stepsBeside = 1_000L

/// A START has already led to the interesting part, so its properties are walked as soon as the search has this many states.
let private statesAfterStart: int64 = 2_000L

let private explored (options: Options) (written: Program) (plan: Plan) (started: Started) : ModelResult =
    let world = started.World
    let model = plan.Model

    match placements started with
    | Error d -> nothing options plan "FAULTY is not allowed by FAULTS" [ d ]
    | Ok placements ->
        let simulated =
            match options.Manner with
            | Manner.Simulation _ -> true
            | Manner.BreadthFirst
            | Manner.DepthFirst _ -> false

        // They spare an exhaustive search states; walks go where they go.
        let options =
            if simulated then
                { options with
                    Reductions =
                        options.Reductions
                        - set [ Reduction.Placements; Reduction.Symmetry; Reduction.Lazy ]
                }
            else
                options

        let choice =
            if options.Reductions.Contains Reduction.Placements then
                Placements.choose started placements
            else
                None

        // Walks through the machines of the temporal properties, and what they found.
        let walks =
            lazy
                (plan.Temporal
                 |> List.choose (fun p ->
                     Liveness.Temporal.PropertyWalks.Of(options, written, world.Model, p)
                     |> Option.map (fun w -> p, w)))

        let mutable walked = None

        let walkThem seed depth count steps =
            walked <-
                walks.Value
                |> List.tryPick (fun (p, w) -> w.Take(seed, depth, count, steps) |> Option.map (fun v -> p, w.Answer v))

            Option.isSome walked

        let walkProperties turn =
            walkThem (int64 turn) Liveness.Temporal.walkDepth System.Int64.MaxValue (stepsBeside <<< (2 * turn))

        // What a reduction rests on is looked at while searching; where it fails, it is searched again with less of it. A violation of an earlier search
        // counts even if the last one finds none, for the machine made each step of its run again.
        let rec search options choice late before =
            let searched =
                match choice with
                | Some(c: Placements.Choice) -> c.Searched
                | None -> placements

            let e = run options started searched placements choice late walkProperties
            let again = { options with Resume = None }

            // Told at once, so that nothing of this search takes memory during the next one.
            let found () =
                before
                |> Option.orElseWith (fun () ->
                    e.Fault
                    |> Option.bind (fun (paths, f) ->
                        Reconstruction.tryRun started placements e late paths f
                        |> Option.map (violation started f)))

            if e.Uncovered then
                search again None late (found ())
            elif e.Blamed.IsEmpty || e.ByWalk then
                e, choice, late, before
            elif e.Fault.IsSome then
                // A shorter run is worth as many states as it took to find this one, and no more.
                match found () with
                | Some v when not options.ContinueAfterViolation ->
                    let most =
                        options.MaxStates
                        |> Option.map (min e.Distinct)
                        |> Option.defaultValue e.Distinct

                    search { again with MaxStates = Some most } choice Set.empty (Some v)
                | before -> search again choice Set.empty before
            else
                search again choice (Deferrable.less world late e.Blamed) before

        let probe () =
            let limited =
                { options with
                    MaxStates = Some(options.MaxStates |> Option.fold min statesAfterStart)
                    Checkpoint = None
                    Resume = None
                }

            let e, _, _, _ as found = search limited choice Set.empty None

            Some found
            |> Option.filter (fun _ -> e.Fault.IsNone && e.Stopped.IsSome && (walkProperties 0 || walkProperties 1))

        let walksEarly =
            model.Opening.IsSome
            && not plan.Temporal.IsEmpty
            && options.WalksBeside
            && not (simulated || options.ContinueAfterViolation || options.SafetyOnly)

        let e, searchedChoice, late, before =
            (if walksEarly then probe () else None)
            |> Option.defaultWith (fun () -> search options choice (late options started) None)

        let reductions =
            options.Reductions
            |> Set.filter (fun r ->
                match r with
                | Reduction.Placements -> choice.IsNone || searchedChoice.IsSome
                | Reduction.Lazy -> not late.IsEmpty
                | _ -> true)

        let before = before |> Option.filter (fun _ -> e.Fault.IsNone)

        let violation =
            e.Fault
            |> Option.map (fun (paths, f) -> violation started f (Reconstruction.run started placements e paths f))
            |> Option.orElse before

        match options.Manner with
        | Manner.Simulation walks when violation.IsNone && e.Stopped.IsNone ->
            walkThem walks.Seed walks.Depth walks.Count System.Int64.MaxValue |> ignore
        | _ -> ()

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

        let empty =
            if
                plan.Invariants.IsEmpty
                && plan.Temporal.IsEmpty
                && model.Reaches.IsEmpty
                && written.Scenarios |> List.forall (fun s -> s.RunsIn <> model.Name)
            then
                [
                    Diagnostic.warning "MOM4006" model.Span (sprintf "MODEL %s checks no property" model.Name)
                    |> Diagnostic.withMend "Declare an INVARIANT, or name one after CHECK."
                ]
            else
                []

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
                covered
                |> List.filter (fun c -> c.Fired = 0L)
                |> List.map (fun c ->
                    Diagnostic.info
                        "MOM4007"
                        c.Span
                        (sprintf "transition %s of %s never fired in MODEL %s" c.Transition c.Role model.Name))
            else
                []

        let open' =
            if simulated then
                plan.Temporal
                |> List.filter (fun p -> walked |> Option.forall (fun (q, _) -> q.Name <> p.Name))
                |> List.map (fun p ->
                    notDecided
                        model
                        p
                        "no random walk violates it, which says nothing of other runs"
                        "Check the MODEL without simulating it.")
            else
                answers
                |> List.choose (fun (p, a) ->
                    match a.Verdict with
                    | Verdict.Undecided why ->
                        Some(
                            notDecided
                                model
                                p
                                why
                                (if model.Timely.IsNone && not written.Durations.IsEmpty then
                                     "Bound the timeouts with TIMELY, make the MODEL smaller, or leave the property out of CHECK."
                                 else
                                     "Make the MODEL smaller, or name the invariants alone after CHECK, and nothing is claimed about the property.")
                        )
                    | Verdict.Holds
                    | Verdict.Violated -> None)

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
            Depth = e.Depth
            Reductions = names reductions
            Limits = limits
            Bounds =
                (limits |> List.map _.Text)
                @ plan.Bounds
                @ (if e.Cut then
                       [ "BOUND cut: states outside were checked but not explored" ]
                   else
                       [])
                @ (match before, e.Stopped with
                   | Some _, Some reason ->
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
                |> Option.map (
                    explosion written started (searchedChoice |> Option.fold (fun _ c -> c.Searched) placements)
                )
                |> Option.orElseWith (fun () ->
                    if violation.IsSome then
                        None
                    else
                        livenessExplosion written placements (List.map snd answers))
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
            | Error problems -> nothing options plan "constants have no value" problems
            | Ok started ->
                match assumptions started with
                | [] -> explored options program plan started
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
                    |> Diagnostic.withMend "Make the MODEL smaller, or restrict what liars say with LIES."
                ]
        | Search.BreadthFirst.CannotResume reason ->
            let path = Option.defaultValue "" options.Resume

            nothing
                options
                plan
                "the checkpoint cannot be gone on from"
                [
                    Diagnostic.error
                        "MOM4030"
                        model.Span
                        (sprintf "MODEL %s cannot go on from %s: %s" model.Name path reason)
                    |> Diagnostic.withMend
                        "Go on with the program, MODEL and options that the checkpoint was made with, or start again without --resume."
                ]
        | NoValue(span, message, kind) ->
            nothing
                options
                plan
                "an expression that the MODEL needs has no value"
                [
                    Diagnostic.error "MOM4003" span (sprintf "in MODEL %s: %s" model.Name message)
                    |> Mending.withFix kind
                ]

/// Checks every MODEL of a program, in the order of the declarations.
let checkAll (options: Options) (program: Program) : ModelResult list =
    program.Models |> List.map (check options program)
