/// Who counts as a principal: trusted parties in slots, ANYONE, conditions under which a program publishes, and constants that a
/// deployment binds.
module Mommie.Proof.Tests.PrincipalTests

open Expecto
open Mommie.Core.Text
open Mommie.Proof
open Mommie.Proof.Results
open Mommie.Proof.Tests.Support
open Mommie.Testing

let private publishing (declarations: string) (where: string) (publishes: string) =
    $"""PROGRAM Principals
ROLE Client C;
ROLE Replica R;
CONST Int f;
CONST Replica PRIMARY;
{declarations}
FAULTS {{ R BYZANTINE AT MOST f; }}
RECORD Order {{ Int n; PRINCIPAL for; }}
NODE Client IN C {{
  VAR SET<Int> seen <- {{}};
  TRANSITION See WHEN [_, ME, NOONE] Order o @@{{ seen <- seen UNION {{ o.n }}; @@}}
}}
NODE Replica IN R {{
  VAR PRINCIPAL friend <- PRIMARY;
  VAR SET<PRINCIPAL> crowd <- {{}};
  VAR Int view <- 0;
  INPUT go(Int n, PRINCIPAL who, Replica x);
  TRANSITION Go ON go(n, who, x) {where} @@{{ {publishes} @@}}
}}
"""

let private to' slots =
    publishing "CONST PRINCIPAL W;" "" $"PUBLISH [ME, {slots}] Order(n, who);"

let private lines =
    "[Principals]\nz : TRUSTED; r2 : Replica;\n[Authentication]\nC <-> R : HMAC-SHA256;\nR <-> R : HMAC-SHA256;\n"

let private bound witness =
    $"[Constants]\nf = 1; PRIMARY = r1; W = {witness};\n"

// Slots, what W is, more lines, and the codes that are refuted.
let private slots =
    [
        "R, NOONE", "z", "", []
        "W, NOONE", "r2", "", []
        "W, NOONE", "z", "", [ "COVER" ]
        "W, NOONE", "z", "R -> z : HMAC-SHA256;", []
        "W, NOONE", "z", "R -> z : GROUP-HMAC-SHA256;", [ "AUTHENTIC"; "HANDSHAKE"; "KEYS" ]
        "R UNION { W }, NOONE", "z", "", [ "COVER" ]
        "who, NOONE", "r2", "", [ "COVER" ]
        "friend, NOONE", "r2", "", [ "COVER" ]
        "crowd, NOONE", "r2", "", [ "COVER" ]
        "crowd INTERSECT R, NOONE", "r2", "", []
        "R UNION C, NOONE", "r2", "", []
        "x, NOONE", "r2", "", []
        "R, { W }", "z", "R -> z : HMAC-SHA256;", [ "AUDIT-TRANSFER" ]
        "R, { W }", "z", "R -> z : HMAC-SHA256;\n[Non-repudiation]\nR -> z : RSA;", []
    ]

// What is published for ANYONE, by these lines.
let private anyone =
    [
        "signatures", "[Authentication]\nR <-> R : RSA;\nR -> C : RSA;", []
        "codes", "[Authentication]\nR <-> R : HMAC-SHA256;\nR -> C : HMAC-SHA256;", [ "AUDIT-TRANSFER" ]
        "a party that tells members alone",
        "[Principals]\nz : TRUSTED;\n[Authentication]\nR <-> R, C, z : HMAC-SHA256;\nz -> R, C : HMAC-SHA256;\n[Non-repudiation]\nR -> * : TTP(z);",
        [ "AUDIT-TRANSFER" ]
        "a party that signs what it tells",
        "[Principals]\nz : TRUSTED;\n[Authentication]\nR <-> R, C, z : HMAC-SHA256;\nz -> * : RSA;\n[Non-repudiation]\nR -> * : TTP(z);",
        []
        "a code of everybody whom a line names",
        "[Authentication]\n* <-> * : GROUP-HMAC-SHA256;",
        [ "AUDIT-SOUND"; "AUDIT-TRANSFER"; "AUTHENTIC"; "HANDSHAKE"; "KEYS" ]
    ]

// Conditions, and whether the line for PRIMARY alone is enough.
let private conditions =
    [
        "WHERE ME == PRIMARY", true
        "WHERE view == 0 && ME == PRIMARY", true
        "WHERE !(ME != PRIMARY)", true
        "WHERE ME == PRIMARY || view == 0", false
        "WHERE ME == x && x == PRIMARY", false
        "", false
    ]

// Declarations, constants, and the code of the error.
let private contradictions =
    [
        "CONST Replica BACKUP; ASSUME BACKUP != PRIMARY;", "f = 1; PRIMARY = r1; BACKUP = r1;", "MOM3020"
        "ASSUME f % 2 == 0;", "f = 1; PRIMARY = r1;", "MOM3020"
        "ASSUME COUNT(R) == 3 * f + 1;", "f = -1; PRIMARY = r1;", "MOM3020"
        "CONST SET<Replica> Q; ASSUME PRIMARY IN Q;", "f = 1; PRIMARY = r1; Q = {r2, r3};", "MOM3020"
    ]

[<Tests>]
let tests =
    listIn
        Tier.integration
        "principals"
        [
            for slots, witness, more, codes in slots do
                test $"[ME, {slots}] where W is {witness}, and {more.ReplaceLineEndings()}" {
                    let r = verify (to' slots) (bound witness + lines + more)
                    Expect.equal (refuted r) codes (describe r)
                    Expect.equal (r.Verdict = DeploymentVerdict.Proved) codes.IsEmpty (describe r)
                }

            for name, lines, codes in anyone do
                test $"for ANYONE, {name}" {
                    let program = publishing "" "" "PUBLISH [ME, R UNION C, ANYONE] Order(n, ME);"
                    let r = verify program ("[Constants]\nf = 1; PRIMARY = r1;\n" + lines)
                    Expect.equal (refuted r) codes (describe r)
                }

            for where, isNarrowed in conditions do
                test $"who publishes {where}" {
                    let program = publishing "" where "PUBLISH [ME, R, NOONE] Order(n, ME);"

                    let r =
                        verify
                            program
                            "[Constants]\nf = 1; PRIMARY = r1;\n[Authentication]\nPRIMARY -> R : HMAC-SHA256;\nR <-> R : Plain;\n"

                    Expect.equal (refuted r) (if isNarrowed then [] else [ "AUTHENTIC" ]) (describe r)
                }

            for declarations, constants, code in contradictions do
                test $"{declarations} with {constants}" {
                    let program = publishing declarations "" "PUBLISH [ME, R, NOONE] Order(n, ME);"

                    let r =
                        verify program ("[Constants]\n" + constants + "\n[Authentication]\n* -> * : RSA;\n")

                    let errors = r.Diagnostics |> List.filter Diagnostic.isError
                    Expect.contains (errors |> List.map _.Code) code (describe r)
                    Expect.equal r.Verdict DeploymentVerdict.Undecided "errors prove nothing"
                    Expect.isNonEmpty (errors |> List.collect _.Related) "the ASSUME and the constants are shown"
                }

            test "keys that auditors hold serve verifiers that are auditors" {
                let audited auditors =
                    verify
                        (publishing "" "" $"PUBLISH [ME, R, {auditors}] Order(n, ME);")
                        ("MECHANISM OURS { KEY m(issuer) HELD BY issuer; KEY k(issuer) HELD BY auditor; TOKEN MADE WITH m CHECKED WITH k; }\n"
                         + "[Constants]\nf = 1; PRIMARY = r1;\n[Authentication]\nR <-> R : OURS;\n")

                Expect.equal (refuted (audited "R")) [] "every verifier is one"
                Expect.equal (refuted (audited "{ PRIMARY }")) [ "VERIFY" ] "one is"
            }

            test "where there is one issuer nobody is counted twice" {
                let counting =
                    (publishing "ASSUME COUNT(R) == 3 * f + 1;" "" "PUBLISH [ME, R UNION C, NOONE] Order(n, ME);")

                let inbox =
                    "MECHANISM INBOX { KEY k(verifier) HELD BY issuer, verifier; TOKEN MADE WITH k CHECKED WITH k COVERS (program, deployment, epoch, V, A, type, content); }\n"

                let merges f =
                    let r =
                        verify
                            counting
                            (inbox
                             + $"[Constants]\nf = {f}; PRIMARY = r1;\n[Authentication]\n* -> * : INBOX;\n")

                    for o in r.Obligations do
                        match o.Verdict with
                        | Discharge.Undecided why -> failtest (why + "\n" + describe r)
                        | _ -> ()

                    Expect.notEqual r.Verdict DeploymentVerdict.Undecided (describe r)
                    refuted r |> List.contains "MERGE"

                Expect.isFalse (merges 0) "one replica"
                Expect.isTrue (merges 1) "four"
            }

            test "a statement that reaches nobody else is said, and is no gap" {
                let r =
                    verify
                        (publishing "" "WHERE ME == PRIMARY" "PUBLISH [ME, PRIMARY, NOONE] Order(n, ME);")
                        "[Constants]\nf = 1; PRIMARY = r1;\n[Authentication]\n* -> * : RSA;\n"

                Expect.equal r.Verdict DeploymentVerdict.Proved (describe r)
                Expect.contains (r.Diagnostics |> List.map _.Code) "MOM3027" (describe r)
            }

            test "a batch of one waits for nothing" {
                let r = verify plainProgram (TableTests.hmac + "[Batching]\nPRIMARY -> R : 1;\n")
                Expect.equal r.Verdict DeploymentVerdict.Proved (describe r)
            }

            test "a line that nothing uses is remarked upon" {
                let r = verify plainProgram (TableTests.hmac + "C -> C : HMAC-SHA256;\n")
                let said = r.Diagnostics |> List.map (fun d -> d.Code, d.Span.StartLine)
                Expect.equal said [ "MOM3025", 4 ] (describe r)
            }

            test "the nearest mechanism is proposed" {
                for wrong, right in [ "rsa", "RSA"; "Ed25519", "ED25519"; "HMAC_SHA256", "HMAC-SHA256" ] do
                    let r = verify plainProgram (TableTests.all wrong)
                    let fixes = r.Diagnostics |> List.choose _.Fix |> List.map _.Text |> List.distinct
                    Expect.equal fixes [ right ] (describe r)
            }

            test "a key in front of a text is no keyed hash" {
                for hash, isKeyed in
                    [
                        "BLAKE2b", true
                        "BLAKE2s", true
                        "BLAKE3", true
                        "MD5", false
                        "SHA-512", false
                    ] do
                    let r =
                        verify plainProgram ($"MECHANISM OURS = KEYED({hash});\n" + TableTests.all "OURS")

                    Expect.equal (r.Verdict = DeploymentVerdict.Proved) isKeyed (describe r)
            }

            test "a principal may be called z'" {
                let r =
                    verify (to' "W, NOONE") ((bound "z'" + lines).Replace("z : TRUSTED", "z' : TRUSTED"))

                Expect.equal (refuted r) [ "COVER" ] (describe r)
            }
        ]
