/// Proofs of liveness against the model checker, on random programs.
module Mommie.Proof.Tests.Induction.RandomLivenessTests

open System
open Expecto
open Mommie.Checking
open Mommie.Induction.Outcome
open Mommie.Proof.Tests
open Mommie.Testing
open Mommie.Seeding

/// What became of one PROPERTY. It holds if no MODEL leaves it undecided or violates it.
type private Score =
    {
        IsRefuted: bool
        Holds: bool
        IsProved: bool
    }

let private budget: TimeSpan = TimeSpan.FromSeconds 2.0

let private scores (text: string) (proof: string option) : Score list =
    let alone = Support.program text
    let programs = alone :: List.map (Attempts.combined text) (Option.toList proof)

    [
        for name in Judges.propertiesOf alone do
            let verdicts = List.map snd (Judges.searched alone name)
            let isRefuted = List.contains Result.Verdict.Violated verdicts

            let isProved =
                programs
                |> List.exists (fun program -> (Judges.attempted budget program name).IsProved)

            Expect.isFalse (isRefuted && isProved) ($"{name} is proved, but violated:\n{text}" + defaultArg proof "")

            {
                IsRefuted = isRefuted
                Holds = List.forall ((=) Result.Verdict.Holds) verdicts
                IsProved = isProved
            }
    ]

/// Every program has a fair run, so a proof of this PROPERTY shows that something is taken to be due for ever. None if the rule does not
/// cover the seed's program.
let private provesFalsehood (seed: int) : bool option =
    let never = "\nPROPERTY Never FAIR tick, tock : EVENTUALLY FALSE\n"

    Random.Programs.typed (Random.Programs.generate seed + never)
    |> Result.toOption
    |> Option.bind (fun program ->
        match Judges.attempted (TimeSpan.FromSeconds 0.3) program "Never" with
        | Verdict.Undecided { Obstacle = Obstacle.OutsideRule _ } -> None
        | verdict -> Some verdict.IsProved)

[<Tests>]
let tests: Test =
    testList
        "liveness proofs on random programs"
        [
            oracleTest Campaigns.Invariants Tier.integration "what the prover takes to be due, the checker owes" {
                let findings =
                    Draw.map 40 1 (fun seed ->
                        let text = fst (RelayPrograms.generate seed)
                        let found = DueOracle.compare (Random seed) (Support.program text) "P0"
                        Expect.isEmpty found.Objections (String.concat "\n" (found.Objections @ [ text ]))
                        found)

                let due, resting =
                    List.sumBy (fun (f: DueOracle.Findings) -> f.Due) findings,
                    List.sumBy (fun (f: DueOracle.Findings) -> f.Resting) findings

                printfn $"{findings.Length} programs: {due} due instances, {resting} states at rest"

                if Seeds.AreFixed then
                    Expect.isGreaterThan due 1_000 "due instances"
                    Expect.isGreaterThan resting 100 "states at rest"
            }

            oracleTest
                Campaigns.Invariants
                Tier.integration
                "EVENTUALLY FALSE is proved of no program, whatever its constructs" {
                let verdicts =
                    Draw.choose 20 1 (fun seed ->
                        provesFalsehood seed
                        |> Option.map (fun isProved -> Expect.isFalse isProved (Random.Programs.generate seed)))

                if Seeds.AreFixed then
                    Expect.isGreaterThan verdicts.Length 5 "programs that the rule covers"
            }

            oracleTest
                Campaigns.Invariants
                Tier.integration
                "no refuted PROPERTY is proved, and half of those that hold are" {
                let all =
                    Draw.map 6 1 (fun seed -> RelayPrograms.generate seed ||> scores) |> List.concat

                let count (test: Score -> bool) : int = (List.filter test all).Length
                let holding, proved = count _.Holds, count (fun s -> s.Holds && s.IsProved)

                printfn
                    $"{all.Length} PROPERTYs: {count _.IsRefuted} refuted, {holding} hold in the MODELs, {proved} of those proved"

                if Seeds.AreFixed then
                    Expect.isGreaterThan (count _.IsRefuted) 4 "refuted"
                    Expect.isGreaterThan holding 2 "holding"
                    Expect.isGreaterThanOrEqual (2 * proved) holding "proved"
            }
        ]
    |> testSequenced
