/// The written proofs of Tendermint, Jolteon and Simplex: they hold under other solver seeds, and not for a program with a bug.
module Mommie.Proof.Tests.Induction.ChainProofTests

open System.IO
open Expecto
open Mommie.Induction.Outcome
open Mommie.Proof.Tests
open Mommie.Testing
open Mommie.Seeding

/// An edit of a program, and the lemma that it leaves open.
type private Bug =
    {
        Right: string
        Wrong: string
        Lemma: string
    }

let private bug (right: string) (wrong: string) (lemma: string) : Bug =
    {
        Right = right
        Wrong = wrong
        Lemma = lemma
    }

let private protocols: (string * string * Bug list) list =
    [
        "Tendermint/Tendermint",
        "Agreement",
        [
            bug "AT MOST f BY stake" "AT MOST f" "Agreement"
            bug "SUM(stake) > 3 * f" "SUM(stake) >= 3 * f" "Agreement"
            bug "quorum() BY stake, _, V] Precommit(p.r" "quorum(), _, V] Precommit(p.r" "Decided"
            bug "lockedRound <= p.since" "TRUE" "Abandoned"
        ]

        "HotStuff/Jolteon",
        "OneChain",
        [
            bug "p.r + 1 == b.r" "p.r < b.r" "Logged"
            bug "WHERE t.high <= b.parentRound;" "" "HasTc"
            bug "WHERE b.parent == NIL || parents(b) != {}" "" "Covered"
        ]

        "Simplex/Simplex",
        "OneChain",
        [
            bug "IF (gaveUp < iteration)" "IF (TRUE)" "NotBoth"
            bug "k IN low + 1 .. high - 1" "k IN low + 2 .. high - 1" "Covered"
            bug "FROM { b } : parents(x)" "FROM { b } : blocks" "Logged"
        ]
    ]

let private read (name: string) : string =
    ProgramFile.text (Path.Combine(SpecsTests.specs, "..", name))

let private seedTest (protocol: string) (claim: string) : Test =
    testIn Sampled.case $"{protocol} is proved under other seeds, without hints" {

        let program =
            Attempts.combined (read $"{protocol}.mommie") (read $"{protocol}.proof")

        for seed in 1u .. 3u do
            let result = Attempts.check { Attempts.plain with Seed = seed } program [ claim ]
            Expect.contains (Attempts.provedIn result) claim $"seed {seed}"
    }

let private bugTest (protocol: string) (edit: Bug) : Test =
    testIn Sampled.case $"{protocol} without `{edit.Right}`" {
        let text = read $"{protocol}.mommie"
        Expect.equal (text.Split edit.Right).Length 2 "the edit applies once"

        let aids =
            { Attempts.plain with
                Uses = read $"{protocol}.uses"
                Only = Some(fun _ -> true)
            }

        let holds (program: string) : bool =
            (Attempts.check aids (Attempts.combined program (read $"{protocol}.proof")) [ edit.Lemma ]).Obligations
            |> List.forall _.Status.IsHolds

        Expect.isTrue (holds text) "without the bug"
        Expect.isFalse (holds (text.Replace(edit.Right, edit.Wrong))) "with the bug"
    }

[<Tests>]
let tests: Test =
    testList
        "proofs of chains and stake"
        [
            for protocol, claim, bugs in protocols do
                yield seedTest protocol claim
                yield! List.map (bugTest protocol) bugs
        ]
    |> Sampled.corpus Campaigns.Invariants 2
