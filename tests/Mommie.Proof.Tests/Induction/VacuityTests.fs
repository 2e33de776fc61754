/// Nothing is proved from assumptions that contradict each other, and consistent ones cost no proof.
module Mommie.Proof.Tests.Induction.VacuityTests

open Expecto
open Mommie.Induction.Outcome

let private program (assumptions: string) : string =
    $$"""PROGRAM Delays
ROLE Peer P;
CONST SEQ<Int> delays;
CONST Int n;
{{assumptions}}
NODE Peer IN P {
  VAR Int tries <- 0;
  INPUT fail();
  TRANSITION Retry ON fail() @@{ tries <- tries + 1; @@}
}
INVARIANT Claim : FORALL p IN P : p.tries >= 0
"""

let private rising: string =
    "ASSUME FORALL i IN 1 .. LEN(delays) - 1 : delays[i] > delays[i - 1];"

let private obstacleOf (text: string) : Obstacle option =
    let result =
        Attempts.check Attempts.plain (Attempts.combined text "PROOF OF Delays") [ "Claim" ]

    match result.Verdicts.Head with
    | _, Verdict.Proved _, _ -> None
    | _, Verdict.Undecided failure, _ ->
        Expect.isEmpty result.Cache "nothing is cached"
        Some failure.Obstacle

let private cases: (string * string * Obstacle option) list =
    [
        "a contradiction at the first index",
        $"ASSUME LEN(delays) >= 3; {rising} ASSUME FORALL i IN 1 .. LEN(delays) - 1 : delays[i] <= delays[0];",
        Some Obstacle.Contradictory

        "a contradiction in the middle of a range",
        "ASSUME n == 9; ASSUME FORALL i IN 0 .. n : 2 * i != n + 1;",
        Some Obstacle.Contradictory

        "a contradiction that only induction shows",
        $"ASSUME LEN(delays) >= 2; {rising} ASSUME delays[LEN(delays) - 1] < delays[0];",
        Some Obstacle.NoInstanceFound

        "nested ranges that contradict each other",
        "ASSUME LEN(delays) >= 2; ASSUME FORALL i IN DOMAIN(delays), j IN DOMAIN(delays) : i != j => delays[i] < delays[j];",
        Some Obstacle.Contradictory

        "a contradiction nine principals deep",
        "CONST MAP<Peer, Peer> boss; CONST MAP<Peer, Int> rank; ASSUME COUNT(P) >= 1;"
        + "ASSUME FORALL p IN P : p IN DOMAIN(boss) && rank[boss[p]] > rank[p] && rank[p] IN 0 .. 8;",
        Some Obstacle.Contradictory

        "a hierarchy with a top",
        "CONST MAP<Peer, Peer> boss; CONST MAP<Peer, Int> rank; ASSUME COUNT(P) >= 3;"
        + "ASSUME FORALL p IN P : p IN DOMAIN(boss) && (boss[p] == p || rank[boss[p]] > rank[p]);",
        None

        "a ring",
        "CONST MAP<Peer, Peer> next; ASSUME COUNT(P) >= 50; ASSUME FORALL p IN P : p IN DOMAIN(next) && next[p] != p;",
        None

        "a rising sequence", $"ASSUME LEN(delays) >= 3; {rising}", None
        "a long rising sequence", $"ASSUME LEN(delays) >= 100; {rising}", None

        "a range too long to try",
        "ASSUME n >= 9000; ASSUME FORALL i IN 0 .. n : i % 2 < 2;",
        Some Obstacle.NoInstanceFound

        "the same with a MODEL",
        "ASSUME n >= 9000; ASSUME FORALL i IN 0 .. n : i % 2 < 2; MODEL m { P = { p1 }; n = 9000; delays = SEQ{}; }",
        None
    ]

[<Tests>]
let tests: Test =
    testList
        "vacuous proofs"
        [
            for what, assumptions, expected in cases do
                test what { Expect.equal (obstacleOf (program assumptions)) expected "obstacle" }
        ]
