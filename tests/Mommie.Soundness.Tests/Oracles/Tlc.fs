/// TLC on the emitted TLA+ as an oracle: it shares the checker's plan, but none of its evaluation or search.
module internal Mommie.Soundness.Tests.Oracles.Tlc

open System
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla
open Mommie.Checking.Result
open Mommie.Checking.Tlc
open Mommie.Testing
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Oracles.Subject

let private run (jvm: ResidentTlc.Jvm) (emitted: Emit.ModelEmission) : ModelResult option =
    let options =
        { Invocation.defaults with
            Workers = Some 1
            ContinueAfterViolation = emitted.Plan.Live.IsNone
            Extra = [ "-noGenerateSpecTE" ]
        }

    let arguments =
        Invocation.alone options jvm.Tools "states" None emitted.Root
        |> List.skipWhile ((<>) "tlc2.TLC")
        |> List.tail

    jvm.Run(TimeSpan.FromSeconds 4.0, emitted.Files, arguments)
    |> Option.map (fun (exit, lines) ->
        let report = Output.empty ()
        List.iter (Output.Reader(Output.receive report, report.Loose.Add)).Line lines
        let result = Tlc.conclude emitted report (Some exit)

        // The module of a REACHABLE has an invariant that no trace can name, and TLC may show no run at all.
        if
            emitted.Plan.Goal.IsSome
            || result.Violation |> Option.forall (_.Trace >> (=) Trace.empty)
        then
            result
        else
            replayed (Mommie.Checking.Checker.confirmed emitted.Resolved result))

let private has (code: string) (result: ModelResult) : bool =
    result.Diagnostics |> List.exists (fun d -> d.Code = code)

/// TLC takes an EXTERN call for several members of a set for an error, even if all orders give one state.
let private callsInLoop (program: Program) : bool =
    let isDefined (name: string) : bool =
        program.Models.Head.Externs |> List.exists (fun d -> d.Name = name)

    let calls (s: Statement) : bool =
        match s.Node with
        | LocalExtern(_, name, _)
        | CallExtern(name, _) -> not (isDefined name)
        | _ -> false

    program.Nodes
    |> List.collect Walk.nodeStatements
    |> List.exists (fun s ->
        match s.Node with
        | ForEach(_, source, body) -> source.Type.IsTSet && Seq.exists calls (Walk.statements body)
        | _ -> false)

/// Runs TLC on the module of the invariants, or of the temporal property.
let ask (jvm: ResidentTlc.Jvm) (isLive: bool) (program: Program) (judge: ModelResult -> Outcome) : Outcome =
    match Emit.emit program [] "T.mommie" with
    | Error diagnostics when diagnostics |> List.forall (fun d -> d.Code = "MOM5002" || d.Code = "MOM4001") ->
        Outcome.Excused "a READS whose result is chosen is not emitted"
    | Ok _ when (Random.Source.print program).Contains(string Int64.MaxValue) ->
        Outcome.Excused "TLC has other limits on integers"
    | Error diagnostics -> Outcome.Differs $"not emitted: {diagnostics.Head.Message}"
    | Ok emitted ->
        match emitted.Models |> List.tryFind (fun m -> m.Plan.Live.IsSome = isLive) with
        | None -> Outcome.Excused "a temporal formula that TLA+ cannot express"
        | Some model ->
            match run jvm model with
            | None -> Outcome.Skipped
            | Some result when has "MOM5205" result -> Outcome.Excused "TLC's cycle starves an instance"
            | Some result when result.Diagnostics |> List.exists _.Message.Contains("is a tautology") ->
                Outcome.Excused "TLC refuses a tautology"
            | Some({ Verdict = Verdict.Undecided why } as result) ->
                let details =
                    result.Diagnostics |> List.collect (fun d -> d.Message :: Option.toList d.Mend)

                Outcome.Differs $"""TLC is undecided: {why}: {String.concat "; " details}"""
            | Some result -> judge result

/// Excuses what TLC is known to refuse.
let excusing (compare: Subject -> Outcome) (subject: Subject) : Outcome =
    match compare subject with
    | Outcome.Differs _ when callsInLoop subject.Program ->
        Outcome.Excused "TLC refuses an EXTERN call for several members of a FOREACH"
    | outcome -> outcome

let private safety (jvm: ResidentTlc.Jvm) (subject: Subject) : Outcome =
    let probes =
        subject.Program.Properties |> List.filter _.IsInvariant |> List.map _.Name

    match subject.Space.Ending, subject.Claims with
    | Exploration.Ending.Failed failure, _ when
        failure.Cause = Some ErrorKind.RetiredStatement
        || failure.Cause = Some ErrorKind.Misplaced
        ->
        Outcome.Excused "only verify checks RETIRE"
    | Exploration.Ending.Failed {
                                    Cause = Some(ErrorKind.Overflow | ErrorKind.RangeTooLarge)
                                },
      _ -> Outcome.Excused "TLC has other limits on integers"
    | Exploration.Ending.Failed _, _ ->
        let program =
            { subject.Program with
                Models = [ { subject.Model with Check = probes } ]
            }

        match ask jvm false program (_.Verdict >> expect "TLC on the error" false) with
        | Outcome.Differs why when Safety.failsInLies subject subject.Space && why.StartsWith "TLC is undecided" ->
            Outcome.Excused "TLC fails on LIES in a state in which no pattern examines the lie"
        | outcome -> outcome
    | _, [] -> Outcome.Skipped
    | _, claims ->
        let claim = claims[int subject.Space.States % claims.Length]
        let claimed = CloseCalls.claiming claim.Formula subject.Program

        // With the probes checked too, the states are those of the subject.
        let program =
            { claimed with
                Models =
                    [
                        { subject.Model with
                            Check = "Claim" :: probes
                        }
                    ]
            }

        ask jvm false program (fun result ->
            if result.DistinctStates = 0L && result.Verdict.IsViolated && not claim.Holds then
                Outcome.Excused "TLC refutes a constant invariant without a search"
            elif result.DistinctStates <> subject.Space.States then
                Outcome.Differs
                    $"TLC has {result.DistinctStates} states, not {subject.Space.States}: %A{result.Violation |> Option.map _.Message}"
            else
                expect ("TLC on " + Show.expr program claim.Formula) claim.Holds result.Verdict)

/// An invariant that evaluates every condition of a temporal formula, and is true if all are defined.
let rec private everyCondition (e: Expr) : Expr =
    let node =
        match e.Node with
        | _ when not (Reads.isTemporal e) -> Binary(BinaryOp.Equal, e, e)
        | Quantified(_, generators, body) -> Quantified(Quantifier.Forall, generators, everyCondition body)
        | Let(binder, value, body) -> Let(binder, value, everyCondition body)
        | Binary(_, a, b)
        | LeadsTo(a, b) -> Binary(BinaryOp.And, everyCondition a, everyCondition b)
        | _ -> (everyCondition (List.exactlyOne (Walk.children e))).Node

    { e with Node = node }

/// Whether the reference semantics reaches a state in which a condition of the temporal property is undefined.
let hasUndefinedCondition (subject: Subject) : bool =
    let conditions = everyCondition subject.Temporal.Value.Formula

    let undefinedIn (started: Start.Started) : World.State -> Exploration.Valuation seq =
        let ctx, scope = Start.context started, Evaluate.Scope None
        let code = started.Compiler.Expr scope conditions

        fun state ->
            ctx.State <- View.Plain state
            ctx.Frame <- Array.zeroCreate (max 1 scope.Size)

            try
                code ctx |> ignore
                []
            with World.NoValue _ ->
                [ 1L ]

    safetyPlan Plan.stateReductions (CloseCalls.claiming conditions subject.Program)
    |> Exploration.exploreFor undefinedIn (fun _ -> None) variantStates
    |> Option.exists (fun space -> not space.Reached.IsEmpty)

/// TLC evaluates every condition in every state, and `verify` only where it matters (docs/internals/tla-encoding.md).
let private excusingUndefined (subject: Subject) (outcome: Outcome) : Outcome =
    let failedToEvaluate (why: string) : bool =
        why.StartsWith "TLC is undecided" && why.Contains "Guard the condition"

    match outcome with
    | Outcome.Differs why when failedToEvaluate why && hasUndefinedCondition subject ->
        Outcome.Excused "TLC fails on a temporal condition in a state in which it does not matter"
    | _ -> outcome

let private liveness (jvm: ResidentTlc.Jvm) (subject: Subject) : Outcome =
    match Liveness.answerOf subject with
    | Some answer when not subject.Space.IsCut ->
        ask jvm true subject.Program (fun result ->
            if
                result.Verdict.IsHolds
                && answer.Verdict.IsHolds
                && result.DistinctStates <> answer.States
            then
                Outcome.Differs $"TLC has {result.DistinctStates} states, not {answer.States}"
            else
                expect "TLC on Live" answer.Verdict.IsHolds result.Verdict)
        |> excusingUndefined subject
    | _ -> Outcome.Skipped

/// The MODEL as generated, with its default limits, has the checker's states.
let private withDefaults (jvm: ResidentTlc.Jvm) (subject: Subject) : Outcome =
    let model = subject.Written.Models.Head

    if model.Opening.IsSome || model.Longest.IsSome && model.Deepest.IsSome then
        Outcome.Skipped
    else
        let search (options: Options) : ModelResult =
            Mommie.Checking.Checker.check
                { options with
                    Reductions = Plan.stateReductions
                    SafetyOnly = true
                }
                subject.Written
                model

        match budgeted search with
        | ours when ours.Verdict.IsHolds ->
            ask jvm false subject.Written (fun theirs ->
                if theirs.DistinctStates = ours.DistinctStates then
                    expect "TLC with the default limits" true theirs.Verdict
                else
                    Outcome.Differs $"TLC has {theirs.DistinctStates} states, not {ours.DistinctStates}")
        | _ -> Outcome.Skipped

/// Within the script of a START only the checker looks for a witness, so there TLC may find none.
let private reachability (jvm: ResidentTlc.Jvm) (subject: Subject) : Outcome =
    let resolved = ResolvedModel.ResolvedModel(subject.Program, subject.Model)

    let compare (goal: Reachable) : Outcome =
        match
            Emit.emitGoal resolved goal "T.mommie"
            |> Result.toOption
            |> Option.bind (run jvm)
        with
        | Some { Verdict = Verdict.Undecided _ }
        | None -> Outcome.Skipped
        | Some { Verdict = Verdict.Holds } when subject.Model.Opening.IsSome -> Outcome.Skipped
        | Some theirs -> expect $"TLC on {goal.Name}" theirs.Verdict.IsHolds (Reports.unreachabilityOf subject.Program)

    if subject.Space.Ending.IsExhausted then
        combine (List.map compare resolved.Goals)
    else
        Outcome.Skipped

/// The oracles that ask TLC.
let oracles (jvm: ResidentTlc.Jvm) : Oracle list =
    [
        oracle 1 "TLC" (excusing (safety jvm)) |> testing [ Tested.Safety BackEnds.tla ]
        oracle 1 "TLC: default limits" (excusing (withDefaults jvm))
        oracle 1 "TLC: a REACHABLE" (excusing (reachability jvm))
        oracle 1 "liveness: TLC" (excusing (liveness jvm))
        |> testing [ Tested.Temporal BackEnds.tla ]
    ]
