/// What a firing costs under `LIES AT MOST`, on programs whose cheapest violation is known.
module Mommie.Soundness.Tests.BoundedLieTests

open Expecto
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Testing
open Mommie.Soundness.Tests.Oracles

/// The judge must never be done. Of its witnesses, w1 is honest and says `Vote(TRUE)`.
let private source (members: string) (items: string) : string =
    $$$"""PROGRAM T ROLE Witness W; ROLE Judge J;
        CONST MAP<Witness, Int> STAKE;
        FAULTS { W BYZANTINE AT MOST 2; }
        RECORD Vote { Bool yes; } RECORD Oath { Bool yes; }
        RECORD Brief { SET<Bool> says; Bool yes; }
        NODE Witness IN W { TRANSITION Say @@{ PUBLISH [ME, J, NOONE] Vote(TRUE); @@} }
        NODE Judge IN J { VAR Bool done <- FALSE; VAR Int count <- 0;
          {{{members}}} }
        INVARIANT Never : FORALL j IN J : !j.done
        MODEL m { W = { w1, w2, w3 }; J = { j1 }; STAKE = MAP{ w1: 1, w2: 1, w3: 3 }; FAULTY = { w2, w3 }; {{{items}}} }"""

let private typed (text: string) : Program =
    Expect.wantOk (Random.Programs.typed text) "the program"

let private check (options: Options) (program: Program) : ModelResult =
    Checker.check options program program.Models.Head |> Subject.replayed

let private finishing (trigger: string) : string =
    $"TRANSITION Finish {trigger} @@{{ done <- TRUE; @@}}"

/// The judge's members, with the fewest lies that make it done.
let private costs: (string * int * string) list =
    [
        "a lie", 1, finishing "WHEN [_, ME, _] Vote(FALSE)"
        "a statement that an honest node has made too", 0, finishing "WHEN [_, ME, _] Vote(TRUE)"
        "a quorum with an honest member", 1, finishing "WHEN [W >= 2, ME, _] Vote(TRUE)"
        "a quorum without one", 2, finishing "WHEN [W >= 2, ME, _] Vote(FALSE)"
        "a quorum that is bound", 2, finishing "WHEN [q W >= 2, ME, _] Vote(TRUE) WHERE COUNT(q) == 3"
        "a quorum by weight", 1, finishing "WHEN [W >= 3 BY STAKE, ME, _] Vote(FALSE)"
        "a pattern over two types", 2, finishing "WHEN [W >= 2, ME, _] (Vote | Oath) v WHERE !v.yes"
        "two types", 2, finishing "WHEN [_, ME, _] Vote(FALSE) ANDWHEN [_, ME, _] Oath o"
        "a record that is built", 1, finishing "WHEN [_, ME, _] Brief b {{ yes == TRUE; WHERE b.says != {}; }}"
        "a KNOWN", 3, finishing "WHEN [_, ME, _] Oath o WHERE KNOWN [W >= 2, ME, _] Vote(FALSE)"
        "the cheaper side", 1, finishing "WHERE KNOWN [W >= 2, ME, _] Vote(FALSE) || KNOWN [_, ME, _] Oath(TRUE)"
        "a KNOWN in a FUNCTION",
        2,
        "FUNCTION Bool sworn(Bool b) = KNOWN [W >= 2, ME, _] Oath(b);\n"
        + finishing "WHERE sworn(TRUE)"
        "an intake", 3, finishing "WHERE COUNT({ (w, o) | KNOWN [w W == 1, ME, _] Oath o }) == 3"
        "the intake of INIT", 2, "INIT @@{ done <- KNOWN [W >= 2, ME, _] Oath(TRUE); @@}"
        "each firing", 3, "TRANSITION Add WHEN [w W == 1, ME, _] Oath o @@{ count <- count + 1; done <- count == 3; @@}"
    ]

let private bounded (members: string) (most: int) : Program =
    typed (source members $"LIES AT MOST {most};")

let private messages (result: ModelResult) : string =
    result.Diagnostics |> List.map _.Message |> String.concat "\n"

[<Tests>]
let tests: Test =
    testList
        "LIES AT MOST"
        [
            for name, cost, members in costs do
                test $"{name} costs {cost}" {
                    let walks: Manner = Manner.Simulation(walksOf 500L 0L 20)

                    for most in max 0 (cost - 1) .. cost do
                        let program = bounded members most
                        let result = check defaults program
                        Expect.equal result.Verdict (if most < cost then Verdict.Holds else Verdict.Violated) $"{most}"

                        Expect.equal
                            (check { defaults with Manner = walks } program).Verdict.IsViolated
                            (most = cost)
                            $"walks with {most}"
                }

            test "a firing pays no more than it must, and only once" {
                let states (most: int) : int64 =
                    let members = "TRANSITION Note WHEN [W >= 1, ME, _] Oath(TRUE) @@{ count <- 1; @@}"

                    (check
                        { defaults with
                            Reductions = Plan.stateReductions
                        }
                        (bounded members most))
                        .DistinctStates

                // The witness has spoken or not, and the judge has fired or not.
                Expect.equal (List.map states [ 0; 1; 50 ]) [ 2L; 4L; 4L ] "states"
            }

            test "has a bound line, and turns off the reductions that it could mislead" {
                let result = check defaults (bounded (finishing "WHEN [W >= 2, ME, _] Oath o") 1)
                Expect.contains result.Bounds "a run has at most 1 lie" "the bound"

                for reduction in [ "sinks"; "lazy" ] do
                    Expect.isFalse (List.contains reduction result.Reductions) reduction
            }

            test "is refused where lies are not counted" {
                let members = finishing "WHEN [W >= 2, ME, _] Oath o"

                for off in [ Plan.Deliver; Plan.Lies ] do
                    let result =
                        check
                            { defaults with
                                Reductions = Plan.allReductions.Remove off
                            }
                            (bounded members 1)

                    Expect.isTrue result.Verdict.IsUndecided $"{off}"
                    Expect.stringContains (messages result) "without the reductions deliver and lies" $"{off}"

                let live =
                    source members "LIES AT MOST 1;"
                    + "\nPROPERTY Stays : ALWAYS FORALL j IN J : !j.done"

                let result = check defaults (typed live)
                Expect.isTrue result.Verdict.IsUndecided "a PROPERTY"
                Expect.stringContains (messages result) "LIES AT MOST cannot be used with a PROPERTY" "a PROPERTY"
            }

            testIn Tier.integration "TLC finds the same costs and states" {
                CampaignTests.withTlc (fun jvm ->
                    for name, cost, members in costs do
                        for most in max 0 (cost - 1) .. cost + 1 do
                            let program = bounded members most

                            let ours =
                                check
                                    { defaults with
                                        Reductions = Plan.stateReductions
                                        ContinueAfterViolation = true
                                    }
                                    program

                            let judge (theirs: ModelResult) : Subject.Outcome =
                                Expect.equal
                                    (theirs.Verdict, theirs.DistinctStates)
                                    (ours.Verdict, ours.DistinctStates)
                                    $"{name}, with {most}"

                                Subject.Outcome.Agrees

                            Expect.equal (Tlc.ask jvm false program judge) Subject.Outcome.Agrees name)
            }
        ]
