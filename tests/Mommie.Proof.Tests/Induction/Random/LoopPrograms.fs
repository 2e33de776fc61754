/// Random programs with loops, logs and an application, and random proof files for them. Many of the lemmas are almost true.
module Mommie.Proof.Tests.Induction.LoopPrograms

open System
open Mommie.Proof.Tests.Induction.Choices
open Mommie.Testing.Choices

/// A proof file in parts, so that the unproved ones can be left out.
type Proof =
    {
        /// the ghost code of NODE Replica
        Code: string list
        /// the site and the formula of each loop invariant
        Loops: (string * string) list
        /// the name and the declaration of each lemma
        Lemmas: (string * string) list
    }

/// Each variable with statements that write it, and claims that some of them keep true. `@` stands before a variable, `^` before an
/// OUTPUT, and `$` is a number.
let private topics: (string list * string list) list =
    [
        [
            "n <- n + 1;"
            "n <- n + 1;"
            "n <- n - 1;"
            "n <- n + $;"
            "IF ($ > 0) { n <- n + 1; }"
        ],
        [
            "@n >= 0"
            "@n <= 2"
            "@n != 1"
            "@n <= LEN(@log)"
            "@n == LEN(@log)"
            "@n >= @count"
            "@n == @count"
        ]

        [
            "log <- APPEND(log, $);"
            "log <- SLICE(log, 1, LEN(log));"
            "log <- CONCAT(SEQ{ $ }, log);"
        ],
        [
            "FORALL i IN DOMAIN(@log) : @log[i] >= 0"
            "FORALL i IN DOMAIN(@log) : @log[i] IN @s"
            "FORALL i IN DOMAIN(@log) : @log[i] <= top"
            "FORALL i IN DOMAIN(@log) : i + 1 IN DOMAIN(@log) => @log[i] <= @log[i + 1]"
            "LEN(@log) <= @count"
            "LEN(@log) != 3"
        ]

        [
            "m[$] <- n;"
            "m[n] <- $;"
            "m[$] <- GET(m, $, 0) + 1;"
            "m <- MAP{ k: m[k] | k IN DOMAIN(m), k != $ };"
        ],
        [
            "0 IN DOMAIN(@m)"
            "FORALL k IN DOMAIN(@m) : @m[k] >= 0"
            "FORALL k IN DOMAIN(@m) : k <= @n"
            "FORALL k IN DOMAIN(@m) : @m[k] <= @n"
            "@m[0] == 0"
            "GET(@m, 1, 0) <= 1"
        ]

        [
            "s <- s UNION { $ };"
            "s <- { $ };"
            "IF (!($ IN s)) { s <- s UNION { $ }; n <- n + 1; }"
        ],
        [
            "FORALL k IN @s : k >= 0"
            "FORALL k IN @s : k <= top"
            "@s SUBSETEQ seen"
            "@s != { 0, 1 }"
            "@s == {} || @n > 0"
        ]

        [
            "PUBLISH [ME, ME, NOONE] Note($, log);"
            "PUBLISH [ME, R MINUS { ME }, NOONE] Note(n, SEQ{ $ });"
            "PUBLISH [ME, R, NOONE] Note(1, SLICE(log, 0, $));"
        ],
        [
            "FORALL [a, b, _] Note o : a == b"
            "FORALL [a, b, _] Note o : a != b"
            "FORALL [a, _, _] Note o : o.n <= a.n"
            "FORALL [a, _, _] Note o : o.n >= 0"
            "FORALL [a, b, _] Note o : PUBLISHED [a, a, _] Note(o.n, o.items)"
            "FORALL [_, _, _] Note o : FORALL [_, _, _] Note u : LEN(o.items) == LEN(u.items) => o.items == u.items"
        ]

        [
            "IF (TRUE) { Result res <- execute($); got <- SOME(res); }"
            "saved <- SOME(snapshot());"
            "saved <- SOME(digest());"
            "IF (saved != NIL) { restore(VALUE(saved)); }"
        ],
        [
            "@HISTORY == NOHISTORY"
            "@HISTORY == @past"
            "@got == NIL => @HISTORY == NOHISTORY"
            "@saved == NIL || @saved == SOME(snapshot(@HISTORY))"
            "@saved == NIL || @saved == SOME(snapshot(@past))"
            "FORALL o IN HONEST(R) : o.HISTORY == @HISTORY => o.got == @got"
        ]

        [
            "EMIT told($);"
            "IF (!($ IN s)) { EMIT told($); s <- s UNION { $ }; }"
            "s <- s UNION { n }; PUBLISH [ME, R, NOONE] Note(n, log); n <- n + $;"
        ],
        [
            "FORALL k IN ^told : k >= 0"
            "^told SUBSETEQ @s"
            "^told SUBSETEQ seen"
            "FORALL k IN ^told : k <= top"
            "^told == {} || @STARTED"
            "FORALL k IN @s : k <= @n"
            "FORALL [a, _, _] Note o : o.n IN a.s"
        ]
    ]

let private ghostStatements: string list =
    [
        "count <- count + 1;"
        "count <- n;"
        "count <- LEN(log);"
        "top <- MAX({ top, $ });"
        "top <- $;"
        "top <- GET(m, $, 0);"
        "seen <- seen UNION { $ };"
        "seen <- s;"
        "IF (n > 1) { top <- m[$]; }"
        "past <- HISTORY;"
        "past <- NEXT(past, execute($));"
    ]

let private ghostClaims: string list =
    [
        "@count >= 0"
        "top >= 0"
        "top <= 1"
        "top IN seen || top == 0"
        "@count <= 1"
    ]

/// Claims about a loop's progress, by the kind of its collection.
let private progressClaims (isOrdered: bool) : string list =
    [
        "n >= OLD(n)"
        "n == OLD(n)"
        "m == OLD(m)"
        "OLD(s) SUBSETEQ s"
        "top >= OLD(top)"
        if isOrdered then
            yield!
                [
                    "n == OLD(n) + j"
                    "n <= OLD(n) + j"
                    "LEN(log) == LEN(OLD(log)) + j"
                    "count == OLD(count) + j"
                    "j <= 1"
                    "j > 0"
                ]
        else
            yield!
                [
                    "j SUBSETEQ s"
                    "j SUBSETEQ seen"
                    "1 IN j => 0 IN j"
                    "0 IN j => 1 IN j || top == 0"
                    "j == {}"
                ]
    ]

let private template (body: string) (hear: string) (faults: string) (init: string) : string =
    $$$"""PROGRAM Loops
ROLE Replica R;
{{{faults}}}
TYPE Result;
TYPE State;
EXTERN Result execute(Int op);
EXTERN READS State snapshot();
EXTERN READS State digest();
EXTERN RESTORES restore(State state);
RECORD Note { Int n; SEQ<Int> items; }
NODE Replica IN R {
  VAR Int n <- 0;
  VAR SEQ<Int> log <- SEQ{};
  VAR MAP<Int, Int> m <- MAP{ 0: 0 };
  VAR SET<Int> s <- {};
  VAR OPTION<Result> got <- NIL;
  VAR OPTION<State> saved <- NIL;
  INPUT run(SEQ<Int> batch);
  OUTPUT told(Int value);
  {{{init}}}
  TRANSITION Run ON run(batch) WHERE FORALL i IN DOMAIN(batch) : batch[i] >= 0 @@{ {{{body}}} @@}
  TRANSITION Hear WHEN [R >= 1, ME, NOONE] Note heard WHERE FALSE || heard.n > n @@{ {{{hear}}} @@}
  TRANSITION Never WHERE FALSE @@{ PUBLISH [ME, ME, NOONE] Note(0, log); @@}
}
MODEL one { R = { r1 }; INT 0 .. 1; SEQ AT MOST 2; EXTERN FREE; INPUT run AT MOST 2; }
MODEL two { R = { r1, r2 }; INT 0 .. 1; SEQ AT MOST 2; EXTERN FREE; INPUT run AT MOST 1; }
"""

/// The program and the proof of a seed.
let generate (seed: int) : string * Proof =
    let random = Random seed
    let chosen = several random 2 topics

    let number (names: string list) : string =
        pick random (names @ names @ [ "1"; "n" ])

    let some (most: int) (names: string list) (from: string list) : string =
        List.init (1 + random.Next most) (fun _ -> (pick random from).Replace("$", number names))
        |> String.concat " "

    let statements (names: string list) : string = some 2 names (List.collect fst chosen)

    let sometimes (percent: int) (text: string) : string =
        if chance random percent then text else ""

    let isOrdered = chance random 75
    let isNested = chance random 30

    let source =
        if isOrdered then
            pick random [ "batch"; "batch"; "SLICE(batch, n, 2)" ]
        else
            "{ batch[i] | i IN DOMAIN(batch) }"

    let inner =
        if isNested then
            $"""FOREACH (y IN batch) {{ {statements [ "x"; "y" ]} }}"""
        else
            ""

    let loop = $"""FOREACH (x IN {source}) {{ {statements [ "x" ]} {inner} }}"""

    let guarded =
        if chance random 30 then
            $"""IF ({pick random [ "n > 0"; "n == 0"; "LEN(batch) > 1" ]}) {{ {loop} }}"""
        else
            loop

    let body = sometimes 30 (statements []) + guarded + sometimes 30 (statements [])
    let faults = pick random [ ""; ""; "FAULTS { R CRASH; }"; "FAULTS { R RESTART; }" ]
    let claims = ghostClaims @ List.collect snd (chosen @ chosen)
    let stated = several random 4 (List.distinct claims)

    let invariants (site: string) (ordered: bool) : (string * string) list =
        several random 2 stated @ several random 1 (progressClaims ordered)
        |> List.map (fun claim -> site, claim.Replace("@", "").Replace("^", "ME."))

    let sites =
        [
            "AFTER Run.x", [ "x" ]
            "BEFORE Run.x", [ "x" ]
            "AFTER Run", []
            "BEFORE Run", []
            "AFTER Hear", [ "heard.n" ]
            "AFTER EMIT told", [ "value" ]
        ]
        @ [
            if isNested then
                "AFTER Run.y", [ "x"; "y" ]
        ]

    template body (sometimes 60 (statements [ "heard.n" ])) faults (sometimes 20 $"INIT @@{{ {statements []} @@}}"),
    {
        Code =
            [
                for site, names in several random 2 sites -> site + " @@{ " + some 2 names ghostStatements + " @@}"
            ]
        Loops =
            [
                if chance random 80 then
                    yield! invariants "Run.x" isOrdered
                if isNested then
                    yield! invariants "Run.y" true
            ]
        Lemmas =
            [
                for index, claim in List.indexed stated ->
                    let kind = if chance random 15 then "COROLLARY" else "LEMMA"

                    $"L{index}",
                    $"""{kind} L{index} : FORALL r IN HONEST(R) : {claim.Replace("@", "r.").Replace("^", "r.")}"""
            ]
    }

/// Each loop invariant with its label.
let labelled (proof: Proof) : (string * (string * string)) list =
    [
        for _, invariants in List.groupBy fst proof.Loops do
            for index, (site, claim) in List.indexed invariants ->
                (if index = 0 then site else $"{site}#{index + 1}"), (site, claim)
    ]

/// The text of the proof file.
let print (proof: Proof) : string =
    [
        "PROOF OF Loops"
        "GHOST VAR Int top <- 0;"
        "GHOST VAR SET<Int> seen <- {};"
        "NODE Replica {"
        "  GHOST VAR Int count <- 0;"
        "  GHOST VAR HISTORY past <- NOHISTORY;"
        yield! proof.Code
        for site, claim in proof.Loops do
            $"LOOP {site} AT j : {claim}"
        "}"
        yield! List.map snd proof.Lemmas
    ]
    |> String.concat "\n"
