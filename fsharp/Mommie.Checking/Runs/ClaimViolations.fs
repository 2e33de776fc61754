/// The violation of an INVARIANT at the end of a run, whichever engine has found that run.
module internal Mommie.Checking.Runs.ClaimViolations

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.View
open Mommie.Core.Semantics.Firing
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result

let private falsified
    (started: Started)
    (claim: Property)
    (run: Trace.Trace)
    (part: Expr, values: Trace.NamedValue list)
    : Violation =
    let text = Show.expr started.World.Program part

    {
        Kind = ViolationKind.Invariant
        Property = claim.Name
        Conjunct = text
        Span = part.Span
        Message = $"{claim.Name} is false: {text}"
        Cause = None
        Values = values
        Trace = run
    }

/// A monitor runs inside the caller's transition, so an error in its FUNCTION would otherwise seem to be the transition's.
let messageOf (program: Program) (failure: Failure) : string =
    let hasFailed (operation: Operation) : bool =
        program.Functions
        |> List.exists (fun f ->
            f.Name = operation.Specification
            && Mommie.Core.Text.Span.isWithin f.Span failure.Span)

    let remarks =
        [
            for claim in program.Properties do
                for monitor in Option.toList claim.Monitor do
                    for operation in List.filter hasFailed monitor.Operations ->
                        $"; {claim.Name} tries the calls in every order, so {operation.Specification} must be defined in every abstract state"
        ]

    failure.Message + defaultArg (List.tryHead remarks) ""

/// An evaluation error in the claim or transition of this name.
let undefined (program: Program) (name: string) (run: Trace.Trace) (failure: Failure) : Violation =
    let misuse =
        program.Properties
        |> List.tryFind (fun claim -> claim.Name = name && Mommie.Core.Text.Span.same claim.Formula.Span failure.Span)
        |> Option.bind _.Monitor
        |> Option.bind (fun monitor -> (CallHistory.ofRun program monitor run).Misuse)

    {
        Kind = ViolationKind.Evaluation
        Property = name
        Conjunct = ""
        Span = failure.Span
        Message = defaultArg misuse (messageOf program failure)
        Cause = if misuse.IsSome then None else failure.Cause
        Values = []
        Trace = run
    }

/// The claim is false in the last state of the run.
let inState (started: Started) (claim: Property) (run: Trace.Trace, last: State) : Violation =
    match claim.Monitor with
    | Some monitor ->
        { falsified started claim run (claim.Formula, []) with
            Conjunct = ""
            Message = CallHistory.cause (CallHistory.ofRun started.World.Program monitor run)
        }
    | None -> falsified started claim run (FalseConjunct.decide started None last claim.Formula)

/// The last step of the run, from `last` to `next`, breaks the claim about steps.
let byLastStep
    (started: Started)
    (judge: StepCheck.StepClaim)
    (run: Trace.Trace)
    (move: StepId, last: State, next: State)
    : Violation =
    try
        judge.IsTrue(move, Plain last, Plain next) |> ignore

        FalseConjunct.decide started (Some(last, StepCheck.isRestart move.Kind)) next judge.Claim.Formula
        |> falsified started judge.Claim run
    with NoValue(span, message, kind) ->
        undefined started.World.Program judge.Claim.Name run (noSuccessor kind span message)

/// The run with a further step that breaks one of these claims about steps, if there is such a step. `last` is its last state.
let byNextStep (started: Started) (claims: Property list) (run: Trace.Trace, last: State) : Violation option =
    let machine = Step.Machine(started, Tracing = true)

    let judges =
        [
            for claim in List.filter StepClaims.isAboutSteps claims -> StepCheck.StepClaim(started, claim)
        ]

    let found = ref None

    let explain (judge: StepCheck.StepClaim) (move: StepId, next: State) : Violation =
        let step =
            TraceBuilder.step started.World (run.Steps.Length + 1) move machine.Details last next

        let whole =
            { run with
                Steps = run.Steps @ [ step ]
            }

        byLastStep started judge whole (move, last, next)

    let visit (move: StepId) (next: State) (failure: Failure option) : unit =
        for judge in judges do
            if failure.IsNone && judge.Judge(move, Plain last, Plain next).IsSome then
                found.Value <- Some(explain judge (move, next))
                raise Enough

    try
        if not judges.IsEmpty then
            machine.Successors(last, Step.Visit visit)
    with Enough ->
        ()

    found.Value
