/// Programs whose patterns match lies about records with collections, which the TLA+ builds field by field.
module Mommie.Checking.Tests.LyingGenerator

open System
open Mommie.Testing.Choices

/// A condition on the Report `w`. `lo`: an integer in scope.
let private atom (r: Random) (lo: string) : string =
    pick
        r
        [
            $"w.v >= {lo}"
            "w.v != w.k"
            "w.k == 0"
            "w.x.b"
            "w.x.o != NIL"
            "w.v IN w.s"
            "w.s != {}"
            "COUNT(w.s) == w.k"
            "(FORALL p IN w.s : p < w.v)"
            $"(FORALL p IN w.s : p >= {lo} && p != w.k)"
            "(FORALL p IN w.s : KNOWN [R >= 2, _, ME] Proof {{ k == p; }})"
            "(FORALL p IN w.s : COUNT(w.s) > p)"
            "!(FORALL p IN w.s : p == 0)"
            "((FORALL p IN w.s : p < w.v) || w.x.b)"
            "((FORALL p IN w.s : p == w.k) => w.v == 0)"
            "(IF (FORALL p IN w.s : p == 1) THEN w.k == 1 ELSE (FORALL p IN w.s : p <= w.v))"
            "(w.k == 0 || (FORALL p IN w.s : p != 1))"
            "(w.k == 0 || KNOWN [R >= 2, _, ME] Proof(w.k, w.s))"
            "KNOWN [R >= 2, _, ME] Proof(w.v, w.s)"
            "(w.k == 1 => w.x.b)"
            "(w.x.o == NIL || VALUE(w.x.o) == w.v)"
            "(w.k > 0 && 2 / w.k == 2)"
            "(w.v == 0 || (w.k == 1 && w.s == { 0 }))"
            "w != Report(0, 0, Extra(FALSE, NIL), {})"
        ]

let private conjunction (r: Random) (lo: string) : string =
    String.Join(" && ", List.init (1 + r.Next 2) (fun _ -> atom r lo))

/// The WHERE clause of a pattern, if any.
let private where (r: Random) : string =
    match r.Next 14 with
    | 0 -> ""
    | 12 -> "WHERE (FORALL p IN w.s : 2 / p >= 1) && " + atom r "n" + ";"
    | 13 -> "WHERE fits(w, ISSUER);"
    | 1 -> "WHERE " + atom r "n" + " && 2 / w.k >= 1;"
    | 2 -> "WHERE (ISSUER != ME || w.v == 1) && " + atom r "n" + ";"
    | 3
    | 4
    | 5 -> "WHERE valid(w, n);"
    | 6
    | 7 -> "WHERE " + atom r "n" + " && valid(w, 1);"
    | _ -> "WHERE " + conjunction r "n" + ";"

/// A trigger, and the set of integers that its body notes.
let private trigger (r: Random) : string * string =
    let v = pick r [ ""; ""; "v == n;"; "v == 1;"; "v == 2;" ]
    let quorum = pick r [ 1; 2; 2; 3 ]

    let pattern (issuers: string) (fields: string) : string =
        $"[{issuers}, ME, R] Report w " + "{{ " + $"{fields} {where r}" + " }}"

    match r.Next 9 with
    | 0 -> "WHEN " + pattern "i R == 1" v, "w.s UNION { 3 + w.k }"
    | 1 -> "WHEN " + pattern "_" v, "{ w.v, 3 + COUNT(w.s) }"
    | 2 -> "WHEN " + pattern $"R >= {quorum}" v, "w.s UNION { 3 + w.k }"
    | 3 -> "WHEN " + pattern $"R >= {quorum}" $"{v} k == *; x == *; s == *;", "{ w.v }"
    | 4 ->
        "WHEN " + pattern $"q R == {max 2 quorum}" $"{v} k == *; x == *; s == *ss;",
        "{ e + 3 * w.v | i IN q, e IN ss[i] }"
    | 5 -> "WHEN " + pattern $"R >= {quorum}" "v == *vs; k == *; x == *; s == *;", "{ vs[i] | i IN DOMAIN(vs) }"
    | 6 ->
        "WHEN " + pattern $"q R >= {quorum}" $"{v} k == *ks; x == *; s == *ss;", "{ 3 * ks[i] + COUNT(ss[i]) | i IN q }"
    | 7 ->
        "WHEN [R >= 2, ME, R] Proof p2 ANDWHEN "
        + pattern $"R >= {quorum}" "v == p2.k; k == *; x == *; s == _;",
        "w.s"
    | _ -> "WHEN [i R == 1, ME, R] Report {{ v == j; k == n; }} FOR Int j IN 0 .. 2", "{ j }"

let private lies (r: Random) : string =
    let condition =
        pick
            r
            [
                "l.v == 1"
                "l.k >= 1"
                "l.s != {}"
                "l.x.b && COUNT(l.s) <= 1"
                "l.x.o != NIL && l.k == 1"
                "l.v != l.k"
                "!(0 IN l.s)"
                "l.k IN l.s && l.x.b"
                "l.x.o != NIL && VALUE(l.x.o) == 1"
                "l.v > 1"
                "FALSE"
            ]

    pick r [ ""; "LIES Report l {{ WHERE " + condition + "; }}" ]
    + pick r [ ""; ""; ""; " LIES Extra l {{ WHERE l.b; }}" ]

/// The program of a seed.
let generate (seed: int) : string =
    let r = Random seed
    let matched, noted = trigger r

    let set () =
        pick r [ "{}"; "{ 0 }"; "{ 1 }"; "{ 0, 1 }"; "{ 2 }" ]

    let extra =
        pick r [ "Extra(TRUE, NIL)"; "Extra(FALSE, SOME(1))"; "Extra(TRUE, SOME(0))" ]

    let said = set ()

    String.concat
        "\n"
        [
            "PROGRAM T"
            "ROLE Replica R;"
            "FAULTS { R BYZANTINE AT MOST 2; }"
            "RECORD Extra { Bool b; OPTION<Int> o; }"
            "RECORD Proof { Int k; SET<Int> s; }"
            "RECORD Report { Int v; Int k; Extra x; SET<Int> s; }"
            "NODE Replica IN R {"
            "  VAR Int n <- 0;"
            "  VAR Bool done <- FALSE;"
            "  VAR SET<Int> seen <- {};"
            $"""  FUNCTION Bool valid(Report w, Int lo) = {conjunction r "lo"};"""
            "  FUNCTION Bool fits(Report w, PRINCIPAL by) = IF by == ME THEN w.k == 0 ELSE by IN R && w.v == w.k;"
            "  TRANSITION Tell WHERE n == 0 @@{"
            "    n <- 1;"
            $"    PUBLISH [ME, R, R] Report({r.Next 3}, {r.Next 2}, {extra}, {said});"
            $"    PUBLISH [ME, R, R] Proof({r.Next 2}, {pick r [ said; set () ]});"
            "  @@}"
            $"  TRANSITION Take {matched} WHERE !done"
            "  @@{ done <- TRUE; seen <- " + noted + "; @@}"
            "}"
            "INVARIANT Few : FORALL r IN HONEST(R) : COUNT(r.seen) <= 2"
            "MODEL m {"
            "  R = { a, b, c }; INT 0 .. 1; FAULTY = "
            + pick r [ "{ c }"; "{ c }"; "{ b, c }" ]
            + ";"
            "  " + lies r
            "}"
            ""
        ]
