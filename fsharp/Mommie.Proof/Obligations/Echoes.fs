/// Echoed attestations. A member of a set attests a statement once more members than the threshold attest it, if a line with
/// that set matches the issuer and anyone whom the statement names. An attestation does not name its mechanism, so it counts
/// wherever the member is a party. A set that no PUBLISH uses can thus mislead a party on which a site relies.
module internal Mommie.Proof.Echoes

open Mommie.Core.Syntax.Tree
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

/// A hop on which a site relies on a party.
type private Reliance =
    {
        Hop: Hop
        Party: Term
        /// the declarations of the principals that the hop mentions
        Ends: Part
        /// whether the site's own line names the party, so that a set has its obligations already
        IsOwn: bool
    }

/// An Echo entry, and when it can make the party of a reliance attest.
type private Echo =
    {
        Line: Line
        Use: Use
        Set: Who
        Threshold: Expr
        Reliance: Reliance
        /// that the site relies on the party, and that the line matches the statement that the party attests
        Matches: Formula
    }

/// Whom the statement names so that the line matches.
let private named: Term = "named"

let private sender: Term = "sender"
let private receiver: Term = "echoer"

let private reliances (ctx: Context) (site: Site) : Reliance list =
    let ofRoute (isOwn: bool) (ends: Part) (route: Hop) : Reliance list =
        [
            for hop in unfold ctx route do
                match hop.Rests with
                | OnParty party ->
                    {
                        Hop = hop
                        Party = party
                        Ends = join [ ends; hop.Parts; partyPart hop.Use; constant named Principal ]
                        IsOwn = isOwn && hop.Depth = 0
                    }
                | OnItself
                | InCircle _
                | OnUnknown _ -> ()
        ]

    [
        for line, u, convinced, matches in Bind.owing ctx site do
            for receiver in List.distinct [ "n"; convinced ] do
                yield! ofRoute true (Bind.receivers ctx site convinced) (outermost ctx receiver line u matches)

        for route in Bystanders.routes ctx site do
            yield! ofRoute false (Bystanders.ends ctx site) route
    ]
    |> List.distinctBy (fun r -> r.Hop.Speaker, r.Party, r.Hop.Matches, r.Ends)

let private argumentsOf (u: Use) : (Who * Expr) option =
    match u.Mechanism.Evidence with
    | AttestedBySet(set, threshold) ->
        match u.Arguments.TryFind set, u.Arguments.TryFind threshold with
        | Some(Party who), Some(Integer t) -> Some(who, t)
        | _ -> None
    | OnChannel
    | Token _
    | Attested _ -> None

let private echoes (ctx: Context) (site: Site) : Echo list =
    let relied = lazy (reliances ctx site)

    [
        for line, u in Trust.uses Trust.Purpose.Echo ctx.Deployment do
            for (set, threshold), r in List.allPairs (Option.toList (argumentsOf u)) relied.Value do
                let speaker = r.Hop.Speaker

                if speaker <> claimed.Issuer || concerns ctx site line then
                    {
                        Line = line
                        Use = u
                        Set = set
                        Threshold = threshold
                        Reliance = r
                        Matches =
                            conj
                                [
                                    r.Hop.Matches
                                    isFirst [] line speaker named claimed.Type
                                    neg (Same(named, speaker))
                                ]
                    }
    ]

let private includesParty (e: Echo) : Formula =
    conj [ e.Matches; selected [ e.Set ] e.Reliance.Party ]

/// The conditions under which a node trusts a line for echoes, each with its declarations.
let conditions (ctx: Context) (site: Site) : (Line * Part * Formula) list =
    [ for e in echoes ctx site -> e.Line, e.Reliance.Ends, includesParty e ]

let private echoing (e: Echo) (scene: Scene) : string =
    $"By the line `{e.Line.Text}`, {nameOf scene e.Reliance.Party} echoes what other members of {e.Use.Text} attest, \
      and its attestation also counts under {e.Reliance.Hop.Use.Text}."

let private obligation
    (ctx: Context)
    (site: Site)
    (e: Echo)
    (code: Code)
    (claim: string)
    (parts: Part list)
    : Obligation =
    ofUse ctx site (e.Line, e.Use, $"echoed {shortHash (show e.Matches)}") code claim (e.Reliance.Ends :: parts)

let private unsupported (ctx: Context) (site: Site) (e: Echo) (what: string) (parts: Part list) : Obligation =
    let claim = $"{e.Use.Text} makes no honest party attest a forged {site.Record}"

    { obligation ctx site e Code.Trust claim (parts @ [ negated True ]) with
        Unsupported = Some $"not yet supported: {what}"
    }

/// The clauses of FAULTS that may make a member of the role Byzantine.
let private lying (ctx: Context) (role: string) : Mommie.Core.Model.Tree.Fault list =
    ctx.Program.Faults
    |> List.filter (fun f -> f.Kind = FaultKind.Byzantine && root ctx.Program f.Role = root ctx.Program role)

/// That the threshold is at least the number of Byzantine members, by every clause that may cover one.
let private outnumbers (ctx: Context) (role: string) (threshold: Expr) : Formula =
    let bounds = lying ctx role |> List.map (Arithmetic.mostFaulty ctx)

    match Arithmetic.deploymentTerm threshold with
    | Some t when List.forall Option.isSome bounds ->
        Compare(">=", t, List.choose id bounds |> List.fold (fun sum b -> $"(+ {sum} {b})") "0")
    | _ -> False

/// An echo is safe if one of the attestations that cause it is honest. Nobody waits for it, so the set needs no minimum size.
let private threshold (ctx: Context) (site: Site) (e: Echo) (role: string) : Obligation =
    let party, set = e.Reliance.Party, setName ctx.Program role

    let claim =
        $"the Byzantine members of {set} alone cannot make a party echo {site.Record} under {e.Use.Text}"

    let isHeard =
        conj
            [
                selected [ e.Set ] sender
                neg (Same(sender, party))
                Bystanders.hears ctx sender party
            ]

    let concerned =
        [
            constant sender Principal
            under applies (conj [ includesParty e; isHeard ])
            negated True
        ]
        |> obligation ctx site e Code.Trust claim

    let functions, guards, assertions = Arithmetic.basis ctx

    let part =
        join
            [
                under (lineGuard e.Line) True
                negated (neg (outnumbers ctx role e.Threshold))
            ]

    let explain (_: Scene) : Attack =
        {
            Steps =
                notes
                    [
                        $"FAULTS lets more members of {set} be Byzantine than the threshold of {e.Use.Text}."
                        $"They attest a forged {site.Record} that names a principal whom the line `{e.Line.Text}` matches."
                        $"The honest members of {set} echo it, although its issuer never published it."
                        $"Attestations do not name their mechanism, so theirs also count under {e.Reliance.Hop.Use.Text}."
                    ]
            Mend = Some $"Raise the threshold of {e.Use.Text}, or remove the line `{e.Line.Text}`."
        }

    { concerned with
        Script =
            { concerned.Script with
                Logic = "ALL"
                Sorts = []
                Functions = functions
                Macros = []
                Guards = guards @ part.Guards
                Assertions = assertions @ part.Assertions
            }
        Applies = Where concerned.Script
        Unsupported = Arithmetic.uncounted ctx (lying ctx role)
        Explain = explain
    }

/// The hops to an honest member: from the issuer, and from another member.
let private hops (ctx: Context) (site: Site) (e: Echo) : Hop list =
    let isMember (p: Term) : Formula = selected [ e.Set ] p

    let hop (speaker: Term) (origin: Origin) (condition: Formula) (line: Line) (u: Use) : Hop =
        let isTaken =
            conj
                [
                    includesParty e
                    condition
                    isMember receiver
                    neg (Same(speaker, receiver))
                    isFirst [] line speaker receiver claimed.Type
                ]

        { outermost ctx receiver line u isTaken with
            Speaker = speaker
            Origin = origin
            Parts =
                join
                    [
                        constant sender Principal
                        constant receiver Principal
                        honestPart claimed.Issuer
                    ]
        }

    [
        for line, uses in authLines ctx do
            for u in uses do
                if concerns ctx site line then
                    hop claimed.Issuer PublishedToParty True line u

                if line.HiddenBy.IsNone then
                    hop sender Attests (isMember sender) line u
    ]

let private authentic (ctx: Context) (site: Site) (e: Echo) (hop: Hop) : Obligation =
    let leg = Bystanders.legOf hop
    let acceptance = acceptance ctx leg

    let said =
        if hop.Origin = Attests then
            attested claimed
        else
            published claimed

    let claim =
        $"an honest member of {e.Use.Text} accepts {site.Record}, or its attestation, by {hop.Use.Text} only if an honest sender said it"

    let o =
        [
            hop.Parts
            honestPart hop.Speaker
            honestPart receiver
            under applies hop.Matches
            acceptance
            negated (conj [ accepts leg; neg said ])
        ]
        |> obligation ctx site e Code.Authentic claim

    let explain (scene: Scene) : Attack =
        let misled, forged = nameOf scene receiver, statement ctx site scene
        let cause = blamed ctx [ leg ] scene

        {
            Steps =
                [
                    for _, c in Option.toList cause do
                        yield! story ctx scene leg c (nameOf scene hop.Speaker) misled forged
                    note $"As a result, {misled} attests {forged}, which was never published."
                ]
            Mend = cause |> Option.bind (snd >> closing leg)
        }

    { o with
        Line = Some hop.Line
        Place = Some hop.Use.Span
        About = hop.Use.Text
        Script =
            { o.Script with
                Dimensions = [ Authenticity.causes [ leg ] [ acceptance ] ]
            }
        Explain = explain
    }

let private ofHop (ctx: Context) (site: Site) (e: Echo) (hop: Hop) : Obligation list =
    if hop.Use.IsBasic then
        authentic ctx site e hop
        :: Bystanders.ofHop ctx site e.Reliance.Ends receiver hop
    else
        let what = $"members of {e.Use.Text} that rely on {hop.Use.Text}"
        [ unsupported ctx site e what [ hop.Parts; under applies hop.Matches ] ]
    |> List.map (Bystanders.because ctx $"echoed under {e.Use.Text}" (echoing e) hop)

/// A set without the party can still mislead it through the members that it shares with a set that has the party. Every
/// longer chain of sets includes such a pair.
let private indirect (ctx: Context) (site: Site) (sets: Who list) (e: Echo) : Obligation list =
    let regions = Regions.regionsOf ctx.Program ctx.Deployment
    let party = e.Reliance.Party

    let overlaps (other: Who) : bool =
        other <> e.Set
        && not (regions.Disjoint(regions.Select [ other ], regions.Select [ e.Set ]))

    match List.filter overlaps sets with
    | [] -> []
    | others ->
        let condition =
            conj [ e.Matches; selected others party; neg (selected [ e.Set ] party) ]

        [
            unsupported ctx site e $"{e.Use.Text} beside another set that overlaps it" [ under applies condition ]
        ]

let private direct (ctx: Context) (site: Site) (e: Echo) : Obligation list =
    match e.Set with
    | _ when e.Reliance.IsOwn && sameMechanism e.Use e.Reliance.Hop.Use -> []
    | OfRole _ when isOutside ctx e.Reliance.Party -> []
    | OfRole role when e.Reliance.Hop.Speaker = claimed.Issuer ->
        threshold ctx site e role :: List.collect (ofHop ctx site e) (hops ctx site e)
    | OfRole _ ->
        let what =
            $"{e.Use.Text} on a line from a party whose attestations another party attests"

        [ unsupported ctx site e what [ under applies (includesParty e) ] ]
    | _ ->
        [
            unsupported ctx site e $"{e.Use.Text}, whose set is not a role" [ under applies (includesParty e) ]
        ]

/// TRUST, AUTHENTIC, BIND and KEYS for every set that can include a party on which the site relies. Together they give, by
/// induction on the order of attestations, that an honest member attests only what an honest issuer has published.
let obligations (ctx: Context) (site: Site) : Obligation list =
    let all = echoes ctx site
    let sets = all |> List.map _.Set |> List.distinct

    all
    |> List.collect (fun e -> direct ctx site e @ indirect ctx site sets e)
    |> List.distinctBy _.Id
