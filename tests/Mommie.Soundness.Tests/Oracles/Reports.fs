/// Oracles for what `verify` reports: its limits are those that it used, and its verdicts are about the same runs.
module internal Mommie.Soundness.Tests.Oracles.Reports

open System.Text.RegularExpressions
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Oracles.Subject

let private negation (e: Expr) : Expr =
    Build.make TBool (Unary(UnaryOp.Not, e))

let private safetyOf (program: Program) : ModelResult =
    budgeted (fun options -> Checker.check { options with SafetyOnly = true } program program.Models.Head)
    |> replayed

/// The verdict on the program's REACHABLE, as on the invariant that negates it.
let unreachabilityOf (program: Program) : Verdict =
    match budgeted (fun options -> Reachability.check options "T.mommie" program program.Models.Head) with
    | [ _, Reachability.Answer.Reached _ ] -> Verdict.Violated
    | [ _, Reachability.Answer.Unreachable ] -> Verdict.Holds
    | [ _, Reachability.Answer.Undecided why ] when why.Contains "does not replay" -> invalidOp why
    | _ -> Verdict.Undecided "it is neither reached nor unreachable"

let private same (what: string) (expected: Verdict) (found: unit -> Verdict) : Outcome =
    if expected.IsUndecided then
        Outcome.Skipped
    else
        expect what expected.IsHolds (found ())

/// As `same`, and with the same number of states if both hold.
let private sameSearch (what: string) (expected: ModelResult) (found: ModelResult) : Outcome =
    if
        expected.Verdict.IsHolds
        && found.Verdict.IsHolds
        && expected.DistinctStates <> found.DistinctStates
    then
        Outcome.Differs $"{what}: expected {expected.DistinctStates} states, found {found.DistinctStates}"
    else
        same what expected.Verdict (fun () -> found.Verdict)

/// The number in the report's line about a limit. A line with the prefix of a check overrides the general one.
let private reported (line: string) (prefix: string) (report: ModelResult) : int64 option =
    [ prefix; "" ]
    |> List.tryPick (fun start ->
        report.Bounds
        |> List.map (fun text -> Regex.Match(text, "^" + start + line))
        |> List.tryFind _.Success)
    |> Option.map (fun found -> int64 found.Groups[1].Value)

/// The program with the limits that the report gives for a check. Without a line, any value must do: `unreported` is taken.
let private withReported (unreported: int64) (prefix: string) (report: ModelResult) (program: Program) : Program =
    let limit (line: string) : Expr option =
        Some(Build.make TInt (IntLiteral(defaultArg (reported line prefix report) unreported)))

    { program with
        Models =
            [
                { program.Models.Head with
                    Longest = limit @"sequences have at most (\d+) member"
                    Deepest = limit @"\w+(?:, \w+)*: at most (\d+) levels of the same record type"
                }
            ]
    }

/// Checks the program, and each of its checks again under the reported limits.
let private keepsVerdicts (unreported: int64) (program: Program) : Outcome =
    let report = verify program

    let under (prefix: string) : Program =
        withReported unreported prefix report program

    let isSafe = report.Violation |> Option.forall _.Kind.IsTemporal

    if report.Bounds |> List.exists _.StartsWith("SCENARIO ") then
        Outcome.Skipped
    else
        combine
            [
                sameSearch "the invariants under the reported limits" (safetyOf program) (safetyOf (under ""))
                for p in program.Properties do
                    if isSafe && not p.IsInvariant && List.contains p.Name program.Models.Head.Check then
                        same $"{p.Name} under the reported limits" report.Verdict (fun () ->
                            (verify (under $"PROPERTY {p.Name}: ")).Verdict)
                for goal in program.Reachables do
                    same $"the negation of {goal.Name} under the reported limits" (unreachabilityOf program) (fun () ->
                        unreachabilityOf (under $"REACHABLE {goal.Name}: "))
            ]

/// Most properties are too coarse to tell two limits apart. So the program is also checked with one that any new value of
/// the probes violates.
let private reportIsTrue (subject: Subject) : Outcome =
    let model = subject.Written.Models.Head

    let sharpened (closed: Expr) : Program =
        { withTemporal (Build.make TBool (Always closed)) subject.Written with
            Reachables = []
        }

    if model.Longest.IsSome && model.Deepest.IsSome then
        Outcome.Skipped
    else
        subject.Written
        :: List.map sharpened (Option.toList (CloseCalls.onlyReached subject.Program subject.Space))
        |> List.map (keepsVerdicts (2L * (subject.Space.States % 2L)))
        |> combine

/// With a START, an invariant is also checked on runs that never complete it, so its violation need not be a witness.
let private negatedGoal (subject: Subject) (goal: Reachable) : Outcome =
    let negated = CloseCalls.claiming (negation goal.Condition) subject.Program
    let answer = unreachabilityOf subject.Program

    let unchecked =
        { negated with
            Models = subject.Program.Models
        }

    combine
        [
            if subject.Model.Opening.IsNone || answer.IsViolated then
                same $"the negation of {goal.Name} as an INVARIANT" answer (fun () -> (safetyOf negated).Verdict)
            sameSearch $"with {goal.Name} in an unchecked INVARIANT" (safetyOf subject.Program) (safetyOf unchecked)
        ]

/// No witness ends in a state that violates an invariant which holds.
let private consistentGoal (subject: Subject) (goal: Reachable) (invariant: Expr) : Outcome =
    let beyond =
        { goal with
            Condition = Build.make TBool (Binary(BinaryOp.And, negation invariant, goal.Condition))
        }

    let program =
        { CloseCalls.claiming invariant subject.Program with
            Reachables = [ beyond ]
        }

    match (safetyOf program).Verdict with
    | Verdict.Holds -> expect $"no witness of {goal.Name} violates an invariant" true (unreachabilityOf program)
    | _ -> Outcome.Skipped

let private goalsAgree (subject: Subject) : Outcome =
    combine
        [
            for goal in subject.Program.Reachables do
                for invariant in Option.toList (CloseCalls.onlyReached subject.Program subject.Space) do
                    negatedGoal subject goal
                    consistentGoal subject goal invariant
        ]

/// The oracles for programs that omit a limit or have a REACHABLE.
let oracles: Oracle list =
    [
        oracle 1 "the reported limits" reportIsTrue
        oracle 2 "a REACHABLE as an INVARIANT" goalsAgree
    ]
