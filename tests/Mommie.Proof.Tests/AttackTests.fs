/// The attacks that are told: each can be carried out, by those whom it names, and nobody is made up where all are named.
module Mommie.Proof.Tests.AttackTests

open System.Text.RegularExpressions
open Expecto
open Mommie.Proof
open Mommie.Proof.Results
open Mommie.Proof.Proof
open Mommie.Proof.Tests.Support
open Mommie.Proof.Tests.OracleTests
open Mommie.Testing
open Mommie.Seeding

let private found (pattern: string) (o: ObligationResult) =
    Regex.Matches(String.concat "\n" o.Attack, pattern)
    |> Seq.map (fun m -> [ for g in Seq.skip 1 m.Groups -> g.Value ])
    |> List.ofSeq

// Whether the oracle can carry out what an attack tells, with those whom its sentences name; None where it tells no such thing.
let private canHappen (w: Oracle.World) (tokens: Oracle.Tokens.Tokens) (o: ObligationResult) : bool option =
    let liars =
        found @"(?!it |and |which )\b(\S+) (?:is Byzantine|also holds that key)" o
        |> List.concat
        |> Set.ofList

    let sites = w.Sites |> List.filter (fun s -> s.Record = o.Record)

    let someone (name: string) =
        if name = "outsider" then
            Oracle.Outside.Outsider
        else
            Expect.contains w.Names name (String.concat "\n" o.Attack)
            name

    // The first of the sentences that name so many.
    let told pattern = found pattern o |> List.tryHead

    let bySite (ask: Oracle.Site -> bool) = Some(List.exists ask sites)

    let isSomebody (name: string) =
        name = "outsider" || List.contains name w.Names

    match o.Code with
    | _ when
        found @"(?!and |itself )\b(\S+) (?:now believes|publishes|has no key to check)" o
        |> List.concat
        |> List.exists (isSomebody >> not)
        ->
        Some false
    | "AUTHENTIC"
    | "KEYS" when
        not (found "although the program does not|echoes what other members" o).IsEmpty
        && List.contains o.Code (Oracle.UnusedLines.judge w tokens liars)
        ->
        Some true
    | "AUTHENTIC" ->
        told @"(\S+) now believes that (\S+) published"
        |> Option.bind (fun names ->
            bySite (fun s -> Oracle.Forgery.acceptsForged w tokens liars s (someone names[1]) (someone names[0])))
    | "AUDIT-SOUND" ->
        told @"(\S+) receives it as evidence, and is convinced that (\S+) published"
        |> Option.bind (fun names ->
            bySite (fun s ->
                w.Pairs s names[1]
                |> List.filter (fun (_, a) -> a = someone names[0])
                |> List.exists (Oracle.Forgery.convincedOfForged w tokens liars s names[1])
                || List.contains (someone names[0]) (w.Auditors s names[1])
                   && Oracle.Forgery.convincedViaAnyVerifier w tokens liars s names[1] (someone names[0])))
    | "AUDIT-TRANSFER" ->
        match
            told @"^(\S+) publishes",
            told @"(?m)^(\S+) accepts (?:it|the statement)",
            told @"(?!and )\b(\S+) (?:is not convinced|has no key to check)"
        with
        | Some [ issuer ], Some [ verifier ], Some [ auditor ] ->
            bySite (fun s -> Oracle.Forgery.stays w tokens liars s (someone issuer) (someone verifier, someone auditor))
        | _ -> None
    | "KEYS" ->
        bySite (fun s ->
            w.OfRole s.Role
            |> List.exists (fun i -> not (Set.contains i liars) && Oracle.Forgery.keysFail w tokens liars s i))
    | "COVER" ->
        told @"(\S+) publishes \[.*\] \S+, which (\S+) must verify"
        |> Option.map (fun names -> (w.Authentication (someone names[0]) (someone names[1]) o.Record).IsNone)
    | "BIND" ->
        told @"with a token of (.+)\.\n"
        |> Option.map (fun names ->
            w.Deployment.Authentication @ w.Deployment.NonRepudiation
            |> List.collect snd
            |> List.exists (fun u -> u.Text = names[0] && Oracle.Delivery.bindFails w u))
    | "TRUST" -> told @"(\S+) may be Byzantine" |> Option.map (fun names -> w.Lies names[0])
    | "LIVE" -> told @"(\S+) may stop" |> Option.map (fun names -> w.Stops names[0])
    | _ -> None

let private replayed (seed: int) : string list =
    let c = caseOf seed
    let program = program c.Program
    let tree = deployment c.Deployment

    match fst (resolve program ("test.deploy", tree)) with
    | None -> []
    | Some(d, _) ->
        let records = program.Records |> List.map _.Name

        let worlds =
            Oracle.World(c.Cluster, c.Sites, records, inside, d)
            |> Oracle.Judge.worlds
            |> List.map (fun w -> w, Oracle.Tokens.Tokens w)

        let r = prover.Verify(program, "test.deploy", tree)

        r.Obligations
        |> List.filter (fun o -> o.Verdict = Discharge.Refuted)
        |> List.choose (fun o ->
            match worlds |> List.choose (fun (w, tokens) -> canHappen w tokens o) with
            | [] -> None
            | answers -> Some(o, List.contains true answers))
        |> List.map (fun (o, happens) ->
            if not happens then
                let told = String.concat "\n" o.Attack
                failtest $"seed {seed}, {o.Id}: the oracle cannot carry out\n{told}\n{c.Program}\n{c.Deployment}"

            o.Code)

// Four replicas and two clients, all named: f is 1.
let private everybody =
    "ann : Replica; bob : Replica; cid : Replica; dan : Replica; eve : Client; fay : Client;\n"

let private allNamed (deploy: string) =
    let named =
        if deploy.Contains "[Principals]\n" then
            deploy.Replace("[Principals]\n", "[Principals]\n" + everybody)
        else
            let at = deploy.IndexOf '['
            deploy.Insert(at, "[Principals]\n" + everybody)

    if named.Contains "[Constants]" then
        named
    else
        named.Insert(named.IndexOf '[', "[Constants]\nf = 1;\n")

[<Tests>]
let tests =
    testList
        "attacks"
        [
            oracleTest Campaigns.Deployments Tier.long "an oracle carries out what is told of random deployments" {
                let codes =
                    [
                        "AUTHENTIC"
                        "AUDIT-SOUND"
                        "AUDIT-TRANSFER"
                        "KEYS"
                        "COVER"
                        "BIND"

                    ]

                let attacks = System.Collections.Generic.HashSet<string>()

                for seed in Draw.untilCovered 25 (fun () -> attacks.IsSupersetOf codes) do
                    let carriedOut = List.ofSeq (replayed (seed - 1))
                    attacks.UnionWith carriedOut
                    Seeds.Judged carriedOut.Length

                if Seeds.AreFixed then
                    for code in codes do
                        Expect.contains attacks code code
            }

            for index, row in TableTests.rows |> List.filter (fun row -> row.Codes <> []) |> List.indexed do
                if not (row.Program.Contains "Witness") && not (row.Deployment.Contains "r1") then
                    testIn (Tier.onlyIf (index % 5 <> 0) Tier.long) $"nobody is made up where all are named: {row.Name}" {

                        let program = row.Program.Replace(assume, assume + " ASSUME COUNT(C) == 2;")
                        let r = verify program (allNamed row.Deployment)

                        for o in r.Obligations do
                            for name in found @"\b([cr]\d+)\b" o do
                                failtest $"{name} is nobody: {o.Attack}\n{describe r}"
                    }
        ]
