/// The written proofs of specs/Services: they hold under any solver seed, and not for a program with a bug.
module Mommie.Proof.Tests.Induction.ServiceProofTests

open System.IO
open System.Text.RegularExpressions
open Expecto
open Mommie.Induction.Outcome
open Mommie.Proof.Tests
open Mommie.Testing
open Mommie.Seeding

let private read (name: string) : string =
    File.ReadAllText(Path.Combine(SpecsTests.specs, "..", "Services", name))

let private aidsOf (service: string) : Aids =
    { Attempts.plain with
        Uses = read $"{service}.uses"
    }

let private claims: (string * string list) list =
    [
        "RaftService2",
        [
            "ElectionSafety"
            "Agreement"
            "LeaderCompleteness"
            "Validity"
            "SameState"
            "ExactlyOnce"
            "Earned"
            "OneResult"
            "CallOrder"
            "FreshReads"
            "ReadOrder"
        ]
        "PbftService2",
        [
            "Agreement"
            "Locked"
            "Validity"
            "ExactlyOnce"
            "FreshStamps"
            "OneResult"
            "Earned"
            "CallOrder"
        ]
    ]

/// Each bug, its edit, and the lemma and step whose obligation it leaves open.
let private raft2Bugs: (string * (string * string) * (string * string)) list =
    [
        "counting an entry that is not stored", ("i <= storedIndex() && 1 +", "1 +"), ("Decided", "Commit")
        "a read index without a commit in the term", (" && termAt(applied) == term }", " }"), ("Indices", "Attest")
        "a read without a majority",
        ("ANDWHEN [R >= majority(), ME, NOONE] Witness", "ANDWHEN [R >= 1, ME, NOONE] Witness"),
        ("Reports", "Confirm")
        "a read that accepts an earlier round", (" && x.n >= asking", ""), ("Reports", "Confirm")
        "a Reply to all clients", ("[ME, c, NOONE] Reply(", "[ME, C, NOONE] Reply("), ("Replies", "Answer")
        "an answer with the previous result",
        ("answers[q.client] <- res;", "answers[q.client] <- GET(answers, q.client, res);"),
        ("applyUpTo.e#4", "Commit")
        "a read that is reported when it begins",
        ("    PUBLISH [ME, R, NOONE] Probe(asking);\n",
         "    PUBLISH [ME, R, NOONE] Probe(asking);\n    EMIT readable(asking);\n"),
        ("Reports", "Ask")
        "a read that is reported before it is applied",
        ("    applyUpTo(x.index);\n    confirmed <- x.n;\n    EMIT readable(x.n);\n",
         "    EMIT readable(x.n);\n    applyUpTo(x.index);\n    confirmed <- x.n;\n"),
        ("Reports", "Confirm")
        "a client that accepts an earlier Reply",
        ("r.stamp > completed && r.stamp == issued", "issued > completed && r.stamp > 0"),
        ("Told", "Accept")
    ]

let private pbft2Bugs: (string * (string * string) * (string * string)) list =
    [
        "state transfer without the answers", ("      answers <- k.answers;\n", ""), ("EarnedTables", "Transfer")
        "an answer with the previous result",
        ("        answers[q.client] <- res;\n", "        answers[q.client] <- GET(answers, q.client, res);\n"),
        ("Execute.q#12", "Execute")
        "a client that accepts f Replies",
        ("[R >= f + 1, ME, NOONE] Reply", "[R >= f, ME, NOONE] Reply"),
        ("Told", "Accept")
    ]

/// Every STABLE variable, in the order of its program, with the role and a lemma that its loss in a restart breaks.
let private stableVariables: (string * (string * string * string) list) list =
    [
        "RaftService2",
        [
            "Client", "reserved", "Asked"
            "Replica", "term", "VotesArePast"
            "Replica", "voted", "VotesArePast"
            "Replica", "round", "Polls"
            "Replica", "stored", "Shape"
            "Replica", "base", "Progress"
            "Replica", "baseTerm", "OnBranch"
            "Replica", "matched", "Tops"
            "Replica", "image", "Shape"
            "Replica", "reserved", "Probes"
        ]
        "PbftService2", [ "Client", "reserved", "Reserved" ]
    ]

let private holds (service: string) (lemma: string, step: string) (program: string) : bool =
    let aids =
        { aidsOf service with
            Only = Some((=) step)
        }

    let result =
        Attempts.check aids (Attempts.combined program (read $"{service}.proof")) [ lemma ]

    // A step that changes nothing that the lemma reads has no obligation.
    result.Obligations |> List.forall _.Status.IsHolds

let private volatileTest (service: string) (index: int) (role: string, variable: string, lemma: string) : Test =
    testIn (Sampled.caseIf (variable = "voted") Tier.long) $"{service} with a volatile {role}.{variable}" {
        let text = read $"{service}.mommie"
        let declarations = Regex.Matches(text, @"STABLE VAR \S+ (\w+)")
        Expect.equal declarations.Count (Map.ofList stableVariables).[service].Length "every variable is listed"
        Expect.equal declarations[index].Groups[1].Value variable "the variable"
        let holds = holds service (lemma, $"{role}.RESTART")
        Expect.isTrue (holds text) "when it is STABLE"
        Expect.isFalse (holds (text.Remove(declarations[index].Index, "STABLE ".Length))) "when it is volatile"
    }

let private bugTest
    (service: string)
    (bug: string, (right: string, wrong: string), (lemma: string, step: string))
    : Test =
    testIn (Sampled.caseIf (bug = "ignored locks") Tier.long) $"{service} with {bug}" {
        let text = (read $"{service}.mommie").ReplaceLineEndings "\n"
        Expect.equal (text.Split right).Length 2 "the edit applies once"

        let holds =
            holds service (lemma, (if step = "Accept" then "Client." else "Replica.") + step)

        Expect.isTrue (holds text) "without the bug"
        Expect.isFalse (holds (text.Replace(right, wrong))) "with the bug"
    }

let private seedTest (service: string, names: string list) (seed: uint32) : Test =
    testIn Sampled.case $"{service} under solver seed {seed}" {
        let program = Attempts.combined (read $"{service}.mommie") (read $"{service}.proof")
        let result = Attempts.check { aidsOf service with Seed = seed } program names
        Expect.isEmpty (result.Obligations |> List.filter (fun o -> not o.Status.IsHolds)) "open obligations"
        Expect.containsAll (Attempts.provedIn result) names "proved"
    }

[<Tests>]
let tests: Test =
    testList
        "service proofs"
        [
            testList
                "seeded bugs"
                (List.map (bugTest "RaftService2") raft2Bugs
                 @ List.map (bugTest "PbftService2") pbft2Bugs)
            testList
                "STABLE variables"
                (stableVariables
                 |> List.collect (fun (service, all) -> List.mapi (volatileTest service) all))
            testList
                "seeds"
                [
                    for service in claims do
                        for seed in 1u .. 5u -> seedTest service seed
                ]
        ]
    |> Sampled.corpus Campaigns.Invariants 6
