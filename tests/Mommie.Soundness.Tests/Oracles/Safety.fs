/// Oracles for invariants and errors: reductions on and off, the search engine, limits and rewrites.
module internal Mommie.Soundness.Tests.Oracles.Safety

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Exploration
open Mommie.Soundness.Tests.Oracles.Subject

/// Whether everything in the first space is in the second: its error, or else the values of its probes.
let isIncluded (name: string, part: Space) (other: string, whole: Space) : Outcome =
    match part.Ending, whole.Ending with
    | Ending.Failed failure, Ending.Exhausted -> Outcome.Differs $"{name} fails ({failure.Message}), {other} does not"
    | Ending.Failed _, Ending.Failed _ -> Outcome.Agrees
    | _, Ending.Exhausted ->
        match
            part.Reached
            |> Map.tryFindKey (fun bits _ -> not (whole.Reached.ContainsKey bits))
        with
        | Some bits -> Outcome.Differs $"{name} reaches the probes %B{bits} (last probe first), {other} does not"
        | None -> Outcome.Agrees
    | _ -> Outcome.Skipped

/// Whether each space includes the other.
let areSame (a: string * Space) (b: string * Space) : Outcome =
    combine [ isIncluded a b; isIncluded b a ]

let private check (reductions: Set<Reduction>) (limit: int) (program: Program) : ModelResult =
    let model = program.Models.Head

    let invariants = program.Properties |> List.filter _.IsInvariant |> List.map _.Name

    timed (fun deadline ->
        Checker.check
            { defaults with
                Cancel = deadline
                Reductions = reductions
                MaxStates = Some limit
                // Advice takes longer than most searches, so few of them ask for it.
                SafetyOnly = reductions <> allReductions.Remove Reduction.Lazy
                Memory = Some(1L <<< 30)
            }
            program
            { model with
                Check = model.Check |> List.filter (fun name -> List.contains name invariants)
            })
    |> replayed

/// The engine's verdicts on the claims, or on the error.
let verdicts (reductions: Set<Reduction>) (claims: CloseCalls.Claim list) (subject: Subject) : Outcome =
    if subject.Space.Ending.IsFailed then
        expect "the error" false (check reductions subjectStates subject.Program).Verdict
    else
        claims
        |> List.map (fun claim ->
            (check reductions variantStates (CloseCalls.claiming claim.Formula subject.Program)).Verdict
            |> expect (Show.expr subject.Program claim.Formula) claim.Holds)
        |> combine

/// One of the subject's claims. Which one varies from program to program.
let private oneClaim (subject: Subject) : CloseCalls.Claim list =
    subject.Claims
    |> List.tryItem (int subject.Space.States % max 1 subject.Claims.Length)
    |> Option.toList

/// Whether turning the reduction off can change anything.
let private applies (subject: Subject) (reduction: Reduction) : bool =
    let program = subject.Program

    match reduction with
    | Reduction.Lies
    | Reduction.Placements -> program.Faults |> List.exists _.Kind.IsByzantine
    | Reduction.Crash -> program.Faults |> List.exists _.Kind.IsCrash
    | Reduction.Symmetry -> subject.Model.Principals |> List.exists (fun (_, members) -> members.Length > 1)
    | Reduction.Deliver
    | Reduction.Refraction
    | Reduction.Sinks
    | Reduction.Lazy
    | Reduction.Dead
    | Reduction.Bags -> true

/// Whether the space ends because a quorum without an issuer binder used a retired statement.
let private blamesQuorum (program: Program) (space: Space) : bool =
    let isBlamed (failure: Firing.Failure) (p: Pattern) : bool =
        match p.Issuer with
        | AtLeast(None, _, _) ->
            Mommie.Core.Model.Views.typesOf p
            |> List.exists (fun record -> failure.Message.Contains $"has retired: {record}(")
        | _ -> false

    match space.Ending with
    | Ending.Failed failure when failure.Cause = Some ErrorKind.RetiredStatement ->
        program.Nodes
        |> List.collect _.Transitions
        |> List.exists (fun t -> Span.same t.Span failure.Span && List.exists (isBlamed failure) t.When)
    | _ -> false

/// Excuses the error of a search that tracks more types than the other, if a quorum is blamed for it.
let private excusingQuorum (program: Program) (tracking: Space) (other: Space) (outcome: Outcome) : Outcome =
    if outcome.IsDiffers && other.Ending.IsExhausted && blamesQuorum program tracking then
        Outcome.Excused "a quorum of a tracked type may use a retired statement although others suffice"
    else
        outcome

/// Excuses a retired statement's use that only one of two programs reports, if the other cites its type through a NODE function.
let private excusingCitations (failing: Space) (program: Program, other: Space) (outcome: Outcome) : Outcome =
    let citesInexactly (failure: Firing.Failure) (p: Pattern) : bool =
        failure.Message.Contains $"has retired: {p.Record}("
        && Walk.patternExprs p |> List.exists (Walk.exists _.Node.IsCallNodeFunction)

    let cited =
        program.Nodes
        |> List.collect Walk.publishesOf
        |> List.collect Walk.citedPatterns

    match failing.Ending with
    | Ending.Failed failure when
        outcome.IsDiffers
        && other.Ending.IsExhausted
        && List.exists (citesInexactly failure) cited
        ->
        Outcome.Excused "a citation that calls a NODE function is taken to match its whole type"
    | _ -> outcome

/// Whether the failure lies in the expression, or in a FUNCTION that it reaches.
let private mayCause (program: Program) (failure: Firing.Failure) : Expr -> bool =
    Failures.exists program (fun e _ -> Span.same e.Span failure.Span || Span.isWithin e.Span failure.Span)

/// Whether the space ends because a condition of LIES is undefined.
let failsInLies (subject: Subject) (space: Space) : bool =
    match space.Ending with
    | Ending.Failed failure ->
        subject.Model.Lies
        |> List.collect _.Conditions
        |> List.exists (mayCause subject.Program failure)
    | _ -> false

/// Whether the space ends with an error in the trigger of a transition that a `bound` line about evaluation errors names.
let isAnnounced (program: Program) (space: Space) : bool =
    let named =
        Mommie.Testing.Plans.bounds program program.Models.Head
        |> List.filter _.StartsWith("evaluation errors ")
        |> List.collect (fun line -> List.ofArray (line.Substring(line.LastIndexOf ':' + 1).Split ','))
        |> List.map _.Trim()

    match space.Ending with
    | Ending.Failed failure ->
        program.Nodes
        |> List.collect _.Transitions
        |> List.exists (fun t ->
            List.contains t.Name named
            && List.exists (mayCause program failure) (Walk.triggerExprs t))
    | _ -> false

let private without (off: Set<Reduction>) (subject: Subject) : Outcome =
    let engine () : Outcome =
        verdicts (allReductions - off) (oneClaim subject) subject

    if not (Set.exists (applies subject) off) then
        Outcome.Skipped
    elif Set.isEmpty (Set.intersect off stateReductions) then
        engine ()
    else
        let plan =
            Mommie.Testing.Plans.safety (stateReductions - off) subject.Program subject.Model

        match explore subject.Recorder.Observe variantStates plan with
        | None -> Outcome.Skipped
        | Some space ->
            match areSame ("the default", subject.Space) ("the unreduced search", space) with
            | Outcome.Agrees when space.States % 3L = 0L && (space.Ending.IsExhausted || space.Ending.IsFailed) ->
                combine [ Outcome.Agrees; engine () ]
            | Outcome.Differs _ when subject.Space.Ending.IsExhausted && failsInLies subject space ->
                Outcome.Excused "LIES is evaluated only on lies that a pattern examines"
            // Without the reduction, a RETIRE examines only the lies that were published, and none is if no node reads its type.
            | Outcome.Differs _ when
                off.Contains Reduction.Lies
                && space.Ending.IsExhausted
                && failsInLies subject subject.Space
                ->
                Outcome.Excused "LIES is evaluated only on lies that a pattern examines"
            | Outcome.Differs _ when
                off.Contains Reduction.Deliver
                && subject.Space.Ending.IsExhausted
                && isAnnounced subject.Program space
                ->
                Outcome.Excused "a bound line names the trigger whose error deliver hides"
            | outcome when off.Contains Reduction.Deliver ->
                excusingQuorum subject.Program subject.Space space outcome
                |> excusingLies subject
            | outcome when off.Contains Reduction.Lies -> excusingLies subject outcome
            | outcome -> outcome

let private counts (subject: Subject) : Outcome =
    if subject.Space.Ending.IsFailed then
        Outcome.Skipped
    else
        match (check stateReductions variantStates subject.Program).DistinctStates with
        | states when states = subject.Space.States -> Outcome.Agrees
        | states -> Outcome.Differs $"the engine has {states} states, the reference semantics {subject.Space.States}"

/// The engine's states under *dead* are the swept states of the reference semantics, which keeps every instance. A rule that drops a
/// live instance lets it fire again, and so adds states. Only programs in which something is dropped count as compared.
let private countsWithoutDead (subject: Subject) : Outcome =
    let reductions = stateReductions.Add Reduction.Dead
    let plan = safetyPlan reductions subject.Program
    let rules = DeadInstances.rules plan
    let drops = ref false

    let swept (started: Start.Started) : World.State -> Valuation seq =
        let sweeper =
            Reductions.Sweeping.Sweeper(started, Encoding.Layout.Layout started.World, rules)

        let within = StateConditions.bound started (Start.context started)

        fun state ->
            let copy = Array.copy state
            sweeper.Sweep copy
            drops.Value <- drops.Value || Value.fingerprint copy <> Value.fingerprint state

            [
                if (within (View.Plain state)).IsTrue then
                    int64 (Value.fingerprint (Array.sub copy 0 started.World.Counted))
            ]

    if rules.IsEmpty || subject.Space.Ending.IsFailed then
        Outcome.Skipped
    else
        match exploreFor swept (fun _ -> None) subjectStates plan with
        | Some space when drops.Value && space.Ending.IsExhausted ->
            match check reductions variantStates subject.Program with
            | result when not (List.contains "dead" result.Reductions) ->
                expect "searched again with every instance" true result.Verdict
            | result when result.DistinctStates = int64 space.Reached.Count -> Outcome.Agrees
            | result ->
                Outcome.Differs
                    $"the engine has {result.DistinctStates} states, the swept reference semantics {space.Reached.Count}"
        | _ -> Outcome.Skipped

/// The engine memoises by what the text shows, so it gets the text in another form too.
let private countsWithFunctions (subject: Subject) : Outcome =
    ofProgram (Rewrites.extractFunctions subject.Program)
    |> Option.fold (fun _ -> counts) Outcome.Skipped

let private limited (subject: Subject) : Outcome =
    subject.Claims
    |> List.truncate 1
    |> List.map (fun claim ->
        let program = CloseCalls.claiming claim.Formula subject.Program

        match (check allReductions (max 1 (int subject.Space.States / 3)) program).Verdict with
        | Verdict.Undecided _ -> Outcome.Agrees
        | verdict -> expect "with a limit" claim.Holds verdict)
    |> combine

let private afterRewrite (rewrite: Rewrites.Rewrite) (subject: Subject) : Outcome =
    let before = "the program", subject.Space

    rewrite.Apply subject.Program
    |> Option.bind (fun p ->
        explore (fun _ -> None) variantStates (Mommie.Testing.Plans.safety stateReductions p p.Models.Head)
        |> Option.map (fun space -> p, space))
    |> Option.map (fun (rewritten, space) ->
        let after = "the rewritten program", space

        match rewrite.Effect with
        | Rewrites.Effect.Same ->
            areSame before after
            |> excusingCitations subject.Space (rewritten, space)
            |> excusingCitations space (subject.Program, subject.Space)
        | Rewrites.Effect.SameStates -> areSame before after |> excusingQuorum subject.Program space subject.Space
        // A relay's own expressions may be undefined.
        | Rewrites.Effect.FewerPromises when subject.Space.Ending.IsFailed -> Outcome.Skipped
        | Rewrites.Effect.FewerPromises -> areSame before after
        // A wider MODEL may define what was undefined.
        | Rewrites.Effect.Wider when subject.Space.Ending.IsFailed -> Outcome.Skipped
        | Rewrites.Effect.Wider -> isIncluded before after
        | Rewrites.Effect.Narrower -> isIncluded after before)
    |> Option.defaultValue Outcome.Skipped

/// The verdicts with all reductions on already test those of the search.
let private period (reduction: Reduction) : int =
    if reduction.IsRefraction then 2
    elif stateReductions.Contains reduction then 1
    else 4

/// The oracles for every program.
let oracles: Oracle list =
    [
        yield oracle 1 "engine: states" counts |> testing [ Tested.Safety BackEnds.checker ]
        yield oracle 1 "engine: states, dead instances dropped" countsWithoutDead
        yield
            oracle 1 "engine: verdicts" (fun subject -> verdicts allReductions subject.Claims subject)
            |> testing
                [
                    for reduction in allReductions - stateReductions -> Tested.Reduction reduction
                ]
        yield oracle 2 "engine: states, FUNCTIONs extracted" countsWithFunctions
        yield oracle 8 "a limit" limited
        for reduction, name in reductionNames ->
            oracle (period reduction) $"{name} off" (without (set [ reduction ]))
            |> testing (
                if stateReductions.Contains reduction then
                    [ Tested.Reduction reduction ]
                else
                    []
            )
        yield oracle 2 "all off" (without allReductions)
        for rewrite in Rewrites.all -> oracle rewrite.Period rewrite.Name (afterRewrite rewrite)
    ]
