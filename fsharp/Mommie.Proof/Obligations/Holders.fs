/// AUDIT-TRANSFER from a holder that is only an auditor, and that may cite the statement in its turn.
///
/// A holder accepts evidence only if, for every auditor, it has verified a token of that auditor's line, or the line has a
/// mechanism that it cannot check. It passes on group MACs unverified, and pairwise MACs never.
module internal Mommie.Proof.Holders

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

let private holder: Term = "v"
let private auditor: Term = "a"

/// The verifier whose line is the evidence for an auditor without a line.
let private verifier: Term = "w"

/// Whoever may strip or spoil a token on its way to the holder.
let private spoiler: Term = "spoiler"

/// An alternative of the auditor's evidence line.
type private Evidence =
    {
        Line: Line
        Use: Use
        /// whether honest issuers use it
        IsFirst: bool
        /// that it is the auditor's, and that the holder has another evidence line
        Foreign: Formula
        /// that it is the auditor's because a Byzantine issuer names a bystander
        Named: Formula
        /// that the holder's line has only signatures that this line has too: what convinced the holder convinces the auditor
        SignedAlike: Formula
    }

/// If the holder and the auditor have the same line, the token that convinced the holder convinces the auditor, by
/// AUDIT-TRANSFER from a verifier. That leaves different lines, and the lines to verifiers that no PUBLISH names.
let private evidence (ctx: Context) (site: Site) : Evidence list =
    let issuer = claimed.Issuer

    let own =
        ctx.Deployment.NonRepudiation |> List.map fst |> List.filter (concerns ctx site)

    let hasLine = disj [ for l in own -> matches l issuer holder claimed.Type ]
    let isIntended = isVerifier ctx site verifier

    // INTAKE drops a statement that names its receiver as a verifier, unless the receiver can be one.
    let isOther = conj [ neg (Same(verifier, issuer)); neg (Same(verifier, holder)) ]

    let conditions (line: Line) (isUsed: Formula) : Formula * Formula =
        if line.Kind = LineKind.NonRepudiation then
            conj [ isUsed; neg (isFirst own line issuer holder claimed.Type) ], False
        else
            conj [ isUsed; isOther; hasLine; disj [ isIntended; corrupt issuer ] ],
            conj [ isUsed; isOther; neg hasLine; neg isIntended; corrupt issuer ]

    let signedAlike (line: Line) (uses: Use list) : Formula =
        let isShared (u: Use) : bool =
            Trust.keying u.Mechanism = Some Trust.Keying.Signature
            && List.exists (sameMechanism u) uses

        disj
            [
                for l, held in ctx.Deployment.NonRepudiation do
                    if
                        line.Kind = LineKind.NonRepudiation
                        && concerns ctx site l
                        && List.forall isShared held
                    then
                        isFirst own l issuer holder claimed.Type
            ]

    [
        for line, uses, isUsed in Authenticity.evidenceLines ctx site issuer auditor verifier claimed.Type do
            let foreign, named = conditions line isUsed

            for index, u in List.indexed uses do
                // Every holder verifies a signature, and so does every auditor.
                if Trust.keying u.Mechanism <> Some Trust.Keying.Signature then
                    {
                        Line = line
                        Use = u
                        IsFirst = index = 0
                        Foreign = foreign
                        Named = named
                        SignedAlike = signedAlike line uses
                    }
    ]

/// Two auditors of the site.
let private ends (ctx: Context) (site: Site) : Part =
    join
        [
            auditorPart ctx site holder
            constant verifier Principal
            given "another" "the holder and the auditor differ" (neg (Same(holder, auditor)))
        ]

let private cites (ctx: Context) (site: Site) : Formula =
    Sites.citing ctx.Program site.Record
    |> List.map (fun other -> conj [ selected [ OfRole other.Role ] holder; mayIssue ctx other holder ])
    |> disj

let private obligation
    (ctx: Context)
    (site: Site)
    (e: Evidence)
    (code: Code)
    (claim: string)
    (parts: Part list)
    : Obligation =
    ofUse
        ctx
        site
        (e.Line, e.Use, "through an auditor")
        code
        claim
        (auditorPart ctx site auditor :: ends ctx site :: parts)

let private transferClaim (site: Site) : string =
    $"evidence of {site.Record} that an honest auditor has accepted convinces every other honest auditor to whom it is cited"

let private signEvidence (ctx: Context) (site: Site) : string =
    $"Add `{site.Record}: {setName ctx.Program site.Role} -> * : ED25519;` as the first line under [Non-repudiation]: anyone can check a signature."

let private explainToken (ctx: Context) (site: Site) (e: Evidence) (scene: Scene) : Attack =
    let issuer, said = issuerName scene, statement ctx site scene
    let held, shown = nameOf scene holder, nameOf scene auditor
    let token = $"a token of {e.Use.Text} (line `{e.Line.Text}`)"

    {
        Steps =
            [
                if e.Line.Kind = LineKind.Authentication then
                    note $"{issuer} issues {said}, and names {nameOf scene verifier} as a verifier."
                else
                    note $"{issuer} issues {said}."

                note $"The evidence for {shown} is {token}."

                if scene.Answers.TryFind "cause" = Some "spoiled" then
                    note
                        $"{held} cannot check that token, and {nameOf scene spoiler}, which is Byzantine, strips or corrupts it."

                sends held shown said $"{held} accepts the statement as an auditor, and cites it to {shown}."
                note $"{shown} receives no token that it can verify, and is not convinced."
            ]
        Mend = Some(signEvidence ctx site)
    }

/// The token arrives intact if the holder verifies it, or if nobody is Byzantine. An honest issuer uses the first alternative.
/// The line's auditor need not be honest: any other auditor that holds the key waits for its token too.
let private byToken (ctx: Context) (site: Site) (e: Evidence) : Obligation list =
    let leg = Bystanders.legOf (outermost ctx verifier e.Line e.Use True)

    // A key of the verifier alone does not count, because its tokens are not passed on.
    let checks (p: Term) : Formula =
        match checkKey leg with
        | Some(check, _) -> mustHold { leg with Receiver = claimed.Issuer } check ToAudit p
        | None -> False

    let mayConvinceHolder =
        match checkKey leg with
        | Some(check, shared) when Trust.keying e.Use.Mechanism <> Some Trust.Keying.Pair ->
            if Trust.isTransferable e.Use.Mechanism then
                canHold ctx leg shared check holder
            else
                checks holder
        | _ -> False

    let convinces =
        disj
            [
                conj [ checks holder; checks auditor ]
                conj [ neg (corrupt spoiler); (if e.IsFirst then checks auditor else True) ]
            ]

    let causes: Dimension =
        {
            Name = "cause"
            Choices =
                [
                    {
                        Key = "spoiled"
                        Formula = checks auditor
                    }
                ]
        }

    let victim: Dimension =
        {
            Name = "victim"
            Choices =
                [
                    {
                        Key = "honest"
                        Formula = neg (corrupt auditor)
                    }
                ]
        }

    match disj [ conj [ e.Foreign; neg e.SignedAlike ]; conj [ e.Named; mayConvinceHolder ] ] with
    | False -> []
    | condition ->
        let o =
            [
                constant spoiler Principal
                constant (name leg "u") RecordType
                constant "convinced" "Bool"
                honestPart holder
                under applies (conj [ cites ctx site; condition ])
                under (lineGuard e.Line) (Implies(convinces, flag "convinced"))
                negated (neg (flag "convinced"))
            ]
            |> obligation ctx site e Code.AuditTransfer (transferClaim site)

        [
            { o with
                Script =
                    { o.Script with
                        Dimensions = [ victim; causes ]
                    }
                Explain = explainToken ctx site e
            }
        ]

/// That an intended verifier's line has the same mechanism, whose parties and their lines then have obligations.
let private isRelied (ctx: Context) (site: Site) (e: Evidence) : Formula =
    if e.Line.Kind = LineKind.NonRepudiation then
        True
    else
        let lines =
            [ for l in linesWith ctx e.Use -> isFirst [] l claimed.Issuer "p" claimed.Type ]

        neg (ForAll([ "p", Principal ], neg (conj [ isVerifier ctx site "p"; disj lines ])))

let private unsupported (ctx: Context) (site: Site) (e: Evidence) (parts: Part) (condition: Formula) : Obligation =
    let parts =
        [ parts; under applies (conj [ cites ctx site; condition ]); negated True ]

    { obligation ctx site e Code.AuditTransfer (transferClaim site) parts with
        Unsupported =
            Some
                $"not yet supported: an auditor that passes on {e.Use.Text} of a line that no PUBLISH uses. {signEvidence ctx site}"
    }

let private byParty (ctx: Context) (site: Site) (e: Evidence) (party: Term) : Obligation list =
    let isRelied = isRelied ctx site e
    let isHeld = disj [ e.Foreign; conj [ e.Named; Bystanders.hears ctx party holder ] ]
    let condition = conj [ cites ctx site; e.Foreign; isRelied ]

    let holds =
        join
            [
                ends ctx site
                given "intended" "the statement names the auditor" (inGroup auditor claimed.Auditors)
            ]

    [
        if e.Foreign <> False then
            for showing in Transfer.byParty ctx site e.Line e.Use party auditor holder condition do
                Transfer.transferOne
                    ctx
                    site
                    (transferClaim site, " through an auditor")
                    (holds, noPart)
                    auditor
                    (e.Line, e.Use)
                    showing

        if isRelied <> True then
            unsupported ctx site e (partyPart e.Use) (conj [ isHeld; neg isRelied ])
    ]

/// AUDIT-TRANSFER from auditors, if some NODE cites the record type.
let obligations (ctx: Context) (site: Site) : Obligation list =
    if isEmpty site.Auditors || (Sites.citing ctx.Program site.Record).IsEmpty then
        []
    else
        evidence ctx site
        |> List.collect (fun e ->
            match restsOn ctx [] e.Use with
            | OnItself -> byToken ctx site e
            | OnParty party -> byParty ctx site e party
            | InCircle _
            | OnUnknown _ -> [ unsupported ctx site e noPart (disj [ e.Foreign; e.Named ]) ])
