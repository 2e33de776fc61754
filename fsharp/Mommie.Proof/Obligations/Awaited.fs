/// COVER, VERIFY, TRUST and LIVE for the route of an attestation to an auditor that waits for it.
///
/// The other obligations follow the routes to a PUBLISH's verifiers, and to the auditor whose evidence the attestation is.
/// That leaves two. An auditor accepts a statement only with the evidence for every other auditor, whether it gets it as a
/// citation or in order to attest it. And a Byzantine issuer can pair an auditor with any verifier that INTAKE admits, whose
/// party then owes that auditor its attestation.
module internal Mommie.Proof.Awaited

open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts
open Mommie.Proof.ObligationScripts
open Mommie.Proof.Attacks
open Mommie.Proof.Ways

let private verifier: Term = "n"
let private waiter: Term = "a"

/// The auditor whose evidence the attestation is.
let private owner: Term = "o"

/// A principal whose line makes the waiter an attesting party.
let private reliant: Term = "reliant"

/// An evidence line's mechanism that relies on a party.
type private Wait =
    {
        Party: Term
        /// from the issuer to the waiter
        Route: Hop
        /// whether the evidence is another auditor's
        IsForeign: bool
    }

let private ends (ctx: Context) (site: Site) : Part =
    join
        [
            verifierPart ctx site verifier
            auditorPart ctx site waiter
            auditorPart ctx site owner
            constant reliant Principal
        ]

/// That a line is not the waiter's own evidence, and that the waiter does not get it as a verifier either.
let private isForeign (ctx: Context) (site: Site) (isWidened: bool) (line: Line) : Formula =
    let own =
        ctx.Deployment.NonRepudiation |> List.map fst |> List.filter (concerns ctx site)

    if line.Kind = LineKind.NonRepudiation then
        conj
            [
                neg (isFirst own line claimed.Issuer waiter claimed.Type)
                if not isWidened then
                    neg (isVerifier ctx site waiter)
            ]
    else
        conj
            [
                disj [ for l in own -> matches l claimed.Issuer waiter claimed.Type ]
                neg (Same(waiter, verifier))
            ]

/// That the waiter may have to attest the statement. Any line from the issuer under [Authentication] counts, since its
/// receiver may be a further party.
let private attests (ctx: Context) (site: Site) : Formula =
    let isParty (u: Use) : Formula =
        match u.Mechanism.Evidence with
        | Mechanisms.Attested parameter
        | Mechanisms.AttestedBySet(parameter, _) ->
            match u.Arguments.TryFind parameter with
            | Some(Party who) -> selected [ who ] waiter
            | _ -> False
        | Mechanisms.OnChannel
        | Mechanisms.Token _ -> False

    let inSection (lines: (Line * Use list) list) (isReceiver: Formula) : Formula list =
        [
            for line, uses in List.filter (fst >> concerns ctx site) lines do
                let isUsed = isFirst (List.map fst lines) line claimed.Issuer reliant claimed.Type
                conj [ disj (List.map isParty uses); isReceiver; isUsed ]
        ]

    inSection (authLines ctx) (neg (Same(reliant, claimed.Issuer)))
    @ inSection ctx.Deployment.NonRepudiation (isAuditor ctx site reliant)
    |> disj

let private waits (ctx: Context) (site: Site) (isWidened: bool) : Wait list =
    // The issuer sends an attesting auditor the statement itself, and the rest of its batch waits with it.
    let receives =
        if (citing ctx.Program site.Record).IsEmpty then
            attests ctx site
        else
            True

    [
        for line, uses, isUsed in Authenticity.evidenceLines ctx site claimed.Issuer owner verifier claimed.Type do
            for u in uses do
                match restsOn ctx [] u with
                | OnParty party ->
                    let wait (isForeign: bool) (condition: Formula) : Wait =
                        {
                            Party = party
                            Route = outermost ctx waiter line u (conj [ isUsed; condition; neg (Same(party, waiter)) ])
                            IsForeign = isForeign
                        }

                    if isWidened then
                        wait false (Same(waiter, owner))

                    if receives <> False then
                        wait true (conj [ receives; isForeign ctx site isWidened line ])
                // AUDIT-TRANSFER is undecided for what is unknown.
                | OnItself
                | InCircle _
                | OnUnknown _ -> ()
    ]

let private why (ctx: Context) (site: Site) (w: Wait) (scene: Scene) : string =
    let said, waiting = statement ctx site scene, nameOf scene waiter

    let attestation =
        $"the attestation of {nameOf scene w.Party} (line `{w.Route.Line.Text}`)"

    if w.IsForeign then
        $"The evidence of {said} for {nameOf scene owner} is {attestation}. \
          {waiting} is an auditor too, and accepts the statement only if it has the evidence for every auditor."
    else
        $"{issuerName scene} issues {said}, and names {nameOf scene verifier} as a verifier and {waiting} as an auditor. \
          The evidence for {waiting} is {attestation}."

let private obligation
    (ctx: Context)
    (site: Site)
    (hop: Hop)
    (code: Code, claim: string)
    (parts: Part list)
    (explain: Scene -> Attack)
    : Obligation =
    {
        Id = identify ctx code site (Some hop.Line) hop.Use.Text
        Code = code
        Site = site
        Line = Some hop.Line
        Place = Some hop.Use.Span
        About = hop.Use.Text
        Claim = claim
        Script =
            script
                ctx
                false
                [ $"{codeName code}: {claim}"; hop.Line.Text ]
                ([ sitePart ctx site; issuersFor ctx site code; ends ctx site; hop.Parts ]
                 @ parts)
                []
        Applies = Under applies.Symbol
        Unsupported = None
        Explain = explain
    }

let private cover (ctx: Context) (site: Site) (w: Wait) : Obligation =
    let claim =
        $"{w.Route.Use.Text} has lines under [Authentication] to all auditors of {site.Record}"

    let parts =
        [
            partyPart w.Route.Use
            under applies w.Route.Matches
            negated (conj [ neg (Bystanders.hears ctx w.Party waiter); needsEvidence ctx site waiter ])
        ]

    let explain (scene: Scene) : Attack =
        let party, waiting = nameOf scene w.Party, nameOf scene waiter

        {
            Steps =
                notes
                    [
                        $"No line under [Authentication] matches {party} -> {waiting}, so {waiting} is never convinced."
                    ]
            Mend = Some $"Add a line with HMAC-SHA256 from {party} to {waiting} under [Authentication]."
        }

    obligation ctx site w.Route (Code.Cover, claim) parts explain

let private verify (ctx: Context) (site: Site) (hop: Hop) : Obligation =
    let leg, accepted = Bystanders.legOf hop, flag "accepted"

    let claim =
        $"an attestation of {site.Record} that an auditor waits for is accepted by {hop.Use.Text}"

    let parts =
        [
            constant "accepted" "Bool"
            channelPremises ctx leg
            carriedPart ctx leg
            under applies (conj [ hop.Matches; neg (Same(hop.Speaker, hop.Receiver)) ])
            given "intended" "the statement names the auditor" (inGroup waiter claimed.Auditors)
            under (lineGuard hop.Line) (Implies(suffices ctx leg True, accepted))
            negated (neg accepted)
        ]

    let explain (scene: Scene) : Attack =
        let speaker, receiver = nameOf scene hop.Speaker, nameOf scene hop.Receiver

        {
            Steps =
                notes
                    [
                        $"{speaker} cannot make a token of {hop.Use.Text}, or {receiver} cannot check it \
                          (line `{hop.Line.Text}`), so the attestation never arrives."
                    ]
            Mend = Some $"Use HMAC-SHA256 on the line `{hop.Line.Text}`."
        }

    obligation ctx site hop (Code.Verify, claim) parts explain

/// AUDIT-TRANSFER shows that an auditor can verify its own evidence. Nobody need be kept from forging another auditor's: it
/// convinces the waiter of nothing, and if the waiter cites the statement, Holders shows that it transfers.
let private ofHop (ctx: Context) (site: Site) (w: Wait) (hop: Hop) : Obligation list =
    match hop.Rests with
    | OnItself when w.IsForeign -> [ verify ctx site hop ]
    | OnUnknown reason when w.IsForeign ->
        [
            { verify ctx site hop with
                Unsupported = Some reason
            }
        ]
    | _ -> Nested.ofHop ctx site (ends ctx site) hop

/// The obligations of a site as its issuer can send it. `isWidened` if that admits more than the PUBLISH names.
let obligations (ctx: Context) (site: Site) (isWidened: bool) : Obligation list =
    [
        if not (isEmpty site.Auditors) then
            for w in waits ctx site isWidened do
                let explained = Bystanders.because ctx "awaited" (why ctx site w)
                explained w.Route (cover ctx site w)

                for first in unfold ctx w.Route do
                    if first.Depth = 1 && first.Receiver = waiter then
                        for hop in unfold ctx first do
                            yield! ofHop ctx site w hop |> List.map (explained hop)
    ]
