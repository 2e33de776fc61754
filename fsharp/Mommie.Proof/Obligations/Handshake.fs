/// HANDSHAKE: nobody can connect in the name of an honest end of a hop, and so acknowledge statements that it never received.
module internal Mommie.Proof.Handshake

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

let private prover: Term = "prover"
let private checker: Term = "checker"
let private impostor: Term = "impostor"

/// Two principals that connect for the statements of a site.
type private Connection =
    {
        Ends: Term * Term
        /// the declarations of the principals that it mentions
        Parts: Part
        Matches: Formula
    }

/// The issuer with each verifier, and every hop to or from a party. A verifier takes even an attested statement from its
/// issuer, and a party attests to every auditor.
let private connections (ctx: Context) (site: Site) : Connection list =
    let byParties =
        [
            for line, u, convinced, matches in Bind.owing ctx site do
                let receivers, known =
                    if convinced = "a" then
                        [ "n"; "h" ], join [ Bind.receivers ctx site convinced; auditorPart ctx site "h" ]
                    else
                        [ "n" ], Bind.receivers ctx site convinced

                for receiver in receivers do
                    for hop in unfold ctx (outermost ctx receiver line u matches) do
                        if hop.Depth > 0 then
                            ((hop.Speaker, hop.Receiver), join [ known; hop.Parts ]), hop.Matches
        ]

    (((claimed.Issuer, "n"), verifierPart ctx site "n"), True) :: byParties
    |> List.groupBy fst
    |> List.map (fun ((ends, parts), hops) ->
        {
            Ends = ends
            Parts = join [ parts; constant prover Principal; constant checker Principal ]
            Matches = disj (List.map snd hops)
        })

/// The connections to and from relays. They need no obligation, because the issuer ends by sending to every verifier itself.
let private relayed (ctx: Context) (site: Site) : Connection list =
    match Dissemination.relaying ctx site with
    | _, False -> []
    | relay, matches ->
        let parts =
            join (
                verifierPart ctx site "n"
                :: [ for p in [ relay; prover; checker ] -> constant p Principal ]
            )

        [
            for other in [ claimed.Issuer; "n" ] ->
                {
                    Ends = relay, other
                    Parts = parts
                    Matches = matches
                }
        ]

/// That a line's selectors match in a direction, whatever its record type.
let private links (line: Line) (direction: Trust.Direction) : Formula =
    let oneWay (from: Who list) (to': Who list) : Formula =
        match direction with
        | Trust.Direction.Forward -> conj [ selected from prover; selected to' checker ]
        | Trust.Direction.Backward -> conj [ selected from checker; selected to' prover ]
        | Trust.Direction.Anyone -> selected from prover

    disj
        [
            oneWay line.From line.To
            (if line.Both then oneWay line.To line.From else False)
        ]

/// That the first entry to match the prover and the checker is one of these, and that the two use no certificates instead.
let private isChosen (ctx: Context) (isAmong: Trust.Entry -> bool) : Formula =
    let entries = Trust.entries Trust.Purpose.Handshake ctx.Deployment

    let isFirst (index: int) (entry: Trust.Entry) : Formula =
        let earlier = List.take index entries |> List.filter (isAmong >> not)

        conj
            [
                links entry.Line entry.Direction
                neg (disj [ for e in earlier -> links e.Line e.Direction ])
            ]

    let channels =
        [
            for line, _ in ctx.Deployment.Channels do
                links line Trust.Direction.Forward
                links line Trust.Direction.Backward
        ]

    conj
        [
            disj
                [
                    for index, e in List.indexed entries do
                        if isAmong e then
                            isFirst index e
                ]
            neg (disj channels)
        ]

/// That the prover and the checker are the ends of a connection, in either order.
let private connects (c: Connection) : Formula =
    let one, other = c.Ends

    conj
        [
            c.Matches
            neg (Same(prover, checker))
            disj
                [
                    conj [ Same(prover, one); Same(checker, other) ]
                    conj [ Same(prover, other); Same(checker, one) ]
                ]
        ]

/// The conditions under which the handshake of a site's hop uses a line, each with its declarations.
let conditions (ctx: Context) (site: Site) (line: Line) : (Part * Formula) list =
    let isOfLine (e: Trust.Entry) : bool =
        e.Line.Kind = line.Kind && e.Line.Ordinal = line.Ordinal

    match isChosen ctx isOfLine with
    | False -> []
    | chosen ->
        [
            for c in connections ctx site @ relayed ctx site -> c.Parts, conj [ connects c; chosen ]
        ]

/// The key with which a prover answers, if an attacker might hold it. By their descriptions, only the two ends hold a pairwise
/// key, which a connection key is too, and only the prover holds a signing key. Other secret keys need a Byzantine holder.
let private exposedKey (ctx: Context) (u: Use) : KeyDescription option =
    match u.Mechanism.Evidence, Trust.keying u.Mechanism with
    | _, Some(Trust.Keying.Pair | Trust.Keying.Signature) -> None
    | Token(made, _), _ when List.contains Party.Anyone made.HeldBy || not (lyingRoles ctx).IsEmpty -> Some made
    | _ -> None

let private explain (site: Site) (leg: Leg) (key: KeyDescription) (scene: Scene) : Attack =
    let victim, peer = nameOf scene prover, nameOf scene checker
    let isPublic = List.contains Party.Anyone key.HeldBy
    let attacker = if isPublic then theNetwork else nameOf scene impostor

    {
        Steps =
            [
                note $"{victim} and {peer} connect to exchange {site.Record}."
                note $"{victim} proves its identity with {leg.Use.Text}, by the line `{leg.Line.Text}`."
                if isPublic then
                    note $"Anyone has that key: {keyText key}."
                else
                    note $"{attacker} may be Byzantine, and has that key too: {keyText key}."
                if scene.Answers.TryFind "direction" = Some "receiver" then
                    $"With it, {attacker} connects to {peer} as {victim}, and acknowledges statements in its name."
                    |> forges attacker victim peer "acknowledgements"

                    note $"{peer} stops retransmitting statements that {victim} never received."
                else
                    $"With it, {attacker} connects to {peer} as {victim}, whenever {victim} does."
                    |> forges attacker victim peer "a handshake"

                    note $"Each time {peer} drops the real connection, so the statements of {victim} never get through."
            ]
        Mend = Some $"Use HMAC-SHA256 instead of {leg.Use.Text} on the line `{leg.Line.Text}`."
    }

let private handshakeOne
    (ctx: Context)
    (site: Site)
    (leg: Leg, key: KeyDescription, chosen: Formula)
    (c: Connection)
    : Obligation =
    let line, u = leg.Line, leg.Use
    let shared = checkKey leg |> Option.exists snd
    let impersonates = flag "impersonates"

    let claim =
        $"no possibly Byzantine principal holds the key of {u.Text} with which honest nodes connect for {site.Record}"

    let holds =
        if List.contains Party.Anyone key.HeldBy then
            True
        else
            conj [ corrupt impostor; canHold ctx leg shared key impostor ]

    let parts =
        [
            sitePart ctx site
            issuersFor ctx site Code.Handshake
            c.Parts
            constant impostor Principal
            constant (name leg "u") RecordType
            constant "impersonates" "Bool"
            honestPart prover
            honestPart checker
            under applies (conj [ connects c; chosen ])
            under (lineGuard line) (Implies(impersonates, holds))
            negated impersonates
        ]

    // The receiver of a hop acknowledges, so the attack on it comes first.
    let direction: Dimension =
        {
            Name = "direction"
            Choices =
                [
                    {
                        Key = "receiver"
                        Formula = Same(prover, snd c.Ends)
                    }
                ]
        }

    {
        Id =
            identify
                ctx
                Code.Handshake
                site
                (Some line)
                $"{u.Text} {fst c.Ends} {snd c.Ends} {shortHash (show c.Matches)}"
        Code = Code.Handshake
        Site = site
        Line = Some line
        Place = Some u.Span
        About = u.Text
        Claim = claim
        Script = script ctx false [ "HANDSHAKE: " + claim; line.Text ] parts [ direction ]
        Applies = Under applies.Symbol
        Unsupported = None
        Explain = explain site leg key
    }

/// HANDSHAKE for every connection of a site, and every entry whose key a third principal might hold.
let handshake (ctx: Context) (site: Site) : Obligation list =
    let connections = lazy (connections ctx site)

    let exposed =
        Trust.uses Trust.Purpose.Handshake ctx.Deployment
        |> List.choose (fun (line, u) -> exposedKey ctx u |> Option.map (fun key -> line, u, key))
        |> List.distinctBy (fun (line, u, _) -> line.Kind, line.Ordinal, u.Text)

    [
        for line, u, key in exposed do
            let isThis (e: Trust.Entry) : bool =
                e.Line.Kind = line.Kind
                && e.Line.Ordinal = line.Ordinal
                && e.Alternative |> Option.exists (snd >> sameMechanism u)

            let leg =
                { Bystanders.legOf (outermost ctx checker line u True) with
                    Signer = prover
                }

            yield!
                connections.Value
                |> List.map (handshakeOne ctx site (leg, key, isChosen ctx isThis))
    ]
