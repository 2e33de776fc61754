/// What the prover makes of its solver's answers and of stored lemmas.
module Mommie.Proof.Tests.Induction.ProverTests

open System
open System.Diagnostics
open System.Threading
open Expecto
open Mommie.Proof.Solver
open Mommie.Proof.Tests
open Mommie.Induction
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Testing

/// Unique holds by quorum intersection, and needs lemmas. Nobody is false.
let private election: string =
    """PROGRAM Election
ROLE Candidate C;
ROLE Voter V;
CONST Int f;
ASSUME COUNT(V) == 3 * f + 1;
FAULTS { V BYZANTINE AT MOST f; }
RECORD Vote { OPTION<Candidate> choice; }
NODE Voter IN V {
  VAR Bool voted <- FALSE;
  INPUT vote(Candidate c);
  TRANSITION Cast ON vote(c) WHERE !voted @@{ voted <- TRUE; PUBLISH [ME, C, NOONE] Vote(SOME(c)); @@}
}
NODE Candidate IN C {
  VAR Bool leader <- FALSE;
  TRANSITION Win WHEN [V >= 2 * f + 1, ME, NOONE] Vote(SOME(ME)) WHERE !leader @@{ leader <- TRUE; @@}
}
INVARIANT Unique : FORALL a IN C, b IN C : a.leader && b.leader => a == b
INVARIANT Nobody : FORALL a IN C : !a.leader
"""

let private solverOf (choice: Choice) : ISolver =
    match find choice with
    | Ok solver -> solver
    | Error reason -> skiptest reason

let private attempt (solver: ISolver) (lemmas: Lemmas) (name: string) : Verdict * string =
    let request: Request =
        {
            Claims = [ Claim.Invariant name ]
            Lemmas = lemmas
            Refuted = []
            TimeLimit = TimeSpan.FromMinutes 2.0
            Workers = 1
            Explains = true
            Cancel = CancellationToken.None
            Report = ignore
        }

    let result = Prover.prove solver (Support.program election) request
    let _, verdict, _ = result.Verdicts.Head
    verdict, result.StoredLemmas

let private obstacleOf (verdict: Verdict, _: string) : Obstacle =
    match verdict with
    | Verdict.Undecided failure -> failure.Obstacle
    | Verdict.Proved _ -> failtest "the claim was proved"

/// The lemmas of Unique.
let private stored: Lazy<string> =
    let samples () : Mommie.Checking.Sample.Sample list =
        snd (Mommie.Checking.Refutation.quickScaled 10 CancellationToken.None (Support.program election) [])

    lazy (snd (attempt (solverOf InProcess) (Lemmas.Inferred samples) "Unique"))

let private mocked (launch: unit -> Process option) (finalAnswer: Answer option) : ISolver =
    let real = solverOf InProcess

    let answering (answer: Answer) : ISession =
        { new ISession with
            member _.Check _ = answer
            member _.CheckWith _ = answer
            member _.Dispose() = ()
        }

    { new ISolver with
        member _.Name = "mock"
        member _.Version = "0"
        member _.Dispose() = ()

        member _.Launch limit =
            launch () |> Option.orElseWith (fun () -> real.Launch limit)

        member _.Open(body, limit) =
            finalAnswer
            |> Option.map answering
            |> Option.defaultWith (fun () -> real.Open(body, limit))
    }

/// A solver process that gives one reply to every check.
let private replying (reply: string) () : Process option =
    let script =
        """while read -r line; do case $line in "(check-sat"*) echo "$0" ;; esac; done"""

    let start =
        ProcessStartInfo("sh", [ "-c"; script; reply ], RedirectStandardInput = true, RedirectStandardOutput = true)

    Option.ofObj (Process.Start start)

let private solverTests: Test list =
    [
        for name, reply in
            [
                "unknown", "unknown"
                "an error", "(error \"clash\")"
                "an answer that is none", "done"
            ] do
            test $"{name} from the solver proves nothing" {
                let outcome =
                    attempt (mocked (replying reply) None) (Lemmas.Stored stored.Value) "Unique"

                Expect.isTrue (obstacleOf outcome).IsSolverFailed "the solver is blamed"
            }

        test "a solver that refutes everything fails the vacuity check" {
            let script =
                """while read -r line; do case $line in "(check-sat"*) echo unsat ;; "(get-"*) echo "()" ;; esac; done"""

            let start =
                ProcessStartInfo("sh", [ "-c"; script ], RedirectStandardInput = true, RedirectStandardOutput = true)

            let solver = mocked (fun () -> Option.ofObj (Process.Start start)) None

            Expect.equal
                (obstacleOf (attempt solver (Lemmas.Written unaided) "Nobody"))
                Obstacle.Contradictory
                "obstacle"
        }

        for answer in [ Sat; Unsat; Unknown "limit" ] do
            test $"a final check that always answers {answer} proves nothing" {
                let outcome =
                    attempt (mocked (fun () -> None) (Some answer)) (Lemmas.Stored stored.Value) "Unique"

                Expect.isTrue (obstacleOf outcome).IsSolverFailed "the solver is blamed"
            }

        for program in [ "z3"; "cvc5" ] do
            testIn Tier.integration $"{program} as a process proves what the library proves" {
                let solver = solverOf (Program program)
                Expect.isTrue (fst (attempt solver (Lemmas.Stored stored.Value) "Unique")).IsProved "Unique"

                Expect.equal
                    (obstacleOf (attempt solver (Lemmas.Written unaided) "Nobody"))
                    Obstacle.NotInductive
                    "Nobody"
            }
    ]

let private storedTests: Test list =
    [
        test "stored lemmas suffice, and are needed" {
            let solver = solverOf InProcess
            Expect.isTrue (fst (attempt solver (Lemmas.Stored stored.Value) "Unique")).IsProved "with them"

            Expect.equal
                (obstacleOf (attempt solver (Lemmas.Written { unaided with Refuted = [ "Nobody" ] }) "Unique"))
                Obstacle.NotInductive
                "without"
        }

        for name, text in
            [
                "false", "(lemma search - false)"
                "false but true initially", "(lemma search - (not (exists ((p?0 Principal)) (var.Voter.voted p?0))))"
                "ill-sorted", "(lemma search - (var.Voter.voted 1))"
                "about a switch", "(lemma search - (not use!1.Bool))"
                "unbalanced", "(lemma search - (not"
                "nested too deeply", String('(', 100_000) + String(')', 100_000)
            ] do
            test $"a stored lemma that is {name} proves nothing" {
                let outcome =
                    attempt (solverOf InProcess) (Lemmas.Stored(stored.Value + text)) "Nobody"

                Expect.equal (obstacleOf outcome) Obstacle.NotInductive "obstacle"
            }
    ]

[<Tests>]
let tests: Test = testList "the prover" (solverTests @ storedTests) |> testSequenced
