/// Lies that are built from a pattern, and quorums that skip lies: the verdict is that of listing every lie and delivering every statement.
module Mommie.Checking.Tests.BuiltLies

open Expecto
open Mommie.Checking.Tests.Programs

/// Two honest replicas and a liar. The invariant is violated when a transition sets `n` to 9; `m[k]` is defined only for 0.
let private withLiar (declarations: string) (transitions: string) (model: string) : string =
    program
        "FAULTS { R BYZANTINE AT MOST 1; }"
        declarations
        ("VAR Int n <- 0; VAR MAP<Int, Int> m <- MAP{ 0: 0 };\n" + transitions)
        "FORALL r IN HONEST(R) : r.n != 9"
        ("R = {a, b, c}; FAULTY = {c}; " + model)

/// A transition that sets `n` when a lie about a set satisfies the condition.
let private accepting (condition: string) (value: int) (lies: string) : string =
    withLiar
        "RECORD X { SET<Int> s; }\nFUNCTION Bool isFrom(X x, PRINCIPAL by) = by IN R && x.s == {}; "
        ("TRANSITION T WHEN [_, ME, NOONE] X x {{ WHERE "
         + condition
         + $"; }}}} WHERE n == 0 @@{{ n <- {value}; @@}}")
        (if lies = "" then
             ""
         else
             "LIES X x {{ WHERE " + lies + "; }}")

let private allZero: string = "(FORALL i IN x.s : i == 0)"
let private allDefined: string = "FORALL i IN x.s : m[i] == 0"

/// Each replica publishes X(5) and retires its own copy; then it needs X(5) from `needed` issuers.
let private retiring (needed: int) : string =
    withLiar
        "RECORD X { Int k; }"
        ("TRANSITION Say WHERE n == 0 @@{ n <- 1; PUBLISH [ME, R, NOONE] X(5); @@}
TRANSITION Drop WHERE n == 1 @@{ n <- 2; RETIRE [ME, ME, NOONE] X; @@}\n"
         + $"TRANSITION Use WHEN [R >= {needed}, ME, NOONE] X(5) WHERE n == 2 @@{{ n <- 3; @@}}")
        "INT 0 .. 0;"

/// The honest replicas publish X(said); a quorum's condition is defined only for X(0).
let private voting (said: int) (needed: int) : string =
    withLiar
        "RECORD X { Int k; }"
        ($"TRANSITION Say WHERE n == 0 @@{{ n <- 1; PUBLISH [ME, R, NOONE] X({said}); @@}}\n"
         + $"TRANSITION Count WHEN [R >= {needed}, ME, NOONE] X x "
         + "{{ WHERE m[x.k] == 0; }} WHERE n == 1 @@{ n <- 2; @@}")
        ""

[<Tests>]
let tests: Test =
    testList
        "built lies"
        [
            for position, condition in
                [
                    "under a negation", "!" + allZero
                    "left of a disjunction", $"({allZero} || 1 IN x.s) && 1 IN x.s"
                    "left of an implication", $"{allZero} => FALSE"
                    "as the condition of an IF", $"IF {allZero} THEN FALSE ELSE TRUE"
                ] do
                test $"a lie can falsify a FORALL over its set {position}" { violated (accepting condition 9 "") }

            test "a FORALL over a set that is already chosen waits for the other fields that it reads" {
                violated (
                    withLiar
                        "RECORD X { SET<Int> s; Int k; }"
                        "TRANSITION T WHEN [_, ME, NOONE] X x {{ WHERE x.s == {0} && FORALL i IN x.s : i < x.k; }} @@{ n <- 9; @@}"
                        "LIES X x {{ WHERE x.k == 1; }}"
                )
            }

            test "a FUNCTION of the record is given the ISSUER" { violated (accepting "isFrom(x, ISSUER)" 9 "") }

            test "an element that LIES excludes causes no evaluation error" {
                holds (accepting allDefined 1 "!(1 IN x.s)")
                holds (accepting allDefined 1 "x.s == {0}")
            }

            test "an element that LIES allows causes one" {
                for lies in [ ""; "1 IN x.s"; "COUNT(x.s) == 2" ] do
                    violated (accepting allDefined 1 lies)
            }

            test "LIES on one field does not make the search list another" {
                let text =
                    withLiar
                        "RECORD Y { Int k; }\nRECORD X { Y y; SET<(Int, Int)> s; }"
                        "TRANSITION T WHEN [R >= 1, ME, NOONE] X {{ y == *; s == *; }} @@{ n <- 9; @@}"
                        "INT 0 .. 5; LIES Y y {{ WHERE y.k == 1; }}"

                Expect.equal (word (check text)) "violated" "verdict"
            }

            test "a quorum ignores a lie that cannot be part of it" { holds (voting 0 2) }

            test "a quorum examines what can be part of it" {
                violated (voting 0 1)
                violated (voting 1 2)
            }

            test "a quorum uses a retired statement only if the others available do not suffice" {
                holds (retiring 1)
                violated (retiring 2)
            }

            test "a false guard is evaluated before the patterns" {
                holds (
                    withLiar
                        "RECORD X { Int k; }"
                        "TRANSITION T WHEN [_, ME, NOONE] X(m[1]) WHERE 1 IN DOMAIN(m) @@{ n <- 9; @@}"
                        ""
                )
            }
        ]
