/// Temporal properties of programs that RETIRE: known verdicts, and random programs under three oracles.
module Mommie.Checking.Tests.RetireLiveness

open System
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Runs
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Testing.Choices
open Mommie.Seeding

let private ask: string = "PUBLISH [ME, S, NOONE] Ask(1);"
let private retire: string = "RETIRE [ME, _, _] Ask;"

/// A client and a server; `send` is the body of the client's first transition, `more` its other transitions.
let private asking (send: string) (more: string) : string =
    "PROGRAM T\nROLE Client C;\nROLE Server S;\nRECORD Ask { Int k; }\nRECORD Answer { }\nDURATION d;
NODE Client IN C {
  VAR Int step <- 0;
  TRANSITION Send WHERE step == 0 @@{ step <- 1; "
    + send
    + " @@}\n  "
    + more
    + "\n}
NODE Server IN S {
  VAR Bool served <- FALSE;
  TRANSITION Serve WHEN [_, ME, NOONE] Ask WHERE !served @@{ served <- TRUE; PUBLISH [ME, C, NOONE] Answer(); @@}
}
PROPERTY P FAIR d : FORALL s IN S : EVENTUALLY s.served
MODEL m { C = {c1}; S = {s1}; }\n"

let private next (body: string) : string =
    "TRANSITION Next WHERE step == 1 @@{ step <- 2; " + body + " @@}"

let private calling (kind: string) (body: string) : string =
    (asking ask (next body)).Replace("DURATION", $"EXTERN {kind} Bool stale();\nDURATION")

let private premature: string = asking ask (next retire)

/// The server drops one client's statement, then needs two. Liars could fill the quorum, so the reduced machine finds no error.
let private quorum (clients: string) : string =
    "PROGRAM T\nROLE Client C;\nROLE Server S;\nFAULTS { C BYZANTINE AT MOST 3; }\nRECORD Ready { }
NODE Client IN C {
  VAR Bool said <- FALSE;
  TRANSITION Say WHERE !said @@{ said <- TRUE; PUBLISH [ME, S, NOONE] Ready(); @@}
}
NODE Server IN S {
  VAR Bool one <- FALSE;
  VAR Bool both <- FALSE;
  TRANSITION One WHEN [c C == 1, ME, NOONE] Ready r WHERE !one @@{ one <- TRUE; RETIRE [c, ME, NOONE] Ready; @@}
  TRANSITION Both WHEN [C >= 2, ME, NOONE] Ready WHERE one @@{ both <- TRUE; @@}
}
PROPERTY P : FORALL s IN S : EVENTUALLY s.both
MODEL m { C = {l1, l2, l3, "
    + clients
    + "}; S = {s1}; FAULTY = {l1, l2, l3}; }\n"

/// The client and the server as subsets of one role.
let private siblings (clients: string) : string =
    premature
        .Replace(
            "ROLE Client C;\nROLE Server S;",
            "ROLE Peer A; ROLE Client C SUBSET OF A;\nROLE Server S SUBSET OF A;"
        )
        .Replace("C = {c1};", "A = {c1, s1}; C = {" + clients + "};")

/// Programs with a temporal property, each with its name and verdict.
let cases: (string * string * string) list =
    [
        "RETIRE after the answer",
        asking ask ("TRANSITION Hear WHEN [_, ME, NOONE] Answer @@{ " + retire + " @@}"),
        "holds"
        "RETIRE before the answer", premature, "violated"
        "RETIRE of another record", asking ask (next "RETIRE [ME, _, _] Ask a {{ WHERE a.k >= step; }};"), "holds"
        "RETIRE through slot ME spares what is sent to others", asking ask (next "RETIRE [_, ME, NOONE] Ask;"), "holds"
        "RETIRE, then PUBLISH again", asking ask (next (retire + ask)), "holds"
        "RETIRE with a quorum", asking ask (next "RETIRE [C >= 2, _, _] Ask {{ k == *; }};"), "violated"
        "RETIRE that KNOWN holds back",
        asking ask (next "RETIRE [ME, _, _] Ask {{ WHERE KNOWN [_, ME, NOONE] Answer; }};"),
        "holds"
        "RETIRE that calls an EXTERN", calling "PURE" "RETIRE [ME, _, _] Ask {{ WHERE stale(); }};", "violated"
        "RETIRE in one of two disjoint subroles", siblings "c1", "violated"
        "RETIRE in a loop",
        asking ask (next "FOREACH (i IN 0 .. 1) { RETIRE [ME, _, _] Ask {{ k == i; }}; }"),
        "violated"
        "RETIRE of a promise with an UNTIL",
        asking "PUBLISH [ME, S, NOONE] Ask(1) UNTIL [_, ME, NOONE] Answer;" (next retire),
        "violated"
        "RETIRE of each promise in turn",
        asking
            ask
            ("TRANSITION Flip WHERE step > 0 EVERY d @@{ step <- 3 - step; "
             + retire
             + " PUBLISH [ME, S, NOONE] Ask(step); @@}"),
        "violated"
        "RETIRE leaves too few for a quorum", quorum "c1, c2", "violated"
        "RETIRE leaves enough for a quorum", quorum "c1, c2, c3", "holds"
    ]

let private randomRetire (r: Random) : string =
    let slots =
        pick
            r
            [
                "[ME, _, _]"
                "[ME, _, _]"
                "[_, _, _]"
                "[_, ME, NOONE]"
                "[P, ME, NOONE]"
                "[_, ME, R]"
                "[i R MINUS { ME } == 1, _, _]"
            ]

    let record =
        pick
            r
            [
                "X"
                "X"
                "X {{ a == 0; }}"
                "X o {{ WHERE o.a < n; }}"
                "X(1)"
                "Y"
                "Y {{ WHERE ISSUER != P; }}"
            ]

    let statement = $"RETIRE {slots} {record};"

    match r.Next 6 with
    | 0 -> "IF (ME == P) { " + statement + " }"
    | 1 -> "FOREACH (k IN 0 .. 1) { RETIRE " + slots + " X {{ a == k; }}; }"
    | _ -> statement

let private randomPublish (r: Random) (record: string) : string =
    let verifiers = pick r [ "R"; "R"; "R"; "R MINUS { ME }" ]
    let auditors = pick r [ "NOONE"; "R" ]
    let until = pick r [ ""; ""; ""; ""; " UNTIL [R >= 2, ME, NOONE] Y" ]
    $"PUBLISH [ME, {verifiers}, {auditors}] {record}{until};"

let private randomTrigger (r: Random) (record: string) : string =
    pick
        r
        [
            $"WHEN [_, ME, NOONE] {record} WHERE"
            $"WHEN [P, _, NOONE] {record} m WHERE"
            $"WHEN [R >= 1, ME, NOONE] {record} m WHERE"
            $"WHEN [R >= 2, ME, NOONE] {record} WHERE"
            $"WHERE KNOWN [_, ME, NOONE] {record} &&"
            $"WHEN [_, ME, NOONE] {record} WHERE !KNOWN [P, ME, NOONE] X(2) &&"
        ]

/// A random exchange between two nodes, with RETIREs and without them.
let private generatePair (seed: int) : string * string =
    let r = Random seed

    let retires (percent: int) : string =
        if r.Next 100 < percent then
            "\n" + randomRetire r + "\n"
        else
            ""

    let transition (name: string) (head: string) (body: string) : string =
        "TRANSITION "
        + name
        + " "
        + head
        + " @@{ "
        + retires 30
        + body
        + retires 20
        + " @@}\n"

    let node =
        "VAR Int n <- 0; VAR Bool p <- FALSE; VAR Bool q <- FALSE;\n"
        + transition "Start" "WHERE n == 0" ("n <- 1; " + randomPublish r "X(0)")
        + transition "First" (randomTrigger r "X" + " !p") ("p <- TRUE; " + randomPublish r "Y(TRUE)")
        + transition "Second" (randomTrigger r (pick r [ "X"; "Y" ]) + " p && !q") "q <- TRUE;"
        + transition
            "Again"
            (pick r [ "WHERE n == 1"; "WHERE n == 1 && q"; "WHERE n == 1 && ME == P" ])
            ("n <- 2; "
             + retires 60
             + pick r [ ""; randomPublish r "X(0)"; randomPublish r "X(1)" ])

    let faults, faulty =
        pick
            r
            [
                "", ""
                "", ""
                "FAULTS { R CRASH AT MOST 1; }", "FAULTY = {w};"
                "FAULTS { R BYZANTINE AT MOST 1; }", "FAULTY = {w};"
            ]

    let formula = pick r [ "EVENTUALLY r.p"; "EVENTUALLY r.q"; "(r.p LEADSTO r.q)" ]

    let text =
        program
            faults
            "CONST Replica P;\nRECORD X { Int a; }\nRECORD Y { Bool b; }"
            node
            $"TRUE\nPROPERTY Live : FORALL r IN HONEST(R) : CORRECT(r) => {formula}"
            ("R = {u, w}; P = u; INT 0 .. 0; " + faulty)

    text,
    text.Split '\n'
    |> Array.filter (fun line -> not (line.Contains "RETIRE"))
    |> String.concat "\n"

/// A random program that RETIREs, with a temporal property.
let generate (seed: int) : string = fst (generatePair seed)

/// Two verdicts that an oracle has compared, unless the first is undecided.
let ifDecided (verdicts: Verdict * Verdict) : (Verdict * Verdict) option =
    if (fst verdicts).IsUndecided then None else Some verdicts

/// The property's verdict alone: the reduced machine, which refuses most random RETIREs, is not searched.
let decide (limit: int64) (reductions: Set<Plan.Reduction>) (text: string) : Verdict =
    let program = typed text

    let options =
        { defaults with
            Reductions = reductions
            MaxStates = Some limit
        }

    (Liveness.Stages.check
        options
        (ResolvedModel.ResolvedModel(program, program.Models.Head))
        (List.last program.Properties))
        .Verdict

/// Compares the verdicts of a random program; returns those with and without its RETIREs.
let private compareOne (seed: int) : Verdict * Verdict =
    let text, bare = generatePair seed
    let decide = decide 1_000L
    let verdict, ofBare = decide Plan.allReductions text, decide Plan.allReductions bare

    if not verdict.IsUndecided then
        let withArrivals = decide (without "deliver") text
        Expect.isTrue (withArrivals.IsUndecided || withArrivals = verdict) $"seed {seed}, arrival steps:\n{text}"

    Expect.isFalse (verdict.IsHolds && ofBare.IsViolated) $"seed {seed}, RETIRE adds no guarantee:\n{text}"
    verdict, ofBare

/// The program has the verdict, also with arrival steps, and `replay` accepts its counterexample.
let checkCase (text: string) (expected: string) : unit =
    let program = typed text
    let result = check text
    Expect.equal (decide 100_000L (without "deliver") text) result.Verdict "with arrival steps"
    Expect.equal (word result) expected $"%A{result.Diagnostics}"

    for violation in Option.toList result.Violation do
        Expect.equal violation.Kind ViolationKind.Temporal violation.Message

        match Replay.replay program (Recording.violation "test.mommie" "" program result).Value with
        | Ok Replay.Outcome.Accepted -> ()
        | other -> failtestf "%A" other

[<Tests>]
let tests: Test =
    testList
        "liveness with RETIRE"
        [
            for name, text, expected in cases do
                test name { checkCase text expected }

            test "the explanation names the RETIRE" {
                for reductions in [ Plan.allReductions; without "deliver" ] do
                    let result =
                        checkWith
                            { defaults with
                                Reductions = reductions
                            }
                            premature

                    Expect.stringContains $"%A{result.Violation.Value.Values}" "c1's RETIRE in Next (line 10)" "why"
            }

            test "a RETIRE that is not modelled leaves a counterexample undecided" {
                let text = calling "READS" "RETIRE [ME, _, _] Ask {{ WHERE stale(); }};"
                let verdict = decide 1_000L Plan.allReductions text
                Expect.stringContains $"%A{verdict}" "a RETIRE of it calls an EXTERN READS" "why"
                Expect.stringContains (word (check (siblings "c1, s1"))) "two NODEs of one principal" "why"
            }

            test "a RETIRE that uses its own issuer set is an evaluation error" {
                let result =
                    check (asking ask (next "RETIRE [q C >= 1, _, _] Ask {{ k == COUNT(q); }};"))

                Expect.stringContains result.Violation.Value.Message "cannot use its issuer set" "why"
            }

            test "a RETIRE below its quorum still retires" {
                let body =
                    "RETIRE [C >= 2, ME, _] Ask; @@}\nTRANSITION Use WHEN [_, ME, NOONE] Ask WHERE served @@{"

                let result =
                    check ((asking ask "").Replace("served <- TRUE;", "served <- TRUE; " + body))

                Expect.stringContains result.Violation.Value.Message "has retired" "why"
            }

            oracleTest
                Campaigns.Engine
                Tier.quick
                "random programs agree with arrival steps, and with the program without RETIRE" {
                let count = 12
                let verdicts = Draw.choose count 1 (compareOne >> ifDecided)

                let isCommon (pair: Verdict * Verdict) : bool =
                    (List.filter ((=) pair) verdicts).Length > count / 20

                if Seeds.AreFixed then
                    Expect.isTrue (isCommon (Verdict.Holds, Verdict.Holds)) "some RETIREs are harmless"
                    Expect.isTrue (isCommon (Verdict.Violated, Verdict.Holds)) "some are premature"
            }
        ]
