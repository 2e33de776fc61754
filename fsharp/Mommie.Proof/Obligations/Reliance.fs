/// TRUST and LIVE: whom a deployment relies on, and what it waits for.
module Mommie.Proof.Reliance

open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Tree
open Mommie.Proof.Smt
open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts
open Mommie.Proof.ObligationScripts
open Mommie.Proof.Attacks
open Mommie.Proof.Ways
open Mommie.Proof.Bind

let private reliance
    ctx
    (site: Site)
    code
    (line: Line)
    (u: Use)
    claim
    stopping
    (ends: Part)
    matches
    (claimHolds: Formula)
    explain
    : Obligation =
    {
        Id = identify ctx code site (Some line) u.Text
        Code = code
        Site = site
        Line = Some line
        Place = Some u.Span
        About = u.Text
        Claim = claim
        Script =
            script
                ctx
                stopping
                [ codeName code + ": " + claim; line.Text ]
                [
                    sitePart ctx site
                    issuersFor ctx site code
                    ends
                    under applies matches
                    under (lineGuard line) True
                    negated (neg claimHolds)
                ]
                []
        Applies = Under applies.Symbol
        Unsupported = None
        Explain = explain
    }

// Whoever is faulty among the members of a role: by every clause that may name one of them, for a SUBSET role shares members
// with the role above it and may share some with those beside it. Liars and those that stop add up.
let private faultsOf (ctx: Context) (role: string) : Fault list =
    ctx.Program.Faults
    |> List.filter (fun f -> root ctx.Program f.Role = root ctx.Program role)

// The cluster in which a threshold is too low, or too high for its members, in numbers.
let private numbers (ctx: Context) (role: string) (threshold: Mommie.Core.Syntax.Tree.Expr) (scene: Scene) =
    let set = setName ctx.Program role

    let constant name =
        scene.Number
            {
                Node = Constant name
                Type = Mommie.Core.Model.Types.TInt
                Span = Span.none
            }

    let n =
        scene.Members
        |> List.tryFind (fun (r, _) -> r = role)
        |> Option.map (fun (_, members) -> int64 members.Length)

    let mostFaulty (f: Fault) : int64 option =
        match f.ByWeight with
        | None -> f.AtMost |> Option.bind scene.Number
        | Some bound ->
            scene.Members
            |> List.filter (fst >> (=) f.Role)
            |> List.collect snd
            |> HeadCounts.mostFaulty scene.Number bound

    let faults = faultsOf ctx role |> List.map mostFaulty

    match n, thresholdValue constant threshold with
    | Some n, Some t ->
        let who =
            "In a cluster that ASSUME allows, "
            + set
            + " has "
            + string n
            + " members, and the threshold is "
            + string t
            + "."

        let failing =
            if List.contains None faults then
                "FAULTS lets any number of them be Byzantine or crash, so no threshold is high enough."
            else
                let b = List.sumBy (Option.defaultValue 0L) faults

                if t < 0L then
                    "A negative threshold is invalid: nothing can be attested with it."
                elif b > t then
                    $"FAULTS lets {b} of them be Byzantine or crash, which is more than {t}: together they can attest a statement that was never published."
                else
                    $"That threshold needs 3 * {t} + 1 = {3L * t + 1L} members. With only {n}, of whom {b} may be Byzantine, they can attest a statement to one auditor and deny it to another."

        Some [ who; failing ]
    | _ -> None

// Whether a line matches anything that a site publishes.
let private concerns (ctx: Context) (site: Site) (line: Line) (ends: Part) (matches: Formula) : Script =
    script
        ctx
        false
        [ line.Text ]
        [
            sitePart ctx site
            issuersFor ctx site Code.Trust
            ends
            under applies matches
            under (lineGuard line) True
            negated True
        ]
        []

let private threshold
    (ctx: Context)
    (site: Site)
    (line: Line)
    (u: Use)
    (concerned: Script)
    (role: string)
    (t': Mommie.Core.Syntax.Tree.Expr)
    : Obligation =
    // What the arithmetic does not express is no threshold that could be proved.
    let t = Arithmetic.deploymentTerm t' |> Option.defaultValue "(- 1)"
    let functions, guards, assertions = Arithmetic.basis ctx
    let n = Arithmetic.countSymbol role
    let bounds = faultsOf ctx role |> List.map (Arithmetic.mostFaulty ctx)

    let faulty =
        match List.choose id bounds with
        | _ when List.contains None bounds -> None
        | [] -> Some "0"
        | [ b ] -> Some b
        | bs -> Some("(+ " + String.concat " " bs + ")")

    let holds =
        match faulty with
        | None -> False
        | Some b ->
            conj
                [
                    Compare(">=", n, "(+ (* 3 " + t + ") 1)")
                    Compare(">=", t, b)
                    Compare(">=", t, "0")
                ]

    let claim =
        "of the "
        + setName ctx.Program role
        + " that attest under "
        + u.Text
        + " at most the threshold are Byzantine, and they are at least three times the threshold and one"

    let part = join [ under (lineGuard line) True; negated (neg holds) ]

    let s: Script =
        {
            Comment = [ "TRUST: " + claim; line.Text ]
            Logic = "ALL"
            Sorts = []
            Functions = functions
            Macros = []
            Guards = guards @ part.Guards
            Assertions = assertions @ part.Assertions
            Dimensions = []
        }

    {
        Id = identify ctx Code.Trust site (Some line) u.Text
        Code = Code.Trust
        Site = site
        Line = Some line
        Place = Some u.Span
        About = u.Text
        Claim = claim
        Script = s
        Applies = Where concerned
        Unsupported = Arithmetic.uncounted ctx (faultsOf ctx role)
        Explain =
            fun scene ->
                let set = setName ctx.Program role

                let allowed () =
                    [
                        u.Text
                        + " is sound only if COUNT("
                        + set
                        + ") >= 3 * t + 1 and no more than t of them are Byzantine."
                        "The program's ASSUME and FAULTS allow a cluster that violates this."
                        "In such a cluster the Byzantine nodes among "
                        + set
                        + " attest a statement to one auditor and deny it to another."
                    ]

                let steps = numbers ctx role t' scene |> Option.defaultWith allowed

                if faultsOf ctx role |> List.exists _.ByWeight.IsSome then
                    let mismatch =
                        $"The threshold counts members, but FAULTS bounds a weight: the lightest members of {set} \
                          can fail together, and those that the map omits weigh nothing."

                    {
                        Steps = notes (mismatch :: steps)
                        Mend =
                            Some $"Use a signature, or ASSUME the value of COUNT({set}) and choose a threshold for it."
                    }
                else
                    {
                        Steps = notes steps
                        Mend =
                            Some $"Lower the threshold, or assume a larger cluster: ASSUME COUNT({set}) == 3 * f + 1;"
                    }
    }

/// TRUST for one use of a line. `ends` declares the principals that `matches` mentions, among them the `convinced` one.
let internal trustIn
    (ctx: Context)
    (site: Site)
    (ends: Part)
    (line: Line, u: Use, convinced: Term, matches: Formula)
    : Obligation list =
    [
        match u.Mechanism.Evidence with
        | Attested parameter ->
            match partyTerm u parameter with
            | None -> ()
            | Some z ->
                let party = plain z

                reliance
                    ctx
                    site
                    Code.Trust
                    line
                    u
                    (party + ", on which " + u.Text + " relies, is never Byzantine")
                    false
                    ends
                    matches
                    (neg (corrupt z))
                    (fun scene ->
                        let issuer = issuerName scene

                        {
                            Steps =
                                [
                                    party
                                    + " may be Byzantine: FAULTS allows that, and [Principals] does not declare it TRUSTED."
                                    |> note
                                    party
                                    + " attests "
                                    + statement ctx site scene
                                    + " to an "
                                    + (if convinced = "a" then "auditor" else "intended verifier")
                                    + ", although "
                                    + issuer
                                    + " never published it."
                                    |> forges
                                        party
                                        issuer
                                        (if convinced = "a" then
                                             "an auditor"
                                         else
                                             "an intended verifier")
                                        (statement ctx site scene)
                                    "Under the line `"
                                    + line.Text
                                    + "`, the attestation of "
                                    + party
                                    + " is accepted: "
                                    + issuer
                                    + " is held responsible for what "
                                    + party
                                    + " forged."
                                    |> note
                                ]
                            Mend =
                                Some(
                                    "Name a principal that [Principals] declares TRUSTED, or use ED25519, which needs no trusted party."
                                )
                        })
        | AttestedBySet(s, t) ->
            match Map.tryFind s u.Arguments, Map.tryFind t u.Arguments with
            | Some(Party(OfRole role)), Some(Integer e) ->
                threshold ctx site line u (concerns ctx site line ends matches) role e
            | _ -> ()
        | OnChannel
        | Token _ -> ()
    ]

/// TRUST for every line that relies on somebody.
let trust (ctx: Context) (site: Site) : Obligation list =
    parties ctx site
    |> List.collect (fun ((_, _, convinced, _) as party) -> trustIn ctx site (receivers ctx site convinced) party)

/// LIVE for every line that relies on somebody.
let live (ctx: Context) (site: Site) : Obligation list =
    [
        for line, u, convinced, matches in parties ctx site do
            match u.Mechanism.Evidence with
            | Attested parameter ->
                match partyTerm u parameter with
                | None -> ()
                | Some z ->
                    let party = plain z

                    reliance
                        ctx
                        site
                        Code.Live
                        line
                        u
                        (party + ", on which " + u.Text + " relies, never stops")
                        true
                        (receivers ctx site convinced)
                        matches
                        (neg (mayStop z))
                        (fun scene ->
                            let issuer = issuerName scene

                            {
                                Steps =
                                    notes
                                        [
                                            party
                                            + " may stop: FAULTS allows it, and [Principals] does not declare it TRUSTED."
                                            issuer
                                            + " publishes "
                                            + statement ctx site scene
                                            + "; "
                                            + party
                                            + " has stopped and attests nothing."
                                            "No verifier accepts the statement under the line `"
                                            + line.Text
                                            + "`, and no auditor is ever convinced."
                                        ]
                                Mend =
                                    Some(
                                        "Declare "
                                        + party
                                        + " TRUSTED (it may be slow, but always answers), or use ED25519, which needs no trusted party."
                                    )
                            })
            | OnChannel
            | Token _
            | AttestedBySet _ -> ()
    ]
