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
open Mommie.Proof.ObligationParts
open Mommie.Proof.ObligationScripts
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
                line.Ordinal = o.Line.Value.Ordinal && not (uses |> List.forall _.IsBasic)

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
                $"Add `{setName ctx.Program site.Role} -> * : ED25519;` under [Non-repudiation]: anyone can check a signature."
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

/// That the roles in a slot have members, as they do in every plan. Otherwise `[ME, C, S]` could lack verifiers.
let rec private inhabited (slot: SetShape) : Part =
    match slot with
    | RoleMembers role ->
        let someone = symbol ("someone." + role)

        join
            [
                constant someone Principal
                given $"inhabited.{role}" "every role has a member" (memberOf slot someone)
            ]
    | UnionOf(a, b)
    | IntersectionOf(a, b) -> join [ inhabited a; inhabited b ]
    | DifferenceOf(a, _) -> inhabited a
    | NoPrincipal
    | EveryPrincipal
    | Single _
    | Unknown _ -> noPart

let private transferOne
    (ctx: Context)
    (site: Site)
    (a: Term)
    (evidence: (Line * Use) option)
    (about: string, conditions: Formula list, unsupported: string option)
    : Obligation =
    let lines = List.map fst ctx.Deployment.NonRepudiation

    let line = Option.map fst evidence

    let claim =
        $"an honest issuer that is the only verifier of its {site.Record} can convince every honest auditor"

    let hasNoLine =
        isUncovered (List.filter (concerns ctx site) lines) claimed.Issuer a claimed.Type

    let matches =
        match line with
        | Some l when l.Kind = LineKind.Authentication -> conj [ hasNoLine; isFirst [] l claimed.Issuer a claimed.Type ]
        | Some l -> isFirst lines l claimed.Issuer a claimed.Type
        | None -> hasNoLine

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
            if unsupported.IsSome then
                inhabited site.Verifiers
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
        Unsupported = unsupported
        Explain = explain ctx site a evidence
    }

let private notSupported (ctx: Context) (site: Site) (what: string) : string option =
    Some
        $"not yet supported: {what} for a statement that only its issuer verifies. \
          Add `{site.Record}: {setName ctx.Program site.Role} -> * : ED25519;` as the first line under [Non-repudiation]."

/// Without a line for the auditor, the evidence is the signature of the [Authentication] line from the issuer to it.
let private transferUncovered (ctx: Context) (site: Site) (a: Term) : Obligation list =
    let signed =
        [
            for line, uses in authLines ctx do
                if
                    concerns ctx site line
                    && Trust.keying uses.Head.Mechanism = Some Trust.Keying.Signature
                then
                    line, uses.Head
        ]

    let isUnsigned =
        [ for line, _ in signed -> neg (isFirst [] line claimed.Issuer a claimed.Type) ]

    let isShared = disj (sharedTokens ctx site)

    [
        for line, u in signed do
            transferOne ctx site a (Some(line, u)) (u.Text, [], None)

        transferOne ctx site a None ("", neg isShared :: isUnsigned, None)

        if isShared <> False then
            let reason = notSupported ctx site "an [Authentication] token as evidence"
            transferOne ctx site a None ("by the issuer's own token", isShared :: isUnsigned, reason)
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
                        let u = uses.Head

                        let reason = if u.IsBasic then None else notSupported ctx site u.Text

                        transferOne ctx (selfVerified site) a (Some(line, u)) (u.Text, [], reason)
    ]
    |> List.map marked
