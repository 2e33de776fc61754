/// The wider search finds the violations that need a lie with an integer outside the default INT.
module Mommie.Soundness.Tests.MissedLies.IntegerTests

open Expecto
open Mommie.Core.Semantics
open Mommie.Checking.Result
open Mommie.Checking.Search
open Mommie.Soundness.Tests.FeatureRewrites
open Mommie.Soundness.Tests.MissedLies.Guesses

let private taking (transition: string) (items: string) : string =
    follower
        "RECORD Head { Int chain; } RECORD Block { Head head; Int n; }"
        $"VAR Bool fooled <- FALSE; VAR SET<Int> open <- {{ 4, 6 }}; VAR MAP<Int, Bool> slots <- MAP{{ 5: TRUE }};
          TRANSITION Take {transition}"
        "!f.fooled"
        items

let private fooled: string = "@@{ fooled <- TRUE; @@}"
let private any: string = "WHEN [_, ME, NOONE] Block b"

let private missed: string list =
    [
        $"{any} @@{{ IF (b.n - 10 > 4) {{ fooled <- TRUE; }} @@}}"
        $"{any} @@{{ fooled <- b.n / 100 > 10; @@}}"
        $"{any} @@{{ IF (b.n > 1) {{ fooled <- TRUE; }} @@}}"
        $"{any} @@{{ IF (b.n >= 0) {{ open <- {{}}; }} ELSE {{ fooled <- TRUE; }} @@}}"
        $"{any} WHERE b.n IN open {fooled}"
        $"{any} @@{{ fooled <- b.n < 0; @@}}"
        $"{any} @@{{ open <- {{ b.n }}; @@}} TRANSITION Later WHERE 9 IN open {fooled}"
        $"{any} WHERE b.n == COUNT(open) - 2 && b.n < 3 @@{{ open <- open UNION {{ b.n }}; fooled <- b.n == 2; @@}}"
        $"{any} WHERE GET(slots, b.n, FALSE) {fooled}"
        $"{any} @@{{ fooled <- b.n > 9 * COUNT(open); @@}}"
        $"{any} @@{{ fooled <- b.n < -5; @@}}"
        $"{any} WHERE b.n %% 4 == 3 {fooled}"
        $"{any} WHERE b.head.chain == 7 {fooled}"
        $"{any} WHERE b.head.chain == 7 && b.n IN open {fooled}"
        $"{any} WHERE b.n == 3 || b.n == 4 {fooled}"
        $"{any} WHERE b.n > b.head.chain + 1 {fooled}"
        $"WHEN [L >= 1, ME, NOONE] Block b WHERE b.n == 3 {fooled}"
        $"WHERE KNOWN [_, ME, NOONE] Block b {{{{ WHERE b.n IN open; }}}} {fooled}"
    ]

let private refused: string list =
    [
        $"{any} WHERE b.n IN open && !(b.n IN open) {fooled}"
        $"{any} @@{{ IF (b.n IN open && open == {{}}) {{ fooled <- TRUE; }} @@}}"
        $"WHEN [F >= 1, ME, NOONE] Block b WHERE b.n IN open {fooled}"
    ]

let private widened (options: Options) (program: Mommie.Core.Model.Tree.Program) : WiderBounds.Outcome option =
    let model = List.last program.Models
    let first = Mommie.Checking.Checker.check options program model
    Expect.equal first.Verdict Verdict.Holds "with 0 and 1"
    WiderBounds.examine options program model first

let private neededBy (options: Options) (program: Mommie.Core.Model.Tree.Program) : string =
    match widened options program with
    | Some(WiderBounds.Outcome.Violated(_, wider, _)) -> String.concat " " wider.Items
    | _ -> failtest "the wider search finds no violation"

[<Tests>]
let all: Test =
    testList
        "missed integers"
        [
            for transition in missed do
                test $"the item that it names has the violation: {transition}" {
                    let item = neededBy defaults (retyped (taking transition ""))
                    Expect.equal (check Plan.allReductions (taking transition item)).Verdict Verdict.Violated item
                    Expect.isEmpty (omissions (check Plan.allReductions (taking transition "INT 0 .. 1;"))) "as stated"
                }
            for name, claims in
                [
                    "a PROPERTY", "PROPERTY Low : FORALL f IN F : ALWAYS f.x <= 1 MODEL m { L = { l1 }; F = { f1 }; }"
                    "a MODEL with a START",
                    "INVARIANT Low : FORALL f IN F : f.x <= 1 MODEL plain { L = { l1 }; F = { f1 }; }
                     SCENARIO opened IN plain { f1.go(); } MODEL m { L = { l1 }; F = { f1 }; START opened; }"
                ] do
                test $"{name} is tried with more integers" {
                    let program =
                        retyped (
                            "PROGRAM T ROLE Leader L; ROLE Follower F; FAULTS { L BYZANTINE; } RECORD Block { Int n; }
                             NODE Follower IN F { VAR Int x <- 0; VAR Bool open <- FALSE; INPUT go();
                               TRANSITION Open ON go() @@{ open <- TRUE; @@}
                               TRANSITION Take WHEN [_, ME, NOONE] Block b WHERE open @@{ x <- b.n; @@} } "
                            + claims
                        )

                    Expect.equal (neededBy defaults program) "INT 0 .. 2;" "the item"
                }
            test "the wider search does not need the reduction lies" {
                let eager =
                    { defaults with
                        Reductions = Plan.allReductions.Remove Plan.Lies
                    }

                Expect.stringStarts (neededBy eager (retyped (taking missed.Head ""))) "INT" "the item"
            }
            for transition in refused do
                test $"no integer helps: {transition}" {
                    let result = check Plan.allReductions (taking transition "")
                    Expect.equal (result.Verdict, omissions result) (Verdict.Holds, []) "the result"
                }
        ]
