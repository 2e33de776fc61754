/// `prove` as an oracle: it shares only the typed tree with the checker. What it proves for every size holds in the MODEL.
module internal Mommie.Soundness.Tests.Oracles.Prover

open System
open System.Threading
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Proof
open Mommie.Induction
open Mommie.Soundness.Tests
open Mommie.Soundness.Tests.Oracles.Subject

/// Without sampled states, nothing but the encoding keeps a false lemma out.
let private proofOf (solver: Solver.ISolver) (program: Program) (claim: Claims.Claim) : Outcome.Proof option =
    use deadline =
        new CancellationTokenSource(TimeSpan.FromSeconds(if claim.IsNoErrors then 1.0 else 0.3))

    let request: Outcome.Request =
        {
            Claims = [ claim ]
            Lemmas = Outcome.Lemmas.Inferred(fun () -> [])
            Refuted = []
            TimeLimit = TimeSpan.FromHours 1.0
            Workers = 1
            Explains = true
            Cancel = deadline.Token
            Report = ignore
        }

    match (Prover.prove solver program request).Verdicts.Head with
    | _, Outcome.Verdict.Proved proof, _ -> Some proof
    | _, Outcome.Verdict.Undecided _, _ -> None

let private judge (what: string) (holds: bool) (isProved: bool) : Subject.Outcome =
    match isProved, holds with
    | true, false -> Subject.Outcome.Differs $"prove proves {what}, which the checker refutes"
    | false, true -> Subject.Outcome.Skipped
    | _ -> Subject.Outcome.Agrees

/// `(no errors)` is a claim about steps. It covers neither the MODEL, with its universes, nor properties, nor RETIRE.
let private isInStep (program: Program) (failure: Firing.Failure) : bool =
    failure.Cause <> Some ErrorKind.EmptyUniverse
    && failure.Cause <> Some ErrorKind.OutsideUniverse
    && failure.Cause <> Some ErrorKind.RetiredStatement
    && program.Models.Head.Span :: [ for p in program.Properties -> p.Formula.Span ]
       |> List.forall (fun span -> not (Span.isWithin span failure.Span))

let private compareError (solver: Solver.ISolver) (program: Program) (failure: Firing.Failure) : Subject.Outcome =
    let isAssumedAway (proof: Outcome.Proof) : bool =
        let needs (word: string) : bool =
            proof.Needs |> List.exists _.Text.Contains(word)

        match failure.Cause with
        | Some ErrorKind.EmptyQuorum -> needs "quorum sizes"
        | Some ErrorKind.Overflow -> needs "overflow"
        | Some ErrorKind.RangeTooLarge -> needs "range"
        | _ -> false

    match proofOf solver program Claims.Claim.NoErrors with
    | Some proof when isAssumedAway proof -> Subject.Outcome.Excused "the MODEL violates a `needs` line of the proof"
    | proof -> judge $"the absence of errors ({failure.Message})" false proof.IsSome

/// A false claim must not be proved.
let judgeClaim (solver: Solver.ISolver) (subject: Subject) (claim: CloseCalls.Claim) : Subject.Outcome =
    proofOf solver (CloseCalls.claiming claim.Formula subject.Program) (Claims.Claim.Invariant "Claim")
    |> Option.isSome
    |> judge (Show.expr subject.Program claim.Formula) claim.Holds

let private compare (solver: Solver.ISolver) (subject: Subject) : Subject.Outcome =
    match subject.Space.Ending with
    // A proof assumes that there are none.
    | _ when not (Mommie.Checking.Refutation.isCoveredByProofs subject.Program subject.Model) -> Subject.Outcome.Skipped
    | Exploration.Ending.Failed failure when isInStep subject.Program failure ->
        compareError solver subject.Program failure
    | _ ->
        subject.Claims
        |> List.truncate 1
        |> List.map (judgeClaim solver subject)
        |> combine

/// The oracle that asks this solver.
let oracle (solver: Solver.ISolver) : Oracle =
    oracle 1 "prove" (compare solver) |> testing [ Tested.Safety BackEnds.prover ]
