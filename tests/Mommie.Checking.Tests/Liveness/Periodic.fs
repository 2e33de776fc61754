/// EVERY: instances fire repeatedly, runs may cycle, and a firing without effect is not owed.
module Mommie.Checking.Tests.Periodic

open Expecto
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

let private timed (transitions: string) (claim: string) : string =
    program
        "FAULTS { R BYZANTINE AT MOST 1; }"
        "RECORD X { Int a; }"
        ("  VAR Int n <- 0;\n  VAR Bool p <- FALSE;\n" + transitions)
        claim
        "R = {u, w}; FAULTY = {w};"

let private property (transitions: string) (fair: string) (formula: string) : string =
    timed transitions $"TRUE\nPROPERTY P {fair} : FORALL r IN HONEST(R) : {formula}"

let private counting: string =
    "TRANSITION Tick WHERE n < 3 EVERY d @@{ n <- n + 1; @@}"

let private blinking: string = "TRANSITION Blink EVERY d @@{ p <- !p; @@}"

/// Programs with a temporal property, each with its name and verdict.
let cases: (string * string * string) list =
    [
        "a FAIR period repeats", property counting "FAIR d" "EVENTUALLY r.n == 3", "holds"
        "a period that is not FAIR may stop", property counting "" "r.n == 1 LEADSTO r.n == 2", "violated"
        "a cycle recurs", property blinking "FAIR d" "(ALWAYS EVENTUALLY r.p) && (ALWAYS EVENTUALLY !r.p)", "holds"
        "a cycle never settles", property blinking "FAIR d" "EVENTUALLY ALWAYS r.p", "violated"
        "a firing without effect is not owed",
        property "TRANSITION Ping EVERY d @@{ p <- TRUE; @@}" "FAIR d" "EVENTUALLY r.n == 1",
        "violated"
        "an idle instance does not excuse another",
        property "TRANSITION Raise FOR Int i IN 0 .. 1 EVERY d @@{ n <- MAX({n, i}); @@}" "FAIR d" "EVENTUALLY r.n == 1",
        "holds"
        "an instance that may choose to do nothing is not owed",
        property
            "INIT @@{ PUBLISH [ME, R, NOONE] X(0); @@}\nTRANSITION Count WHEN [q R >= 1, ME, NOONE] X(0) EVERY d @@{ IF (ME IN q) { n <- 1; } @@}"
            "FAIR d"
            "EVENTUALLY r.n == 1",
        "violated"
        "a cycle starves nothing that stays enabled",
        property (blinking + "\nTRANSITION Once @@{ n <- 1; @@}") "FAIR d" "EVENTUALLY r.n == 1",
        "holds"
        "a cycle starves what it keeps disabling",
        property (blinking + "\nTRANSITION Once WHERE p @@{ n <- 1; @@}") "FAIR d" "EVENTUALLY r.n == 1",
        "violated"
    ]

/// One instance cycles, and the property needs the other.
let competing: string =
    property
        "TRANSITION Both FOR Bool b IN {TRUE, FALSE} EVERY d @@{ IF (b) { p <- !p; } ELSE { n <- 1; } @@}"
        "FAIR d"
        "EVENTUALLY r.n == 1"

let private assertReplays (text: string) (result: ModelResult) : unit =
    let program = typed text

    match
        Runs.Recording.violation "test.mommie" "" program result
        |> Option.map (Replay.replay program)
    with
    | Some(Ok Replay.Outcome.Accepted) -> ()
    | other -> failtestf "%A\n%s" other text

/// What random walks alone find against the program's temporal property.
let private walked (text: string) : Violation option =
    let program = typed text
    let temporal = program.Properties |> List.find (fun p -> not p.IsInvariant)

    Liveness.Walking.PropertyWalks.Of(
        defaults,
        Mommie.Core.Semantics.ResolvedModel.ResolvedModel(program, program.Models.Head),
        temporal
    )
    |> Option.bind (fun walks -> walks.Take(walksOf 30L 1L 10, 5_000L))

/// A random program with EVERY and a temporal property.
let generate (seed: int) : string =
    ServiceGenerator.extend seed (Liveness.generate seed)

/// The verdict, if it is known with and without *deliver*, which must agree with each other, `replay` and random walks.
let private compareOne (text: string) : string option =

    let options =
        { defaults with
            MaxStates = Some 1_500L
        }

    let reduced = checkWith options text

    if reduced.Verdict.IsUndecided then
        None
    else
        let explicit =
            checkWith
                { options with
                    Reductions = without "deliver"
                }
                text

        if not explicit.Verdict.IsUndecided then
            Expect.equal (word explicit) (word reduced) text

        if reduced.Verdict.IsViolated then
            assertReplays text reduced
        else
            Expect.isNone (walked text) text

        Some(word reduced)

[<Tests>]
let tests: Test =
    testList
        "EVERY"
        [
            test "an instance fires again, whatever reductions are on" {
                violated (timed counting "FORALL r IN HONEST(R) : r.n < 3")
                holds (timed (counting.Replace("EVERY", "AFTER")) "FORALL r IN HONEST(R) : r.n < 2")
            }
            test "a call is consumed once" {
                holds (timed "INPUT go();\nON go() EVERY d @@{ n <- n + 1; @@}" "FORALL r IN HONEST(R) : r.n < 2")
            }
            test "no fired instances are kept" {
                Expect.equal
                    (check (timed blinking "FORALL r IN HONEST(R) : r.p || !r.p")).DistinctStates
                    2L
                    "on and off"
            }
            test "a cycling instance does not starve another" { Expect.equal (word (check competing)) "holds" "fair" }
            for name, text, verdict in cases do
                test name {
                    let result = check text
                    Expect.equal (word result) verdict "the search"
                    Expect.equal (walked text).IsSome (verdict = "violated") "random walks"

                    if verdict = "violated" then
                        assertReplays text result
                }
            test "a counterexample explains what is starved, not what cycles" {
                let text =
                    property (blinking + "\nTRANSITION Once WHERE p @@{ n <- 1; @@}") "FAIR d" "EVENTUALLY r.n == 1"

                let names = (check text).Violation.Value.Values |> List.map _.Name
                Expect.equal (names |> List.filter _.StartsWith("never")) [ "never: u.Once" ] "explained"
            }
            oracleTest Campaigns.Engine Tier.quick "random programs" {
                let verdicts = Draw.texts 12 1 generate (fun _ -> compareOne)

                if Seeds.AreFixed then
                    Expect.equal (Set.ofList verdicts) (set [ "holds"; "violated" ]) "both verdicts occur"
            }
        ]
