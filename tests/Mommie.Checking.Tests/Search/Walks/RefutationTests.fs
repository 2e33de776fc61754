/// Violating runs in written and synthesised MODELs.
module Mommie.Checking.Tests.RefutationTests

open System
open System.Threading
open Expecto
open Mommie.Checking
open Mommie.Checking.Refutation
open Mommie.Checking.Tests.Programs
open Mommie.Checking.Tests.SamplingTests
open Mommie.Testing

let private refute (goals: Goal list) (text: string) : Refuted list =
    fst (quickScaled 5 CancellationToken.None (typed text) goals)

/// Appends the MODEL's text to the program, as a user would, and replays the run there.
let private expectReplays (text: string) (refuted: Refuted) : unit =
    let pasted = text + defaultArg refuted.Source ""
    let program = typed pasted

    let outcome =
        Runs.Recording.violation "test.mommie" pasted program refuted.Result
        |> Option.map (Replay.replay program)

    Expect.equal outcome (Some(Ok Replay.Outcome.Accepted)) pasted

let private node (declarations: string) (body: string) : string =
    $$"""PROGRAM One
ROLE Node N;
NODE Node IN N {
  VAR Int total <- 0;
  INPUT add(Int n);
  TRANSITION Add ON add(n) @@{ {{body}} @@}
}
{{declarations}}
"""

let private agreement = Goal.Invariant "Agreement"

[<Tests>]
let tests: Test =
    testList
        "refutation"
        [
            testIn Tier.long "a violation that needs seven nodes is found, shortened and replayed" {
                let text = (broadcast "f + 2").Replace("> 3 * f", "== 3 * f + 1")

                let refuted =
                    thorough CancellationToken.None (TimeSpan.FromMinutes 2.0) (typed text) [ agreement ]

                Expect.equal (refuted |> List.map _.Goal) [ agreement ] "goals"
                Expect.equal (refuted.Head.Model.Principals |> List.map (snd >> List.length)) [ 7 ] "nodes"
                Expect.equal refuted.Head.Result.Violation.Value.Trace.Steps.Length 6 "four echoes and two deliveries"
                expectReplays text refuted.Head
            }

            testIn Tier.integration "only false invariants are refuted" {
                let goals = [ agreement; Goal.Invariant "Echoed"; Goal.NoErrors ]
                Expect.isEmpty (refute goals (broadcast "COUNT(N) - f")) "a correct threshold"
                let refuted = refute goals (broadcast "f + 1")
                Expect.equal (refuted |> List.map _.Goal) [ agreement ] "a low threshold"
                expectReplays (broadcast "f + 1") refuted.Head
            }

            test "a written MODEL is preferred, and searched again for each invariant" {
                let text =
                    node
                        """INVARIANT Zero : FORALL p IN N : p.total == 0
                           INVARIANT Small : FORALL p IN N : p.total < 2
                           MODEL one { N = { n1 }; INPUT add AT MOST 2; }"""
                        "total <- total + n;"

                let refuted = refute [ Goal.Invariant "Zero"; Goal.Invariant "Small" ] text
                Expect.equal [ for r in refuted -> r.Model.Name, r.Source ] [ "one", None; "one", None ] "MODELs"
                List.iter (expectReplays text) refuted
            }

            for name, declarations, body in
                [
                    "a failed ASSERT", "", "total <- total + n; ASSERT total < 7;"
                    "a missing key", "CONST MAP<Int, Int> cost;", "total <- total + 1 + cost[total];"
                    "an error behind a PURE EXTERN", "EXTERN PURE Int weight(Int n);", "total <- 6 / weight(n);"
                ] do
                test $"{name} refutes NoErrors" {
                    let text = node declarations body
                    let refuted = refute [ Goal.NoErrors ] text
                    Expect.equal (refuted |> List.map _.Goal) [ Goal.NoErrors ] "goals"
                    expectReplays text refuted.Head
                }

            for name, declarations, body in
                [
                    "overflow", "", "total <- (total + 3000000000) * 3000000000;"
                    "a PURE EXTERN outside its universe",
                    "EXTERN PURE Int weight(Int n); MODEL one { N = { n1 }; }",
                    "total <- weight(n + 5);"
                    "a partial definition of an EXTERN",
                    "EXTERN PURE Int weight(Int n); MODEL one { N = { n1 }; weight(n) = MAP{ 0: 1 }[n]; }",
                    "total <- weight(n);"
                ] do
                test $"{name} refutes nothing" {
                    Expect.isEmpty (refute [ Goal.NoErrors ] (node declarations body)) "refuted"
                }
        ]
