/// Random programs whose invariant `Late` holds in the MODEL `hides` and fails in the MODEL `shows`, which has
/// seven nodes or a third round.
module Mommie.Proof.Tests.Induction.LateFailures

open System
open Mommie.Proof.Tests.Induction.Choices
open Mommie.Testing.Choices

let private agreement =
    "FORALL r IN HONEST(N), u IN HONEST(N) : FORALL a IN r.got, b IN u.got : a == b"

let private validity =
    "FORALL r IN HONEST(N) : FORALL a IN r.got : PUBLISHED [_, _, _] Vote(a)"

/// A threshold that is right for at most one Byzantine node or two crashes.
let sevenNodes (seed: int) : string =
    let random = Random seed

    let isByzantine, thresholds, claim =
        pick
            random
            [
                true,
                [
                    "f + 2"
                    "3"
                    "2 * f + 1 - f / 2"
                    "COUNT(N) - f - f / 2"
                    "(COUNT(N) + 2) / 2"
                ],
                agreement
                true, [ "2"; "MIN({ f + 1, 2 })"; "f + 1 - f / 2" ], validity
                false, [ "3"; "MIN({ f + 1, 3 })"; "f + 1 - f / 3" ], agreement
            ]

    let size = pick random thresholds

    let trigger =
        pick
            random
            [
                $"WHEN [N >= {size}, ME, NOONE] Vote x"
                $"WHEN [q N >= {size}, ME, NOONE] Vote x"
                $"WHEN [_, ME, NOONE] Vote x WHERE KNOWN [N >= {size}, ME, NOONE] Vote(x.v)"
            ]

    let assumption, faults, hides, shows =
        if isByzantine then
            "3 * f + 1", "BYZANTINE", "n4 }; f = 1;", "f = 2; FAULTY = { n6, n7 };"
        else
            "2 * f + 1", "CRASH", "n4, n5 }; f = 2;", "f = 3;"

    $$"""PROGRAM SevenNodes
ROLE Node N;
CONST Int f;
ASSUME COUNT(N) == {{assumption}};
FAULTS { N {{faults}} AT MOST f; }
RECORD Vote { Bool v; }
NODE Node IN N {
  VAR Bool voted <- FALSE;
  VAR SET<Bool> got <- {};
  INPUT vote(Bool v);
  TRANSITION Cast ON vote(v) WHERE !voted @@{ voted <- TRUE; PUBLISH [ME, N, NOONE] Vote(v); @@}
  TRANSITION Decide {{trigger}} @@{ got <- got UNION { x.v }; @@}
}
INVARIANT Late : {{claim}}
INVARIANT Voted : FORALL r IN HONEST(N) : PUBLISHED [r, _, _] Vote => r.voted
MODEL hides { N = { n1, n2, n3, {{hides}} }
MODEL shows { N = { n1, n2, n3, n4, n5, n6, n7 }; {{shows}} }
"""

/// A node that changes its vote too early, but not before its third round.
let thirdRound (seed: int) : string =
    let random = Random seed

    let declarations, update =
        pick
            random
            [
                "VAR Int until <- 0;", "IF (round > until) { locked <- v; until <- round + 1; }"
                "", "IF (round % 2 == 1) { locked <- v; }"
                "", "IF (round != 2) { locked <- v; }"
                "", "IF (round == 1 || round * round > 4) { locked <- v; }"
                "VAR Bool one <- FALSE; VAR Bool two <- FALSE;",
                "IF (!one || two) { locked <- v; } two <- one; one <- TRUE;"
                "VAR SET<Int> past <- {};", "IF (COUNT(past) != 1) { locked <- v; } past <- past UNION { round };"
                "VAR SEQ<Bool> past <- SEQ{};",
                "past <- APPEND(past, v); locked <- past[IF LEN(past) > 2 THEN 1 ELSE 0];"
                "VAR MAP<Int, Bool> past <- MAP{};", "past[round % 2] <- v; locked <- GET(past, 1, v);"
            ]

    let size = pick random [ "COUNT(N) / 2 + 1"; "COUNT(N)" ]

    $$"""PROGRAM ThirdRound
ROLE Node N;
RECORD Vote { Int n; Bool v; }
NODE Node IN N {
  VAR Int round <- 0;
  VAR Bool locked <- FALSE;
  VAR SET<Bool> got <- {};
  {{declarations}}
  INPUT vote(Bool v);
  TRANSITION Cast ON vote(v) @@{ round <- round + 1; {{update}} PUBLISH [ME, N, NOONE] Vote(round, locked); @@}
  TRANSITION Decide WHEN [N >= {{size}}, ME, NOONE] Vote x @@{ got <- got UNION { x.v }; @@}
}
INVARIANT Late : {{agreement}}
INVARIANT Past : FORALL r IN N : FORALL y IN { x | PUBLISHED [r, _, _] Vote x } : y.n <= r.round
MODEL hides { N = { n1, n2 }; INPUT vote AT MOST 2; }
MODEL shows { N = { n1, n2 }; INPUT vote AT MOST 3; }
"""
