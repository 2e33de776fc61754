/// Whether evidence that an auditor has accepted convinces the next auditor.
module Mommie.Proof.Tests.Oracle.Onward

open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Tests.Oracle.Keys
open Mommie.Proof.Tests.Oracle.Ways
open Mommie.Proof.Tests.Oracle.Tokens

/// The line on which the auditor `a` depends, for each verifier that the statement can name, if the holder `h` accepts
/// without that line convincing it. With each, whether the holder was convinced by another line.
let private lines
    (w: World)
    (liars: Set<string>)
    (s: Site)
    (i: string)
    (slots: Slots)
    (h: string, a: string)
    : ((Line * Use list) * bool) list =
    let own = w.Evidence i h s.Record |> Option.map fst

    match w.Evidence i a s.Record with
    | Some(l, _) when own = Some l -> []
    | Some line -> [ line, true ]
    | None ->
        let named = if liars.Contains i then w.Names else slots.Verifiers

        [
            for v in List.except [ i; h ] named do
                if own.IsSome || not (List.contains v slots.Verifiers) then
                    for line in Option.toList (w.Authentication i v s.Record) -> line, own.IsSome
        ]

let private judgeLine
    (w: World)
    (tokens: Tokens)
    (liars: Set<string>)
    (s: Site)
    (i: string)
    (h: string, a: string)
    ((l: Line, uses: Use list), isForeign: bool)
    : string list =
    let cites =
        w.Sites
        |> List.exists (fun x ->
            x.CitedRecord = s.Record
            && List.contains h x.Issuers
            && x.Slots h |> List.exists (fun slots -> not slots.Cited.IsEmpty))

    let isAsked = cites && not (liars.Contains h)

    // Whichever signature convinced the holder, the auditor's line takes it.
    let isSignedAlike =
        l.Kind = LineKind.NonRepudiation
        && w.Evidence i h s.Record
           |> Option.exists (fun (_, held) ->
               held
               |> List.forall (fun u ->
                   Mommie.Proof.Trust.keying u.Mechanism = Some Mommie.Proof.Trust.Keying.Signature
                   && List.exists (sameMechanism u) uses))

    [
        for k, u in List.indexed uses do
            let checks (n: string) : bool = canAudit w u l i n

            match partyOf w u, u.Mechanism.Evidence with
            | Some z, _ when isForeign ->
                if
                    isAsked
                    && not (liars.Contains a)
                    && Forgery.attestationStays w tokens liars s i h a z
                then
                    "AUDIT-TRANSFER"
            | Some _, _ -> ()
            | None, evidence ->
                let isAccepted =
                    match evidence with
                    | Token(_, ck) when not (List.contains Verifier ck.Parameters) ->
                        isForeign || mayHold w u l ck false i "" h
                    | _ -> isForeign || checks h

                let arrives = (checks h && checks a) || (liars.IsEmpty && (k > 0 || checks a))

                if isAsked && isAccepted && not arrives && not isSignedAlike then
                    "AUDIT-TRANSFER"
    ]

/// Whether some PUBLISH cites a record type.
let isCited (w: World) (record: string) : bool =
    w.Sites
    |> List.exists (fun x ->
        x.CitedRecord = record
        && w.OfRole x.Role
           |> List.collect x.Slots
           |> List.exists (fun slots -> not slots.Cited.IsEmpty))

/// AUDIT-TRANSFER, if it is refuted.
let judge (w: World) (tokens: Tokens) (liars: Set<string>) : string list =
    [
        for s in w.Sites |> List.filter (_.Record >> isCited w) do
            for i in w.Believed s do
                for slots in s.Slots i do
                    let auditors = List.except [ i; Outsider ] slots.Auditors

                    for h, a in List.allPairs auditors auditors do
                        if h <> a then
                            for line in lines w liars s i slots (h, a) do
                                yield! judgeLine w tokens liars s i (h, a) line
    ]
    |> List.distinct
