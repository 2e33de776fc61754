/// What proofs about deadlines assume, and how their lemmas and counterexamples are written.
module Mommie.Proof.Tests.Induction.DeadlineTests

open System
open System.Threading
open Expecto
open Mommie.Checking
open Mommie.Induction
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Proof
open Mommie.Proof.Tests
open Mommie.Testing

let private text: string =
    """PROGRAM Timed
ROLE Peer P;
DURATION term;
DURATION guard;
DURATION ages;
ASSUME term < guard;
NODE Peer IN P {
  DEADLINE mine;
  DEADLINE theirs;
  VAR Bool isBrief <- FALSE;
  INPUT ask(Bool brief);
  TRANSITION Grant ON ask(brief)
  @@{ isBrief <- brief; IF (brief) { mine <- term; } ELSE { mine <- ages; } theirs <- guard; @@}
}
INVARIANT Covered : FORALL p IN P : p.isBrief && PASSED(p.theirs) => PASSED(p.mine)
"""

let private proof: string =
    """PROOF OF Timed
LEMMA Brief : FORALL p IN P : RUNNING(p.mine, term) => p.isBrief
LEMMA Outlasts : FORALL p IN P : p.isBrief && !PASSED(p.mine) => OUTLASTS(p.theirs, p.mine)
COROLLARY Covered
"""

let private verdictOf (name: string) (result: Result) : Verdict =
    result.Verdicts
    |> List.pick (fun (claim, verdict, _) -> if claim = Claim.Invariant name then Some verdict else None)

let private proofOf (name: string) (result: Result) : Proof =
    match verdictOf name result with
    | Verdict.Proved found -> found
    | Verdict.Undecided failure -> failtest $"{name}: {failure.Obstacle}"

let private covered (lemmas: Lemmas) : Result =
    let request: Request =
        {
            Claims = [ Claim.Invariant "Covered" ]
            Lemmas = lemmas
            Refuted = []
            TimeLimit = TimeSpan.FromMinutes 5.0
            Workers = 1
            Explains = false
            Cancel = CancellationToken.None
            Report = ignore
        }

    match Solver.find Solver.InProcess with
    | Error reason -> skiptest reason
    | Ok solver -> Prover.prove solver (Support.program text) request

let private written (aids: Aids) (program: string) : Result =
    Attempts.check aids (Attempts.combined program proof) [ "Brief"; "Covered" ]

[<Tests>]
let tests: Test =
    testList
        "proofs about deadlines"
        [
            testIn Tier.integration "inferred lemmas prove the claim again, stored or as a proof file" {
                let samples =
                    snd (Refutation.quickScaled 5 CancellationToken.None (Support.program text) [])

                let inferred = covered (Lemmas.Inferred(fun () -> samples))
                proofOf "Covered" (covered (Lemmas.Stored inferred.StoredLemmas)) |> ignore

                let file =
                    [
                        "PROOF OF Timed"
                        for lemma in (proofOf "Covered" inferred).Lemmas do
                            if lemma.IsWritten then
                                $"LEMMA {lemma.Name}"
                            else
                                $"LEMMA {lemma.Name} : {lemma.Text}"
                    ]
                    |> String.concat "\n"

                Expect.stringContains file "OUTLASTS(" "the order"

                proofOf "Covered" (Attempts.check Attempts.plain (Attempts.combined text file) [ "Covered" ])
                |> ignore
            }

            test "only a proof that uses the fact about time lists it, also from the cache" {
                let first = written Attempts.plain text

                for result in
                    [
                        first
                        written
                            { Attempts.plain with
                                Cache = first.Cache
                            }
                            text
                    ] do
                    Expect.equal
                        ((proofOf "Covered" result).Needs |> List.map _.Text)
                        [
                            "a deadline that was set no later than another, with a shorter duration, passes first (term < guard)"
                        ]
                        "Covered"

                    Expect.isEmpty (proofOf "Brief" result).Needs "Brief"
            }

            test "the cache does not survive a change of the assumed order" {
                let aids =
                    { Attempts.plain with
                        Cache = (written Attempts.plain text).Cache
                    }

                let result = written aids (text.Replace("term < guard", "ages < guard"))
                Expect.isFalse (List.contains "Covered" (Attempts.provedIn result)) "Covered is proved"

                Expect.isFalse
                    (List.exists (fun (o: ObligationResult) -> o.Status.IsUnchanged) result.Obligations)
                    "unchanged"
            }

            test "written lemmas are shown as they were written" {
                let texts =
                    (proofOf "Covered" (written Attempts.plain text)).Lemmas |> List.map _.Text

                Expect.contains
                    texts
                    "FORALL p IN P : p.isBrief && !PASSED(p.mine) => OUTLASTS(p.theirs, p.mine)"
                    "Outlasts"
            }

            test "a counterexample to induction has only what a lemma can say" {
                match verdictOf "Covered" (Attempts.check unaided (Support.program text) [ "Covered" ]) with
                | Verdict.Undecided { Counterexample = Some found } ->
                    Expect.equal found.Transition (Some "Peer.theirs_passes") "the step"
                    Expect.containsAll found.Before [ "!PASSED(p1.theirs)"; "!OUTLASTS(p1.theirs, p1.mine)" ] "before"

                    Expect.exists
                        found.Before
                        _.StartsWith("RUNNING(p1.mine, ", StringComparison.Ordinal)
                        "the duration"

                    Expect.equal found.Changes [ "PASSED(p1.theirs)" ] "changes"
                | other -> failtest $"{other}"
            }

            test "RUNNING needs a DURATION" {
                match Attempts.combine text "PROOF OF Timed\nLEMMA L : FORALL p IN P : RUNNING(p.mine, 1)" with
                | Error errors -> Expect.equal (errors |> List.map _.Code) [ "MOM2217" ] "codes"
                | Ok _ -> failtest "accepted"
            }
        ]
