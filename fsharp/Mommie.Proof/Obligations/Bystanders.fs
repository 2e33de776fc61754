/// Evidence made for a bystander: a verifier that a forged statement names, although no PUBLISH does. INTAKE tests only the
/// receiver and the auditors, so an auditor without a [Non-repudiation] line accepts the issuer's line to any other verifier.
/// AUDIT-SOUND for these lines is in Authenticity, and AUDIT-TRANSFER in Holders.
module internal Mommie.Proof.Bystanders

open Mommie.Proof.Smt
open Mommie.Proof.Deployment
open Mommie.Proof.Sites
open Mommie.Proof.Vocabulary
open Mommie.Proof.Legs
open Mommie.Proof.Obligation
open Mommie.Proof.ObligationParts
open Mommie.Proof.ObligationScripts
open Mommie.Proof.Ways

let private auditor: Term = "a"
let private bystander: Term = "w"

/// The auditor and the bystander.
let ends (ctx: Context) (site: Site) : Part =
    join
        [
            auditorPart ctx site auditor
            constant bystander Principal
            given
                "intended"
                "an auditor is convinced of nothing that it may not audit"
                (inGroup auditor claimed.Auditors)
        ]

/// That an attestation of a party can reach a principal.
let hears (ctx: Context) (party: Term) (receiver: Term) : Formula =
    disj (
        Same(party, receiver)
        :: [ for l in authOnly ctx -> matches l party receiver claimed.Type ]
    )

/// The route to the auditor for each Evidence entry that concerns the site. The other obligations cover intended verifiers.
/// A forger that names only the issuer gets the signature on the line to the auditor, which is then the bystander.
let routes (ctx: Context) (site: Site) : Hop list =
    let isUncovered =
        lazy
            (let lines = List.map fst ctx.Deployment.NonRepudiation
             isUncovered (List.filter (concerns ctx site) lines) claimed.Issuer auditor claimed.Type)

    [
        if not (isEmpty site.Auditors) then
            for line, u in Trust.uses Trust.Purpose.Evidence ctx.Deployment do
                if concerns ctx site line then
                    let isNamed =
                        conj
                            [
                                isUncovered.Value
                                isFirst [] line claimed.Issuer bystander claimed.Type
                                neg (Same(bystander, claimed.Issuer))
                                neg (isVerifier ctx site bystander)
                            ]

                    match partyOf u with
                    // A set whose threshold is not below its size convinces without any attestation.
                    | Some _ when u.Mechanism.Evidence.IsAttestedBySet -> outermost ctx auditor line u isNamed
                    | Some party -> outermost ctx auditor line u (conj [ isNamed; hears ctx party auditor ])
                    | None -> outermost ctx bystander line u isNamed
    ]

/// The leg of a hop that has its own token or channel.
let legOf (hop: Hop) : Leg =
    {
        Tag = "1"
        Signer = hop.Speaker
        Receiver = hop.Receiver
        Line = hop.Line
        Use = hop.Use
        Payload = claimed
        Origin = hop.Origin
        Word = attestedWord
    }

/// Gives an obligation an id of its own, and its attack a first step. `reason` is why nodes trust the hop.
let because (ctx: Context) (reason: string) (first: Scene -> string) (hop: Hop) (o: Obligation) : Obligation =
    { o with
        Id = identify ctx o.Code o.Site o.Line $"{hop.Use.Text} {reason} {shortHash (show hop.Matches)}"
        Explain =
            fun scene ->
                let attack = o.Explain scene

                { attack with
                    Steps = note (first scene) :: attack.Steps
                }
    }

/// BIND and KEYS for a hop that has its own token or channel. `believer` takes its token for the speaker's.
let ofHop (ctx: Context) (site: Site) (ends: Part) (believer: Term) (hop: Hop) : Obligation list =
    let leg = legOf hop
    let known = join [ ends; hop.Parts; constant (name leg "u") RecordType ]

    // A token that the auditor cannot check convinces it of nothing.
    let isChecked =
        match checkKey leg with
        | Some(check, shared) when believer <> hop.Receiver -> canHold ctx leg shared check believer
        | _ -> True

    let matches = conj [ hop.Matches; neg (Same(hop.Speaker, hop.Receiver)); isChecked ]

    let passage: Keys.Passage =
        {
            Leg = leg
            Matches = matches
            Ends = join [ known; honestPart hop.Speaker; honestPart believer ]
            Believer = believer
            Question = Some "receiver"
            About = ""
        }

    Bind.bindOne ctx site hop.Line hop.Use known matches
    :: (makeKey leg |> Option.map (Keys.keysOne ctx site passage) |> Option.toList)

let private naming (line: Line) (scene: Scene) : string =
    let whom = scene.Names.TryFind bystander |> Option.defaultValue "a principal"
    Authenticity.namesBystander whom line

/// TRUST, BIND and KEYS for every hop by which evidence for a bystander reaches an auditor.
let obligations (ctx: Context) (site: Site) : Obligation list =
    let ends = ends ctx site

    let ofRoute (hop: Hop) : Obligation list =
        match hop.Rests with
        | OnItself -> ofHop ctx site ends (if hop.Receiver = bystander then auditor else hop.Receiver) hop
        | OnParty _ ->
            let known = join [ ends; hop.Parts; partyPart hop.Use ]
            Reliance.trustIn ctx site known (hop.Line, hop.Use, auditor, hop.Matches)
        // A cycle convinces nobody, and AUDIT-SOUND is undecided for what is unknown.
        | InCircle _
        | OnUnknown _ -> []

    [
        for route in routes ctx site do
            if not (Trust.isSoundSignature route.Use) then
                for hop in unfold ctx route do
                    yield! ofRoute hop |> List.map (because ctx "for a bystander" (naming route.Line) hop)
    ]
