/// Evidence that does not come from a verifier: an auditor passes it on, or the issuer is its own only verifier.
module Mommie.Proof.Tests.EvidenceTests

open Expecto
open Mommie.Proof.Results
open Mommie.Proof.Tests.Support
open Mommie.Proof.Tests.TrustTests
open Mommie.Testing

/// A bank verifies invoices, and brokers and underwriters audit them. The role `citer` cites them to the underwriters.
let private invoicing (faults: string) (citer: string) : string =
    $"""PROGRAM Invoicing
ROLE Seller S;
ROLE Bank B;
ROLE Broker K;
ROLE Underwriter U;
FAULTS {{ {faults} }}
RECORD Invoice {{ }}
RECORD Claim {{ }}
NODE Seller IN S {{ INPUT bill(); TRANSITION Bill ON bill() @@{{ PUBLISH [ME, B, K UNION U] Invoice(); @@}} }}
NODE {citer} {{
  INPUT file();
  TRANSITION File ON file() @@{{ PUBLISH [ME, U, NOONE] Claim() CITING [_, _, U] Invoice; @@}}
}}
"""

let private holds (name: string) (faults: string) (before: string) (evidence: string) (codes: string list) : Test =
    let section =
        if evidence = "" then
            ""
        else
            $"[Non-repudiation] {evidence}"

    let text =
        $"[Principals] z : TRUSTED; [Authentication] {before} * <-> * : HMAC-SHA256; {section}"

    expects name (invoicing faults "Broker IN K") text codes

let private holders: Test list =
    let groups = "S -> B, K : GROUP-HMAC-SHA256; S -> B, U : GROUP-HMAC-SHA256;"
    let transfer = [ "AUDIT-TRANSFER" ]
    let own = "S -> K : RSA;"

    [
        holds "an unchecked MAC arrives if nobody is Byzantine" "" "" groups []
        holds
            "a Byzantine node spoils a MAC that the holder cannot check"
            "K BYZANTINE;"
            ""
            $"{own} S -> B, U : GROUP-HMAC-SHA256;"
            transfer
        holds
            "the holder checks the other line's signature"
            "S BYZANTINE; B BYZANTINE;"
            ""
            $"{own} S -> U : ED25519;"
            []
        holds "the holder checks the other line's attestation" "S BYZANTINE;" "" $"{own} S -> U : TTP(z);" []
        holds "a Byzantine issuer names a verifier with a pairwise MAC" "S BYZANTINE;" "S -> B : RSA;" own transfer
        holds "an honest issuer names only its signed verifiers" "B BYZANTINE;" "S -> B : RSA;" own []
        holds "the signature that convinced the holder convinces the next" "S BYZANTINE;" "S -> B : RSA;" "" []

        for signature, isRefuted in [ "RSA", false; "ED25519", true ] do
            test $"a MAC beside {signature} matters only if the holder has another signature" {
                let lines = $"{own} S -> U : {signature}, HMAC-SHA256;"
                let text = $"[Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] {lines}"
                let r = verify (invoicing "S BYZANTINE;" "Broker IN K") text

                let byHolder =
                    r.Obligations |> List.filter _.Claim.Contains("an honest auditor has accepted")

                Expect.equal (byHolder |> List.exists _.Verdict.IsRefuted) isRefuted (describe r)
            }

        expects
            "the only Byzantine node is the other line's auditor"
            ((invoicing "U BYZANTINE;" "Broker IN K").Replace("FAULTS", "ASSUME COUNT(U) == 1; FAULTS"))
            $"[Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] {own} S -> B, U : GROUP-HMAC-SHA256;"
            transfer

        expects
            "an auditor that cites nothing needs no other key"
            (invoicing "K BYZANTINE;" "Bank IN B")
            $"[Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] {own} S -> B, U : GROUP-HMAC-SHA256;"
            []

        expects
            "an auditor needs a line from every other auditor's party"
            (invoicing "" "Broker IN K")
            $"[Principals] z : TRUSTED; [Authentication] S, B, K -> * : HMAC-SHA256; z -> B, U : HMAC-SHA256; [Non-repudiation] {own} S -> U : TTP(z);"
            [ "COVER" ]
    ]

/// A server gives each client a receipt of which that client is the only verifier and auditor.
let private receipts (faults: string) : string =
    $"""PROGRAM Receipts
ROLE Server R;
ROLE Client C;
FAULTS {{ {faults} }}
RECORD Receipt {{ }}
NODE Server IN R {{ INPUT pay(Client c); TRANSITION Pay ON pay(c) @@{{ PUBLISH [ME, c, c] Receipt(); @@}} }}
"""

let private awaited: Test list =
    let mac = "HMAC-SHA256"

    // The evidence for underwriters is z's attestation, and `toBrokers` is its route to the other auditors.
    let foreign (name: string) (faults: string) (toBrokers: string) (codes: string list) : Test =
        expects
            $"another auditor's attestation: {name}"
            (invoicing faults "Bank IN B")
            $"MECHANISM LOCKED {{ KEY k(issuer, verifier) HELD BY issuer; TOKEN MADE WITH k CHECKED WITH k COVERS (ALL); }}
              [Principals] z : TRUSTED; y : TRUSTED; u1 : Underwriter;
              [Authentication] S, B -> * : {mac}; z -> B, U : {mac}; {toBrokers}
              [Non-repudiation] S -> K : RSA; S -> U : TTP(z);"
            codes

    // Only c1 relies on z as a verifier, and `toOthers` is z's route to the other clients.
    let paired (name: string) (faults: string) (toOthers: string) (codes: string list) : Test =
        expects
            $"another verifier's attestation: {name}"
            (receipts faults)
            $"[Principals] z : TRUSTED; y : TRUSTED; c1 : Client;
              [Authentication] R -> c1 : TTP(z); R -> C : ED25519; R -> z : {mac}; z -> c1 : {mac}; {toOthers}"
            codes

    [
        foreign "a whole chain" "" $"z -> K : TTP(y); z -> y : {mac}; y -> K : {mac};" []
        foreign "no line to the second party" "" $"z -> K : TTP(y); y -> K : {mac};" [ "COVER" ]
        foreign "no line from the second party" "" $"z -> K : TTP(y); z -> y : {mac};" [ "COVER" ]
        foreign "a cycle" "" "z -> K : TTP(z);" [ "TRUST" ]
        foreign "the second party may crash" "U CRASH;" $"z -> K : TTP(u1); u1 -> K : {mac};" [ "LIVE" ]
        foreign "a token that the auditor cannot check" "" "z -> K : LOCKED;" [ "VERIFY" ]

        for attester in [ "TTP(k1)"; "MATRIX(K, 0)" ] do
            for route, codes in [ "", [ "COVER" ]; $"z -> K : {mac};", [] ] do
                expects
                    $"an auditor that attests by {attester} waits although nothing is cited: {codes}"
                    ((invoicing "" "Bank IN B")
                        .Replace(" CITING [_, _, U] Invoice", "")
                        .Replace("FAULTS", "ASSUME COUNT(K) == 1; FAULTS"))
                    $"[Principals] z : TRUSTED; k1 : Broker;
                      [Authentication] S, B, K -> * : {mac}; z -> B, U : {mac}; {route}
                      [Non-repudiation] S -> K : {attester}; S -> U : TTP(z);"
                    codes

        test "a set on the route to another auditor is undecided" {
            let r =
                verify
                    (invoicing "" "Bank IN B")
                    $"[Principals] z : TRUSTED;
                      [Authentication] z -> K : MATRIX(U, 0); * -> * : {mac};
                      [Non-repudiation] S -> K : RSA; S -> U : TTP(z);"

            Expect.equal r.Verdict DeploymentVerdict.Undecided (describe r)
        }

        paired "an honest issuer needs no route" "" "" []
        paired "a Byzantine issuer needs one" "R BYZANTINE;" "" [ "COVER" ]
        paired "a line to every auditor" "R BYZANTINE;" $"z -> C : {mac};" []
        paired "a broken chain" "R BYZANTINE;" "z -> C : TTP(y);" [ "COVER" ]
        paired "a cycle" "R BYZANTINE;" "z -> C : TTP(z);" [ "TRUST" ]
    ]

/// A voter publishes its vote to these verifiers, and later cites it.
let private voting (verifiers: string) : string =
    $"""PROGRAM Voting
ROLE Voter V;
ROLE Observer O;
FAULTS {{ V BYZANTINE; }}
RECORD Vote {{ }}
RECORD Tally {{ }}
NODE Voter IN V {{
  INPUT vote(Voter leader);
  INPUT count();
  TRANSITION Cast ON vote(leader) @@{{ PUBLISH [ME, {verifiers}, V] Vote(); @@}}
  TRANSITION Count ON count() @@{{ PUBLISH [ME, V, NOONE] Tally() CITING [_, _, V] Vote; @@}}
}}
"""

let private selfVerified: Test list =
    let honest (verifiers: string) : string =
        (voting verifiers).Replace("V BYZANTINE;", "")

    let grouped = "[Authentication] * -> * : GROUP-HMAC-SHA256;"

    [
        for verifiers in [ "O"; "leader"; "ME" ] do
            expects
                $"signing everything is proved for [ME, {verifiers}, V]"
                (voting verifiers)
                "[Authentication] * -> * : ED25519;"
                []

        expects
            "a pairwise MAC is still no evidence"
            (voting "ME")
            "[Authentication] * -> * : HMAC-SHA256, ED25519;"
            [ "AUDIT-TRANSFER" ]

        expects
            "a forger names only the issuer, and uses a weak signature"
            (voting "ME")
            "MECHANISM WEAK = SIGNATURE(SHA-1); [Authentication] Vote: V -> V : WEAK; * -> * : ED25519;"
            [ "BIND" ]

        expects "a group MAC is proved if the issuer cannot be the only verifier" (honest "O") grouped []

        test "otherwise it is undecided, and the message suggests a line" {
            let r = verify (honest "leader") grouped
            Expect.equal (findings r |> List.map _.Code) [ "MOM3122" ] (describe r)

            Expect.stringContains
                (findings r).Head.Message
                "`Vote: V -> * : ED25519;` as the first line under [Non-repudiation]"
                "the advice"
        }
    ]

let private subsets: Test list =
    let text =
        (invoicing "T BYZANTINE;" "Bank IN B").Replace("ROLE Broker K;", "ROLE Broker K; ROLE Trainee T SUBSET OF B;")

    let notary (role: string) : string =
        $"[Principals] n : {role}; [Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] S -> * : TTP(n);"

    [
        expects "a named principal is in no SUBSET role below its own" text (notary "Bank") []
        expects
            "a principal declared with the SUBSET role may be Byzantine"
            text
            (notary "Trainee")
            [ "AUDIT-SOUND"; "AUDIT-TRANSFER"; "LIVE"; "TRUST" ]
    ]

[<Tests>]
let tests: Test =
    listIn
        Tier.integration
        "evidence"
        [
            testList "holders" holders
            testList "awaited" awaited
            testList "self-verified" selfVerified
            testList "subsets" subsets
        ]
