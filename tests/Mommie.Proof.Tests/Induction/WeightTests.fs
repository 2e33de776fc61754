/// Weights and digests in inference, stored lemmas, the cache and the warnings. The rules themselves have proof files among the cases.
module Mommie.Proof.Tests.Induction.WeightTests

open System
open System.Threading
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Proof
open Mommie.Proof.Tests
open Mommie.Induction
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Testing

/// Unique holds if the quorum is by stake.
let private election (assumptions: string) (quorum: string) : string =
    $$"""PROGRAM Election
ROLE Candidate C;
ROLE Voter V;
CONST MAP<Voter, Int> stake;
CONST MAP<Voter, Int> signed;
CONST Int f;
{{assumptions}}
FAULTS { V BYZANTINE AT MOST f BY stake; }
RECORD Vote { Candidate choice; }
NODE Voter IN V {
  VAR Bool voted <- FALSE;
  INPUT vote(Candidate c);
  TRANSITION Cast ON vote(c) WHERE !voted @@{ voted <- TRUE; PUBLISH [ME, C, NOONE] Vote(c); @@}
}
NODE Candidate IN C {
  VAR Bool leader <- FALSE;
  TRANSITION Win WHEN [V >= {{quorum}}, ME, NOONE] Vote(ME) WHERE !leader @@{ leader <- TRUE; @@}
}
INVARIANT Unique : FORALL a IN C, b IN C : a.leader && b.leader => a == b
"""

let private usual: string = "ASSUME SUM(stake) == 3 * f + 1;"
let private byStake: string = "2 * f + 1 BY stake"

let private lemmas: string =
    """PROOF OF Election
LEMMA Voted : FORALL [i, _, _] Vote m : i.voted
LEMMA OneVote : FORALL [i, _, _] Vote m : FORALL [i, _, _] Vote n : m == n
LEMMA Won : FORALL c IN C : c.leader => WEIGHT({ i | i IN V, !HONEST(i) || PUBLISHED [i, _, _] Vote(c) }, stake) >= 2 * f + 1
COROLLARY Unique
"""

/// Each block builds on the previous one, and a relay forwards it.
let private ledger: string =
    """PROGRAM Ledger
ROLE Writer W;
ROLE Reader R;
ASSUME COUNT(W) == 1;
RECORD Block { OPTION<DIGEST<Block>> parent; }
CONST DIGEST<Block> genesis;
NODE Writer IN W {
  VAR DIGEST<Block> tip <- genesis;
  INPUT grow();
  TRANSITION Grow ON grow() @@{ PUBLISH [ME, R, R] Block(SOME(tip)); tip <- DIGEST(Block(SOME(tip))); @@}
}
NODE Reader IN R {
  VAR SET<Block> log <- {};
  GOSSIP Block TO R;
  TRANSITION Read WHEN [_, _, R] Block b @@{ log <- log UNION { b }; @@}
}
INVARIANT Rooted : FORALL r IN R : FORALL b IN r.log : b EXTENDS genesis
"""

/// Counts on from a number that the issuers agree on. Honest ones send only 0.
let private counter (quorum: string) : string =
    $$"""PROGRAM Counter
ROLE Peer P;
CONST MAP<Peer, Int> stake;
CONST Int f;
FAULTS { P BYZANTINE AT MOST f BY stake; }
RECORD Say { Int n; }
NODE Peer IN P {
  VAR Int next <- 0;
  INIT @@{ PUBLISH [ME, P, NOONE] Say(0); @@}
  TRANSITION Hear WHEN [P >= {{quorum}}, ME, NOONE] Say s @@{ next <- s.n + 1; @@}
}
"""

let private attempt (program: Program) (source: Lemmas) (name: string) : Outcome.Result =
    let request: Request =
        {
            Claims = [ Claim.Invariant name ]
            Lemmas = source
            Refuted = []
            TimeLimit = TimeSpan.FromMinutes 5.0
            Workers = 1
            Explains = false
            Cancel = CancellationToken.None
            Report = ignore
        }

    match Solver.find Solver.InProcess with
    | Error reason -> skiptest reason
    | Ok solver -> Prover.prove solver program request

let private infer (program: Program) (name: string) : Outcome.Result =
    attempt program (Lemmas.Inferred(fun () -> snd (Refutation.quickScaled 5 CancellationToken.None program []))) name

let private obstacleOf (result: Outcome.Result) : Obstacle option =
    match result.Verdicts.Head with
    | _, Verdict.Proved _, _ -> None
    | _, Verdict.Undecided failure, _ -> Some failure.Obstacle

let private written (aids: Aids) (assumptions: string) (quorum: string) : Outcome.Result =
    Attempts.check aids (Attempts.combined (election assumptions quorum) lemmas) [ "Unique" ]

[<Tests>]
let tests: Test =
    testList
        "weights and digests"
        [
            test "lemmas about weights are inferred, stored and read back" {
                let program = Support.program (election usual byStake)
                let inferred = infer program "Unique"
                Expect.isNone (obstacleOf inferred) "inferred"
                Expect.stringContains inferred.StoredLemmas "(weigh-at-least const.stake " "the measure"

                let reread (text: string) : Obstacle option =
                    obstacleOf (attempt program (Lemmas.Stored text) "Unique")

                Expect.isNone (reread inferred.StoredLemmas) "stored"

                Expect.isSome
                    (reread (inferred.StoredLemmas.Replace("weigh-at-least const.stake", "at-least")))
                    "by heads"

                Expect.isSome (reread (inferred.StoredLemmas.Replace("const.stake", "const.signed"))) "by another map"
            }

            test "lemmas about chains are inferred, and say nothing of a relay" {
                let inferred = infer (Support.program ledger) "Rooted"
                Expect.isNone (obstacleOf inferred) "inferred"
                Expect.isFalse (inferred.StoredLemmas.Contains "Relay") "a carrier"
            }

            test "a proof by weight is not remembered for heads" {
                let first = written Attempts.plain usual byStake
                Expect.isNone (obstacleOf first) "by stake"

                Expect.isSome
                    (obstacleOf (
                        written
                            { Attempts.plain with
                                Cache = first.Cache
                            }
                            usual
                            "2 * f + 1"
                    ))
                    "by heads"
            }

            testIn Tier.integration "nothing is proved from a total that no weights have" {
                let even = "ASSUME FORALL p IN DOMAIN(stake) : stake[p] == 3;"
                let obstacle = obstacleOf (written Attempts.plain (usual + even) byStake)
                Expect.equal obstacle (Some Obstacle.NoInstanceFound) "obstacle"
            }

            test "synthesised MODELs have the total weight that is assumed" {
                for assumptions in [ usual; "ASSUME SUM(stake) == 100 && f == 33;" ] do
                    let models =
                        Refutation.smallModels CancellationToken.None (Support.program (election assumptions byStake))

                    Expect.isGreaterThanOrEqual (Seq.length models) 10 assumptions
            }

            test "a synthesised MODEL refutes a quorum of heads under a bound by weight" {
                let program = Support.program (election usual "2 * f + 1")

                let refuted, _ =
                    Refutation.quickScaled 10 CancellationToken.None program [ Refutation.Goal.Invariant "Unique" ]

                Expect.isNonEmpty refuted "a run"
                let copy = Support.program (election usual "2 * f + 1" + refuted.Head.Source.Value)

                Expect.equal
                    (Checker.check Result.defaults copy copy.Models.Head).Verdict
                    Result.Verdict.Violated
                    "as printed"
            }

            test "only a quorum by weight keeps out an extreme value" {
                let hazards (quorum: string) : Hazard list =
                    (Attempts.check Attempts.plain (Support.program (counter quorum)) [ NoErrorsName ]).Overflows.Value
                    |> List.map snd

                Expect.isEmpty (hazards "f + 1 BY stake") "more than the faulty weight"
                Expect.isNonEmpty (hazards "f BY stake") "the faulty weight"
                Expect.isNonEmpty (hazards "f + 1") "as many members"
            }
        ]
    |> testSequenced
