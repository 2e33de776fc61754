/// Deployments on which the proof once disagreed with the plan, the nodes or the model checker.
module Mommie.Proof.Tests.AgreementTests

open Expecto
open Mommie.Proof.Results
open Mommie.Proof.Tests.Support

/// A program of peers P, some of which are elders E, and of guests G.
let private peers (declarations: string) (members: string) : string =
    $"PROGRAM T ROLE Peer P; ROLE Elder E SUBSET OF P; ROLE Guest G;
      RECORD Note {{ }} RECORD Show {{ }} {declarations}
      NODE Peer IN P {{ INPUT go(Guest g); {members} }}"

let private doing (body: string) : string =
    $"TRANSITION Go ON go(g) @@{{ {body} @@}}"

let private macs: string = "[Authentication] * <-> * : HMAC-SHA256;"

let private gives (name: string) (codes: string list) (programText: string) (deployText: string) : Test =
    test name {
        let result = verify programText deployText
        Expect.containsAll (refuted result) codes (describe result)

        Expect.equal
            result.Verdict
            (if codes.IsEmpty then
                 DeploymentVerdict.Proved
             else
                 DeploymentVerdict.Refuted)
            (describe result)
    }

let private isRefused (name: string) (code: string) (programText: string) (deployText: string) : Test =
    test name {
        let result = verify programText deployText

        Expect.contains
            (List.map (fun (d: Mommie.Core.Text.Diagnostic) -> d.Code) result.Diagnostics)
            code
            (describe result)
    }

let private isNotRefuted (name: string) (programText: string) (deployText: string) : Test =
    test name {
        let result = verify programText deployText
        Expect.isEmpty (refuted result) (describe result)
    }

let private selfVerified: Test list =
    [
        for verifiers, condition in [ "ME", "TRUE"; "{}", "TRUE"; "BOSS", "ME == BOSS" ] do
            let program =
                peers
                    "CONST Peer BOSS; FAULTS { P BYZANTINE AT MOST 1; }"
                    (doing
                        $"IF ({condition}) {{ PUBLISH [ME, {verifiers}, P] Note(); }}
                          PUBLISH [ME, P, NOONE] Show() CITING [ME, _, P] Note;")

            let evidence (mechanism: string) : string =
                $"{macs} [Non-repudiation] P -> P : {mechanism};"

            gives $"verifiers {verifiers}: no evidence" [ "AUDIT-TRANSFER" ] program macs
            gives $"verifiers {verifiers}: a pairwise MAC" [ "AUDIT-TRANSFER" ] program (evidence "HMAC-SHA256")
            gives $"verifiers {verifiers}: a group key" [ "AUDIT-SOUND" ] program (evidence "GROUP-HMAC-SHA256")
            gives $"verifiers {verifiers}: a signature" [] program (evidence "ED25519")
    ]

let private falseProofs: Test list =
    [
        gives
            "ORDER puts the members of a SUBSET role last, as the plan does"
            [ "AUTHENTIC" ]
            (peers
                "ASSUME COUNT(P) == 2 && COUNT(E) == 1;"
                (doing "IF (ME == ORDER(P)[0]) { PUBLISH [ME, P, NOONE] Note(); }"))
            "[Principals] old : Elder; young : Peer; [Authentication] old -> P : HMAC-SHA256; P -> P : Plain;"

        gives
            "a receiver cannot tell that the verifier and the auditor are the same"
            [ "AUDIT-TRANSFER" ]
            (peers "FAULTS { P BYZANTINE AT MOST 1; }" (doing "PUBLISH [ME, g, g] Note();"))
            macs

        gives
            "a forger names a verifier whose line has a group key"
            [ "AUDIT-SOUND" ]
            (peers "FAULTS { G BYZANTINE; }" (doing "PUBLISH [ME, P, P] Note();"))
            "[Authentication] P -> P : ED25519; P -> G : GROUP-HMAC-SHA256;"
    ]

let private missingErrors: Test list =
    [
        let zero = $"[Constants] f = 0; {macs}"

        let waits (size: string) : string =
            $"PUBLISH [ME, P, NOONE] Note() UNTIL [P >= {size}, ME, NOONE] Show;"

        for place, members in
            [
                "a FUNCTION", "FUNCTION Bool backed() = KNOWN [P >= f, ME, NOONE] Note;"
                "INIT", $"""INIT @@{{ {waits "f"} @@}}"""
                "a parameter", $"""PROCEDURE ask(Int n) @@{{ {waits "n"} @@}} {doing "ask(f);"}"""
                "a FUNCTION's result", $"""FUNCTION Int size(Int more) = f + more; {doing (waits "size(0)")}"""
                "a role's size", doing (waits "COUNT(P) - 2")
            ] do
            isRefused
                $"a quorum of nobody in {place}"
                "MOM3022"
                (peers "CONST Int f; ASSUME COUNT(P) == 2;" members)
                zero

        isRefused
            "members of a SUBSET role count towards its parent"
            "MOM3020"
            (peers "ASSUME COUNT(P) <= 1;" (doing "PUBLISH [ME, P, NOONE] Note();"))
            $"[Principals] old : Elder; young : Peer; {macs}"
    ]

let private falseAttacks: Test list =
    [
        let auditedIf (condition: string) : string =
            doing $"IF ({condition}) {{ PUBLISH [ME, P, P] Note(); }} ELSE {{ PUBLISH [ME, P, NOONE] Note(); }}"

        isNotRefuted "a branch that ASSUME excludes" (peers "ASSUME COUNT(P) <= 3;" (auditedIf "COUNT(P) > 3")) macs

        isNotRefuted
            "auditors that a constant turns off"
            (peers "CONST Bool audited;" (doing "PUBLISH [ME, P, IF audited THEN P ELSE NOONE] Note();"))
            $"[Constants] audited = FALSE; {macs}"

        gives
            "AT MOST 0 keeps a SUBSET role honest"
            []
            (peers "FAULTS { P BYZANTINE AT MOST 1; E BYZANTINE AT MOST 0; }" (doing "PUBLISH [ME, P, P] Note();"))
            $"[Principals] old : Elder; {macs} [Non-repudiation] P -> P : TTP(old);"
    ]

[<Tests>]
let tests: Test =
    testList "agreement with nodes" (selfVerified @ falseProofs @ missingErrors @ falseAttacks)
