/// Evaluates INVARIANTs along a run of real nodes.
///
/// Logs are merged without clocks, so a state of the merged run may never have existed at one instant. It is a consistent cut all the same,
/// and so a state that the program can reach, unless the program relies on the order of its deadlines.
module Mommie.Checking.Runs.RunClaims

open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Start

/// `'place` says where in the trace or the logs.
[<RequireQualifiedAccess>]
type Verdict<'place> =
    /// in the runs that were tried
    | Holds
    | Violated of 'place * Trace.Violated
    | Unchecked of reason: string

/// The MODEL that checks all INVARIANTs. Its machine records the OUTPUTs that they read.
let checkingAll (program: Program) (model: Model) : Model =
    { model with
        Check =
            [
                for p in program.Properties do
                    if p.IsInvariant then
                        p.Name
            ]
    }

let internal inSomeRuns (where: string) : string =
    $"it is false {where} in one run that explains the logs, but perhaps not in all; log the variables that it reads"

/// A violation may be the fault of a node whose statements were only trusted, and then the program is not to blame.
let internal trusting (trusted: string list) (verdict: Verdict<'place>) : Verdict<'place> =
    match verdict with
    | Verdict.Violated _ when not trusted.IsEmpty ->
        Verdict.Unchecked
            $"""it is false in this run, which trusts the statements of {String.concat ", " trusted}; add their logs, or list them as Byzantine"""
    | _ -> verdict

/// The EXTERN of a free term inside a value.
let rec internal freeTerm (v: Value) : string option =
    if isAbsent v then None
    elif v.Kind = Kind.Term then Some v.Text
    else Array.tryPick freeTerm v.Items

/// For a claim about steps: the state before the step, and whether that is a restart. None at the start of a run.
type internal Earlier = (State * bool) option

/// The last step of a run, given the state before it.
let internal stepTo (run: Trace.Trace) (before: State option) : Earlier =
    before
    |> Option.map (fun state -> state, StepCheck.isRestart (List.last run.Steps).Kind)

/// `ordersDeadlines` says whether the program assumes an order of durations, which the machine of real runs ignores.
[<Sealed>]
type internal Claim(started: Started, property: Property, ordersDeadlines: bool) =
    let world: World = started.World
    let scope = Evaluate.Scope None
    let code: Context.Code = started.Compiler.Expr scope property.Formula
    let ctx: Context.Context = context started
    let reads: Reads.Reads = Reads.inProgram world.Program [ property.Formula ]

    let byDeadlines: string =
        "it may depend on the order in which deadlines pass, which logs without clocks do not show"

    let mutable guessed: string option = None
    let isAboutSteps: bool = StepClaims.isAboutSteps property
    let watchesRestarts: bool = StepClaims.watchesRestarts property

    do
        ctx.OnUnrecorded <- fun name _ -> guessed <- Some name

        ctx.OnCall <-
            ValueSome(fun name _ result ->
                if result.Kind = Kind.Term then
                    guessed <- Some name)

    let violated
        (kind: string)
        (span: Span)
        (conjunct: string, message: string)
        (values: Trace.NamedValue list)
        : Trace.Violated =
        {
            Kind = kind
            Property = property.Name
            Conjunct = conjunct
            Message = message
            Span = span
            Values = values
        }

    member _.Property: Property = property
    member _.IsAboutSteps: bool = isAboutSteps
    member _.WatchesRestarts: bool = watchesRestarts

    /// The offsets of the node's variables that the claim reads.
    member _.VariablesOf(node: Instance) : int list =
        [
            for k, v in List.indexed node.Plan.Node.Variables do
                if reads.Contains(Reads.Source.NodeVariable(node.Plan.Node.Role, v.Name)) then
                    k
        ]

    member _.ReadsRecord(record: string) : bool =
        reads.Contains(Reads.Source.Published record)

    member this.DependsOn(node: Instance) : bool =
        not (this.VariablesOf node).IsEmpty
        || Walk.publishesOf node.Plan.Node
           |> List.exists (_.RecordType >> this.ReadsRecord)

    /// Why no run decides the claim. `isUnknown` says whether a node is honest and has no log.
    member this.Obstacle(start: State, isUnknown: Instance -> bool) : string option =
        let readsDeadline (d: Deadline) : bool =
            reads.Contains(Reads.Source.NodeVariable(d.Owner, d.DeadlineName))

        match
            world.Instances
            |> Array.filter (fun node -> isUnknown node && this.DependsOn node)
        with
        | [||] when ordersDeadlines && List.exists readsDeadline world.Program.Clock.Deadlines -> Some byDeadlines
        | [||] when
            reads.Contains Reads.Source.Correct
            && start[Place.mayCrash].Items.Length = 0
            && world.Program.Faults |> List.exists _.Kind.IsCrash
            ->
            Some "it uses CORRECT, and the logs do not say which nodes may crash"
        | [||] -> None
        | [| node |] -> Some $"it reads {node.Principal.Text}, which has no log"
        | nodes -> Some $"""it reads {nodes |> Seq.map _.Principal.Text |> String.concat ", "}, which have no logs"""

    /// The places of the variables and the statements that the claim reads.
    member private this.Places: int list =
        [
            for node in world.Instances do
                for k in this.VariablesOf node do
                    node.Base + k
            for KeyValue(record, pool) in world.PublishedAt do
                if this.ReadsRecord record then
                    pool
        ]

    /// An EXTERN whose result the replay has made up: a free term in what the claim reads, or a value that it has chosen for a node.
    member private this.MadeUp(state: State) : string option =
        this.Places
        |> List.map (Array.get state)
        |> List.tryPick freeTerm
        |> Option.orElse (
            pairs state[Place.oracle]
            |> Array.tryPick (fun (call, _) ->
                if call.Items.Length = 3 then
                    Some call.Items[0].Text
                else
                    None)
        )

    /// Raises `NoValue`. A claim about steps is true of one that it does not concern. Lies do not count as a change.
    member this.IsTrue(earlier: Earlier, state: State) : bool =
        let differs (before: State) (place: int) : bool =
            if world.PublishedAt.ContainsValue place then
                (minus state[place] before[place]).Items
                |> Array.exists (Pool.issuer >> isByzantine state >> not)
            else
                not (Value.Same(before[place], state[place]))

        ctx.State <- Plain state
        ctx.Frame <- Array.zeroCreate (max 1 scope.Size)

        match earlier with
        | _ when not isAboutSteps -> isTrue (code ctx)
        | Some(before, isRestart) when (isRestart && watchesRestarts) || List.exists (differs before) this.Places ->
            ctx.Earlier <- Plain before
            ctx.IsRestarting <- isRestart
            isTrue (code ctx)
        | _ -> true

    member private this.Evaluate(earlier: Earlier, state: State) : Result<bool, Span * string * ErrorKind> =
        if guessed.IsNone && not world.Program.Externs.IsEmpty then
            guessed <- this.MadeUp state

        try
            Ok(this.IsTrue(earlier, state))
        with NoValue(span, message, kind) ->
            Error(span, message, kind)

    member this.Holds(earlier: Earlier, state: State) : bool = this.Evaluate(earlier, state) = Ok true

    /// The verdict, given that the claim has held in every state.
    member _.Upheld<'place>() : Verdict<'place> =
        guessed
        |> Option.fold
            (fun _ name -> Verdict.Unchecked $"it depends on a result of the EXTERN {name} that the logs lack")
            Verdict.Holds

    /// The verdict, given that every run that explains the logs reaches a state like this one, in which the claim does not hold.
    member this.Refuted<'place>(place: 'place, earlier: Earlier, state: State) : Verdict<'place> =
        match this.Evaluate(earlier, state), guessed with
        | _ when ordersDeadlines -> Verdict.Unchecked byDeadlines
        | Error(_, message, ErrorKind.UnrecordedResult), _ -> Verdict.Unchecked message
        | _, Some _ -> this.Upheld()
        | Error(span, message, _), None -> Verdict.Violated(place, violated "evaluation" span ("", message) [])
        | Ok _, None ->
            let part, values = FalseConjunct.decide started earlier state property.Formula
            let text = Show.expr world.Program part
            Verdict.Violated(place, violated "invariant" part.Span (text, $"{property.Name} is false: {text}") values)

/// The claims of a machine of `written`.
let internal claimsOf (written: Program) (started: Started) : Claim list =
    [
        for p in started.World.Plan.Invariants do
            if p.Monitor.IsNone then
                Claim(started, p, not written.Clock.Assumed.IsEmpty)
    ]

/// The verdicts on the LINEARIZABLE claims.
let internal ofMonitors<'place> (written: Program) : (Property * Verdict<'place>) list =
    [
        for p in written.Properties do
            if p.Monitor.IsSome then
                p,
                Verdict.Unchecked
                    "it depends on the real order of calls and answers, which logs without clocks do not show"
    ]

/// Judges the claims along a trace whose steps name their transitions. A place is a step's number.
[<Sealed>]
type Watcher(written: Program, recording: Trace.Recording) =
    let mutable machine: Started option = None
    let mutable verdicts: (Claim * bool * Verdict<int>) list = []

    let mutable previous: State list = []
    let kinds: Trace.StepKind[] = [| for step in recording.Trace.Steps -> step.Kind |]

    let trusted: string list =
        [
            for step in recording.Trace.Steps do
                for s in step.Used do
                    if
                        step.Kind.IsDeliver
                        && not (recording.Nodes.IsEmpty || List.contains s.Issuer recording.Nodes)
                    then
                        s.Issuer
        ]
        |> List.except (defaultArg recording.Trace.Start.Byzantine [])

    let unjudged (state: State) (claim: Claim) : Claim * bool * Verdict<int> =
        let isUnknown (node: Instance) : bool =
            not (
                recording.Nodes.IsEmpty
                || List.contains node.Principal.Text recording.Nodes
                || isByzantine state node.Principal
            )

        claim.Obstacle(state, isUnknown)
        |> Option.fold (fun _ why -> claim, true, Verdict.Unchecked why) (claim, false, Verdict.Holds)

    /// Takes the states that may follow this many steps.
    member _.After(steps: int, started: Started, states: State list) : unit =
        // A trace of release 0.5.0 may be replayed a second time, on another machine.
        if not (machine |> Option.exists (fun m -> obj.ReferenceEquals(m, started))) then
            machine <- Some started
            verdicts <- claimsOf written started |> List.map (unjudged states.Head)

        // It is not known which earlier state leads to which, so a claim about steps is judged on every pair.
        let cases (claim: Claim) : (Earlier * State) list =
            if claim.IsAboutSteps && steps > 0 then
                [
                    for before, state in List.allPairs previous states ->
                        Some(before, StepCheck.isRestart kinds[steps - 1]), state
                ]
            else
                [ for state in states -> None, state ]

        verdicts <-
            [
                for claim, isFinal, verdict in verdicts ->
                    let all = if isFinal then [] else cases claim

                    match List.filter (claim.Holds >> not) all with
                    | [] -> claim, isFinal, verdict
                    | (earlier, state) :: _ as bad when bad.Length = all.Length ->
                        claim, true, claim.Refuted(steps, earlier, state)
                    | _ -> claim, false, Verdict.Unchecked(inSomeRuns $"after step {steps}")
            ]

        previous <- states

    member _.Verdicts: (Property * Verdict<int>) list =
        [
            for claim, _, verdict in verdicts ->
                claim.Property,
                (if verdict.IsHolds then
                     claim.Upheld()
                 else
                     trusting trusted verdict)
            if machine.IsSome then
                yield! ofMonitors written
        ]

/// The error or warning for a claim that is not known to hold.
let diagnostic (spanOf: 'place -> Span) (claim: Property, verdict: Verdict<'place>) : Diagnostic option =
    match verdict with
    | Verdict.Holds -> None
    | Verdict.Unchecked reason -> Some(Diagnostic.warning "MOM4109" claim.Span $"{claim.Name} is unchecked: {reason}")
    | Verdict.Violated(place, v) ->
        let cause = Mending.cause TraceValue.show v Trace.empty

        let values =
            [
                for label, text in cause do
                    if label = "with" then
                        (if text.Length > 200 then text[..198] + "…" else text)
            ]

        Diagnostic.error
            "MOM4108"
            (spanOf place)
            $"{claim.Name} is violated after this event, in an order of events that the logs allow"
        |> Diagnostic.withRelated
            v.Span
            (snd cause.Head
             + (if values.IsEmpty then
                    ""
                else
                    " with " + String.concat ", " values))
        |> Diagnostic.withMend
            "The nodes followed the program, so fix the program, unless an EXTERN is not deterministic. A MODEL as large as this run should show the bug too."
        |> Some

/// The transitions that have not fired at any of these nodes, each of which is given with its role.
let unexercised (program: Program) (fired: (string * Set<string>) list) : string list =
    let nodes =
        program.Nodes
        |> List.filter (fun node -> List.exists (fst >> (=) node.Role) fired)

    [
        for node in nodes do
            for t in node.Transitions do
                if
                    t.Passes.IsNone
                    && not (
                        fired
                        |> List.exists (fun (role, names) -> role = node.Role && names.Contains t.Name)
                    )
                then
                    if program.Nodes.Length > 1 then
                        $"{node.Role}.{t.Name}"
                    else
                        t.Name
    ]
