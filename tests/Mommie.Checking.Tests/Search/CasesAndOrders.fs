/// ENUM cases with fields, orders of tuples and variants of MODELs. Each verdict was worked out by hand, and must not depend on a reduction.
module Mommie.Checking.Tests.CasesAndOrders

open Expecto
open Mommie.Core.Semantics
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs

let private verdict (name: string) (expected: string) (text: string) : Test = test name { expect expected text }

/// The MODEL lists the leaders first, so their places differ from their positions in ORDER(P).
let private constant (formula: string) : string =
    $$"""PROGRAM T ROLE Leader L SUBSET OF P; ROLE Peer P;
ENUM Op { Put(Int key, Bool flag), Delete(Int key), Noop }
ENUM Colour { Red, Green }
RECORD Note { }
FUNCTION Peer at(Int i) = ORDER(P)[i];
FUNCTION Int keyOf(Op op) = MATCH op { Put(k, _): k, Noop: -1, Delete(k): 10 * k };
INVARIANT I : {{formula}}
MODEL m { L = { c, a }; P = { a, b, c }; }"""

let private expressions: Test list =
    [
        for formula in
            [
                "(1, 9) < (2, 0) && (2, 0) > (1, 9) && !((1, 2) < (1, 2)) && !((1, 2) > (1, 2))"
                "(1, (2, 3)) <= (1, (2, 3)) && (1, (2, 3)) >= (1, (2, 3)) && ((1, 2), 9) < ((1, 3), 0)"
                "(1, at(0)) < (1, at(2)) && (at(1), 0) > (at(0), 1) && (at(0), at(2)) > (at(0), at(1))"
                "FORALL x IN L, y IN P : ((0, x) < (0, y)) == (x < y)"
                "(GREATEST e IN { (1, 5), (2, 0), (1, 6) } BY e.1) == (2, 0)"
                "(LEAST e IN { (1, 6), (2, 0), (1, 5) } BY e.1, e.2) == (1, 5)"
                "(GREATEST x IN L BY x) == at(2) && (LEAST x IN P BY 0, x) == at(0)"
                "keyOf(Put(1, TRUE)) == 1 && keyOf(Delete(2)) == 20 && keyOf(Noop) == -1"
                "Put(1, TRUE) != Put(1, FALSE) && Put(1, TRUE) != Delete(1) && COUNT({ Noop, Delete(1), Noop }) == 2"
                "MATCH Green { Red: FALSE, Green: TRUE }"
                "MATCH (IF TRUE THEN Delete(0) ELSE Noop) { Put(k, _): 1 / k > 0, Delete: TRUE, ELSE: 1 / 0 > 0 }"
                "MATCH Noop { Noop: GREATEST i IN { 1, 2 } BY 0, i, Put: 0, ELSE: 0 } == 2"
                "MATCH Noop { Noop: LET i = GREATEST j IN { 1, 2 } BY 0, j : i, ELSE: 0 } == 2"
            ] do
            verdict formula "holds" (constant formula)

        for undefined in
            [
                "(1, 1 / 0) < (2, 0)"
                "(LEAST e IN { (1, 5), (2, 0), (1, 6) } BY e.1).1 == 1"
                "(GREATEST i IN 1 .. 0 BY i) * 0 == 0"
                "(GREATEST i IN 0 .. 1 BY i, 1 / i) == 1"
                "MATCH SEQ{ Noop }[1] { ELSE: TRUE }"
            ] do
            verdict undefined "violated" (constant undefined)
    ]

/// A sender that never deletes, and a node that stores whatever it is sent.
let private store (fault: string) (claim: string) : string =
    $$"""PROGRAM T ROLE Sender S; ROLE Store D; FAULTS { S {{fault}}; }
TYPE Key;
ENUM Op { Put(Key key, Bool flag), Delete(Key key), Noop }
RECORD Request { Op op; }
NODE Sender IN S { INIT @@{ PUBLISH [ME, D, NOONE] Request(Noop); @@} }
NODE Store IN D {
  VAR SET<Op> stored <- {};
  TRANSITION Take WHEN [_, ME, NOONE] Request r @@{ stored <- stored UNION { r.op }; @@}
}
INVARIANT I : FORALL d IN D : {{claim}}
MODEL m { S = { s }; D = { d1 }; Key = { x }; }"""

/// A Byzantine node must put into a case what only an honest node has computed.
let private guessing (field: string) (secret: string) : string =
    $$"""PROGRAM T ROLE Gate G; ROLE Liar L; FAULTS { L BYZANTINE; }
TYPE Ticket; EXTERN Ticket issue();
RECORD Block { Int r; }
ENUM Shown { Nothing, Proof({{field}} held) }
RECORD Notice { Shown shown; }
RECORD Knock { Shown shown; }
NODE Gate IN G {
  VAR OPTION<{{field}}> kept <- NIL;
  VAR Bool open <- FALSE;
  TRANSITION Tell @@{ {{field}} secret <- {{secret}}; kept <- SOME(secret); PUBLISH [ME, L, NOONE] Notice(Proof(secret)); @@}
  TRANSITION Open WHEN [L >= 1, ME, NOONE] Knock k
  @@{ MATCH k.shown { Proof(h) { open <- SOME(h) == kept; } Nothing { } } @@}
}
INVARIANT I : FORALL g IN G : !g.open
MODEL m { G = { g1 }; L = { l }; EXTERN FREE; }"""

let private lies: Test list =
    let neverDeletes = "FORALL o IN d.stored : MATCH o { Delete: FALSE, ELSE: TRUE }"

    [
        verdict "no honest node sends the case" "holds" (store "CRASH" neverDeletes)
        verdict "a Byzantine node does" "violated" (store "BYZANTINE" neverDeletes)
        verdict "no case has a stray field" "holds" (store "BYZANTINE" "COUNT(d.stored) <= 4")
        verdict "every value is a lie" "violated" (store "BYZANTINE" "COUNT(d.stored) <= 3")
        verdict "a digest is learned from a case" "violated" (guessing "DIGEST<Block>" "DIGEST(Block(7))")
        verdict "so is the result of an EXTERN" "violated" (guessing "Ticket" "issue()")
    ]

let private bodies: Test list =
    let node (members: string) (claim: string) : string =
        $$"""PROGRAM T ROLE Peer P;
ENUM State { Idle, Waiting(Int n, Peer on), Done(Int n) }
NODE Peer IN P { VAR State state <- Idle; VAR Int seen <- 0; {{members}} }
INVARIANT I : FORALL p IN P : {{claim}}
MODEL m { P = { a, b, c }; }"""

    let cycle =
        "TRANSITION T REPEATS @@{ MATCH state { Idle { state <- Waiting(3, ME); } \
         Waiting(n, _) { state <- Done(n + 1); seen <- n; } Done { } } @@}"

    // The second instance fires only if the first has left the case as it was.
    let twice =
        "TRANSITION T FOR Int i IN { 1, 2 } WHERE state != Done(0) @@{ state <- Done(i); seen <- seen + 1; @@}"

    let pick (extreme: string) : string =
        $"TRANSITION T FOR Peer q IN P @@{{ IF (q == {extreme} x IN P BY 0, x) {{ state <- Waiting(0, q); }} @@}}"

    [
        verdict
            "an arm keeps its fields when it assigns the subject"
            "holds"
            (node cycle "p.state != Done(4) || p.seen == 3")
        verdict "and is reached" "violated" (node cycle "p.state != Done(4)")
        verdict "differing from one value of a case does not exclude the case" "holds" (node twice "p.seen <= 2")
        verdict "so both instances fire" "violated" (node twice "p.seen <= 1")
        for extreme in [ "GREATEST"; "LEAST" ] do
            verdict $"{extreme} ends symmetry" "violated" (node (pick extreme) "p.state != Waiting(0, p)")
    ]

let private shown: Test =
    test "reports show the constructs as they were written" {
        for formula in
            [
                "FORALL o IN {Noop} : MATCH o { Put(_, b): b, Noop: TRUE, Delete(k): k > 0 }"
                "FORALL o IN {Put(1, TRUE)} : MATCH o { Delete: FALSE, ELSE: TRUE }"
                "FORALL o IN {Noop} : MATCH o { Put: TRUE, Delete: TRUE, ELSE: MATCH o { Noop: TRUE, Put: FALSE, ELSE: FALSE } }"
                "PUBLISHED [MATCH Delete(1) { Put: at(0), ELSE: at(1) }, _, _] Note"
                "MATCH (IF TRUE THEN Noop ELSE Delete(1)) { Delete(k): k > 0, ELSE: TRUE }"
                "(1, at(0)) < (GREATEST e IN {(1, at(1))} BY e.1, e.2)"
            ] do
            let program = typed (constant formula)
            Expect.equal (Show.expr program program.Properties.Head.Formula) formula "the text"
    }

let private variants: Test =
    test "a variant is the MODEL that its items would make" {
        let program =
            typed
                """PROGRAM T ROLE Peer P; CONST Bool fix;
NODE Peer IN P { VAR Int n <- 0; TRANSITION Step WHERE n < (IF fix THEN 1 ELSE 3) REPEATS @@{ n <- n + 1; @@} }
INVARIANT Small : FORALL p IN P : p.n <= 1
MODEL wide = fixed WITH { P = 3; BOUND n <= 9; }
MODEL bug { P = { p1 }; fix = FALSE; BOUND n <= 2, n >= 0; }
MODEL fixed = bug WITH { fix = TRUE; }
MODEL written { P = { p1, p2, p3 }; fix = TRUE; BOUND n >= 0; BOUND n <= 9; }"""

        let models = program.Models

        Expect.equal
            [ for m in models -> word (Mommie.Checking.Checker.check defaults program m) ]
            [ "holds"; "violated"; "holds"; "holds" ]
            "the verdicts"

        Expect.equal { models[0] with Name = "written" } models[3] "the items"
    }

let private bounded (original: string) (variant: string) : string =
    $$"""PROGRAM T ROLE Peer P;
NODE Peer IN P { VAR Int n <- 0; VAR Int other <- 0; TRANSITION Step WHERE n < 9 REPEATS @@{ n <- n + 1; @@} }
RECORD Note { Int k; } FUNCTION Bool early() = FORALL p IN P : p.n <= 1;
INVARIANT Small : FORALL p IN P : p.n < 4
MODEL wide = narrow WITH { BOUND {{variant}}; }
MODEL narrow { P = { p1 }; BOUND {{original}}; }"""

let private bounds: Test list =
    [
        for original, variant in
            [
                "FORALL p IN P : p.n <= 2", "FORALL p IN P : p.n <= 5"
                "2 >= n", "n <= 5"
                "ME != p1 || n <= 2", "ME != p1 || n <= 5"
                "n >= 0 && n <= 2", "n <= 5"
            ] do
            verdict $"{variant} replaces {original}" "violated" (bounded original variant)

        verdict "a bound on another variable stays" "holds" (bounded "n <= 2" "other <= 5")
        verdict "so does one that is repeated" "holds" (bounded "p1.n <= 2" "n <= 5, p1.n <= 2")

        verdict
            "the rest of a conjunction applies to no further NODE"
            "violated"
            """PROGRAM T ROLE Leader L; ROLE Follower F;
NODE Leader IN L { VAR Int term <- 0; VAR Int n <- 0; }
NODE Follower IN F { VAR Int n <- 0; TRANSITION Step WHERE n < 4 REPEATS @@{ n <- n + 1; @@} }
INVARIANT Small : FORALL p IN F : p.n < 3
MODEL wide = narrow WITH { BOUND term <= 2; }
MODEL narrow { L = { l1 }; F = { f1 }; BOUND term <= 1 && n <= 1; }"""

        for original, variant in
            [
                "p1.n <= 2", "n <= 5"
                "n <= 2", "FORALL p IN P : p.n <= 5"
                "early()", "n <= 5"
                "n IN -1 .. 1", "n >= -4"
                "n >= -1", "n IN -4 .. 4"
                "!PUBLISHED [_, _, _] Note m {{ WHERE m.k > 1; }}", "!PUBLISHED [_, _, _] Note m {{ WHERE m.k >= 5; }}"
            ] do
            test $"{variant} beside {original} is refused" {
                let tree =
                    fst (Mommie.Core.Syntax.Parser.parseProgram "p" (bounded original variant))

                let codes = snd (Mommie.Core.Typing.Typing.check tree.Value) |> List.map _.Code
                Expect.equal codes [ "MOM2616" ] "the errors"
            }
    ]

let private calling (variant: string) : string =
    $$"""PROGRAM T ROLE Peer P;
NODE Peer IN P { VAR Int n <- 0; INPUT up(); TRANSITION Up ON up() @@{ n <- n + 1; @@} }
INVARIANT Small : FORALL p IN P : p.n < 3
MODEL wide = narrow WITH { {{variant}} }
MODEL narrow { P = { p1 }; INPUT up AT MOST 1 FOR P; }"""

let private calls: Test list =
    [
        test "a limit beside an inherited one with FOR is refused" {
            let tree =
                fst (Mommie.Core.Syntax.Parser.parseProgram "p" (calling "INPUT up AT MOST 3;"))

            let codes = snd (Mommie.Core.Typing.Typing.check tree.Value) |> List.map _.Code
            Expect.equal codes [ "MOM2616" ] "the errors"
        }

        verdict "the same FOR replaces it" "violated" (calling "INPUT up AT MOST 3 FOR P;")
        verdict "one that is repeated stays" "holds" (calling "INPUT up AT MOST 3; INPUT up AT MOST 1 FOR P;")
    ]

[<Tests>]
let tests: Test =
    testList
        "cases and orders"
        [
            testList "expressions" expressions
            testList "lies" lies
            testList "bodies" bodies
            shown
            variants
            testList "inherited bounds" bounds
            testList "inherited limits of calls" calls
        ]
