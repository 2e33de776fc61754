/// The prover against the model checker, on random programs.
module Mommie.Proof.Tests.Induction.RandomSoundnessTests

open System
open Expecto
open Mommie.Checking
open Mommie.Checking.Refutation
open Mommie.Proof.Tests
open Mommie.Testing
open Mommie.Seeding

/// What one mode of the prover did with one program.
type Score =
    {
        /// violated goals that were proved, each with the MODEL that violates it
        FalseProofs: string list
        Violated: int
        Holding: int
        /// of `Holding`
        Proved: int
    }

let private budget = TimeSpan.FromSeconds 0.2

/// The scores of the seed's program, with samples and without.
let trial (seed: int) : Score * Score =
    let text = Corpus.generate seed
    let program = Support.program text
    let evidence = Oracle.examine program

    let goals = List.ofSeq evidence.Violated.Keys @ evidence.Holding |> List.distinct

    let score (samples: Sample.Sample list) =
        let proved = Attempts.proved budget samples program goals

        {
            FalseProofs =
                [
                    for goal in List.filter evidence.Violated.ContainsKey proved ->
                        $"seed {seed}: {goal} is proved, but violated in {evidence.Violated[goal]}\n{text}"
                ]
            Violated = evidence.Violated.Count
            Holding = evidence.Holding.Length
            Proved =
                evidence.Holding
                |> List.filter (fun goal -> List.contains goal proved)
                |> List.length
        }

    score (List.truncate 100 evidence.Samples), score []

let private expectSound (mode: string) (scores: Score list) : unit =
    let total (count: Score -> int) = List.sumBy count scores

    Expect.isEmpty
        (scores |> List.collect _.FalseProofs |> List.truncate 3 |> String.concat "\n")
        $"false proofs {mode}"

    if Seeds.AreFixed then
        Expect.isGreaterThan (2 * total _.Violated) scores.Length "violated claims"
        Expect.isGreaterThan (total _.Holding) scores.Length "invariants that hold"
        Expect.isGreaterThanOrEqual (5 * total _.Proved) (total _.Holding) $"a fifth of them proved {mode}"

let private lateFailures (name: string) (generate: int -> string) : Test =
    oracleTest Campaigns.Invariants Tier.long $"the generated programs that fail only {name} do so" {

        for text in Seeds.Sample(List.init 60 generate |> List.distinct, 3) do
            let program = Support.program text

            let verdicts =
                [
                    for model in program.Models ->
                        model.Name,
                        refutes
                            program
                            model
                            (Checker.check
                                { Result.defaults with
                                    WalksBeside = true
                                }
                                program
                                model)
                ]

            Expect.equal verdicts [ "hides", None; "shows", Some(Goal.Invariant "Late") ] text
            Seeds.Judged()
    }

[<Tests>]
let tests: Test =
    testList
        "induction on random programs"
        [
            oracleTest Campaigns.Invariants Tier.quick "nothing violated is proved, and a fifth of what holds is" {
                let scores =
                    if Seeds.AreFixed then
                        List.map trial [ 14; 15; 12 ]
                    else
                        Draw.map 3 1 trial

                expectSound "with samples" (List.map fst scores)
                expectSound "without samples" (List.map snd scores)
            }

            lateFailures "with seven nodes" LateFailures.sevenNodes
            lateFailures "in a third round" LateFailures.thirdRound
        ]
    |> testSequenced
