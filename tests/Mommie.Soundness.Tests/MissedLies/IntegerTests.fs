/// A search says where only an integer outside the default INT would get a lie.
module Mommie.Soundness.Tests.MissedLies.IntegerTests

open Expecto
open Mommie.Core.Semantics
open Mommie.Checking.Result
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
        $"{any} @@{{ IF (b.n > 1) {{ fooled <- TRUE; }} @@}}"
        $"{any} @@{{ IF (b.n >= 0) {{ open <- {{}}; }} ELSE {{ fooled <- TRUE; }} @@}}"
        $"{any} WHERE b.n IN open {fooled}"
        $"{any} WHERE GET(slots, b.n, FALSE) {fooled}"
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

[<Tests>]
let all: Test =
    testList
        "missed integers"
        [
            for transition in missed do
                test $"the fix finds the violation: {transition}" {
                    let result = check Plan.allReductions (taking transition "")
                    Expect.equal (result.Verdict, omissions result) (Verdict.Holds, [ "MOM4034" ]) "by default"

                    let fix = (result.Diagnostics |> List.find (fun d -> d.Code = "MOM4034")).Mend
                    let item = System.Text.RegularExpressions.Regex.Match(string fix, "INT .*;").Value
                    Expect.equal (check Plan.allReductions (taking transition item)).Verdict Verdict.Violated item
                    Expect.isEmpty (omissions (check Plan.allReductions (taking transition "INT 0 .. 1;"))) "as stated"
                }
            for transition in refused do
                test $"no integer helps: {transition}" {
                    let result = check Plan.allReductions (taking transition "")
                    Expect.equal (result.Verdict, omissions result) (Verdict.Holds, []) "the result"
                }
        ]
