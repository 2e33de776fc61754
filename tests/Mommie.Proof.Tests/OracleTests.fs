/// The solver's verdicts against the oracle's, on random deployments.
module Mommie.Proof.Tests.OracleTests

open System
open Expecto
open Mommie.Core.Text
open Mommie.Core.Syntax
open Mommie.Proof
open Mommie.Proof.Results
open Mommie.Proof.Proof
open Mommie.Proof.Tests.Support
open Mommie.Testing
open Mommie.Testing.Choices
open Mommie.Seeding

let internal chance (r: Random) percent = r.Next 100 < percent

let private coverNames =
    [ "program"; "deployment"; "epoch"; "issuer"; "V"; "A"; "type"; "content" ]

let private covers (r: Random) =
    if chance r 40 then
        "ALL"
    else
        // Leave out one or two parts.
        let out = [ pick r coverNames; pick r coverNames ]

        coverNames
        |> List.filter (fun c -> not (List.contains c out))
        |> String.concat ", "

let internal own (r: Random) =
    let sigHolders =
        pick r [ "issuer"; "issuer"; "issuer, verifier"; "issuer, auditor"; "ANYONE" ]

    let checkers =
        pick r [ "ANYONE"; "ANYONE"; "verifier"; "verifier, auditor"; "auditor"; "issuer" ]

    let pairHolders =
        pick
            r
            [
                "issuer, verifier"
                "issuer, verifier"
                "issuer, verifier, auditor"
                "issuer"
            ]

    $"MECHANISM SIG {{ KEY sk(issuer) HELD BY {sigHolders}; KEY pk(issuer) HELD BY {checkers}; TOKEN MADE WITH sk CHECKED WITH pk COVERS ({covers r}); }}\n"
    + $"MECHANISM PAIR {{ KEY k(issuer, verifier) HELD BY {pairHolders}; TOKEN MADE WITH k CHECKED WITH k COVERS ({covers r}); }}\n"
    + $"MECHANISM GANG {{ KEY k(group) HELD BY group; TOKEN MADE WITH k CHECKED WITH k COVERS ({covers r}); }}\n"
    + $"MECHANISM INBOX {{ KEY k(verifier) HELD BY issuer, verifier; TOKEN MADE WITH k CHECKED WITH k COVERS ({covers r}); }}\n"
    + $"MECHANISM WIRE {{ TOKEN BOUND TO CHANNEL COVERS ({covers r}); }}\n"

let internal basic =
    [
        "HMAC-SHA256"
        "HMAC-SHA256"
        "RSA"
        "Plain"
        "GROUP-HMAC-SHA256"
        "SIG"
        "PAIR"
        "WIRE"
        "GANG"
        "INBOX"
        "HMAC-SHA1"
    ]

/// What lines may speak of: everything that a selector can name, and records.
type internal Names =
    {
        Selectors: string list
        Records: string list
        /// the lines between roles of which most should be there
        Pairs: string list
        /// the lines to and from a trusted party
        Parties: string list
        /// the uses that rest on somebody
        Relying: string list
        /// the fields that can be digests
        Digests: string list
        /// what a stage can name
        Relays: string list
        /// what stands before [Channels]
        Preamble: string
    }

let internal names =
    {
        Selectors = [ "C"; "R"; "R"; "C"; "*"; "PRIMARY"; "C, R"; "r2"; "z" ]
        Records = [ "Request"; "Order"; "Reply" ]
        Pairs = [ "C <-> R"; "R <-> R" ]
        Parties = [ "C <-> z"; "R <-> z"; "z -> R"; "* <-> *" ]
        Relying = [ "TTP(z)"; "TTP(z)"; "TTP(z)"; "TTP(r3)"; "MATRIX(R, f)" ]
        Digests = [ "Order.m"; "Reply.m"; "Request.op" ]
        Relays = [ "PRIMARY"; "ME"; "r2"; "z" ]
        Preamble = "[Constants]\nf = 1; PRIMARY = r1;\n[Principals]\nz : TRUSTED;\nr2 : Replica; r3 : Replica;\n"
    }

let private arrow (r: Random) (names: Names) =
    (if chance r 15 then pick r names.Records + ": " else "")
    + pick r names.Selectors
    + pick r [ " -> "; " <-> " ]
    + pick r names.Selectors

let internal uses (r: Random) (choices: string list) =
    if chance r 20 then
        pick r choices + ", " + pick r choices
    else
        pick r choices

/// A deployment that is likely to cover most pairs, so that the other obligations have something to say.
let internal randomDeployment (r: Random) (names: Names) =
    let channels =
        [
            for _ in 1 .. r.Next 3 do
                arrow r names + " : " + pick r [ "TLS"; "VPN" ] + ";"
        ]

    // Now and then a party's word is what verifiers accept by; its own lines may be among these.
    // Two such lines are enough for a circle; the ways by parties are the products of their lines' alternatives.
    let mutable relying = if chance r 10 then 2 else 0

    let authenticated () =
        if relying > 0 && chance r 40 then
            relying <- relying - 1
            pick r names.Relying
        else
            uses r basic

    let authentication =
        [
            for _ in 1 .. r.Next 3 do
                arrow r names + " : " + authenticated () + ";"
            for pair in names.Pairs do
                if chance r 80 then
                    pair + " : " + authenticated () + ";"
            if chance r 60 then
                pick r names.Parties + " : " + authenticated () + ";"
            if chance r 50 then
                "* -> * : " + uses r basic + ";"
        ]

    let evidence =
        [
            for _ in 1 .. r.Next 3 do
                arrow r names + " : " + uses r (basic @ [ "RSA"; "RSA" ] @ names.Relying) + ";"
        ]

    let batching =
        [
            if chance r 40 then
                for _ in 0 .. r.Next 2 do
                    arrow r names
                    + " : "
                    + pick r [ "64 / 1ms"; "64 / 1ms"; "8 / 2s"; "64"; "1"; "0 / 1ms"; "8 / 0ms" ]
                    + ";"
        ]

    let references =
        [
            for field in names.Digests do
                if chance r 15 then
                    field + " : Digest(" + pick r [ "SHA-256"; "SHA-512"; "SHA-1" ] + ");"
        ]

    let stage () =
        (match r.Next 8 with
         | 0 -> "FLOOD"
         | 1 -> "PULL"
         | 2 -> "PULL(" + pick r names.Relays + ")"
         | 3 -> "OPTIMISTIC(QUORUM)"
         | _ -> "OPTIMISTIC(" + pick r names.Relays + ")")
        + pick r [ ""; " 50ms"; " 50ms"; " 50ms"; " 0ms" ]

    let dissemination =
        [
            if chance r 40 then
                for _ in 0 .. r.Next 2 do
                    arrow r names
                    + " : "
                    + String.concat "; " [ for _ in 0 .. r.Next 2 -> stage () ]
                    + ";"
        ]

    let section name lines =
        if List.isEmpty lines then
            ""
        else
            "[" + name + "]\n" + String.concat "\n" lines + "\n"

    own r
    + names.Preamble
    + section "Channels" channels
    + section "Authentication" authentication
    + section "Non-repudiation" evidence
    + section "References" references
    + section "Dissemination" dissemination
    + section "Batching" batching

/// The records inside a record: an order and a reply contain a request, the records of random programs contain none.
let internal inside record =
    if record = "Order" || record = "Reply" then
        [ "Request" ]
    else
        []

/// Compares the verdicts on a deployment with what the oracle says of the clusters that it may be of; whether all is proved.
let internal agrees
    (what: string)
    (programText: string)
    (deploy: string)
    (clusters: Oracle.Cluster list)
    (sites: Oracle.Cluster -> Oracle.Site list)
    =
    let program = program programText
    let tree = deployment deploy
    let judged = prover.Judge(program, "test.deploy", tree)

    // The oracle's clusters are too large to have statements whose only verifier is their issuer.
    let result =
        { judged with
            Obligations =
                judged.Obligations
                |> List.filter (fun o -> not (o.About.EndsWith "(self-verified)"))
        }

    let catalogue =
        match Parser.parseDeployment "catalogue" Mechanisms.catalogueText.Value with
        | Some c, _ -> c.Mechanisms
        | None, _ -> failtest "the catalogue does not parse"

    let report (result: DeploymentResult) (expected: string list) =
        what
        + ": the oracle refutes "
        + String.concat " " expected
        + ", the solver "
        + String.concat " " (refuted result)
        + "\n"
        + programText
        + "\n"
        + deploy
        + "\n"
        + describe result

    match Resolve.resolve (Mommie.Core.Semantics.Lowering.forDeployment program) "test.deploy" tree catalogue with
    // A stage on a line by which nobody publishes has no variables to read: an error, and nothing to compare.
    | None, ds when
        ds
        |> List.filter Diagnostic.isError
        |> List.forall (fun d -> d.Code = "MOM3005" && d.Message.Contains "no NODE publishes")
        ->
        Expect.equal result.Verdict DeploymentVerdict.Undecided (what + ": errors prove nothing")
        false
    | None, ds -> failtestf "%s: %A\n%s" what (ds |> List.map _.Message) deploy
    | Some d, _ ->
        let records = program.Records |> List.map _.Name

        let expected =
            clusters
            |> List.map (fun c -> Oracle.Judge.refutedCodes (Oracle.World(c, sites c, records, inside, d)))
            |> Set.unionMany

        // What a party hears or says by the word of a set is refused: the rest is compared all the same.
        let isRefused =
            findings result
            |> List.exists (fun d -> d.Code = "MOM3122" && d.Message.Contains "supported")

        // A proof covers all issuers of a record, and all holders of a key. An attack needs an issuer at which this
        // PUBLISH can run, so a failed proof may have none.
        let lacksIssuer (o: ObligationResult) : bool =
            let isNarrowed (site: Sites.Site) : bool =
                Span.same site.Span o.Site && not site.Conditions.IsEmpty

            match o.Verdict with
            | Discharge.Undecided why ->
                why.Contains "no attack was found on a cluster"
                && expected.Contains o.Code
                && (o.Code = "KEYS" || List.exists isNarrowed (Sites.ofProgram program))
            | Discharge.Proved
            | Discharge.Refuted -> false

        for o in result.Obligations do
            match o.Verdict with
            | Discharge.Undecided _ when isRefused || lacksIssuer o -> ()
            | Discharge.Undecided _ -> failtestf "%s is undecided: %s" o.Id (report result (Set.toList expected))
            | Discharge.Proved
            | Discharge.Refuted -> ()

        let agree =
            if isRefused then
                result.Verdict <> DeploymentVerdict.Proved
                && Set.isSubset (Set.ofList (refuted result)) expected
            else
                Set.ofList (
                    refuted result
                    @ (result.Obligations |> List.filter lacksIssuer |> List.map _.Code)
                )
                    =
                    expected

        if not agree then
            // Only now is it worth the time to be told why.
            let result = prover.Verify(program, "test.deploy", tree)
            failtest (report result (Set.toList expected))

        Set.isEmpty expected

/// A program with a deployment, and what the oracle knows of them.
type internal Case =
    {
        Program: string
        Deployment: string
        Cluster: Oracle.Cluster
        Sites: Oracle.Site list
    }

let internal caseOf (seed: int) : Case =
    let r = Random seed

    let faults, lying =
        pick
            r
            [
                byzantine, [ "c1"; "c2"; "c3"; "r1"; "r2"; "r3"; "r4" ]
                "R BYZANTINE AT MOST f;", [ "r1"; "r2"; "r3"; "r4" ]
                "C BYZANTINE;", [ "c1"; "c2"; "c3" ]
                "", []
            ]

    let audited = pick r [ "NOONE"; "R"; "R"; "R" ]

    let cluster: Oracle.Cluster =
        {
            Principals =
                [
                    "c1", Some "Client"
                    "c2", Some "Client"
                    "c3", Some "Client"
                    "r1", Some "Replica"
                    "r2", Some "Replica"
                    "r3", Some "Replica"
                    "r4", Some "Replica"
                    "z", None
                ]
            Lying = lying
            Stopping = lying
            Primary = "r1"
            Witness = ""
            Set = []
            Enough = true
            Member = ""
        }

    let clients = [ "c1"; "c2"; "c3" ]
    let replicas = [ "r1"; "r2"; "r3"; "r4" ]

    let site role honest record verifiers auditors : Oracle.Site =
        {
            Role = role
            Issuers = honest
            Record = record
            // Whose word the program asks for one by one, or counts.
            Counted = record <> "Order"
            Admitted = None
            Slots =
                fun _ ->
                    // A reply is for one client, whichever it is.
                    (if record = "Reply" then
                         List.map List.singleton verifiers
                     else
                         [ verifiers ])
                    |> List.map (fun verifiers ->
                        {
                            Verifiers = verifiers
                            Auditors = auditors
                            Cited = []
                            Until = if record = "Request" then Some replicas else None
                        })
        }

    let sites =
        [
            site "Client" clients "Request" replicas (if audited = "R" then replicas else [])
            site "Replica" [ "r1" ] "Order" replicas []
            site "Replica" replicas "Reply" clients []
        ]

    {
        Program = programWith faults Support.assume audited ""
        Deployment = randomDeployment r names
        Cluster = cluster
        Sites = sites
    }

let private compare (seed: int) =
    let c = caseOf seed
    agrees $"seed {seed}" c.Program c.Deployment [ c.Cluster ] (fun _ -> c.Sites)

/// Compares a few seeds, or those of a campaign.
let internal compareAll (compare: int -> bool) =
    let proved = Draw.map 5 0 compare

    // Both verdicts must occur, or the comparison would say little.
    if Seeds.AreFixed then
        Expect.contains proved false "some are refuted"

[<Tests>]
let tests =
    listIn
        Tier.integration
        "oracle"
        [
            oracleTest Campaigns.Deployments Tier.quick "the solver agrees with enumeration on random deployments" {
                compareAll compare
            }

            test "a deployment with a stage that nobody can evaluate proves nothing" {
                Expect.isFalse (compare 74) "proved"
            }
        ]
