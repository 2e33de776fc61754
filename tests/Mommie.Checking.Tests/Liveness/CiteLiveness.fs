/// Temporal properties of programs that cite: known verdicts, and random programs under three oracles.
module Mommie.Checking.Tests.CiteLiveness

open System.IO
open Expecto
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Tests.Programs
open Mommie.Testing
open Mommie.Seeding

let private planOf (text: string) : Plan.Plan =
    let program = typed text
    Plans.live Plan.allReductions program program.Models.Head (List.last program.Properties)

/// Compares the verdicts of a random program; returns those with and without its citations.
let private compareOne (seed: int) (text: string) : Verdict * Verdict =
    let decide = RetireLiveness.decide 1_000L
    let exact = without "lazy"
    let verdict, ofBare = decide exact text, decide exact (CiteGenerator.uncited text)

    if not verdict.IsUndecided then
        let withArrivals = decide (without "deliver") text
        Expect.isTrue (withArrivals.IsUndecided || withArrivals = verdict) $"seed {seed}, arrival steps:\n{text}"

        let coarse = (Liveness.Stages.coarsely defaults (planOf text)).Verdict
        Expect.isTrue (coarse.IsUndecided || coarse = verdict) $"seed {seed}, the coarse machine:\n{text}"

    // Without citations, the liveness machine relies on the reduced one to refuse a RETIRE.
    if verdict.IsViolated && ofBare.IsHolds then
        let bare = check (CiteGenerator.uncited text)
        Expect.isFalse bare.Verdict.IsHolds $"seed {seed}, CITING ends no guarantee:\n{text}"

    verdict, ofBare

/// The RETIRE check fails, and the property's own machine has the verdict.
let private checkDespiteRetire (text: string) (expected: string) : unit =
    Expect.stringContains (check text).Violation.Value.Message "has retired" "the RETIRE check"

    for reductions in [ Plan.allReductions; without "deliver" ] do
        let verdict = RetireLiveness.decide 100_000L reductions text
        Expect.equal (string verdict) (if expected = "holds" then "Holds" else "Violated") "the property"

[<Tests>]
let tests: Test =
    listIn
        Tier.integration
        "liveness with CITING"
        [
            for name, text, expected in CiteCases.all do
                test name {
                    if CiteCases.usingRetiredLies.Contains name then
                        checkDespiteRetire text expected
                    else
                        RetireLiveness.checkCase text expected
                }

            test "the explanation names the statement that is not cited" {
                let result = check (CiteCases.withCitation "")

                Expect.stringContains
                    $"%A{result.Violation.Value.Values}"
                    "of the Byzantine s1 need not arrive: its issuer need not deliver it, and no correct node forwards (cites) it to d1"
                    "why"
            }

            test "a citation that is not modelled leaves a counterexample undecided" {
                let text = CiteCases.withCitation "CITING [q S >= 1, _, D] Ev {{ k == COUNT(q); }}"
                Expect.stringContains (word (check text)) "its CITING uses its own issuer set" "why"
            }

            test "nothing in the examples is approximated" {
                let specs = Path.Combine(TlaEmission.root, "specs")

                for file in [ "Pbft/Pbft"; "Services/PbftService"; "Services/RaftService" ] do
                    let text = File.ReadAllText(Path.Combine(specs, file + ".mommie"))
                    Expect.isEmpty (planOf text).Live.Value.Unheeded file
            }

            test "a citation of what is promised anyway adds no state" {
                let text =
                    program
                        ""
                        "RECORD X { }"
                        "TRANSITION Echo WHEN [_, _, R] X @@{ PUBLISH [ME, R, R] X() CITING [_, _, R] X; @@}"
                        "TRUE\nPROPERTY P : EVENTUALLY TRUE"
                        "R = {u, w};"

                Expect.isEmpty (planOf text).Live.Value.Cite.Pairs "components"
            }

            oracleTest
                Campaigns.Engine
                Tier.quick
                "random programs agree with arrival steps, the coarse machine, and the program without CITING" {
                let count = 16

                let verdicts =
                    Draw.texts count 1 CiteGenerator.generate (fun seed -> compareOne seed >> RetireLiveness.ifDecided)

                let isCommon (pair: Verdict * Verdict) : bool =
                    (List.filter ((=) pair) verdicts).Length > count / 20

                if Seeds.AreFixed then
                    Expect.isTrue (isCommon (Verdict.Holds, Verdict.Violated)) "some are live thanks to CITING"
                    Expect.isTrue (isCommon (Verdict.Violated, Verdict.Violated)) "some cite too little"
            }
        ]
