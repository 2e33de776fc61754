/// Traces held against their program: a trace is accepted where the reference semantics has every step of it, as the trace tells it,
/// and otherwise the first step that it does not have is named, and why.
module Mommie.Checking.Replay

open System.Collections.Generic
open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Core.Semantics.TraceValue
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.Trace
open Mommie.Checking.Runs
open Mommie.Checking.Runs.TriggerProbe
open Mommie.Checking.Runs.StepDiagnosis
open Mommie.Checking.Runs.TraceDifference

/// What became of a trace.
[<RequireQualifiedAccess>]
type Outcome =
    | Accepted
    | Refused of Refusal

// The steps of the machine that a step of a trace can be.
let private moves (machine: Step.Machine) (s: Trace.Step) : Firing.StepId list =
    let world = machine.World

    machine.Moves
    |> Array.filter (fun m ->
        let here () =
            world.Instances[m.Instance].Principal.Text = s.Node

        match s.Kind, m.Kind with
        | StepKind.Transition, StepKind.Transition ->
            here ()
            && world.Instances[m.Instance].Plan.Transitions[m.Transition].Transition.Name = s.Transition
        | StepKind.Init, StepKind.Init
        | StepKind.Crash, StepKind.Crash
        | StepKind.Restart, StepKind.Restart
        | StepKind.Amnesia, StepKind.Amnesia
        | StepKind.Loss, StepKind.Loss
        | (StepKind.Deliver | StepKind.Call), StepKind.Deliver -> here ()
        | StepKind.Lie, StepKind.Lie -> true
        | _ -> false)
    |> List.ofArray

// Why no step of the machine is the one that the trace tells, before any trigger is looked at.
let private impossible (world: World) (state: State) (s: Trace.Step) (found: Firing.StepId list) : string option =
    let transition = s.Kind = StepKind.Transition

    match world.ByName.TryGetValue s.Node with
    | false, _ -> Some $"the MODEL has no principal {s.Node}"
    | true, p when s.Kind <> StepKind.Lie && isByzantine state p -> Some $"{s.Node} is Byzantine: it runs no program"
    | true, _ when List.exists (Step.isPassing world) found -> None
    | true, p when contains state[Place.crashed] p -> Some $"{s.Node} has crashed"
    | true, p ->
        let instances =
            world.Instances |> Array.filter (fun i -> Value.Same(i.Principal, p))

        if transition && found.IsEmpty then
            if
                world.Plan.LeftOut.Transitions
                |> List.exists (fun (_, name) -> name = s.Transition)
            then
                Some $"{s.Transition} is omitted by the reduction `sinks`, which the trace's header lists"
            else
                Some $"{s.Node} has no transition {s.Transition}"
        elif
            transition
            && instances
               |> Array.exists (fun i -> i.Started >= 0 && not (isTrue state[i.Started]))
        then
            Some $"{s.Node} has not run its INIT"
        else
            None

let private refused step span message =
    Outcome.Refused
        {
            Step = step
            Span = span
            Message = message
        }

// Whether a state is wrong as the trace says; the message says why not. `earlier` is a state before the last step.
let private claim
    (started: Started)
    (recording: Recording)
    (earlier: State option)
    (state: State)
    (failure: Firing.Failure option)
    : string option =
    match recording.Violated with
    | None -> None
    | Some v ->
        match v.Kind, failure with
        | ("assertion" | "evaluation"), Some f ->
            if
                v.Message = f.Message
                || v.Message = Runs.ClaimViolations.messageOf started.World.Program f
            then
                None
            else
                Some $"the last step fails, but not in the way that the trace records: {f.Message}"
        | "witness", _ -> Some $"{v.Property} is not a REACHABLE that the MODEL checks"
        | "assertion", None -> Some "the trace's header records a failing step, but no step is marked as failing"
        | ("invariant" | "evaluation"), None ->
            match
                started.World.Plan.Invariants
                |> List.tryFind (fun (p: Property) -> p.Name = v.Property)
            with
            | None when v.Property = "BOUND" -> None
            | None -> Some $"{v.Property} is not an invariant that the MODEL checks"
            | Some p ->
                try
                    if
                        RunClaims.Claim(started, p, false).IsTrue(RunClaims.stepTo recording.Trace earlier, state)
                        || v.Kind = "evaluation"
                    then
                        Some $"{v.Property} is not violated in the last state"
                    else
                        None
                with NoValue _ ->
                    if v.Kind = "evaluation" then
                        None
                    else
                        Some $"{v.Property} is undefined in the last state"
        | _ -> None

/// `isGuided`: each trigger sees only the statements and lies that the trace names for it. That tries a subset of the runs, without listing lies.
let private run (isExhaustive: bool) (isGuided: bool) (started: Started) placements (recording: Recording) : Outcome =
    let world = started.World
    let machine = Step.Machine started
    machine.Tracing <- true

    // Traces of the first release repeat the last body's answers and outputs at steps that have none.
    let steps =
        recording.Trace.Steps
        |> List.map (fun s ->
            if TraceBuilder.runsABody s.Kind then
                s
            else
                { s with Emitted = []; Answers = [] })
        |> Array.ofList

    // Each state comes with one that leads to it.
    let rec go at (reached: (State option * State) list) : Outcome =
        let frontier = reached |> List.map snd |> List.distinctBy fingerprint

        if at = steps.Length then
            let claims =
                reached |> List.map (fun (earlier, s) -> claim started recording earlier s None)

            if List.exists Option.isNone claims then
                Outcome.Accepted
            else
                refused (steps.Length + 1) world.Model.Span claims.Head.Value
        else
            let s = steps[at]
            let candidates = moves machine s
            machine.Context.Offered <- if isGuided then Some(usedBy world s) else None
            let next = Dictionary<uint64, State option * State>()
            let mutable closest: (Trace.Step * string list) option = None
            let mutable failed: Firing.Failure option = None

            try
                for state in frontier do
                    for move in candidates do
                        machine.Move(
                            move,
                            Plain state,
                            Step.ViewVisit(fun id view failure ->
                                let successor: State =
                                    match view with
                                    | :? Plain as p -> p.Values
                                    | _ -> [||]

                                let told = TraceBuilder.step world (at + 1) id machine.Details state successor

                                if
                                    id.Kind = s.Kind
                                    && told.Node = s.Node
                                    && (told.Transition = s.Transition)
                                    && bindings told = bindings s
                                then
                                    match differences world state told s with
                                    // Statements that are not offered might have spared the retired one.
                                    | [] when
                                        isGuided
                                        && failure |> Option.exists (_.Cause >> Option.exists _.IsRetiredStatement)
                                        ->
                                        ()
                                    | [] when failure.IsSome = s.Fails ->
                                        if s.Fails then
                                            failed <- failure
                                        else
                                            let copy = Array.copy successor
                                            next[fingerprint copy] <- Some state, copy

                                        if not isExhaustive then
                                            raise Enough
                                    | found ->
                                        let found =
                                            match failure with
                                            | Some f when not s.Fails -> [ $"the step fails: {f.Message}" ]
                                            | None when s.Fails -> [ "the step does not fail" ]
                                            | _ -> found

                                        match closest with
                                        | Some(_, others) when others.Length <= found.Length -> ()
                                        | _ -> closest <- Some(told, found))
                        )
            with Enough ->
                ()

            match failed with
            | Some f ->
                if at < steps.Length - 1 then
                    refused (at + 2) steps[at + 1].Span "the previous step fails, so no step can follow it"
                else
                    match claim started recording None frontier.Head (Some f) with
                    | None -> Outcome.Accepted
                    | Some why -> refused (steps.Length + 1) f.Span why
            | None ->
                if next.Count > 0 then
                    go (at + 1) (List.ofSeq next.Values)
                else
                    let state = frontier.Head

                    let span =
                        candidates
                        |> List.tryHead
                        |> Option.filter (fun m -> m.Kind = StepKind.Transition)
                        |> Option.map (fun m ->
                            world.Instances[m.Instance].Plan.Transitions[m.Transition].Transition.Span)
                        |> Option.defaultValue world.Model.Span

                    match impossible world state s candidates, closest with
                    | Some why, _ -> refused (at + 1) span why
                    | None, Some(_, found) -> refused (at + 1) span (String.concat "; " found)
                    | None, None ->
                        match s.Kind, candidates with
                        | StepKind.Transition, m :: _ when not isGuided ->
                            let reason =
                                Explainer(started, machine).Transition(m.Instance, m.Transition, state, s)

                            refused (at + 1) reason.Span reason.Message
                        | StepKind.Crash, _ -> refused (at + 1) span $"{s.Node} may not crash in this run"
                        | (StepKind.Restart | StepKind.Amnesia), _ ->
                            refused (at + 1) span $"FAULTS or RESTARTS AT MOST does not allow this restart of {s.Node}"
                        | StepKind.Init, _ -> refused (at + 1) span $"{s.Node} has no INIT, or has run it"
                        | _ -> refused (at + 1) span "the program has no such step here, or the reductions leave it out"

    match starts started placements recording with
    | Error refusal -> Outcome.Refused refusal
    | Ok states -> go 0 [ for state in states -> None, state ]

/// The checks whose machine a finite trace may come from, the likeliest first. The search for a REACHABLE can meet an error too.
let private sources (resolved: ResolvedModel) (recording: Recording) : Check list =
    match recording.Violated with
    | None -> [ Check.Invariants ]
    | Some v ->
        let named, others =
            resolved.Goals |> List.partition (fun goal -> goal.Name = v.Property)

        match v.Kind, resolved.Scenarios |> List.tryFind (fun s -> s.Title = v.Property) with
        | ("scenario" | "mismatch"), Some scenario -> [ Check.Scenario scenario ]
        | "witness", _ when not named.IsEmpty -> List.map Check.Reachable named
        | ("evaluation" | "assertion"), _ ->
            List.map Check.Reachable named
            @ Check.Invariants :: List.map Check.Reachable others
        | _ -> [ Check.Invariants ]

/// Replays a trace on the machine of one check. Raises `NoValue`, `TooLarge` and `Unsupported`.
let private onMachine (isExhaustive: bool) (plan: Plan.Plan) (recording: Recording) : Result<Outcome, Diagnostic list> =
    // The machine of a REACHABLE has its negation as an invariant.
    let claimed (v: Violated) : Violated =
        if v.Kind = "witness" && plan.Goal.IsSome then
            { v with Kind = "invariant" }
        else
            v

    (if plan.Problems.IsEmpty then
         start plan
     else
         Error plan.Problems)
    |> Result.bind (fun started ->
        started.Compiler.OneLieForAll <- not isExhaustive
        started.Compiler.Narrowed <- recordedResults started.World recording

        match placements started, recording.Trace.Cycle with
        | Error d, _ -> Error [ d ]
        | Ok placements, Some cycle ->
            Liveness.Lasso.refusal started placements recording cycle
            |> Option.fold (fun _ -> Outcome.Refused) Outcome.Accepted
            |> Ok
        | Ok placements, None ->
            let claiming =
                { recording with
                    Violated = Option.map claimed recording.Violated
                }

            let hasLiars =
                recording.Trace.Start.Byzantine |> Option.exists (List.isEmpty >> not)

            if
                hasLiars
                && not (Plan.countsLies plan)
                && (run isExhaustive true started placements claiming).IsAccepted
            then
                Ok Outcome.Accepted
            else
                Ok(run isExhaustive false started placements claiming))

let private replayWith
    (isExhaustive: bool)
    (before: int -> Started -> State list -> unit)
    (program: Program)
    (recording: Recording)
    : Result<Outcome * string list, Diagnostic list> =
    let model = program.Models |> List.tryFind (fun m -> m.Name = recording.Model)

    let reductions =
        recording.Reductions
        |> List.map (fun name -> name, Plan.reductionNames |> List.tryFind (fun (_, n) -> n = name))

    let kind = recording.Violated |> Option.map _.Kind

    // What a run without end violates.
    let property =
        match model, recording.Violated with
        | Some m, Some v when v.Kind = "property" ->
            program.Properties
            |> List.tryFind (fun p -> p.Name = v.Property && not p.IsInvariant && List.contains p.Name m.Check)
        | _ -> None

    let unknown =
        [
            match kind, recording.Trace.Cycle with
            | Some "property", None ->
                Diagnostic.error
                    "MOM4104"
                    Span.none
                    "the trace is of a temporal property, and does not say where its cycle begins"
            | Some "property", Some _ -> ()
            | _, Some _ ->
                Diagnostic.error
                    "MOM4104"
                    Span.none
                    "the trace has a cycle, but names no temporal property that it violates"
            | _, None -> ()
            if kind = Some "property" && model.IsSome && property.IsNone then
                Diagnostic.error
                    "MOM4104"
                    Span.none
                    $"the trace is of {recording.Violated.Value.Property}, which is not a temporal property that MODEL {recording.Model} checks"
            if recording.Open && (kind = Some "property" || kind = Some "assertion") then
                Diagnostic.error
                    "MOM4104"
                    Span.none
                    "a trace of real nodes can record only the violation of an INVARIANT"
            if model.IsNone then
                Diagnostic.error
                    "MOM4104"
                    Span.none
                    $"the trace is of MODEL {recording.Model}, which the program does not have"
            for name, found in reductions do
                if found.IsNone then
                    Diagnostic.error "MOM4104" Span.none $"the trace names the unknown reduction '{name}'"
        ]

    // Errors that stand in the way of any answer.
    let guarded (model: Model) (answer: unit -> Result<Outcome * string list, Diagnostic list>) =
        try
            answer ()
        with
        | TooLarge(message, _) -> Error [ Diagnostic.error "MOM4011" model.Span $"MODEL {model.Name}: {message}" ]
        | NoValue(span, message, _) -> Error [ Diagnostic.error "MOM4003" span message ]
        | Liveness.Formula.Unsupported(span, message) -> Error [ Diagnostic.error "MOM4005" span message ]

    match model with
    | Some model when unknown.IsEmpty && recording.Open ->
        guarded model (fun () ->
            // A monitor needs the real order of calls and answers. Only the simulator knows it, and only that records a violation.
            let monitored =
                recording.Violated
                |> Option.fold (fun written v -> Lowering.monitoring v.Property written) program

            let earlier = ref None

            let remembering (step: int) (started: Started) (states: State list) : unit =
                if step <= recording.Trace.Steps.Length then
                    earlier.Value <- Some states.Head

                before step started states

            OpenRun.replay (fun _ -> None) monitored model recording remembering (fun started state ->
                claim started recording earlier.Value state None)
            |> Result.map (fun run ->
                match run with
                | Ok next -> Outcome.Accepted, next
                | Error refusal -> Outcome.Refused refusal, []))
    | Some model when unknown.IsEmpty ->
        let reductions = reductions |> List.choose (snd >> Option.map fst) |> Set.ofList

        let resolved = ResolvedModel(program, model)

        let outcomes =
            property
            |> Option.fold (fun _ p -> [ Check.Property p ]) (sources resolved recording)
            |> Seq.map (fun check ->
                guarded model (fun () ->
                    onMachine isExhaustive (resolved.Plan(check, reductions)) recording
                    |> Result.map (fun outcome -> outcome, [])))
            |> Seq.cache

        outcomes
        |> Seq.tryFind (Result.exists (fun (outcome, _) -> outcome.IsAccepted))
        |> Option.defaultValue (Seq.head outcomes)
    | _ -> Error unknown

/// Whether a trace has a statement that only release 0.5.0 makes, or nodes under one of its plans.
let private hasCompanion (program: Program) (recording: Recording) : bool =
    let isCompanion (s: Trace.Statement) : bool =
        program.Records |> List.exists (fun r -> r.Name = s.Record && r.Origin.IsUnion)

    recording.Trace.Steps
    |> List.exists (fun s -> List.exists isCompanion (s.Published @ s.Used))

/// Replays a trace with the meaning of `(A | B)` that it was made with (docs/adr/0078-views.md). One of 0.5.0 may lack companions: a
/// search's if it needs none, and that of hand-written code, which alone has spans, always. Generated nodes record theirs, and each
/// of their runs without one is a run of the program.
let private asMade
    (before: int -> Started -> State list -> unit)
    (program: Program)
    (recording: Recording)
    : Result<Outcome * string list, Diagnostic list> =
    let accompanied () =
        replayWith true before (Mommie.Core.Typing.Companions.add program) recording

    let mayLackThem =
        Mommie.Core.Typing.Companions.hasViews program
        && (not recording.Open
            || recording.Trace.Steps |> List.exists (fun s -> s.Span.StartLine > 0))

    if hasCompanion program recording then
        accompanied ()
    else
        match replayWith true before program recording with
        | Ok(Outcome.Refused _, _) as refusal when mayLackThem ->
            match accompanied () with
            | Ok(Outcome.Accepted, _) as accepted -> accepted
            | _ -> refusal
        | outcome -> outcome

/// Holds a trace against its program. The errors are of the program or MODEL, or say what of the trace's first line is not theirs.
/// Beside it, of a run of real nodes that is accepted: what could fire next without a call and without waiting. `before` is as for `OpenRun.replay`.
let replayToEnd
    (before: int -> Started -> State list -> unit)
    (program: Program)
    (recording: Recording)
    : Result<Outcome * string list, Diagnostic list> =
    asMade before program recording

/// Why `replay` would refuse a run that a search of the MODEL has found; None if it would accept it.
let internal objection (resolved: ResolvedModel) (recording: Recording) : string option =
    let asWritten =
        { resolved.Model with
            Opening = resolved.Model.Opening |> Option.map (fun o -> { o with Resolved = None })
        }

    let attempt (isExhaustive: bool) : string option =
        let program =
            { resolved.Program with
                Models = [ asWritten ]
            }

        match replayWith isExhaustive (fun _ _ _ -> ()) program recording with
        | Ok(Outcome.Accepted, _) -> None
        | Ok(Outcome.Refused refusal, _) -> Some $"step {refusal.Step}: {refusal.Message}"
        | Error errors -> Some errors.Head.Message

    // A state may have millions of successors. The first attempt follows only the first one that matches, and lets one lie stand for its
    // like. It tries a subset of the runs of the second, so what it accepts, `replay` accepts too.
    attempt false |> Option.bind (fun _ -> attempt true)

/// Holds a trace against its program, as `replayToEnd`.
let replay (program: Program) (recording: Recording) : Result<Outcome, Diagnostic list> =
    replayToEnd (fun _ _ _ -> ()) program recording |> Result.map fst
