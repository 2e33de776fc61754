/// Programs with hundreds of sites under deployments of hundreds of lines: what is asked of the solver does not grow with them.
module Mommie.Proof.Tests.ScaleTests

open System
open System.Diagnostics
open Expecto
open Mommie.Proof
open Mommie.Proof.Results
open Mommie.Proof.Proof
open Mommie.Proof.Tests.Support
open Mommie.Testing

/// A program with `n` record types, each published once, every other one auditable.
let private programOf (n: int) =
    let node role set first =
        [
            $"NODE {role} IN {set} {{"
            for k in first..2 .. n - 1 do
                let auditors = if k % 4 < 2 then "NOONE" else "R"

                $"  INPUT call{k}(Int n);\n  TRANSITION T{k}\n  ON call{k}(n)\n  @@{{ PUBLISH [ME, R, {auditors}] Rec{k}(n); @@}}"
            "}"
        ]

    [
        "PROGRAM Big"
        "ROLE Client C;"
        "ROLE Replica R;"
        "CONST Int f;"
        "ASSUME COUNT(R) == 3 * f + 1 && f >= 1;"
        "FAULTS { R BYZANTINE AT MOST f; C BYZANTINE; }"
        for k in 0 .. n - 1 do
            $"RECORD Rec{k} {{ Int n; }}"
        yield! node "Client" "C" 0
        yield! node "Replica" "R" 1
    ]
    |> String.concat "\n"

/// A line for each record type, and lines for a third as many clients, for authentication and for evidence.
let private deploymentOf (n: int) =
    let clients = [ 0 .. n / 3 - 1 ]

    [
        "[Constants]\nf = 1;\n[Principals]"
        for k in clients do
            $"c{k} : Client;"
        "[Authentication]"
        for k in 0 .. n - 1 do
            $"Rec{k}: * -> R : HMAC-SHA256;"
        for k in clients do
            $"c{k} -> R : HMAC-SHA256;"
        "* -> * : HMAC-SHA256;"
        "[Non-repudiation]"
        for k in clients do
            $"c{k} -> * : RSA;"
        "* -> * : RSA;"
    ]
    |> String.concat "\n"

let private proved (n: int) =
    let program = program (programOf n)
    let tree = deployment (deploymentOf n)
    let clock = Stopwatch.StartNew()
    let r = verifyDeployment defaults program ("big.deploy", tree)
    let seconds = clock.Elapsed.TotalSeconds
    Expect.equal r.Verdict DeploymentVerdict.Proved "proved"
    let texts = r.Obligations |> List.map _.File |> List.distinct |> List.length
    List.length r.Obligations, texts, seconds

/// A deployment in which `n` clients have a line of their own.
let private naming (n: int) (theirs: string) =
    let names = [ for k in 1..n -> "x" + string k ]

    [
        "[Constants]"
        "f = 1; PRIMARY = r1;"
        "[Principals]"
        for x in names do
            x + " : Client;"
        "[Authentication]"
        String.concat ", " names + " <-> R : " + theirs + ";"
        "C <-> R : HMAC-SHA256;"
        "R <-> R : HMAC-SHA256;"
    ]
    |> String.concat "\n"

[<Tests>]
let tests =
    listIn
        Tier.integration
        "scale"
        [
            test "twice the sites and lines are proved by the same questions" {
                let few, fewTexts, _ = proved 18
                let many, manyTexts, _ = proved 36
                Expect.isGreaterThan many (2 * few) "more obligations"
                Expect.equal manyTexts fewTexts "and no more questions"
            }

            for theirs in [ "HMAC-SHA256"; "RSA"; "GROUP-HMAC-SHA256"; "Plain"; "Plain, RSA" ] do
                testIn
                    (Tier.onlyIf (theirs <> "HMAC-SHA256") Tier.long)
                    $"a thousand names on a line of {theirs} are as good as three" {

                    let few = verify plainProgram (naming 3 theirs)
                    // What grows with pairs of names takes minutes.
                    let many = Work.within 60.0 (fun () -> verify plainProgram (naming 1_000 theirs))
                    Expect.equal (refuted many) (refuted few) (describe many)
                    Expect.equal many.Verdict few.Verdict "the verdict"
                }
                |> testSequenced

            test "the last of a thousand that has a line of its own is the one that is attacked" {
                let text =
                    (naming 1_000 "HMAC-SHA256").Replace("[Authentication]", "[Authentication]\nx999 -> R : Plain;")

                let r = verify plainProgram text
                Expect.equal (refuted r) [ "AUTHENTIC" ] (describe r)
                let attack = r.Obligations |> List.collect _.Attack |> String.concat " "
                Expect.stringContains attack "as x999" "who it is"
            }

            testIn Tier.long "hundreds of sites under hundreds of lines" {
                let n = 300
                let obligations, texts, seconds = proved n

                printfn
                    $"{n} sites, {n + 2 * (n / 3) + 2} lines: {obligations} obligations, {texts} questions, {seconds:F1} s"
            }
        ]
