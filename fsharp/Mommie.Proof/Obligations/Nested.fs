/// TRUST, LIVE and COVER for parties on which the lines of other parties rely, and TRUST for circles: where z is believed by
/// the word of y and y by the word of z, nobody is believed at all.
module Mommie.Proof.Nested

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
open Mommie.Proof.Bind
open Mommie.Proof.Keys

/// The passages of a site that stand on the lines of parties: with the passage, the principals that it mentions.
let private passed (ctx: Context) (site: Site) =
    [
        for line, u, convinced, matches in owing ctx site do
            let matches =
                if convinced = "a" then
                    conj [ matches; isAuditor ctx site "a" ]
                else
                    matches

            for receiver in List.distinct [ "n"; convinced ] do
                for h in unfold ctx (outermost ctx receiver line u matches) do
                    if h.Depth > 0 then
                        receivers ctx site convinced, h
    ]

let private one
    ctx
    (site: Site)
    code
    (ends: Part)
    (h: Hop)
    stopping
    about
    claim
    place
    (parts: Part list)
    dimensions
    explain
    =
    {
        Id = identify ctx code site (Some h.Line) (h.Use.Text + about + " " + shortHash (show h.Matches))
        Code = code
        Site = site
        Line = Some h.Line
        Place = Some place
        About = h.Use.Text
        Claim = claim
        Script =
            script
                ctx
                stopping
                [ codeName code + ": " + claim; h.Line.Text ]
                ([
                    sitePart ctx site
                    issuersFor ctx site code
                    ends
                    h.Parts
                    under applies h.Matches
                    under (lineGuard h.Line) True
                 ]
                 @ parts)
                dimensions
        Applies = Under applies.Symbol
        Unsupported = None
        Explain = explain
    }

let private who' (ctx: Context) (site: Site) (p: Term) =
    if p = claimed.Issuer then
        "a member of " + setName ctx.Program site.Role
    elif p = "n" then
        "the verifier"
    elif p = "a" then
        "the auditor"
    else
        plain p

let private trust ctx site (ends, h: Hop, y: Term) =
    one
        ctx
        site
        Code.Trust
        ends
        h
        false
        ""
        (plain y + ", on which " + h.Use.Text + " relies, is never Byzantine")
        h.Use.Span
        [ negated (corrupt y) ]
        []
        (fun scene ->
            let speaker = nameOf scene h.Speaker

            {
                Steps =
                    [
                        plain y
                        + " may be Byzantine: FAULTS allows that, and [Principals] does not declare it TRUSTED."
                        |> note
                        plain y
                        + " attests to "
                        + nameOf scene h.Receiver
                        + " what "
                        + speaker
                        + " never published."
                        |> forges (plain y) speaker (nameOf scene h.Receiver) "a forged statement"
                        "Under the line `"
                        + h.Line.Text
                        + "`, the attestation of "
                        + plain y
                        + " is accepted: "
                        + speaker
                        + " is held responsible for what "
                        + plain y
                        + " forged."
                        |> note
                    ]
                Mend =
                    Some
                        "Name a principal that [Principals] declares TRUSTED, or use ED25519, which needs no trusted party."
            })

let private live ctx site (ends, h: Hop, y: Term) =
    one
        ctx
        site
        Code.Live
        ends
        h
        true
        ""
        (plain y + ", on which " + h.Use.Text + " relies, never stops")
        h.Use.Span
        [ negated (mayStop y) ]
        []
        (fun scene ->
            {
                Steps =
                    notes
                        [
                            plain y
                            + " may stop: FAULTS allows it, and [Principals] does not declare it TRUSTED."
                            nameOf scene h.Speaker
                            + " sends to "
                            + nameOf scene h.Receiver
                            + " under the line `"
                            + h.Line.Text
                            + "`; "
                            + plain y
                            + " has stopped and attests nothing."
                            "The receiver never accepts the statement."
                        ]
                Mend =
                    Some(
                        "Declare "
                        + plain y
                        + " TRUSTED (it may be slow, but always answers), or use ED25519, which needs no trusted party."
                    )
            })

let private cover ctx site (ends, h: Hop, y: Term) =
    let toParty = flag "covered.1"
    let fromParty = flag "covered.2"

    let covering from to' covered =
        authOnly ctx
        |> List.map (fun l -> under (lineGuard l) (Implies(matches l from to' claimed.Type, covered)))
        |> join

    one
        ctx
        site
        Code.Cover
        ends
        h
        false
        ""
        (h.Use.Text
         + " has lines under [Authentication] from "
         + who' ctx site h.Speaker
         + " and to "
         + who' ctx site h.Receiver)
        h.Use.Span
        [
            constant "covered.1" "Bool"
            constant "covered.2" "Bool"
            Cover.needless h.Speaker y toParty
            Cover.needless y h.Receiver fromParty
            covering h.Speaker y toParty
            covering y h.Receiver fromParty
            negated (neg (conj [ toParty; fromParty ]))
        ]
        [
            {
                Name = "missing"
                Choices = [ { Key = "1"; Formula = neg toParty }; { Key = "2"; Formula = neg fromParty } ]
            }
        ]
        (fun scene ->
            let name (p: Term) =
                if p = claimed.Issuer then setName ctx.Program site.Role
                elif p = "n" || p = "a" then "*"
                else plain p

            let from, to' =
                if Map.tryFind "missing" scene.Answers = Some "1" then
                    name h.Speaker, plain y
                else
                    plain y, name h.Receiver

            {
                Steps =
                    notes
                        [
                            "Under the line `"
                            + h.Line.Text
                            + "` "
                            + plain y
                            + " must attest what "
                            + nameOf scene h.Speaker
                            + " sends to "
                            + nameOf scene h.Receiver
                            + "."
                            "No line under [Authentication] matches "
                            + from
                            + " -> "
                            + to'
                            + ": messages between them are not authenticated."
                        ]
                Mend = Some("Add `" + from + " -> " + to' + " : HMAC-SHA256;` under [Authentication].")
            })

let private circle ctx site (ends, h: Hop, z: Term) =
    one
        ctx
        site
        Code.Trust
        ends
        h
        false
        " in a circle"
        ("nobody is believed by the word of a party that is itself believed by that word ("
         + h.Use.Text
         + ")")
        h.Use.Span
        [ negated True ]
        []
        (fun scene ->
            let circle =
                (z :: (h.Via |> List.takeWhile (fun p -> p <> z) |> List.rev)) @ [ z ]
                |> List.map plain

            {
                Steps =
                    notes
                        [
                            "Under the line `"
                            + h.Line.Text
                            + "` "
                            + nameOf scene h.Receiver
                            + " authenticates "
                            + nameOf scene h.Speaker
                            + " through an attestation by "
                            + plain z
                            + "."
                            (match circle with
                             | [ z; _ ] -> z + " would be authenticated by its own attestation."
                             | _ ->
                                 (circle
                                  |> List.pairwise
                                  |> List.map (fun (a, b) -> a + " is authenticated by an attestation from " + b)
                                  |> String.concat ", ")
                                 + ": a cycle.")
                            "No line in the cycle has a token or a channel of its own, so none of these parties' messages is ever accepted."
                        ]
                Mend =
                    Some(
                        "Use HMAC-SHA256 on the line `"
                        + h.Line.Text
                        + "`, or one that matches before it."
                    )
            })

/// The obligations of a hop that relies on a party. `ends` declares the principals that it mentions.
let internal ofHop (ctx: Context) (site: Site) (ends: Part) (h: Hop) : Obligation list =
    match h.Rests with
    | OnParty y ->
        [
            cover ctx site (ends, h, y)
            trust ctx site (ends, h, y)
            live ctx site (ends, h, y)
        ]
    | InCircle z -> [ circle ctx site (ends, h, z) ]
    | OnItself
    | OnUnknown _ -> []

/// What is asked of parties on which the lines of other parties rely.
let nested (ctx: Context) (site: Site) : Obligation list =
    passed ctx site
    |> List.collect (fun (ends, h) -> ofHop ctx site ends h)
    |> List.distinctBy _.Id
