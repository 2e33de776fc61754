/// `prove` as an oracle: it shares only the typed tree with the checker. What it proves for every size holds in the MODEL.
module internal Mommie.Soundness.Tests.Oracles.Prover

open System
open System.Threading
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Proof
open Mommie.Induction
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Oracles.Subject

/// Without sampled states, nothing but the encoding keeps a false lemma out.
let private proves (solver: Solver.ISolver) (program: Program) (claim: Outcome.Claim) : bool =
    use deadline = new CancellationTokenSource(TimeSpan.FromSeconds(if claim.IsNoErrors then 1.0 else 0.3))

    let request: Outcome.Request =
        {
            Claims = [ claim ]
            Lemmas = Outcome.Lemmas.Inferred(fun () -> [])
            TimeLimit = TimeSpan.FromHours 1.0
            Workers = 1
            Cancel = deadline.Token
            Report = ignore
        }

    let _, verdict, _ = (Prover.prove solver program request).Verdicts.Head
    verdict.IsProved

let private compare (solver: Solver.ISolver) (subject: Subject) : Subject.Outcome =
    let judge (what: string) (holds: bool) (isProved: bool) : Subject.Outcome =
        match isProved, holds with
        | true, false -> Subject.Outcome.Differs $"prove proves {what}, which the checker refutes"
        | false, true -> Subject.Outcome.Skipped
        | _ -> Subject.Outcome.Agrees

    match subject.Space.Ending with
    // This error is about the MODEL's universes, which a proof for every size does not have.
    | Exploration.Ending.Failed failure when failure.Cause = Some ErrorKind.EmptyUniverse -> Subject.Outcome.Skipped
    | Exploration.Ending.Failed failure ->
        proves solver subject.Program Outcome.Claim.NoErrors
        |> judge $"the absence of errors ({failure.Message})" false
    | _ ->
        subject.Claims
        |> List.truncate 1
        |> List.map (fun claim ->
            proves solver (CloseCalls.claiming claim.Formula subject.Program) (Outcome.Claim.Invariant "Claim")
            |> judge (Show.expr subject.Program claim.Formula) claim.Holds)
        |> combine

/// The oracle that asks this solver.
let oracle (solver: Solver.ISolver) : Oracle = oracle 1 "prove" (compare solver)
