/// The short search with `DEPTH 0` that precedes a MODEL whose states are dear.
module Mommie.Soundness.Tests.FirstTryTests

open Expecto
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Testing

/// The leader announces a block's digest, and then sends the block. A Byzantine one can announce thousands.
let private check (options: Options) (claim: string) (items: string) : ModelResult =
    let text =
        $$"""PROGRAM T ROLE Replica R; CONST Replica LEADER; FAULTS { R BYZANTINE AT MOST 1; }
            RECORD Block { SET<DIGEST<Block>> parents; Bool op; }
            RECORD Announce { DIGEST<Block> block; }
            NODE Replica IN R {
              VAR SET<DIGEST<Block>> held <- { DIGEST(Block({}, FALSE)) };
              VAR OPTION<DIGEST<Block>> wanted <- NIL;
              VAR SET<Bool> done <- {};
              TRANSITION Want WHEN [LEADER, ME, NOONE] Announce a WHERE wanted == NIL @@{ wanted <- SOME(a.block); @@}
              TRANSITION Take WHEN [LEADER, ME, NOONE] Block b
              WHERE b.parents SUBSETEQ held && b.parents != {} && SOME(DIGEST(b)) == wanted @@{ done <- { b.op }; @@}
            }
            INVARIANT Claim : FORALL a IN HONEST(R), b IN HONEST(R) : {{claim}}
            MODEL m { R = { r1, r2, r3 }; LEADER = r1; {{items}} }"""

    let program = Expect.wantOk (Random.Programs.typed text) "the program"
    Checker.check { options with MaxStates = Some 1_000L } program program.Models.Head

let private agreement: string = "a.done != {} && b.done != {} => a.done == b.done"

[<Tests>]
let tests: Test =
    listIn
        Tier.integration
        "a first try with DEPTH 0"
        [
            test "finds a violation, and names the item" {
                let result = check defaults agreement ""
                Expect.equal result.Verdict Verdict.Violated "the verdict"
                Expect.stringContains (List.last result.Bounds) "`DEPTH 0;`" "the last bound line"
            }
            test "never makes the MODEL hold" {
                let result = check defaults "COUNT(a.done) <= 1" ""
                Expect.isTrue result.Verdict.IsUndecided "the verdict"
                Expect.contains (result.Explosion.Value.Suggestions |> List.map _.Line) "DEPTH 0;" "the suggestions"
            }
            test "is not made if the MODEL states its DEPTH, or all states are counted" {
                Expect.isTrue (check defaults agreement "DEPTH 1;").Verdict.IsUndecided "with DEPTH 1"

                Expect.isTrue
                    (check
                        { defaults with
                            ContinueAfterViolation = true
                        }
                        agreement
                        "")
                        .Verdict.IsUndecided
                    "with --continue"
            }
        ]
