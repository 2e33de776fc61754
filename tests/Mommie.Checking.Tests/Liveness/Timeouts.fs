/// A MODEL's TIMELY line: timeouts wait until the system is idle, except for a given number.
module Mommie.Checking.Tests.Timeouts

open System
open System.Text.RegularExpressions
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

/// A client sends its request to the next server after each timeout, without limit. Only the server of the latest attempt counts.
let private retrying (faults: string) (timeout: string) (formula: string) (items: string) : string =
    $"PROGRAM T
ROLE Client C;
ROLE Server S;
{faults}
RECORD Ask {{ Int attempt; }}
RECORD Answer {{ Int attempt; }}
DURATION d;
DURATION slow;
NODE Client IN C {{
  VAR Int attempt <- 0;
  VAR Bool answered <- FALSE;
  INIT @@{{ PUBLISH [ME, ORDER(S)[0], NOONE] Ask(0); @@}}
  TRANSITION Hear WHEN [s S == 1, ME, NOONE] Answer(attempt) WHERE !answered @@{{ answered <- TRUE; @@}}
  TRANSITION Retry FOR Int k IN {{ attempt }} WHERE !answered {timeout}
  @@{{ attempt <- attempt + 1; PUBLISH [ME, ORDER(S)[attempt %% 2], NOONE] Ask(attempt); @@}}
}}
NODE Server IN S {{
  TRANSITION Serve WHEN [c C == 1, ME, NOONE] Ask a AFTER slow @@{{ PUBLISH [ME, c, NOONE] Answer(a.attempt); @@}}
}}
PROPERTY P FAIR d, slow : FORALL c IN C : {formula}
MODEL m {{ C = {{c1}}; S = {{s1, s2}}; BOUND attempt <= 3; {items} }}
"

let private answered: string = "EVENTUALLY c.answered"
let private crashing: string = "FAULTS { S CRASH AT MOST 1; }"

let private within (attempts: int) : string =
    $"({answered}) && ALWAYS c.attempt <= {attempts}"

/// The client's timeout is `UNLESS ... WITHIN`, and the answer on its way is read by nothing else.
let private suspecting (items: string) : string =
    (Liveness.asking "" "FAIR d : FORALL c IN C : ALWAYS !c.suspects" Liveness.serves)
        .Replace("  TRANSITION Hear\n  WHEN [s S == 1, ME, NOONE] Answer\n  @@{ answered <- TRUE; @@}\n", "")
        .Replace("S = {s1}; ", "S = {s1}; " + items)

/// A node ticks forever, which must not hold off the timeout that falsifies the property.
let private ticking: string =
    program
        ""
        "DURATION tick;"
        "VAR Bool p <- FALSE;\nVAR Bool late <- FALSE;\nTRANSITION Blink EVERY tick @@{ p <- !p; @@}\nTRANSITION Expire AFTER d @@{ late <- TRUE; @@}"
        "TRUE\nPROPERTY P FAIR tick, d : FORALL r IN R : ALWAYS !r.late"
        "R = {u}; TIMELY d;"

/// Programs with a TIMELY line, each with its name and verdict.
let cases: (string * string * string) list =
    [
        "no timeout while work is due", retrying "" "AFTER d" (within 0) "TIMELY d;", "holds"
        "one early timeout", retrying "" "AFTER d" (within 0) "TIMELY d EXCEPT 1;", "violated"
        "no second early timeout", retrying "" "AFTER d" (within 1) "TIMELY d EXCEPT 1;", "holds"
        "two early timeouts", retrying "" "AFTER d" (within 1) "TIMELY d EXCEPT 2;", "violated"
        "a timeout after a crash is on time", retrying crashing "AFTER d" (within 0) "TIMELY d;", "violated"
        "one timeout gets past a crash", retrying crashing "AFTER d" (within 1) "TIMELY d;", "holds"
        "a crash and an early timeout", retrying crashing "AFTER d" (within 3) "TIMELY d EXCEPT 1;", "holds"
        "TIMELY timeouts do not wait for each other", retrying "" "AFTER d" (within 0) "TIMELY d, slow;", "violated"
        "a TIMELY period waits too", retrying "" "EVERY d" (within 0) "TIMELY d;", "holds"
        "a promised statement arrives within a TIMELY duration", suspecting "TIMELY d;", "holds"
        "or the timeout counts as early", suspecting "TIMELY d EXCEPT 1;", "violated"
        "EVERY does not hold off a timeout", ticking, "violated"
    ]

/// Delays some transitions of a program by `d`.
let private delay (random: Random) (text: string) : string =
    Regex.Replace(
        text,
        @"TRANSITION[^@]*(?=@@\{)",
        fun (trigger: Match) ->
            if Regex.IsMatch(trigger.Value, "WITHIN|AFTER|EVERY") || random.Next 5 > 1 then
                trigger.Value
            else
                trigger.Value + "AFTER d "
    )

let private withItem (item: string) (text: string) : string =
    text.Replace("MODEL m { ", $"MODEL m {{ {item} ")

let private delayed (seed: int) : string =
    let text =
        match seed % 4 with
        | 0 -> Periodic.generate seed
        | 1 -> RetireLiveness.generate seed
        | 2 -> CiteGenerator.generate seed
        | _ -> Liveness.generate seed

    delay (Random seed) text

/// A random program with timeouts, a TIMELY line and a temporal property.
let generate (seed: int) : string =
    withItem $"TIMELY d EXCEPT {seed / 4 % 2};" (delayed seed)

/// The verdict on the last property alone.
let private decide (reductions: Set<Plan.Reduction>) (text: string) : Verdict =
    let program = typed text

    let options =
        { defaults with
            Reductions = reductions - set [ Plan.Reduction.Lazy ]
            MaxStates = Some 1_500L
        }

    (Liveness.Stages.check
        options
        (ResolvedModel.ResolvedModel(program, program.Models.Head))
        (List.last program.Properties))
        .Verdict

/// Compares the verdicts of a random program; returns those with TIMELY and without it.
let private compareOne (seed: int) (text: string) : Verdict * Verdict =

    let verdicts =
        [ "TIMELY d;"; "TIMELY d EXCEPT 1;"; "" ]
        |> List.map (fun item -> decide Plan.allReductions (withItem item text))

    for stricter, looser in List.pairwise verdicts do
        Expect.isFalse (stricter.IsViolated && looser.IsHolds) $"seed {seed}, TIMELY only removes runs:\n{text}"

    if not verdicts.Head.IsUndecided then
        let withArrivals = decide (without "deliver") (withItem "TIMELY d;" text)
        Expect.isTrue (withArrivals.IsUndecided || withArrivals = verdicts.Head) $"seed {seed}, arrival steps:\n{text}"

    verdicts.Head, List.last verdicts

[<Tests>]
let tests: Test =
    testList
        "TIMELY"
        [
            for name, text, expected in cases do
                test name { RetireLiveness.checkCase text expected }

            test "without it, unbounded retries leave the property undecided, and the fix names it" {
                let result = check (retrying "" "AFTER d" answered "")
                Expect.stringContains (word result) "BOUND cut" "why"
                Expect.stringContains $"%A{result.Diagnostics}" "TIMELY" "the fix"
            }

            test "the report lists it among the bounds" {
                Expect.contains
                    (check (retrying "" "AFTER d" answered "TIMELY d EXCEPT 1;")).Bounds
                    "TIMELY: for PROPERTYs, d can expire only when nothing else is due, except for 1 early timeout"
                    "bound"
            }

            test "invariants are searched with every timeout" {
                let text =
                    (retrying "" "AFTER d" answered "TIMELY d;")
                        .Replace("PROPERTY P", "INVARIANT First : FORALL c IN C : c.attempt == 0\nPROPERTY P")

                Expect.equal (check text).Violation.Value.Property "First" "violated"
            }

            test "a search that stops early says what is large, and suggests it" {
                let text =
                    (retrying "" "AFTER d" answered "").Replace("attempt <= 3", "attempt <= 6")

                let reduced = (check text).DistinctStates

                let result =
                    checkWith
                        { defaults with
                            MaxStates = Some(reduced + 1L)
                        }
                        text

                Expect.equal result.DistinctStates reduced "the reduced machine is searched to the end"
                Expect.isNonEmpty result.Explosion.Value.Largest "components"
                Expect.contains (result.Explosion.Value.Suggestions |> List.map _.Line) "TIMELY d, slow;" "suggestion"
            }

            oracleTest Campaigns.Engine Tier.quick "random programs agree with arrival steps, and lose runs only" {
                let verdicts =
                    Draw.texts 12 1 delayed (fun seed -> compareOne seed >> RetireLiveness.ifDecided)

                if Seeds.AreFixed then
                    Expect.exists verdicts (fst >> _.IsHolds) "some hold"
                    Expect.exists verdicts (fst >> _.IsViolated) "some do not"

                if verdicts.Length > 100 then
                    Expect.contains verdicts (Verdict.Holds, Verdict.Violated) "some hold only with TIMELY"
            }
        ]
