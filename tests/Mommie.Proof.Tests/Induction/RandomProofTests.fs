/// Written proofs against the model checker, on random programs. MOMMIE_SEEDS=FIRST:COUNT chooses the seeds.
module Mommie.Proof.Tests.Induction.RandomProofTests

open System
open Expecto
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Refutation
open Mommie.Testing

let private seeds: int list =
    match (string (Environment.GetEnvironmentVariable "MOMMIE_SEEDS")).Split ':' with
    | [| first; count |] -> List.init (int count) ((+) (int first))
    | _ -> Tier.pick [ 1..12 ] [ 1..2000 ]

/// The lemmas and loop invariants that an unreduced search refutes first, in each MODEL.
let private violated (program: Program) : string list =
    let options =
        { Result.defaults with
            Reductions = Set.empty
            MaxStates = Some 400L
            Workers = 1
        }

    [
        for model in program.Models do
            match
                refutes
                    program
                    model
                    (Checker.check
                        options
                        program
                        { model with
                            Check = program.Properties |> List.map _.Name
                        })
            with
            | Some(Goal.Invariant name) -> name
            | _ -> ()
    ]

/// What one seed showed.
type private Score =
    {
        FalseProof: string option
        Proved: int
        ProvedLoops: int
        HasFalseLemma: bool
    }

/// A search stops at the first violation, so the proved claims are checked without the others.
let private trial (seed: int) : Score =
    let text, proof = LoopPrograms.generate seed
    let whole = Attempts.combined text (LoopPrograms.print proof)

    let proved =
        Set(Attempts.provedIn (Attempts.check Attempts.plain whole (Attempts.lemmasOf whole)))

    let kept =
        { proof with
            Lemmas = proof.Lemmas |> List.filter (fst >> proved.Contains)
            Loops =
                LoopPrograms.labelled proof
                |> List.filter (fst >> proved.Contains)
                |> List.map snd
        }

    {
        FalseProof =
            (if proved.IsEmpty then
                 []
             else
                 violated (Attempts.combined text (LoopPrograms.print kept)))
            |> List.tryHead
            |> Option.map (fun name -> $"seed {seed}: {name} is proved and violated\n{text}\n{LoopPrograms.print kept}")
        Proved = kept.Lemmas.Length
        ProvedLoops = kept.Loops.Length
        HasFalseLemma = seed % 100 < 13 && not (violated whole).IsEmpty
    }

[<Tests>]
let tests: Test =
    test "no random proof file proves what the checker violates" {
        let scores = List.map trial seeds
        let lemmas, loops = List.sumBy _.Proved scores, List.sumBy _.ProvedLoops scores
        let refuted = (scores |> List.filter _.HasFalseLemma).Length

        printfn
            $"{scores.Length} programs: {lemmas} lemmas and {loops} loop invariants proved; {refuted} of those sampled have a false one"

        Expect.isEmpty (scores |> List.choose _.FalseProof |> List.truncate 3 |> String.concat "\n") "false proofs"
        Expect.isGreaterThan (2 * lemmas) scores.Length "proved lemmas"
        Expect.isGreaterThan (4 * loops) scores.Length "proved loop invariants"
        Expect.isTrue (scores |> List.exists _.HasFalseLemma) "false lemmas are among those tried"
    }
