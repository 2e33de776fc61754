/// Nothing is proved from assumptions that contradict each other, and consistent ones cost no proof.
module Mommie.Proof.Tests.Induction.VacuityTests

open Expecto
open Mommie.Induction.Claims
open Mommie.Induction.Outcome
open Mommie.Testing

/// The claim needs `step >= 0`. Assumptions that do not mention `step` get that as a clause of its own.
let private program (assumptions: string) : string =
    let sign =
        if assumptions.Contains "step" then
            ""
        else
            "ASSUME step >= 0;"

    $$"""PROGRAM Delays
ROLE Peer P;
CONST SEQ<Int> delays;
CONST Int n;
CONST Int step;
{{assumptions}} {{sign}}
NODE Peer IN P {
  VAR Int tries <- 0;
  INPUT fail();
  TRANSITION Retry ON fail() @@{ tries <- tries + step; @@}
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
        $"ASSUME LEN(delays) >= 2; {rising} ASSUME delays[LEN(delays) - 1] < delays[0];"
        + "ASSUME FORALL i IN DOMAIN(delays) : step >= 0;",
        Some Obstacle.NoInstanceFound

        "three members for two slots",
        "CONST MAP<Peer, Int> slot; ASSUME COUNT(P) == 3;"
        + "ASSUME FORALL a IN P : (slot[a] IN 0 .. 1) && FORALL b IN P : a != b => slot[a] != slot[b];",
        Some Obstacle.Contradictory

        "a product that cannot be", "ASSUME n == 2 && COUNT(P) == n * n && COUNT(P) == 1;", Some Obstacle.Contradictory
        "a large square", "ASSUME n == 100 && COUNT(P) == n * n;", None

        "equal sequences that differ",
        "CONST SEQ<Int> others; ASSUME LEN(delays) == 0 && LEN(others) == 0 && delays != others;",
        Some Obstacle.Contradictory

        "a set of integers that is too small",
        "CONST SET<Int> ports; ASSUME ports SUBSETEQ { 1, 2 }; ASSUME COUNT(ports) == 3; ASSUME COUNT(ports) <= step;",
        Some Obstacle.NoInstanceFound

        "sizes that no sets have",
        "CONST SET<Peer> A; CONST SET<Peer> B; ASSUME COUNT(A) == 3 && COUNT(B) == 3 && COUNT(A INTERSECT B) == 2;"
        + "ASSUME COUNT(A UNION B) == 5 && COUNT(A UNION B) <= step;",
        Some Obstacle.Contradictory

        "an ASSUME that is undefined",
        "CONST OPTION<Int> limit; ASSUME limit == NIL && VALUE(limit) > 5;",
        Some Obstacle.Contradictory

        "a set of integers that fits", "CONST SET<Int> ports; ASSUME COUNT(ports) <= step;", None

        "nested ranges that contradict each other",
        "ASSUME LEN(delays) >= 2; ASSUME FORALL i IN DOMAIN(delays), j IN DOMAIN(delays) : i != j => delays[i] < delays[j];",
        Some Obstacle.Contradictory

        "a contradiction nine principals deep",
        "CONST MAP<Peer, Peer> boss; CONST MAP<Peer, Int> rank; ASSUME COUNT(P) >= 1;"
        + "ASSUME FORALL p IN P : p IN DOMAIN(boss) && rank[boss[p]] > rank[p] && rank[p] IN 0 .. 8 && step >= 0;",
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
        "ASSUME n >= 2000000; ASSUME FORALL i IN 0 .. n : i % 2 <= step;",
        Some Obstacle.NoInstanceFound

        "the same in an ASSUME that the proof does not use",
        "ASSUME n >= 2000000; ASSUME FORALL i IN 0 .. n : i % 2 < 2;",
        None

        "a long range with a MODEL",
        "ASSUME n >= 9000; ASSUME FORALL i IN 0 .. n : i % 2 <= step; MODEL m { P = { p1 }; n = 9000; step = 1; delays = SEQ{}; }",
        None
    ]

[<Tests>]
let tests: Test =
    testList
        "vacuous proofs"
        [
            for what, assumptions, expected in cases do
                testIn Tier.integration what { Expect.equal (obstacleOf (program assumptions)) expected "obstacle" }

            testIn Tier.integration "a clause without an instance is reported although no proof uses it" {
                let doubtful (assumptions: string) : int =
                    (Attempts.check
                        Attempts.plain
                        (Attempts.combined (program assumptions) "PROOF OF Delays")
                        [ "Claim" ])
                        .Doubtful.Length

                let ports = "CONST SET<Int> ports; ASSUME ports SUBSETEQ { 1, 2 }; "
                Expect.equal (doubtful (ports + "ASSUME COUNT(ports) == 3;")) 1 "too few ports"
                Expect.equal (doubtful (ports + "ASSUME COUNT(ports) <= 3;")) 0 "enough"
            }
        ]
