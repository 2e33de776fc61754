/// Written proofs against the model checker, on random programs.
module Mommie.Proof.Tests.Induction.RandomProofTests

open Expecto
open Mommie.Core.Model.Tree
open Mommie.Checking
open Mommie.Checking.Refutation
open Mommie.Induction
open Mommie.Testing
open Mommie.Seeding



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

/// The proof without what is not proved. A search stops at the first violation, so the proved claims are checked without the others.
let private onlyProved (proved: Set<string>) (proof: LoopPrograms.Proof) : LoopPrograms.Proof =
    { proof with
        Lemmas = proof.Lemmas |> List.filter (fst >> proved.Contains)
        Loops =
            LoopPrograms.labelled proof
            |> List.filter (fst >> proved.Contains)
            |> List.map snd
    }

let private falseProof (seed: int) (text: string) (kept: LoopPrograms.Proof) : string option =
    (if kept.Lemmas.IsEmpty && kept.Loops.IsEmpty then
         []
     else
         violated (Attempts.combined text (LoopPrograms.print kept)))
    |> List.tryHead
    |> Option.map (fun name -> $"seed {seed}: {name} is proved and violated\n{text}\n{LoopPrograms.print kept}")

let private trial (seed: int) : Score =
    let text, proof = LoopPrograms.generate seed
    let whole = Attempts.combined text (LoopPrograms.print proof)

    let kept =
        onlyProved (Set(Attempts.provedIn (Attempts.check Attempts.plain whole (Attempts.lemmasOf whole)))) proof

    {
        FalseProof = falseProof seed text kept
        Proved = kept.Lemmas.Length
        ProvedLoops = kept.Loops.Length
        HasFalseLemma = seed % 100 < 13 && not (violated whole).IsEmpty
    }

let private soundness: Test =
    oracleTest Campaigns.Invariants Tier.quick "no random proof file proves what the checker violates" {
        let scores = Draw.map 12 101 trial
        let lemmas, loops = List.sumBy _.Proved scores, List.sumBy _.ProvedLoops scores
        let refuted = (scores |> List.filter _.HasFalseLemma).Length

        printfn
            $"{scores.Length} programs: {lemmas} lemmas and {loops} loop invariants proved; {refuted} of those sampled have a false one"

        Expect.isEmpty (scores |> List.choose _.FalseProof |> List.truncate 3 |> String.concat "\n") "false proofs"

        if Seeds.AreFixed then
            Expect.isGreaterThan (2 * lemmas) scores.Length "proved lemmas"
            Expect.isGreaterThan (4 * loops) scores.Length "proved loop invariants"
            Expect.isTrue (scores |> List.exists _.HasFalseLemma) "false lemmas are among those tried"
    }

/// What an edit between two runs showed.
type private EditScore =
    {
        Fault: string option
        Reused: int
        /// claims that the edit took from proved to undecided
        Lost: int
    }

let private editTrial (seed: int) : EditScore =
    let first, (text, proof) = EditedPrograms.generate seed

    let check (cache: string) (program: string, parts: LoopPrograms.Proof) : Outcome.Result =
        let whole = Attempts.combined program (LoopPrograms.print parts)
        Attempts.check { Attempts.plain with Cache = cache } whole (Attempts.lemmasOf whole)

    let before = check "" first
    let cached = check before.Cache (text, proof)
    let proved = Set(Attempts.provedIn cached)
    let reused = cached.Obligations |> List.filter _.Status.IsUnchanged |> List.length

    let fresh =
        if reused = 0 then
            proved
        else
            Set(Attempts.provedIn (check "" (text, proof)))

    {
        Fault =
            falseProof seed text (onlyProved proved proof)
            |> Option.orElse (
                Some
                    $"seed {seed}: %A{proved} with the cache, and %A{fresh} without\n{text}\n{LoopPrograms.print proof}"
                |> Option.filter (fun _ -> proved <> fresh)
            )
        Reused = reused
        Lost = (Set(Attempts.provedIn before) - fresh).Count
    }

let private checkEdits () : unit =
    let scores = Draw.map 8 20 editTrial
    let reused, lost = List.sumBy _.Reused scores, List.sumBy _.Lost scores
    printfn $"{scores.Length} edits: {reused} obligations reused, {lost} proofs lost to the edit"
    Expect.isEmpty (scores |> List.choose _.Fault |> List.truncate 3 |> String.concat "\n") "faults"

    if Seeds.AreFixed then
        Expect.isGreaterThan reused scores.Length "reused obligations"
        Expect.isGreaterThan lost 0 "lost proofs"

let private edits: Test =
    oracleTest Campaigns.Invariants Tier.long "after a random edit, the cache changes no verdict" { checkEdits () }

[<Tests>]
let tests: Test = listIn Tier.integration "random proofs" [ soundness; edits ]
