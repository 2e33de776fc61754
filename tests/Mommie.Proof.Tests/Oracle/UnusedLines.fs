/// Lines that count only because a forger names a principal that they match: as evidence, or as a reason to echo.
module Mommie.Proof.Tests.Oracle.UnusedLines

open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Tests.Oracle.Keys
open Mommie.Proof.Tests.Oracle.Ways
open Mommie.Proof.Tests.Oracle.Tokens

/// One record type and issuer, with the Byzantine nodes.
type private Setting =
    {
        World: World
        Tokens: Tokens
        Liars: Set<string>
        Site: Site
        Issuer: string
    }

let private isHonest (x: Setting) (n: string) : bool = not (x.Liars.Contains n)

/// Of KEYS, for which any member of the role counts as an issuer, and of the other codes, which are narrowed by INTAKE.
let private believed (x: Setting) (codes: string list) : string list =
    let isBelieved = List.contains x.Issuer (x.World.Believed x.Site)
    codes |> List.filter (fun code -> isBelieved || code = "KEYS")

let private ofLeg
    (x: Setting)
    (hearer: Hearer)
    (attests: bool)
    (l: Line, u: Use)
    (signer: string)
    (receiver: string)
    (believer: string)
    : string list =
    let claims = x.Tokens.Targets x.Site x.Issuer

    [
        if signer <> receiver then
            if Delivery.bindFails x.World u then
                "BIND"

            if
                isHonest x signer
                && isHonest x believer
                && Forgery.keyFails x.World x.Tokens x.Liars hearer attests (l, u) signer receiver claims
            then
                "KEYS"
    ]

/// The uses of the lines to anyone that an auditor without a line of its own can be convinced by.
let private evidence (x: Setting) : (string * string * (Line * Use)) list =
    let w, i, t = x.World, x.Issuer, x.Site.Record

    [
        for a in w.Auditors x.Site i do
            if a <> Outsider && (w.Evidence i a t).IsNone then
                for named in w.Others i w.Names do
                    for l, u in usesOf w i named t do
                        match u.Mechanism.Evidence, partyOf w u with
                        | Token(_, ck), _ when
                            not (List.contains Verifier ck.Parameters) && mayHold w u l ck false i named a
                            ->
                            a, named, (l, u)
                        | AttestedBySet _, Some _ -> a, a, (l, u)
                        | _, Some z when z.Name = a || (w.Authentication z.Name a t).IsSome -> a, a, (l, u)
                        | _ -> ()
    ]
    |> List.distinctBy (fun (a, named, (l, u)) -> a, named, l.Ordinal, u.Text)

let private ofEvidence (x: Setting) (auditor: string, receiver: string, use': Line * Use) : string list =
    let w = x.World

    [
        for h in hops w x.Site.Record x.Issuer receiver use' do
            let attests = h.Speaker.Party.IsSome

            let hearer =
                if h.Receiver.Party.IsSome && not attests then
                    ByParty
                else
                    ByProgram

            let believer = if h.Depth = 0 then auditor else h.Receiver.Name

            match restsOn w h.Via h.Use with
            | OnItself -> yield! ofLeg x hearer attests (h.Line, h.Use) h.Speaker.Name h.Receiver.Name believer
            | OnParty z ->
                if
                    w.Lies z.Name
                    || (h.Use.Mechanism.Evidence.IsAttestedBySet && not w.Cluster.Enough)
                then
                    "TRUST"
            | InCircle -> ()
    ]

/// The parties that attest what the issuer says, for some verifier or auditor.
let private parties (x: Setting) : string list =
    let w, i, t = x.World, x.Issuer, x.Site.Record

    let routes =
        [
            for n in w.Verifiers x.Site i do
                for use' in usesOf w i n t do
                    n, use'
            for _, a in w.Pairs x.Site i do
                for l, uses in Option.toList (w.Evidence i a t) do
                    for u in uses do
                        if a <> Outsider then
                            a, (l, u)
            for _, receiver, use' in evidence x do
                receiver, use'
        ]

    [
        for receiver, use' in routes do
            for h in hops w t i receiver use' do
                match restsOn w h.Via h.Use with
                | OnParty z when h.Speaker.Party.IsNone -> z.Name
                | _ -> ()
    ]
    |> List.distinct

/// The roles whose members echo a statement of the issuer, if it names the right principal.
let private echoing (x: Setting) : string list =
    let w, i, t = x.World, x.Issuer, x.Site.Record

    [
        for named in w.Others i w.Names do
            for _, uses in List.choose id [ w.Authentication i named t; w.Evidence i named t ] do
                for z in List.choose (partyOf w) uses do
                    match z.Party with
                    | Some(OfRole role) -> role
                    | _ -> ()
    ]
    |> List.distinct

/// What can make an honest member of an echoing role attest a forgery: a forged statement, or forged attestations.
let private ofEchoes (x: Setting) (role: string) : string list =
    let w, i, t = x.World, x.Issuer, x.Site.Record
    let targets = x.Tokens.Targets x.Site i
    let isBasic (_, u: Use) : bool = (partyOf w u).IsNone

    [
        for m in w.OfRole role do
            for l, u in usesOf w i m t |> List.filter isBasic do
                yield! ofLeg x ByParty false (l, u) i m m

                if
                    i <> m
                    && isHonest x m
                    && targets
                       |> List.exists (fun p -> legAccepts w x.Tokens x.Liars ByParty l u m p p)
                then
                    "AUTHENTIC"

            for other in w.Others m (w.OfRole role) do
                for use' in usesOf w other m t |> List.filter isBasic do
                    yield! ofLeg x ByProgram true use' other m m

                let isMisled (p: Payload) : bool =
                    attestationAccepted w x.Tokens x.Liars [] (one other) m p (fun q -> q <> p)

                if isHonest x m && isHonest x other && List.exists isMisled targets then
                    "AUTHENTIC"
    ]

/// The refuted codes among TRUST, AUTHENTIC, BIND and KEYS. The threshold of an echo is not tested apart: if a member of its
/// role may be Byzantine, a party of that role refutes TRUST already, and a set is relied on with the same threshold.
let judge (w: World) (tokens: Tokens) (liars: Set<string>) : string list =
    [
        for s in w.Sites do
            for i in w.OfRole s.Role do
                let x: Setting =
                    {
                        World = w
                        Tokens = tokens
                        Liars = liars
                        Site = s
                        Issuer = i
                    }

                yield! evidence x |> List.collect (ofEvidence x) |> believed x

                for role in echoing x do
                    if isHonest x i && parties x |> List.exists (fun z -> w.RoleOf z = Some role) then
                        yield! ofEchoes x role |> believed x
    ]
    |> List.distinct
