/// What liars can do: KEYS, AUTHENTIC, AUDIT-SOUND and AUDIT-TRANSFER, for one set of liars.
module Mommie.Proof.Tests.Oracle.Forgery

open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Tests.Oracle.Keys
open Mommie.Proof.Tests.Oracle.Ways
open Mommie.Proof.Tests.Oracle.Tokens

// ---- KEYS: who holds a key that should not, and what one key lets be mistaken

/// Whether a liar holds the key of a leg, or another's word under it, or from elsewhere, can be read as the signer's.
let keyFails w (tokens: Tokens) liars hearer attests (l, u: Use) signer receiver (claims: Payload list) =
    match u.Mechanism.Evidence with
    | Token(mk, ck) ->
        List.contains Anyone mk.HeldBy
        || liars |> Set.exists (mayHold w u l mk (isShared mk ck) signer receiver)
        || not (Set.contains CoversDeployment u.Mechanism.Covers)
        || (not attests
            && claims
               |> List.exists (fun p ->
                   tokens.MadeFor hearer l u signer receiver p
                   |> Seq.exists (fun q -> not (Set.contains q.Issuer liars) && q.Issuer <> signer)))
    | OnChannel
    | Attested _
    | AttestedBySet _ -> false

/// Whether these liars hold a key that they should not, or can have what it makes mistaken.
let keysFail (w: World) (tokens: Tokens) liars (s: Site) i =
    let honest n = not (Set.contains n liars)
    let claims = tokens.Targets s i

    // Of the legs by parties those whose ends are honest.
    let legs receiver claims use' =
        hops w s.Record i receiver use'
        |> List.exists (fun h ->
            let attests = h.Speaker.Party <> None

            itself w h
            && h.Speaker.Name <> h.Receiver.Name
            && honest h.Speaker.Name
            && honest h.Receiver.Name
            && keyFails
                w
                tokens
                liars
                (if not attests && h.Receiver.Party <> None then
                     ByParty
                 else
                     ByProgram)
                attests
                (h.Line, h.Use)
                h.Speaker.Name
                h.Receiver.Name
                claims)

    let toVerifier n =
        let claims = claims |> List.filter (fun p -> List.contains n p.V)
        usesOf w i n s.Record |> List.exists (legs n claims)

    let toAuditor (n, a) =
        let claims = claims |> List.filter (fun p -> List.contains a p.A)

        match w.Evidence i a s.Record with
        | None ->
            honest n
            && usesOf w i n s.Record
               |> List.exists (fun (l, u) -> (partyOf w u).IsSome && legs a claims (l, u))
        | Some(l, uses) ->
            uses
            |> List.exists (fun u ->
                match partyOf w u, u.Mechanism.Evidence with
                | Some _, _ -> honest n && (legs n claims (l, u) || legs a claims (l, u))
                | None, Token(mk, ck) ->
                    mayHold w u l ck (isShared mk ck) i n a
                    && keyFails w tokens liars ByProgram false (l, u) i n claims
                | _ -> false)

    w.Verifiers s i |> List.filter honest |> List.exists toVerifier
    || w.Pairs s i |> List.filter (snd >> honest) |> List.exists toAuditor

// ---- AUTHENTIC and AUDIT-SOUND: what is accepted and was not published

/// Whether a verifier can be made to accept what an honest issuer did not publish.
let acceptsForged w (tokens: Tokens) liars (s: Site) i n =
    tokens.Targets s i
    |> List.exists (fun p ->
        List.contains n p.V
        && usesOf w i n s.Record
           |> List.exists (fun use' -> useAccepts w tokens liars use' n p p))

// The line by which an auditor is convinced of what a verifier shows.
let private evidenceFor (w: World) (s: Site) i verifier auditor =
    match w.Evidence i auditor s.Record with
    | Some(l, uses) -> uses |> List.map (fun u -> l, u)
    | None -> usesOf w i verifier s.Record

/// Whether an auditor can be shown evidence, made for a verifier, of what an honest issuer did not publish.
let convincedOfForged w (tokens: Tokens) liars (s: Site) i (v, a) =
    let uses = evidenceFor w s i v a

    tokens.Targets s i
    |> List.exists (fun p ->
        List.contains a p.A
        && uses
           |> List.exists (fun (l, u) ->
               match u.Mechanism.Evidence with
               | OnChannel -> false
               | Token(mk, ck) ->
                   mayHold w u l ck (isShared mk ck) i v a
                   && legAccepts w tokens liars ByProgram l u v p p
               | _ -> useAccepts w tokens liars (l, u) a p p))

/// The same for any verifier that a forger names, by a key that is not specific to that verifier or by an attestation.
let convincedViaAnyVerifier (w: World) (tokens: Tokens) (liars: Set<string>) (s: Site) (i: string) (a: string) : bool =
    let isForged (v: string) (l: Line, u: Use) : bool =
        match u.Mechanism.Evidence with
        | Token(_, ck) when not (List.contains Verifier ck.Parameters) ->
            mayHold w u l ck false i v a
            && tokens.Targets s i
               |> List.exists (fun p -> List.contains a p.A && legAccepts w tokens liars ByProgram l u v p p)
        | Attested _
        | AttestedBySet _ ->
            tokens.Targets s i
            |> List.exists (fun p -> List.contains a p.A && useAccepts w tokens liars (l, u) a p p)
        | _ -> false

    (w.Evidence i a s.Record).IsNone
    && w.Others i w.Names
       |> List.exists (fun v -> usesOf w i v s.Record |> List.exists (isForged v))

// ---- AUDIT-TRANSFER: what a verifier holds and an auditor does not believe

/// Whether the attestation of `z` that `v` accepted need not reach the auditor `a`.
let attestationStays (w: World) (tokens: Tokens) liars (s: Site) i v a (z: End) =
    let via = Option.toList z.Party

    let from receiver =
        usesOf w z.Name receiver s.Record
        |> List.collect (ways w s.Record via z (one receiver))

    // To somebody whom no line names a verifier shows what it was told itself.
    let isShown = a = Outsider && List.isEmpty (usesOf w z.Name a s.Record)

    // What z owes the auditor, and whether it gets there.
    let owed = if isShown then from v else from a

    let isKept =
        isShown
        && owed
           |> List.exists (fun way ->
               let last = List.last way
               not (canAudit w last.Use last.Line v a))

    let broken =
        isKept
        || owed
           |> List.exists (
               List.exists (fun leg ->
                   Set.contains leg.Speaker.Name liars
                   || not (canMake w leg.Use leg.Line leg.Speaker.Name)
                   || not (canCheck w leg.Use leg.Line leg.Receiver.Name (leg.Receiver.Name = a)))
           )

    // A payload that z has not attested, and that v accepts all the same.
    let p =
        {
            Issuer = i
            V = List.sort w.Members
            A = w.RoleOf a |> Option.map w.OfRole |> Option.defaultValue [] |> List.sort
            Type = s.Record
            Content = "x"
        }

    // A verifier that is the party attests what it accepts.
    (broken && (v = z.Name || not (List.isEmpty (from v))))
    || (not (List.isEmpty owed)
        && attestationAccepted w tokens liars via z v p (fun q -> q <> p))

/// Whether what a verifier holds need not convince an auditor.
let stays w (tokens: Tokens) liars (s: Site) i (v, a) =
    a <> v
    && evidenceFor w s i v a
       |> List.exists (fun (l, u) ->
           match partyOf w u with
           | None -> not (canAudit w u l v a)
           | Some z -> attestationStays w tokens liars s i v a z)

// Whether an honest member of a set can be made to believe that another attests what it does not.
let private membersMisled (w: World) (tokens: Tokens) liars (s: Site) i =
    let parties =
        (w.Verifiers s i |> List.collect (fun n -> usesOf w i n s.Record))
        @ (w.Auditors s i
           |> List.collect (fun a -> w.Evidence i a s.Record |> Option.toList)
           |> List.collect (fun (l, uses) -> uses |> List.map (fun u -> l, u)))
        |> List.choose (snd >> partyOf w)
        |> List.distinct

    List.allPairs parties (tokens.Targets s i)
    |> List.exists (fun (z, p) ->
        membersWith w i z
        |> List.filter (fun other -> not (Set.contains other.Name liars))
        |> List.exists (fun other ->
            attestationAccepted w tokens liars (Option.toList z.Party) z other.Name p (fun q -> q <> p)))

/// Each code with the question whether these liars refute it.
let questions: (string * (World -> Tokens -> Set<string> -> bool)) list =
    // Of sites and issuers, who may have to be honest.
    let ask (issuers: World -> Site -> string list) (honestIssuer: bool) fails (w: World) (tokens: Tokens) liars =
        w.Sites
        |> List.exists (fun s ->
            issuers w s
            |> List.exists (fun i -> not (honestIssuer && Set.contains i liars) && fails w tokens liars s i))

    // Who holds keys is narrowed by nothing that a program says of who publishes.
    let ofRole (w: World) (s: Site) = w.OfRole s.Role
    let believed (w: World) (s: Site) = w.Believed s
    let honest liars n = not (Set.contains n liars)

    [
        "KEYS", ask ofRole true keysFail
        "AUTHENTIC",
        ask believed true (fun w tokens liars s i ->
            membersMisled w tokens liars s i
            || w.Verifiers s i
               |> List.filter (honest liars)
               |> List.exists (acceptsForged w tokens liars s i))
        "AUDIT-SOUND",
        ask believed true (fun w tokens liars s i ->
            w.Pairs s i
            |> List.filter (snd >> honest liars)
            |> List.exists (convincedOfForged w tokens liars s i)
            || w.Auditors s i
               |> List.filter (honest liars)
               |> List.exists (convincedViaAnyVerifier w tokens liars s i))
        "AUDIT-TRANSFER",
        ask believed false (fun w tokens liars s i ->
            w.Pairs s i
            |> List.filter (fun (v, a) -> honest liars v && honest liars a)
            |> List.exists (stays w tokens liars s i))
    ]
