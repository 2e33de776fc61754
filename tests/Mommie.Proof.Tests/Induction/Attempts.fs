/// Runs the prover alone, without the refuter that `mommie prove` puts in front of it.
module Mommie.Proof.Tests.Induction.Attempts

open System
open System.Threading
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Checking.Refutation
open Mommie.Checking.Sample
open Mommie.Proof
open Mommie.Induction
open Mommie.Induction.Claims
open Mommie.Induction.Outcome

let private claim (goal: Goal) : Claim =
    match goal with
    | Goal.Invariant name -> Claim.Invariant name
    | Goal.NoErrors -> Claim.NoErrors
    | Goal.Retire -> failtest "the prover makes no claim about RETIRE"

let private solver: Lazy<Result<Solver.ISolver, string>> =
    lazy (Solver.find Solver.InProcess)

let private verdict (explains: bool) (budget: TimeSpan) (lemmas: Lemmas) (program: Program) (goal: Goal) : Verdict =
    let deadline = Environment.CpuUsage.TotalTime + budget
    let exhausted = new CancellationTokenSource()

    let poll _ =
        if Environment.CpuUsage.TotalTime > deadline then
            exhausted.Cancel()

    use _polling = new Timer(poll, null, 20, 20)

    let request: Request =
        {
            Claims = [ claim goal ]
            Lemmas = lemmas
            Refuted = []
            TimeLimit = TimeSpan.FromHours 1.0
            Workers = 1
            Explains = explains
            Cancel = exhausted.Token
            Report = ignore
        }

    match solver.Value with
    | Error reason -> skiptest reason
    | Ok found ->
        let _, verdict, _ = (Prover.prove found program request).Verdicts.Head
        verdict

/// The goals that are proved within a budget each. Without samples, only the encoding keeps a false lemma out.
///
/// The budget is CPU time, so that a busy machine weakens no test. It is that of the process: callers run in sequence.
let proved (budget: TimeSpan) (samples: Sample list) (program: Program) (goals: Goal list) : Goal list =
    goals
    |> List.filter (fun goal ->
        match verdict true budget (Lemmas.Inferred(fun () -> samples)) program goal with
        | Verdict.Proved _ -> true
        | Verdict.Undecided {
                                Obstacle = Obstacle.SolverFailed reason
                            } -> failtest $"{goal}: {reason}"
        | Verdict.Undecided _ -> false)

/// The verdict within such a budget, without a search for counterexamples or hazards.
let unexplained (budget: TimeSpan) (lemmas: Lemmas) (program: Program) (goal: Goal) : Verdict =
    verdict false budget lemmas program goal

/// The program combined with a proof file, or the errors of that.
let combine (program: string) (proof: string) : Result<Program, Mommie.Core.Text.Diagnostic list> =
    let written =
        (fst (Mommie.Core.Syntax.Parser.parseProgram "Test.mommie" program)).Value

    match Mommie.Core.Syntax.Parser.parseProof "Test.proof" proof with
    | None, errors -> Error errors
    | Some tree, _ ->
        match Mommie.Core.Typing.ProofFiles.check written (Mommie.Proof.Tests.Support.program program) tree with
        | Some combined, _ -> Ok combined
        | None, errors -> Error errors

/// The same, of a proof file without errors.
let combined (program: string) (proof: string) : Program =
    match combine program proof with
    | Ok result -> result
    | Error errors -> failtest $"""{errors |> List.map _.Message |> String.concat "; "}\n{program}\n{proof}"""

/// The names of the invariants, lemmas and loop invariants.
let lemmasOf (program: Program) : string list =
    (program.Properties |> List.filter _.IsInvariant |> List.map _.Name)
    @ List.map fst (Mommie.Core.Model.Proofs.loops program)

/// Checks the obligations of the named goals as written. Only budgets of work limit it.
let check (aids: Aids) (program: Program) (names: string list) : Outcome.Result =
    let request: Request =
        {
            Claims =
                [
                    for name in names ->
                        if name = NoErrorsName then
                            Claim.NoErrors
                        else
                            Claim.Invariant name
                ]
            Lemmas = Lemmas.Written aids
            Refuted = []
            TimeLimit = TimeSpan.FromHours 1.0
            Workers = 1
            Explains = true
            Cancel = CancellationToken.None
            Report = ignore
        }

    match solver.Value with
    | Error reason -> skiptest reason
    | Ok found -> Prover.prove found program request

/// No cache, no hints and no counterexamples.
let plain: Aids = { unaided with Counterexamples = 0 }

/// The goals that a result proves.
let provedIn (result: Outcome.Result) : string list =
    [
        for claim, verdict, _ in result.Verdicts do
            match claim, verdict with
            | Claim.Invariant name, Verdict.Proved _ -> name
            | Claim.NoErrors, Verdict.Proved _ -> NoErrorsName
            | _,
              Verdict.Undecided {
                                    Obstacle = Obstacle.SolverFailed reason
                                } -> failtest $"{claim}: {reason}"
            | _ -> ()
    ]
