/// What a statement passes on its way from an issuer to whoever is convinced: lines, and parties with lines of their own.
module Mommie.Proof.Ways

open System.Collections.Concurrent
open System.Collections.Generic
open System.Runtime.CompilerServices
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

/// The lines of [Authentication] and what they use.
let authLines (ctx: Context) = ctx.Deployment.Authentication

/// The lines of [Authentication].
let authOnly (ctx: Context) = authLines ctx |> List.map fst

/// The term of the party that a mechanism names.
let partyTerm (u: Use) (parameter: string) =
    match Map.tryFind parameter u.Arguments with
    | Some(Party(Who.Principal a)) -> Some(atomSymbol a)
    | Some(Party(ConstantPrincipal c)) -> Some(constantSymbol c)
    | _ -> None

/// A member of a set that attests, whichever honest one it is.
[<Literal>]
let setMember = "s"

/// A party's name in an attack. Users never wrote `setMember`, so it goes by the principal that it stands for.
let partyName (scene: Scene) (party: Term) : string =
    if party = setMember then
        nameOf scene party
    else
        plain party

/// The name of the set that attests under a use.
let setText (ctx: Context) (u: Use) : string =
    u.Arguments
    |> Map.toSeq
    |> Seq.tryPick (fun (_, a) ->
        match a with
        | Party(OfRole r) -> Some(setName ctx.Program r)
        | _ -> None)
    |> Option.defaultValue "the set"

/// The party that a use rests on: the principal that it names, or any honest member of the set that it names.
let partyOf (u: Use) : Term option =
    match u.Mechanism.Evidence with
    | Attested parameter -> partyTerm u parameter
    | AttestedBySet(set, threshold) ->
        match Map.tryFind set u.Arguments, Map.tryFind threshold u.Arguments with
        | Some(Party(OfRole _)), Some(Integer _) -> Some setMember
        | _ -> None
    | OnChannel
    | Token _ -> None

/// What a use rests on besides its party's honesty: for a set, the published theorem, which makes an attestation of the set
/// as good as that of an honest member. TRUST asks whether the set is large enough for it.
let partyPart (u: Use) : Part =
    match u.Mechanism.Evidence with
    | AttestedBySet(set, _) ->
        match Map.tryFind set u.Arguments with
        | Some(Party who) ->
            join
                [
                    constant setMember Principal
                    under
                        (assumption
                            "theorem"
                            (u.Text
                             + " is as good as the attestation of an honest member of its set (Aiyer et al., DISC 2008)"))
                        (neg (corrupt setMember))
                    given "member" "s stands for a member of the set that attests" (selected [ who ] setMember)
                ]
        | _ -> noPart
    | OnChannel
    | Token _
    | Attested _ -> noPart

/// The member of a set that hears what `setMember` attests.
[<Literal>]
let otherMember = "s2"

/// What is known of two members of the set of a use, the one that attests and the one that hears it: both are honest (TRUST
/// says that enough are), they are apart, and neither is the issuer, who needs to hear of nobody what it said. Nothing where
/// the use rests on no set.
let membersPart (u: Use) : Part =
    match u.Mechanism.Evidence with
    | AttestedBySet(set, _) ->
        match Map.tryFind set u.Arguments with
        | Some(Party who) ->
            join
                [
                    partyPart u
                    constant otherMember Principal
                    given
                        "members"
                        "two honest members of the set that attests, neither of them the issuer"
                        (conj
                            [
                                selected [ who ] otherMember
                                neg (corrupt otherMember)
                                neg (Same(setMember, otherMember))
                                neg (Same(setMember, claimed.Issuer))
                                neg (Same(otherMember, claimed.Issuer))
                            ])
                ]
        | _ -> noPart
    | OnChannel
    | Token _
    | Attested _ -> noPart

/// Whether a party is of no role of the program, so that it publishes nothing itself.
let isOutside (ctx: Context) (z: Term) =
    ctx.Deployment.Atoms
    |> List.exists (fun a -> a.Role.IsNone && atomSymbol a.Name = z)

// What the deployment calls a party; None for a member of a set that attests.
let private whoIs (ctx: Context) (z: Term) : Who option =
    ctx.Deployment.Atoms
    |> List.tryPick (fun a ->
        if atomSymbol a.Name = z then
            Some(Who.Principal a.Name)
        else
            None)
    |> Option.orElse (
        ctx.Program.Constants
        |> List.tryPick (fun c ->
            if constantSymbol c.Name = z then
                Some(ConstantPrincipal c.Name)
            else
                None)
    )

let private reached =
    ConditionalWeakTable<Deployment, ConcurrentDictionary<struct (int * Term option * Term option), bool>>()

/// Whether a line of [Authentication] may concern these two, as far as its selectors tell; None is anybody. Only a way to save
/// work: whether it does is among the premises.
let mayMatch (ctx: Context) (l: Line) (from: Term option) (to': Term option) =
    let ask _ =
        let regions = Regions.regionsOf ctx.Program ctx.Deployment

        let selects (among: Regions.Selection) (p: Term option) =
            match p |> Option.bind (whoIs ctx) with
            | Some who -> not (regions.Disjoint(among, regions.Select [ who ]))
            | None -> true

        (regions.Shape l).Ways
        |> Array.exists (fun (f, t) -> selects f from && selects t to')

    l.HiddenBy.IsNone
    && reached.GetValue(ctx.Deployment, fun _ -> ConcurrentDictionary()).GetOrAdd(struct (l.Ordinal, from, to'), ask)

// Whether an earlier line matches all that a line could match of what a site's issuers say, whoever is told.
let private isHidden (ctx: Context) (site: Site) (l: Line) =
    let lines: Line list =
        match l.Kind with
        | LineKind.Authentication -> List.map fst ctx.Deployment.Authentication
        | LineKind.NonRepudiation -> List.map fst ctx.Deployment.NonRepudiation
        | LineKind.Channel -> []
        | LineKind.Dissemination -> List.map fst ctx.Deployment.Dissemination
        | LineKind.Batching -> (ctx.Deployment.Batching |> List.map fst)

    l.HiddenBy.IsSome
    || l.Before <> []
       && (let regions = Regions.regionsOf ctx.Program ctx.Deployment
           let shape = regions.Shape l

           let here: Regions.Shape =
               {
                   Record = Some site.Record
                   Ways = shape.Ways |> Array.map (fun (from, to') -> regions.Among(from, site.Role), to')
               }

           let before = Set.ofList l.Before

           lines
           |> List.exists (fun e ->
               Set.contains e.Ordinal before
               && (e.Record.IsNone || e.Record = Some site.Record)
               && regions.Covered(here, regions.Shape e)))

let private mayConcern (ctx: Context) (site: Site) (l: Line) =
    let regions = Regions.regionsOf ctx.Program ctx.Deployment
    let issuers = regions.Select [ OfRole site.Role ]

    (l.Record.IsNone || l.Record = Some site.Record)
    && (regions.Shape l).Ways
       |> Array.exists (fun (from, _) -> not (regions.Disjoint(from, issuers)))
    && not (isHidden ctx site l)

// Every obligation of a site asks for each line: answered once for all sites of a role and a record.
let private answered =
    ConditionalWeakTable<Deployment, ConcurrentDictionary<struct (string * string * LineKind * int), bool>>()

/// Whether a line may concern what a site publishes, as far as its selectors tell.
let concerns (ctx: Context) (site: Site) (l: Line) =
    answered
        .GetValue(ctx.Deployment, fun _ -> ConcurrentDictionary())
        .GetOrAdd(struct (site.Role, site.Record, l.Kind, l.Ordinal), fun _ -> mayConcern ctx site l)

/// What one passage of a statement rests on.
type Rests =
    /// its own token or channel
    | OnItself
    /// a party, which is told and tells in its turn
    | OnParty of Term
    /// a party on whose word it rests already: nobody is told first
    | InCircle of Term
    /// what nothing can be proved about yet, with the reason
    | OnUnknown of string

/// One passage from somebody who speaks to somebody who hears, by one use of a line.
type Hop =
    {
        /// how many parties' lines lead here: 0 for what the site's own lines say
        Depth: int
        Speaker: Term
        Receiver: Term
        Origin: Origin
        Line: Line
        Use: Use
        Rests: Rests
        /// that the lines up to this one match
        Matches: Formula
        /// what is known of the parties on the way
        Parts: Part
        /// the parties on whose word it rests, the nearest first
        Via: Term list
    }

/// A set whose members' word is asked for by a line of another party.
let private nestedSet (u: Use) =
    "not yet supported: a trusted party whose own lines rely on "
    + u.Text
    + " cannot be proved"

let private restsAmong (via: Term list) (u: Use) : Rests =
    match u.Mechanism.Evidence, partyOf u with
    | (OnChannel | Token _), _ -> OnItself
    | AttestedBySet _, Some _ when not (List.isEmpty via) -> OnUnknown(nestedSet u)
    | _, Some z when List.contains z via -> InCircle z
    | _, Some z -> OnParty z
    | _, None -> OnUnknown("not yet supported: " + u.Text + " cannot be proved")

/// The most ways by which a statement may come to somebody on the word of one party. Each is a question of its own, and their
/// number grows faster than exponentially with the parties that rest on one another.
[<Literal>]
let MostWays = 200

let private counted =
    ConditionalWeakTable<Deployment, ConcurrentDictionary<Term, bool>>()

// The ways on the word of a party: each to it with each from it. What is on the word of the same parties is counted once,
// in whatever order they come.
let private countWays (ctx: Context) (z: Term) : float =
    let known = Dictionary<struct (Set<Term> * Term * Term option), float>()

    let rec onWord (via: Term list) (z: Term) (speaker: Term option) : float =
        let key = struct (Set.ofList via, z, speaker)

        match known.TryGetValue key with
        | true, n -> n
        | _ ->
            let via = z :: via

            let over from to' speaker =
                authLines ctx
                |> List.sumBy (fun (l, uses) ->
                    if mayMatch ctx l from to' then
                        uses
                        |> List.sumBy (fun u ->
                            match restsAmong via u with
                            | OnItself
                            | OnUnknown _ -> 1.0
                            | InCircle _ -> 0.0
                            | OnParty y -> onWord via y speaker)
                    else
                        0.0)

            let n = over (Some z) None (Some z) * (1.0 + over speaker (Some z) speaker)
            known[key] <- n
            n

    onWord [] z None

/// What the use of a line rests on, where it is asked for by the lines of `via`.
let restsOn (ctx: Context) (via: Term list) (u: Use) : Rests =
    match restsAmong via u with
    | OnParty z as rests when List.isEmpty via ->
        let tooMany =
            counted
                .GetValue(ctx.Deployment, fun _ -> ConcurrentDictionary())
                .GetOrAdd(z, fun z -> countWays ctx z > float MostWays)

        if tooMany then
            OnUnknown(
                $"not supported: the lines to and from {plain z} depend on more than {MostWays} chains of attesting parties; give them keys of their own (HMAC-SHA256, ED25519)"
            )
        else
            rests
    | rests -> rests

/// A passage and all those that it rests on: to the party and from it, and what those rest on. `via` grows, so that it ends.
let rec unfold (ctx: Context) (hop: Hop) : Hop list =
    match hop.Rests with
    | OnItself
    | InCircle _
    | OnUnknown _ -> [ hop ]
    | OnParty z ->
        let via = z :: hop.Via
        let parts = join [ hop.Parts; partyPart hop.Use ]

        [
            hop

            for l, uses in authLines ctx do
                for next in uses do
                    let further speaker receiver origin parts =
                        unfold
                            ctx
                            {
                                Depth = hop.Depth + 1
                                Speaker = speaker
                                Receiver = receiver
                                Origin = origin
                                Line = l
                                Use = next
                                Rests = restsOn ctx via next
                                Matches = conj [ hop.Matches; isFirst (authOnly ctx) l speaker receiver claimed.Type ]
                                Parts = parts
                                Via = via
                            }

                    if mayMatch ctx l None (Some z) && hop.Speaker <> z then
                        let origin =
                            match hop.Origin with
                            | Published -> PublishedToParty
                            | PublishedToParty
                            | Attests -> hop.Origin

                        yield! further hop.Speaker z origin parts

                    if mayMatch ctx l (Some z) None && hop.Receiver <> z then
                        yield! further z hop.Receiver Attests parts

                    // The members of a set tell each other too.
                    if not (List.isEmpty (membersPart hop.Use).Functions) then
                        yield! further z otherMember Attests (join [ hop.Parts; membersPart hop.Use ])
        ]

/// The passage from the issuer by one use of a line of the site.
let outermost (ctx: Context) (receiver: Term) (line: Line) (u: Use) (matches: Formula) : Hop =
    {
        Depth = 0
        Speaker = claimed.Issuer
        Receiver = receiver
        Origin = Published
        Line = line
        Use = u
        Rests = restsOn ctx [] u
        Matches = matches
        Parts = noPart
        Via = []
    }
