/// Reduction *dead*: what it forgets, and what it must not change.
module Mommie.Checking.Tests.DeadFirings

open System.Collections.Generic
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Seeding
open Mommie.Testing

let private withDead: Options =
    { defaults with
        Reductions = Plan.stateReductions.Add Plan.Dead
    }

let private withoutDead: Options =
    { defaults with
        Reductions = Plan.stateReductions
    }

/// A node that may toggle `on` once in each of three rounds. Only `fired` tells in which of the past rounds it did.
let private rounds (faults: string) (guard: string) (more: string) (invariant: string) : string =
    program
        faults
        ""
        $"  VAR Int round <- 0;
  VAR Bool on <- FALSE;
  TRANSITION Toggle FOR Int r IN 0 .. 2 WHERE {guard} @@{{ on <- !on; @@}}
  TRANSITION Next FOR Int r IN {{ round }} WHERE r < 2 @@{{ round <- r + 1; @@}}
  {more}"
        $"FORALL p IN R : {invariant}"
        "R = { a };"

let private always: string = "p.on || p.round >= 0"

let private summary (options: Options) (text: string) : string * int64 * bool =
    let result = checkWith options text
    word result, result.DistinctStates, List.contains "dead" result.Reductions

/// Compares searches of a random program with the reference semantics, which keeps every instance. Whether any were dropped.
let private agrees (text: string) : bool =
    let program = typed text

    let started, placements =
        (Reference.starting id withDead.Reductions program program.Models.Head).Value

    let sweeper =
        Reductions.Sweeping.Sweeper(
            started,
            Encoding.Layout.Layout started.World,
            DeadInstances.rules started.World.Plan
        )

    let kept, swept = HashSet<uint64>(), HashSet<uint64>()

    let record (_: bool) (_: int) (state: World.State) : unit =
        let copy = Array.copy state
        sweeper.Sweep copy
        kept.Add(Value.fingerprint state) |> ignore
        swept.Add(Value.fingerprint copy) |> ignore

    let outcome (result: ModelResult) : string * int option =
        word result, result.Violation |> Option.map _.Trace.Steps.Length

    if (Reference.exploreEach 1_000 record (started, placements)).Limited then
        false
    else
        let expected, found = checkWith withoutDead text, checkWith withDead text
        Expect.equal (outcome found) (outcome expected) $"verdict and shortest run of\n{text}"
        Expect.equal (word (check text)) (word expected) $"verdict with all reductions of\n{text}"
        let isCounted = found.Verdict.IsHolds && List.contains "dead" found.Reductions

        if isCounted then
            Expect.equal found.DistinctStates (int64 swept.Count) $"states of\n{text}"

        isCounted && swept.Count < kept.Count

[<Tests>]
let tests: Test =
    testList
        "dead instances"
        [
            oracleTest
                Campaigns.Engine
                Tier.integration
                "random programs have the swept states of the reference semantics" {
                let most = 40

                let dropping =
                    Draw.texts most 1 RoundPrograms.generate (fun _ -> agrees >> Some)
                    |> List.filter id

                if Seeds.AreFixed then
                    Expect.isGreaterThan dropping.Length (most / 10) "programs in which states were merged"
            }

            test "those of past rounds are forgotten" {
                let text = rounds "" "r == round" "" always
                Expect.equal (summary withoutDead text) ("holds", 2L + 4L + 8L, false) "kept"
                Expect.equal (summary withDead text) ("holds", 2L + 4L + 4L, true) "forgotten"
            }

            test "they stay if the round can fall" {
                let back = "TRANSITION Back WHERE round == 2 @@{ round <- 0; @@}"
                let text = rounds "" "r == round" back always

                Expect.equal
                    (checkWith withDead text).DistinctStates
                    (checkWith withoutDead text).DistinctStates
                    "states"
            }

            for held, other in [ "TRUE", "FALSE"; "FALSE", "TRUE" ] do
                test $"no rule relies on VALUE(NIL) being {other}" {
                    let text (more: string) : string =
                        program
                            ""
                            ""
                            $"  VAR OPTION<Bool> s <- SOME({held});
  VAR Bool on <- FALSE;
  TRANSITION Use FOR Int r IN 0 .. 1 WHERE s == SOME({held}) @@{{ s <- SOME({other}); on <- !on; @@}}
  {more}"
                            "FORALL p IN R : p.on || p.s != SOME(TRUE) || p.s != NIL"
                            "R = { a };"

                    let hasRule (more: string) : bool =
                        List.contains "dead" (checkWith withDead (text more)).Reductions

                    Expect.isTrue (hasRule "") "while s has a value"
                    Expect.isFalse (hasRule "TRANSITION Clear @@{ s <- NIL; @@}") "if s can lose it"
                }

            test "a counterexample is a shortest run" {
                let text = rounds "" "r == round" "" "!(p.on && p.round == 2)"
                let steps = (checkWith withDead text).Violation |> Option.map _.Trace.Steps.Length
                Expect.equal steps (Some 3) "steps"
                violated text
            }

            test "a restart revives them" {
                let text = rounds "FAULTS { R RESTART; }" "r == round" "" always
                Expect.equal (summary withDead text) ("holds", 20L, true) "the same states in each incarnation"
            }

            test "an error in the WHERE of a forgotten instance is none" {
                // `Next` waits for `Toggle`, so only an instance that has fired would divide by zero.
                let text =
                    program
                        ""
                        ""
                        "  VAR Int round <- 0;
  VAR Bool on <- FALSE;
  TRANSITION Toggle FOR Int r IN { 0 } WHERE 1 / (r + 1 - round) == 1 && r == round @@{ on <- !on; @@}
  TRANSITION Next WHERE on && round == 0 @@{ round <- 1; @@}"
                        $"FORALL p IN R : {always}"
                        "R = { a };"

                Expect.equal (summary withDead text) ("holds", 3L, false) "searched again"
            }

            test "an error in the WHERE of a dead instance that never fired is found" {
                violated (rounds "" "1 / (r + 1 - round) >= 0 && r == round" "" always)
            }

            test "an instance stays if its condition overflows" {
                let text =
                    program
                        ""
                        ""
                        "  VAR Int round <- 0;
  VAR Bool on <- FALSE;
  TRANSITION Toggle FOR Int r IN { 1 } WHERE r >= round + 1 @@{ on <- !on; @@}
  TRANSITION Next WHERE on && round == 0 @@{ round <- 9223372036854775807; @@}"
                        $"FORALL p IN R : {always}"
                        "R = { a };"

                Expect.equal (summary withDead text) ("holds", 3L, true) "no error"
            }
        ]
