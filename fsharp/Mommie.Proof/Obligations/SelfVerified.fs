/// Evidence for statements whose only verifier is their issuer, such as `[ME, ME, R]`. The other obligations about
/// evidence start from a verifier that received it, and so say nothing of these.
module internal Mommie.Proof.SelfVerified

open Mommie.Proof.Smt
open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.Obligation
open Mommie.Proof.Attacks
open Mommie.Proof.Ways

/// Whether the slot can hold a principal other than the issuer, whoever that is. What is proved for that case also holds
/// without the other principal.
let private admitsOthers (ctx: Context) (site: Site) : bool =
    let hasMore (role: string) (excluded: int) : bool =
        ctx.Unnamed.TryFind role
        |> Option.forall (fun others -> (Assumptions.named ctx.Program ctx.Named role).Length + others > excluded)

    let rec admits (excluded: int) (shape: SetShape) : bool =
        match shape with
        | EveryPrincipal -> true
        | RoleMembers role -> hasMore role excluded
        | Single symbol
        | Unknown symbol ->
            site.Symbols
            |> List.exists (fun s -> s.Symbol = symbol && s.Role |> Option.forall (fun role -> hasMore role excluded))
        | UnionOf(a, b) -> admits excluded a || admits excluded b
        | DifferenceOf(a, Single p) -> admits (if p = issuerSymbol then excluded else excluded + 1) a
        | DifferenceOf _
        | IntersectionOf _
        | NoPrincipal -> false

    admits 1 site.Verifiers

let private marked (o: Obligation) : Obligation =
    { o with
        About = (o.About + " (self-verified)").TrimStart()
    }

let private selfVerified (site: Site) : Site = { site with IsSelfVerified = true }

/// BIND, KEYS and AUDIT-SOUND for the lines of [Non-repudiation].
let soundness (ctx: Context) (site: Site) : Obligation list =
    if isEmpty site.Auditors || admitsOthers ctx site then
        []
    else
        [ Bind.bind; Keys.keys; Authenticity.auditSound ]
        |> List.collect (fun ask -> ask ctx (selfVerified site))
        |> List.filter (fun o -> o.Line |> Option.exists (fun line -> line.Kind = LineKind.NonRepudiation))
        |> List.map (fun o ->
            let isAttested (line: Line, uses: Use list) : bool =
                line.Ordinal = o.Line.Value.Ordinal && not (List.forall Keys.isBasic uses)

            if List.exists isAttested ctx.Deployment.NonRepudiation then
                { marked o with
                    Unsupported =
                        Some "not yet supported: attested evidence for a statement that only its issuer verifies"
                }
            else
                marked o)

let private convinced: Formula = flag "convinced"

/// When the issuer's token convinces the auditor. The issuer uses a line's first mechanism.
let private convinces (a: Term) (line: Line, u: Use) : Part =
    let leg: Leg =
        {
            Tag = "1"
            Signer = claimed.Issuer
            Receiver = claimed.Issuer
            Line = line
            Use = u
            Payload = claimed
            Origin = Published
            Word = attestedWord
        }

    match makeKey leg, checkKey leg with
    | Some made, Some(check, _) ->
        under
            (lineGuard line)
            (Implies(conj [ mustHold leg made ToMake claimed.Issuer; mustHold leg check ToAudit a ], convinced))
    | _ -> under (lineGuard line) True

let private explain (ctx: Context) (site: Site) (a: Term) (evidence: (Line * Use) option) (scene: Scene) : Attack =
    let issuer, auditor = issuerName scene, nameOf scene a

    {
        Steps =
            [
                note $"{issuer} publishes {statement ctx site scene}, and is its only verifier."
                sends issuer auditor (statement ctx site scene) $"{issuer} cites it to {auditor}."
                match evidence with
                | Some(line, u) ->
                    note $"{auditor} cannot check a token of {u.Text} (line `{line.Text}`), and is not convinced."
                | None -> note $"No line under [Non-repudiation] matches, so there is no evidence for {auditor}."
            ]
        Mend =
            Some
                $"Add `{setName ctx.Program site.Role} -> * : RSA;` under [Non-repudiation]: anyone can check a signature."
    }

/// The cases in which the issuer authenticates its own copy by a token that others can check too.
let private sharedTokens (ctx: Context) (site: Site) : Formula list =
    let isCheckedByOthers (u: Use) : bool =
        match u.Mechanism.Evidence with
        | Token(_, check) ->
            check.HeldBy
            |> List.exists (fun p -> List.contains p [ Party.Anyone; Party.Auditor; Party.Group ])
        | OnChannel
        | Attested _
        | AttestedBySet _ -> false

    [
        for line, uses in authLines ctx do
            if concerns ctx site line && isCheckedByOthers uses.Head then
                isFirst (authOnly ctx) line claimed.Issuer claimed.Issuer claimed.Type
    ]

let private transferOne
    (ctx: Context)
    (site: Site)
    (a: Term)
    (evidence: (Line * Use) option)
    (about: string, conditions: Formula list)
    : Obligation =
    let lines = List.map fst ctx.Deployment.NonRepudiation

    let line = Option.map fst evidence

    let claim =
        $"an honest issuer that is the only verifier of its {site.Record} can convince every honest auditor"

    let matches =
        match line with
        | Some l -> isFirst lines l claimed.Issuer a claimed.Type
        | None -> isUncovered (List.filter (concerns ctx site) lines) claimed.Issuer a claimed.Type

    let parts =
        [
            sitePart ctx site
            issuerPart ctx site
            verifierPart ctx site "v"
            auditorPart ctx site a
            constant "convinced" "Bool"
            honestPart claimed.Issuer
            honestPart a
            under applies (conj (matches :: conditions))
            yield! Option.toList (Option.map (convinces a) evidence)
            negated (neg convinced)
        ]

    {
        Id = identify ctx Code.AuditTransfer site line about
        Code = Code.AuditTransfer
        Site = site
        Line = line
        Place = Some(evidence |> Option.fold (fun _ (_, u) -> u.Span) site.Span)
        About = about
        Claim = claim
        Script = script ctx false [ "AUDIT-TRANSFER: " + claim ] parts [ who ctx "auditor" a ]
        Applies = Under applies.Symbol
        Unsupported =
            evidence
            |> Option.filter (snd >> Keys.isBasic >> not)
            |> Option.map (fun (_, u) -> $"not yet supported: {u.Text} for a statement that only its issuer verifies")
        Explain = explain ctx site a evidence
    }

/// Without a line for the auditor, the only evidence is the token of the issuer's own copy.
let private transferUncovered (ctx: Context) (site: Site) (a: Term) : Obligation list =
    match sharedTokens ctx site with
    | [] -> [ transferOne ctx site a None ("", []) ]
    | shared ->
        [
            transferOne ctx site a None ("", [ neg (disj shared) ])
            { transferOne ctx site a None ("by the issuer's own token", [ disj shared ]) with
                Unsupported =
                    Some
                        "not yet supported: an [Authentication] token as evidence for a statement that only its issuer verifies"
            }
        ]

/// Whether a NODE that the issuer may run cites the site's record type.
let private isCitedByIssuer (ctx: Context) (site: Site) : bool =
    Sites.citing ctx.Program site.Record
    |> List.exists (fun other -> root ctx.Program other.Role = root ctx.Program site.Role)

/// AUDIT-TRANSFER from the issuer, if it may cite its statement.
let transfer (ctx: Context) (site: Site) : Obligation list =
    [
        if isCitedByIssuer ctx site then
            // Citations go to principals that the deployment knows.
            for a in List.except [ Outsider ] (auditorsOf site) do
                yield! transferUncovered ctx (selfVerified site) a

                for line, uses in ctx.Deployment.NonRepudiation do
                    if concerns ctx site line then
                        transferOne ctx (selfVerified site) a (Some(line, uses.Head)) (uses.Head.Text, [])
    ]
    |> List.map marked
