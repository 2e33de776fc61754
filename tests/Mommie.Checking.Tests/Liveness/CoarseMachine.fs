/// The coarse liveness machine against the exact one, which is its oracle.
module Mommie.Checking.Tests.CoarseMachine

open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Liveness.Answers
open Mommie.Checking.Liveness.Temporal
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

/// The coarse and the exact machine's answers on the last property.
let private answers (limit: int64) (text: string) : Answer * Lazy<Answer> =
    let program = typed text
    let model, property = program.Models.Head, List.last program.Properties

    let options =
        { defaults with
            Reductions = without "lazy"
            MaxStates = Some limit
        }

    Liveness.Stages.coarsely options (Plans.live options.Reductions program model property),
    lazy (Liveness.Stages.check options (ResolvedModel.ResolvedModel(program, model)) property)

/// Each honest replica confirms a proposal once it knows of enough votes. The liar's votes arrive in any subset.
let private voting (needed: int) (ints: string) : string =
    program
        "FAULTS { R BYZANTINE AT MOST 1; }"
        "RECORD Vote { Int n; }"
        $"VAR Bool done <- FALSE;
INIT @@{{ PUBLISH [ME, R, R] Vote(0); @@}}
TRANSITION Confirm WHERE !done && KNOWN [R >= {needed}, _, ME] Vote(0) @@{{ done <- TRUE; @@}}"
        "TRUE\nPROPERTY P : FORALL r IN HONEST(R) : EVENTUALLY r.done"
        $"R = {{u, v, w, x}}; FAULTY = {{x}}; INT {ints};"

/// Live only because a node still holds the lie that it has used.
let private reusing: string =
    program
        "FAULTS { R BYZANTINE AT MOST 1; }"
        "RECORD X { }"
        "VAR Int n <- 0;
TRANSITION First WHEN [_, ME, NOONE] X WHERE n == 0 @@{ n <- 1; @@}
TRANSITION Second WHEN [_, ME, NOONE] X WHERE n == 1 @@{ n <- 2; @@}"
        "TRUE\nPROPERTY P : FORALL r IN HONEST(R) : r.n == 1 LEADSTO r.n == 2"
        "R = {u, w}; FAULTY = {w};"

/// Compares the two machines on a program; returns the coarse verdict.
let private compareOne (text: string) : Verdict =
    let coarse, exact = answers 1_500L text

    if not coarse.Verdict.IsUndecided && not exact.Value.Verdict.IsUndecided then
        Expect.equal coarse.Verdict exact.Value.Verdict text

    coarse.Verdict

let private generators: (int -> string) list =
    [
        Liveness.generate
        Periodic.generate
        RetireLiveness.generate
        CiteGenerator.generate
        Timeouts.generate
    ]

[<Tests>]
let tests: Test =
    testList
        "the coarse liveness machine"
        [
            test "decides a property whose exact machine is too large" {
                let result = check (voting 3 "0 .. 20")
                Expect.equal (word result) "holds" "verdict"
                Expect.exists result.Bounds _.Contains("coarse liveness search") "the report says so"
            }

            test "its counterexample is a run of the exact machine" {
                let text = voting 4 "0 .. 20"
                let program = typed text
                let result = checkWith { defaults with WalksBeside = false } text
                Expect.equal (word result) "violated" "verdict"
                Expect.exists result.Bounds _.Contains("coarse liveness search") "the report says so"

                match Replay.replay program (Runs.Recording.violation "test.mommie" "" program result).Value with
                | Ok Replay.Outcome.Accepted -> ()
                | other -> failtestf "%A" other
            }

            test "a spurious counterexample is not reported" {
                let coarse, exact = answers 1_000L reusing
                Expect.isTrue coarse.Verdict.IsUndecided $"%A{coarse.Verdict}"
                Expect.equal exact.Value.Verdict Verdict.Holds "the exact machine"
            }

            oracleTest Campaigns.Engine Tier.integration "it never contradicts the exact machine" {
                let handWritten =
                    [
                        for _, text, _ in CiteCases.all @ Periodic.cases @ RetireLiveness.cases @ Timeouts.cases -> text
                    ]

                let generate (seed: int) : string =
                    generators[seed % generators.Length](seed / generators.Length)

                let random =
                    Draw.texts (4 * generators.Length) generators.Length generate (fun _ text ->
                        Some(compareOne text) |> Option.filter (_.IsUndecided >> not))

                let verdicts = List.map compareOne (Tier.size handWritten []) @ random

                if Seeds.AreFixed then
                    for verdict in [ Verdict.Holds; Verdict.Violated ] do
                        Expect.isGreaterThan
                            (List.filter ((=) verdict) verdicts).Length
                            (verdicts.Length / 10)
                            $"{verdict}"
            }
        ]
