/// Carriers of RELAY and GOSSIP, and the views and companions of patterns over several types: deployments need not name them.
module Mommie.Proof.Tests.RelayTests

open Expecto
open Mommie.Proof
open Mommie.Proof.Results
open Mommie.Proof.Tests.Support

/// Voters count votes and vetoes together. `gossip` is among the NODE's members, and `relay` in the body that counts votes.
let private voting (vetoAuditors: string) (gossip: string) (relay: string) : string =
    $"""PROGRAM Voting
ROLE Voter V;
FAULTS {{ V BYZANTINE; }}
TYPE Op;
RECORD Vote {{ Int r; Op op; }}
RECORD Veto {{ Int r; Op op; Bool isFinal; }}
NODE Voter IN V {{
  VAR Int round <- 0;
  INPUT vote(Op op);
  INPUT veto(Op op);
  {gossip}
  TRANSITION Cast ON vote(op) @@{{ PUBLISH [ME, V, V] Vote(round, op); @@}}
  TRANSITION Object ON veto(op) @@{{ PUBLISH [ME, V, {vetoAuditors}] Veto(round, op, FALSE); @@}}
  TRANSITION Tally WHEN [V >= 2, _, V] Vote v @@{{ {relay} round <- v.r; @@}}
  TRANSITION Skip WHEN [V >= 2, _, {vetoAuditors}] (Vote | Veto) m WHERE m.r > round @@{{ round <- m.r; @@}}
}}
"""

let private gossiping: string = voting "V" "GOSSIP Vote, Veto TO V;" ""

let private relaying: string =
    voting "V" "" "RELAY [V >= 2, _, V] Vote {{ v; }} TO V;"

let private partlyAudited: string = voting "NOONE" "" ""

/// The lines of [Authentication] that the obligations of some records use.
let private linesOf (prefix: string) (r: DeploymentResult) : string list =
    r.Obligations
    |> List.filter (fun o -> o.Code = "AUTHENTIC" && o.Record.StartsWith prefix)
    |> List.map _.LineText
    |> List.distinct

/// The program under a plan with companions.
let private accompanied (text: string) : Mommie.Core.Model.Tree.Program =
    Mommie.Core.Typing.Companions.add (program text)

let private proved (programText: string) (deployText: string) : DeploymentResult =
    let r = prover.Verify(accompanied programText, "test.deploy", deployment deployText)
    Expect.equal (r.Verdict, r.Diagnostics |> List.map _.Code) (DeploymentVerdict.Proved, []) (describe r)
    r

let private resolved (text: string) : Deployment.Deployment =
    fst (fst (Proof.resolve (accompanied relaying) ("test.deploy", deployment text))).Value

[<Tests>]
let tests: Test =
    testList
        "derived records"
        [
            for name, text in [ "GOSSIP", gossiping; "RELAY", relaying ] do
                for lines in
                    [
                        "[Authentication] * -> * : ED25519;"
                        "[Authentication] V -> V : HMAC-SHA256; [Non-repudiation] V -> V : ED25519;"
                        "[Authentication] Vote: V -> V : ED25519; Veto: V -> V : RSA;"
                        "[Authentication] V -> V : HMAC-SHA256; [Non-repudiation] Vote: V -> * : RSA; Veto: V -> * : RSA;"
                        "[Channels] Vote: V <-> V : TLS; Veto: V <-> V : TLS; [Authentication] V -> V : Plain; [Non-repudiation] V -> V : RSA;"
                    ] do
                    test $"{name} is proved with {lines}" {
                        let r = verify text lines
                        Expect.equal r.Verdict DeploymentVerdict.Proved (describe r)
                        Expect.exists r.Obligations (fun o -> o.Code = "CITE" && o.Record.StartsWith "Relay_") "CITE"
                    }

                test $"MACs alone cannot carry a {name}" {
                    let r = verify text "[Authentication] V -> V : HMAC-SHA256;"
                    Expect.equal (refuted r) [ "AUDIT-TRANSFER" ] (describe r)
                    let line = if name = "GOSSIP" then 11 else 14

                    Expect.stringContains
                        (findings r).Head.Message
                        $"The RELAY or GOSSIP on line {line} of the program forwards Vote"
                        "the attack"
                }

            test "a view has no obligation, and a line for it neither weakens nor replaces one of its types" {
                let check (lines: string) (expected: string list) : unit =
                    let r = verify relaying $"[Authentication] {lines}"
                    Expect.equal (refuted r) expected (describe r)
                    Expect.contains (r.Diagnostics |> List.map _.Code) "MOM3041" (describe r)
                    Expect.all r.Obligations (fun o -> o.Record <> "Veto_or_Vote") (describe r)

                check "Veto_or_Vote: V -> V : Plain; V -> V : RSA;" []

                check
                    "Veto_or_Vote: V -> V : RSA; Veto: V -> V : Plain; V -> V : RSA;"
                    (refuted (verify relaying "[Authentication] Veto: V -> V : Plain; V -> V : RSA;"))
            }

            test "a quorum over several types counts the issuers of each" {
                let r = verify partlyAudited "[Authentication] V -> V : RSA;"
                Expect.exists r.Obligations (fun o -> o.Code = "MERGE" && o.Record = "Veto") (describe r)
            }

            test "a companion follows its types, and a carrier takes the general line" {
                let r =
                    proved relaying "[Authentication] Vote: V -> V : RSA; Veto: V -> V : ED25519; V -> V : HMAC-SHA256;"

                Expect.equal (linesOf "Veto_or_Vote" r) [ "Vote: V -> V : RSA" ] "the companion"
                Expect.equal (linesOf "Relay_" r) [ "V -> V : HMAC-SHA256" ] "the carrier"
            }

            test "the line of a type without auditors does not weaken the companion" {
                let r =
                    proved partlyAudited "[Authentication] Veto: V -> V : HMAC-SHA256; V -> V : RSA;"

                Expect.equal (linesOf "Veto_or_Vote" r) [ "V -> V : RSA" ] "the companion"
            }

            test "a line that names a derived record counts, and is checked" {
                let r =
                    verify relaying "[Authentication] Vote: V -> V : RSA; Relay_Vote: V -> V : Plain; V -> V : RSA;"

                Expect.equal (refuted r) [ "AUTHENTIC" ] (describe r)

                Expect.stringContains
                    (findings r).Head.Message
                    "Relay_Vote carries the RELAY or GOSSIP of Vote"
                    "the attack"
            }

            test "derived records repeat a field as their original sends it" {
                let records (lines: string) : string list =
                    (resolved $"[References] {lines}").Digests |> List.map _.Record |> List.sort

                let byDigest = "Vote.op : Digest(SHA-256);"
                Expect.equal (records byDigest) [ "Relay_Vote"; "Veto_or_Vote"; "Vote" ] "inherited"
                Expect.equal (records $"{byDigest} Relay_Vote.op : Nested;") [ "Veto_or_Vote"; "Vote" ] "overridden"
            }

            test "a companion takes only the routes that all its types take" {
                let isRouted (lines: string) : bool =
                    (resolved $"[Dissemination] {lines}").Dissemination
                    |> List.exists (fun (l, _) -> l.Record = Some "Veto_or_Vote")

                Expect.isTrue (isRouted "Vote: V -> V : FLOOD; Veto: V -> V : FLOOD;") "the same"
                Expect.isFalse (isRouted "Vote: V -> V : FLOOD;") "only one"
            }
        ]
