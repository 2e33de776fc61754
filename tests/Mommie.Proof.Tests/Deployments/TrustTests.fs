/// Lines that nodes trust although no statement uses them: for handshakes, as evidence for any verifier, and for echoes.
module Mommie.Proof.Tests.TrustTests

open Expecto
open Mommie.Proof
open Mommie.Proof.Results
open Mommie.Proof.Tests.Support
open Mommie.Testing

/// Meters report to gateways, which never answer. Archives audit the reports. Nothing is published to an inspector.
let private metering (faults: string) (auditors: string) : string =
    $"""PROGRAM Metering
ROLE Meter M;
ROLE Gateway G;
ROLE Archive A;
ROLE Inspector I;
CONST Int f;
ASSUME COUNT(A) == 3 * f + 1;
FAULTS {{ {faults} }}
RECORD Usage {{ Int n; }}
NODE Meter IN M {{
  INPUT read(Int n);
  TRANSITION Report ON read(n) @@{{ PUBLISH [ME, G, {auditors}] Usage(n); @@}}
}}
"""

let private preamble: string =
    """MECHANISM INBOX { KEY k(verifier) HELD BY issuer, verifier; TOKEN MADE WITH k CHECKED WITH k; }
MECHANISM WEAK = SIGNATURE(SHA-1);
[Constants] f = 1;
[Principals] z : TRUSTED; y : TRUSTED; a1 : Archive; i1 : Inspector;
"""

/// A test that exactly these codes are refuted, or that the deployment is proved if there are none.
let internal expects (name: string) (programText: string) (deployText: string) (codes: string list) : Test =
    test name {
        let r = verify programText deployText
        Expect.equal (refuted r) codes (describe r)

        let verdict =
            if codes.IsEmpty then
                DeploymentVerdict.Proved
            else
                DeploymentVerdict.Refuted

        Expect.equal r.Verdict verdict (describe r)
    }

let private connects (name: string) (faults: string) (lines: string) (codes: string list) : Test =
    expects name (metering faults "NOONE") $"{preamble}[Authentication] {lines}" codes

let private audits (name: string) (faults: string) (lines: string) (codes: string list) : Test =
    expects name (metering faults "A") $"{preamble}[Authentication] {lines}" codes

let private unusedLines (auditors: string) (lines: string) : int list =
    (verify (metering "" auditors) $"[Constants] f = 1;\n[Authentication]\n{lines}").Diagnostics
    |> List.filter (fun d -> d.Code = "MOM3025")
    |> List.map (fun d -> d.Span.StartLine - 2)

/// Parameters that the prover and the plan must read alike.
let private parameters: Test list =
    let signed (parameters: string) : string =
        $"MECHANISM TWO({parameters}) {{ KEY s(issuer) HELD BY issuer; KEY p(issuer) HELD BY ANYONE; TOKEN MADE WITH s CHECKED WITH p; }}"
        + " [Authentication] * -> * : TWO(SHA-256, MD5);"

    [
        for names in [ "a, b"; "b, a" ] do
            expects
                $"a signature is as weak as its weakest hash, named {names}"
                (metering "" "NOONE")
                (signed names)
                [ "BIND" ]

        test "a threshold with an operator that neither can read is an error" {
            let lines =
                "[Authentication] * <-> * : HMAC-SHA256; [Non-repudiation] M -> * : MATRIX(A, (2 * f) / 2);"

            let r = verify (metering "" "A") (preamble + lines)
            Expect.contains (r.Diagnostics |> List.map _.Code) "MOM3005" (describe r)
        }
    ]

let private group: string = "M -> G : ED25519; G -> M : GROUP-HMAC-SHA256;"

let private handshakes: Test list =
    [
        connects "a Byzantine member of the group impersonates a verifier" "G BYZANTINE;" group [ "HANDSHAKE" ]
        connects "a group without Byzantine members is safe" "I BYZANTINE;" group []
        connects
            "a key shared by all issuers exposes the prover"
            "G BYZANTINE;"
            "M -> G : ED25519; G -> M : INBOX;"
            [ "HANDSHAKE" ]
        connects "an earlier pairwise key wins" "G BYZANTINE;" $"G -> M : HMAC-SHA256; {group}" []
        connects
            "a forward entry wins over an earlier backward one"
            "G BYZANTINE;"
            "M -> G : HMAC-SHA256; G -> M : GROUP-HMAC-SHA256;"
            [ "HANDSHAKE" ]
        connects "a shadowed line counts" "G BYZANTINE;" $"G -> M : Plain; {group}" [ "HANDSHAKE" ]
        connects
            "a channel in one direction replaces the handshake"
            "G BYZANTINE;"
            $"{group} [Channels] M -> G : TLS;"
            []
        connects
            "a group between principals that never connect is harmless"
            "I BYZANTINE;"
            "M -> G : ED25519; I <-> G : GROUP-HMAC-SHA256;"
            []
        audits
            "an auditor is impersonated to a party"
            "A BYZANTINE AT MOST f;"
            "A -> z : GROUP-HMAC-SHA256; * <-> * : HMAC-SHA256; [Non-repudiation] M -> A : TTP(z);"
            [ "HANDSHAKE" ]

        test "the attack names the impostor, and the fix is tried" {
            let text = $"[Constants] f = 1;\n[Authentication] {group}"
            let typed = program (metering "G BYZANTINE;" "NOONE")
            let r = prover.Verify(typed, "test.deploy", deployment text)
            Expect.equal (findings r |> List.map _.Code) [ "MOM3113" ] (describe r)
            Expect.stringContains (findings r).Head.Message "g2 connects to m1 as g1" "the attack"
            let fixes = Remedies.remedies prover typed text (deployment text) r

            Expect.equal
                [ for fix in fixes.Values -> fix.Edit.Text, fix.Established ]
                [ "HMAC-SHA256", Remedies.ProvesAll ]
                "the fix"
        }

        test "only a line that no node trusts is unused" {
            let lines =
                "M -> G : ED25519;\nG -> M : HMAC-SHA256;\nG -> I : HMAC-SHA256;\nM -> I : RSA;"

            Expect.equal (unusedLines "NOONE" lines) [ 3; 4 ] "the handshake uses the second"
            Expect.equal (unusedLines "G" lines) [ 3 ] "auditors accept the fourth"
        }

        test "a line over which verifiers relay is used" {
            let lines = "M -> G : ED25519;\nG <-> G : HMAC-SHA256;\n"
            Expect.equal (unusedLines "NOONE" lines) [ 2 ] "without a relay"
            Expect.isEmpty (unusedLines "NOONE" $"{lines}[Dissemination] M -> G : FLOOD 50ms;") "with one"
        }
    ]

let private signed: string = "* <-> * : ED25519;"

let private bystanders: Test list =
    [
        audits
            "a Byzantine party attests for a bystander"
            "I BYZANTINE;"
            $"M -> I : TTP(i1); {signed}"
            [ "AUDIT-SOUND"; "TRUST" ]
        audits "a trusted party may attest for a bystander" "I BYZANTINE;" $"M -> I : TTP(z); {signed}" []
        audits
            "a party without a line to the auditors convinces none"
            "I BYZANTINE;"
            "M -> I : TTP(i1); M -> G, A : ED25519;"
            []
        audits
            "the hop to a bystander's party is forged"
            "I BYZANTINE;"
            $"M -> z, I : TTP(y); M, I -> y : GROUP-HMAC-SHA256; {signed}"
            [ "AUDIT-SOUND"; "KEYS" ]
        audits "a weak signature for a bystander fits two payloads" "" $"M -> I : WEAK; {signed}" [ "BIND" ]
        audits
            "a set that attests for a bystander needs its threshold"
            "A BYZANTINE AT MOST f;"
            $"M -> I : MATRIX(A, 0); {signed}"
            [ "TRUST" ]
        audits
            "a set with an excessive threshold needs no attestation"
            ""
            "M -> I : MATRIX(G, 9); M -> G, A : ED25519;"
            [ "TRUST" ]
        audits
            "an auditor with its own line ignores bystanders"
            "I BYZANTINE;"
            $"M -> I : TTP(i1); {signed} [Non-repudiation] M -> A : ED25519;"
            []
    ]

let private echoed (before: string) (used: string) (unused: string) : string =
    $"{before} * <-> * : HMAC-SHA256; [Non-repudiation] M -> A : {used}; M -> I : {unused};"

let private echoes: Test list =
    let some = "A BYZANTINE AT MOST f;"

    [
        audits
            "an unused set with a low threshold misleads a used one"
            some
            (echoed "" "MATRIX(A, f)" "MATRIX(A, 0)")
            [ "TRUST" ]
        audits "an unused set with a high threshold is harmless" some (echoed "" "MATRIX(A, f)" "MATRIX(A, 5)") []
        audits "an unused set without the party is harmless" some (echoed "" "TTP(z)" "MATRIX(A, 0)") []
        audits
            "forged attestations of other members mislead a party"
            "I BYZANTINE;"
            (echoed "a1 <-> * : HMAC-SHA256; A, I <-> A : GROUP-HMAC-SHA256;" "TTP(a1)" "MATRIX(A, 0)")
            [ "AUTHENTIC"; "KEYS" ]

        expects
            "an unused set misleads a single party that is honest itself"
            ((metering "B BYZANTINE;" "A").Replace("CONST Int f;", "ROLE Branch B SUBSET OF A; CONST Int f;"))
            $"""{preamble}[Authentication] {echoed "" "TTP(a1)" "MATRIX(A, 0)"}"""
            [ "TRUST" ]

        test "an echo of another party's attestation is undecided" {
            let lines = "z -> A, G : TTP(a1); z -> I : MATRIX(A, 0); * <-> * : HMAC-SHA256;"
            let own = "z -> a1 : HMAC-SHA256;"

            let r =
                verify (metering "" "A") $"{preamble}[Authentication] {own} {lines} [Non-repudiation] M -> A : TTP(z);"

            Expect.equal (findings r |> List.map _.Code |> List.distinct) [ "MOM3122" ] (describe r)
        }
    ]

let private table: Test =
    test "the plan lists the table in the order in which nodes try it" {
        let text =
            """[Constants] f = 1;
[Authentication] M <-> G : Plain, HMAC-SHA256; M -> A : RSA; A -> G : Plain; G -> A : MATRIX(A, f), GROUP-HMAC-SHA256;
[Non-repudiation] M -> A : MATRIX(A, f), ED25519;"""

        let typed = program (metering "" "A")

        let d, catalogue =
            (fst (Proof.resolve typed ("test.deploy", deployment text))).Value

        let cluster = Expect.wantOk (Cluster.find typed d Map.empty) "a cluster"
        let plan = Plans.plan typed catalogue d cluster [] (fun _ -> None) (fun _ -> None)

        let show (e: Plans.PlanTrust) : string =
            let section = if e.IsNonRepudiation then "N" else "A"
            $"{section}{e.Line}.{defaultArg e.Mechanism -1}"

        let rows =
            plan.Trust
            |> List.groupBy (fun e -> e.Purpose, e.Direction, e.Mechanism.IsSome)
            |> List.map (fun ((purpose, direction, _), entries) ->
                $"""{purpose} {direction} {entries |> List.map show |> String.concat " "}""")

        let expected =
            [
                "Handshake Forward A0.1 A1.1 A2.0 A4.1"
                "Handshake Backward A0.1 A1.1 A4.1"
                "Handshake Anyone A2.0 N0.1"
                "Handshake Forward A0.-1 A1.-1 A2.-1 A4.-1"
                "Handshake Backward A0.-1 A1.-1 A2.-1 A4.-1"
                "Evidence Forward A2.0 A4.0 A4.1"
                "Echo Forward A4.0 N0.0"
            ]

        Expect.equal rows expected "the entries"
    }

[<Tests>]
let tests: Test =
    listIn
        Tier.integration
        "trusted lines"
        [
            table
            testList "handshakes" handshakes
            testList "bystanders" bystanders
            testList "echoes" echoes
            testList "parameters" parameters
        ]
