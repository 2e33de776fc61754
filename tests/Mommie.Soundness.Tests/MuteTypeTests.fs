/// The oracle that compares `A` with `(A | B)`, where nobody issues a B, can tell views from companions.
module Mommie.Soundness.Tests.MuteTypeTests

open System
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Testing.Choices
open Mommie.Testing
open Mommie.Soundness.Tests.Oracles
open Mommie.Seeding

/// A member of A votes, and two collectors count the vote. Each seed mixes the ways in which a vote can reach a collector or fail to.
let private program (seed: int) : string =
    let random = Random seed
    let sometimes (text: string) : string = pick random [ ""; text ]
    let quorum = pick random [ "A >= 1"; "p A == 1" ]

    let faults, lies =
        pick
            random
            [
                "B CRASH AT MOST 0;", ""
                "A CRASH AT MOST 1;", ""
                "A BYZANTINE AT MOST 1;", ""
                "A BYZANTINE AT MOST 1;", "LIES Vote o {{ WHERE o.own && o.r == 0; }}"
            ]

    let retire = sometimes """RETIRE [_, _, _] Vote o {{ WHERE o.own; }};"""

    let test =
        pick random [ "TRUE"; "(KNOWN [A >= 1, _, B] Vote)"; "!(KNOWN [A >= 1, _, B] Vote)" ]

    $$"""PROGRAM T ROLE Alpha A; ROLE Beta B; CONST Beta FIRST;
FAULTS { {{faults}} }
RECORD Vote { Int r; Bool own; }
NODE Alpha IN A {
  INIT @@{ PUBLISH [ME, {{pick random [ "B"; "{ FIRST }" ]}}, B] Vote(0, {{pick random [ "TRUE"; "FALSE" ]}}); @@}
}
NODE Beta IN B {
  VAR Bool heard <- FALSE; VAR Bool tested <- FALSE; VAR Int round <- 0;
  {{sometimes "GOSSIP Vote TO B;"}}
  WHEN [{{quorum}}, _, B] Vote v WHERE !heard
  @@{ heard <- TRUE; round <- v.r; {{retire}} IF ({{test}}) { tested <- TRUE; } @@}
}
INVARIANT Probes : { SEQ{ b.heard, b.tested, b.round == 0 } | b IN B } != { SEQ{} }
PROPERTY Live : FORALL b IN B : {{pick
                                      random
                                      [
                                          "EVENTUALLY b.heard"
                                          "FIRST.heard LEADSTO b.heard"
                                          "b.heard LEADSTO b.tested"
                                      ]}}
MODEL m { A = { a_1 }; B = { b_1, b_2 }; FIRST = b_1; INT 0 .. 0; {{lies}} {{sometimes "LOSSES AT MOST 1;"}} }"""

/// The reachable probes, or None after an error; and whether the property holds, if that is decided.
let private outcomeOf (typed: Program) : (Exploration.Valuation list option * bool option) option =
    try
        Subject.ofProgram typed
        |> Option.map (fun subject ->
            Some(List.ofSeq subject.Space.Reached.Keys)
            |> Option.filter (fun _ -> subject.Space.Ending.IsExhausted),
            Liveness.answerOf subject |> Option.map _.Verdict.IsHolds)
    with Exploration.TooSlowException ->
        None

/// For each program that is small enough: its text, and whether the second type changes its states and its temporal verdict.
let private changes (meaning: Program -> Program) (count: int) : (string * bool * bool) seq =
    seq {
        for seed in Seeds.Draw count do
            let typed = FeatureRewrites.retyped (program seed)

            match outcomeOf typed, Rewrites.mute.Apply typed |> Option.bind (meaning >> outcomeOf) with
            | Some(probes, live), Some(newProbes, newLive) ->
                Seeds.Judged()
                program seed, probes <> newProbes, live.IsSome && newLive.IsSome && live <> newLive
            | _ -> ()
    }

[<Tests>]
let tests: Test =
    testList
        "a second type that nobody issues"
        [
            oracleTest Campaigns.Soundness Tier.quick "changes nothing" {
                let count = 16
                let compared = List.ofSeq (changes id count)

                if Seeds.AreFixed then
                    Expect.isGreaterThan compared.Length (count / 2) "programs that were small enough"

                for text, states, verdict in compared do
                    Expect.equal (states, verdict) (false, false) text
            }

            testIn Tier.integration "changes states and temporal verdicts if it is matched by companions" {
                let compared = Seq.cache (changes Mommie.Core.Typing.Companions.add 400)
                Expect.exists compared (fun (_, states, _) -> states) "other states"
                Expect.exists compared (fun (_, _, verdict) -> verdict) "another temporal verdict"
            }
        ]
