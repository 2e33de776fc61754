/// AUDIT-TRANSFER: what an honest verifier has accepted as auditable convinces every honest auditor that is shown it.
module Mommie.Proof.Transfer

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
open Mommie.Proof.Chains
open Mommie.Proof.Authenticity

let private convinced = flag "convinced"

/// The rules by which an auditor is convinced of what a verifier accepted, and what to say when it is not.
type internal Showing =
    {
        Rules: Part
        Matches: Formula
        Choices: Dimension list
        About: string
        Unsupported: string option
        /// whether a verifier can be brought to accept only by a lie: then that it accepts is no premise, which would contradict
        /// the others where nobody can lie, but part of the negated claim
        OnlyByLies: bool
        Why: Scene -> string -> string -> string -> AttackStep list
    }

/// The built-in signatures that .NET leaves to the operating system's cryptographic library.
let private systemSignatures: Set<string> = set [ "RSA"; "RSA-3072"; "ECDSA-P256" ]

// What is asked of the nodes where an issuer could make a token that only some of them accept.
let private oneRule (u: Use) =
    let how =
        if systemSignatures.Contains u.Text then
            "with the same library of the same operating system"
        else
            "by one rule"

    $"all nodes check tokens of {u.Text} {how}, so that what one accepts none refuses (ONE-RULE)"

let private byToken (ctx: Context) (line: Line) (u: Use) (a: Term) (v: Term) (matches: Formula) : Showing =
    let leg =
        {
            Tag = "1"
            Signer = claimed.Issuer
            Receiver = v
            Line = line
            Use = u
            Payload = claimed
            Origin = Published
            Word = attestedWord
        }

    match u.Mechanism.Evidence, checkKey leg with
    | _, Some(check, isShared) ->
        let shown = conj [ flag "accepted"; mustHold leg check ToAudit a; carried ctx leg ]

        {
            Rules =
                join
                    [
                        carriedPart ctx leg
                        if isShared || Some check.Name = (makeKey leg |> Option.map _.Name) then
                            under (lineGuard line) (Implies(shown, convinced))
                        else
                            // A corrupt issuer may sign so that one way to check accepts and another refuses.
                            constant "verifies" "Bool"
                            under (lineGuard line) (Implies(shown, flag "verifies"))

                            under
                                (assumption (symbol ("one-rule." + u.Text)) (oneRule u))
                                (Implies(flag "verifies", convinced))
                    ]
            Matches = matches
            Choices = []
            About = ""
            Unsupported = None
            OnlyByLies = false
            Why =
                fun _ issuer verifier auditor ->
                    [
                        verifier
                        + " accepts it as auditable: its token of "
                        + u.Text
                        + " (line `"
                        + line.Text
                        + "`) verifies with the key `"
                        + check.Name
                        + "`."
                        |> note
                        verifier + " shows the record and the token to " + auditor + "."
                        |> sends verifier auditor "the record and the token"
                        "Only "
                        + issuer
                        + " and "
                        + verifier
                        + " are guaranteed to hold `"
                        + check.Name
                        + "`: "
                        + auditor
                        + " has no key to check the token with, and is not convinced."
                        |> note
                    ]
        }
    | OnChannel, None
    | _, None ->
        {
            Rules = under (lineGuard line) True
            Matches = matches
            Choices = []
            About = ""
            Unsupported =
                (match u.Mechanism.Evidence with
                 | Attested _
                 | AttestedBySet _ -> Some("not yet supported: " + u.Text + " cannot be proved")
                 | OnChannel
                 | Token _ -> None)
            OnlyByLies = false
            Why =
                fun _ _ verifier auditor ->
                    notes
                        [
                            verifier
                            + " accepts it by the channel on which it arrives (line `"
                            + line.Text
                            + "`)."
                            "A channel leaves no evidence that "
                            + verifier
                            + " could show: "
                            + auditor
                            + " is not convinced."
                        ]
        }

let private matches' (l: Line) (from: Term) (to': Term) (t: Term) = matches l from to' t

/// The ways in which the attestation of `z` that `v` accepted reaches the auditor `a`.
let internal byParty
    (ctx: Context)
    (site: Site)
    (line: Line)
    (u: Use)
    (z: Term)
    (a: Term)
    (v: Term)
    (matches: Formula)
    : Showing list =
    let from find tag receiver =
        [
            for l, uses in authLines ctx do
                if mayMatch ctx l (Some z) None then
                    for u in uses do
                        for way in
                            find
                                ctx
                                [ z ]
                                tag
                                (party z)
                                Attests
                                receiver
                                l
                                u
                                claimed
                                (isFirst (authOnly ctx) l z receiver claimed.Type) do
                            l, u, way
        ]

    // What the party says to the verifier may be a lie, and what it owes the auditor travels honestly.
    let toAuditor =
        [
            for l, u, way in from honestWays "o" a do
                l, u, way, convinced

            // To somebody whom no line names a verifier shows what it was told itself, which is good for those who can check it.
            if a = Outsider then
                let isReached =
                    authOnly ctx |> List.map (fun l -> matches' l z a claimed.Type) |> disj

                for l, u, way in from honestWays "o" v do
                    let isForAll =
                        List.tryLast way.Legs
                        |> Option.exists (fun leg ->
                            match checkKey leg with
                            | Some(check, _) -> mustHold leg check ToAudit a = True
                            | None -> false)

                    l,
                    u,
                    { way with
                        Matches = conj [ way.Matches; neg isReached ]
                        About = way.About + " shown by the verifier"
                    },
                    (if isForAll then convinced else flag "kept")
        ]

    let about (l: Line) (u: Use) (way: Way) =
        lineSymbol l
        + " "
        + u.Text
        + (if way.About = "" then "" else " (" + way.About.Trim() + ")")

    let toVerifier =
        [
            for l, u, way in from ways "z" v do
                about l u way, way

            // The party may be the verifier, which needs no line to itself: it attests what it accepted.
            if not (isOutside ctx z) || admitsTrusted ctx site site.Verifiers then
                "the party itself",
                {
                    Legs = []
                    Matches = Same(v, z)
                    Joints =
                        under
                            (fact "itself" (plain z + " attests what it accepts"))
                            (Implies(flag "accepted", attested claimed))
                    Parties = noPart
                    Complete = true
                    Unsupported = None
                    About = ""
                }
        ]

    [
        for verifierWay, told in toVerifier do
            for auditorLine, auditorUse, owed, reached in toAuditor do
                let acceptances = told.Legs |> List.map (acceptance ctx)

                let accepted =
                    match List.tryLast told.Legs with
                    | Some leg -> accepts leg
                    | None -> True

                {
                    Rules =
                        join
                            [
                                partyPart u
                                told.Joints
                                owed.Parties
                                join acceptances
                                given
                                    "accepted"
                                    "the verifier accepted what the party attests"
                                    (Implies(flag "accepted", accepted))
                                travels
                                    ctx
                                    owed
                                    (conj (
                                        attested claimed
                                        :: (owed.Legs |> List.map (fun leg -> neg (corrupt leg.Signer)) |> List.distinct)
                                    ))
                                    True
                                    reached
                                if reached <> convinced then
                                    constant "kept" "Bool"
                            ]
                    Matches = conj [ matches; told.Matches; owed.Matches ]
                    Choices = [ causes told.Legs acceptances ]
                    About = " by " + verifierWay + ", " + about auditorLine auditorUse owed
                    Unsupported = told.Unsupported |> Option.orElse owed.Unsupported
                    OnlyByLies = not told.Complete
                    Why =
                        fun scene issuer verifier auditor ->
                            let claim = "a forged attestation of " + partyName scene z

                            let how =
                                match blamed ctx told.Legs scene with
                                | Some(leg, cause) ->
                                    story
                                        ctx
                                        scene
                                        leg
                                        cause
                                        (partyName scene leg.Signer)
                                        (if leg.Receiver = v then
                                             verifier
                                         else
                                             partyName scene leg.Receiver)
                                        claim
                                | None -> []

                            ignore issuer

                            how
                            @ notes
                                [
                                    verifier + " accepts the statement as auditable (line `" + line.Text + "`)."
                                    partyName scene z
                                    + " has not attested it, so it gives "
                                    + auditor
                                    + " no evidence, or it cannot attest in a way that "
                                    + auditor
                                    + " can check (line `"
                                    + auditorLine.Text
                                    + "`, "
                                    + auditorUse.Text
                                    + "): "
                                    + auditor
                                    + " is not convinced."
                                ]
                }
    ]

/// Splits off the case in which the verifier's own token is a signature that the evidence line accepts as another
/// alternative. An auditor may then be convinced although it cannot check `u`, so there is neither a proof nor an attack.
let private apartFromSigned
    (ctx: Context)
    (site: Site)
    (line: Line, uses: Use list)
    (u: Use)
    (v: Term)
    (showing: Showing)
    : Showing list =
    let isHeldBy (parties: Party list) (m: Use) : bool =
        match m.Mechanism.Evidence with
        | Token(_, check) -> check.HeldBy |> List.exists (fun p -> List.contains p parties)
        | OnChannel
        | Attested _
        | AttestedBySet _ -> false

    let isAcceptedSignature (m: Use) : bool =
        isHeldBy [ Party.Anyone ] m && List.exists (sameMechanism m) uses

    let signed =
        [
            for l, own in authLines ctx do
                if concerns ctx site l && List.forall isAcceptedSignature own then
                    isFirst (authOnly ctx) l claimed.Issuer v claimed.Type
            for l, own in ctx.Deployment.NonRepudiation do
                if concerns ctx site l && List.forall isAcceptedSignature own then
                    conj [ isAuditor ctx site v; isFirst [] l claimed.Issuer v claimed.Type ]
        ]

    if
        line.Kind <> LineKind.NonRepudiation
        || signed.IsEmpty
        || isHeldBy [ Party.Anyone; Party.Auditor; Party.Group ] u
    then
        [ showing ]
    else
        [
            { showing with
                Matches = conj [ showing.Matches; neg (disj signed) ]
            }
            { showing with
                Matches = conj [ showing.Matches; disj signed ]
                About = " beside a signature"
                Unsupported =
                    Some $"not yet supported: {u.Text} as an alternative to the signature that the verifier accepts"
            }
        ]

/// AUDIT-TRANSFER for one showing, from the holder `v` to the auditor `a`. `holder` declares `v`, `named` says whom the
/// statement names, and `suffix` distinguishes the id.
let internal transferOne
    (ctx: Context)
    (site: Site)
    (claim: string, suffix: string)
    (holder: Part, named: Part)
    (a: Term)
    (line: Line, u: Use)
    (showing: Showing)
    : Obligation =
    let v = "v"

    let s =
        script
            ctx
            false
            [ "AUDIT-TRANSFER: " + claim; line.Text + showing.About ]
            [
                sitePart ctx site
                issuersFor ctx site Code.AuditTransfer
                holder
                auditorPart ctx site a
                constant "accepted" "Bool"
                constant "convinced" "Bool"
                honestPart v
                honestPart a
                under applies showing.Matches
                named
                (if showing.OnlyByLies then
                     noPart
                 else
                     given "auditable" "the verifier has accepted the statement as auditable" (flag "accepted"))
                showing.Rules
                negated (
                    if showing.OnlyByLies then
                        conj [ flag "accepted"; neg convinced ]
                    else
                        neg convinced
                )
            ]
            ([ who ctx "verifier" v; who ctx "auditor" a ] @ showing.Choices)

    {
        Id = identify ctx Code.AuditTransfer site (Some line) (u.Text + showing.About + suffix)
        Code = Code.AuditTransfer
        Site = site
        Line = Some line
        Place = Some u.Span
        About = u.Text
        Claim = claim
        Script = s
        Applies = Under applies.Symbol
        Unsupported = showing.Unsupported
        Explain =
            fun scene ->
                let issuer = issuerName scene
                let verifier = nameOf scene v
                let auditor = nameOf scene a

                {
                    Steps =
                        [
                            issuer
                            + " publishes "
                            + statement ctx site scene
                            + "; "
                            + issuer
                            + " may or may not be Byzantine."
                            |> sends issuer verifier (statement ctx site scene)
                        ]
                        @ showing.Why scene issuer verifier auditor
                    Mend =
                        (match u.Mechanism.Evidence with
                         | Attested _ ->
                             Some(
                                 "Name a principal that [Principals] declares TRUSTED, and give it HMAC-SHA256 lines, or use ED25519, which needs no trusted party."
                             )
                         | OnChannel
                         | Token _
                         | AttestedBySet _ ->
                             Some(
                                 "Add `"
                                 + setName ctx.Program site.Role
                                 + " -> * : ED25519;` under [Non-repudiation]: anyone can check a signature."
                             ))
                }
    }

/// AUDIT-TRANSFER for every line under which evidence is made, if the site has auditors. Nothing is assumed of the issuer.
let auditTransfer (ctx: Context) (site: Site) : Obligation list =
    let v = "v"

    let claim =
        "what an honest verifier has accepted as auditable "
        + site.Record
        + " convinces every honest auditor that is shown it, even when the issuer is corrupt"

    [
        for a in auditorsOf site do
            let toWhom = if a = Outsider then " to anyone" else ""

            let named =
                given
                    "intended"
                    "the statement names the verifier and the auditor; the auditor is another than the verifier"
                    (conj [ inGroup v claimed.Verifiers; inGroup a claimed.Auditors; neg (Same(a, v)) ])

            for line, uses, matches in evidenceLines ctx site claimed.Issuer a v claimed.Type do
                for u in uses do
                    let showings =
                        match restsOn ctx [] u with
                        | OnParty z -> byParty ctx site line u z a v matches
                        | OnUnknown why ->
                            [
                                { byToken ctx line u a v matches with
                                    Unsupported = Some why
                                }
                            ]
                        | OnItself
                        | InCircle _ -> byToken ctx line u a v matches |> apartFromSigned ctx site (line, uses) u v

                    yield!
                        showings
                        |> List.map (transferOne ctx site (claim, toWhom) (verifierPart ctx site v, named) a (line, u))
    ]
