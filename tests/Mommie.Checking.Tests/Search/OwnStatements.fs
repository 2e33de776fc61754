/// RETIRE also matches what a node has published to others alone.
module Mommie.Checking.Tests.OwnStatements

open Expecto
open Mommie.Checking.Tests.Programs

/// u publishes X(0) to w and then runs `body`; a node that sees an X sets n to 3.
let private retiring (body: string) (claim: string) : string =
    program
        ""
        "RECORD X { Int a; }"
        ("VAR Int n <- 0;\nTRANSITION Say WHERE n == 0 && ME == ORDER(R)[0] @@{ n <- 1; PUBLISH [ME, R MINUS {ME}, NOONE] X(0); @@}\n"
         + $"TRANSITION Drop WHERE n == 1 @@{{ n <- 2; {body} @@}}\nTRANSITION Use WHEN [_, ME, NOONE] X @@{{ n <- 3; @@}}")
        claim
        "R = {u, w};"

[<Tests>]
let tests: Test =
    testList
        "RETIRE of own publications"
        [
            test "the pattern is evaluated on them, unless it asks for a verifier" {
                violated (retiring "RETIRE [ME, _, _] X x {{ WHERE 1 / x.a > 0; }};" "TRUE")
                holds (retiring "RETIRE [ME, ME, _] X x {{ WHERE 1 / x.a > 0; }};" "TRUE")
            }
            test "the node may use an equal statement that it addresses to itself later" {
                holds (retiring "RETIRE [ME, _, _] X x {{ WHERE x.a + 1 > 0; }}; PUBLISH [ME, ME, NOONE] X(0);" "TRUE")
            }
            test "their delivery is no longer promised" {
                let claim = "TRUE\nPROPERTY P : EXISTS r IN R : EVENTUALLY r.n == 3"
                Expect.equal (word (check (retiring "" claim))) "holds" "without RETIRE"
                Expect.notEqual (word (check (retiring "RETIRE [ME, _, _] X;" claim))) "holds" "with RETIRE"
            }
        ]
