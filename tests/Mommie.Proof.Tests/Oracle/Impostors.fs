/// HANDSHAKE: which key a node connects with, and whether a Byzantine node has it.
module Mommie.Proof.Tests.Oracle.Impostors

open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment
open Mommie.Proof.Tests.Oracle.Keys
open Mommie.Proof.Tests.Oracle.Ways

let private leads (w: World) (from: string) (to': string) (l: Line) : bool =
    w.Matches l from to' (defaultArg l.Record "")

/// The first token from the prover to the checker, or else the first pair or group MAC the other way. After those come
/// signatures and connection keys, which no third principal has.
let private identity
    (w: World)
    (prover: string)
    (checker: string)
    : (Line * Use * KeyDescription * KeyDescription) option =
    let tokens (from: string) (to': string) =
        [
            for l, uses in w.Deployment.Authentication do
                for u in uses do
                    match u.Mechanism.Evidence with
                    | Token(mk, ck) when leads w from to' l -> l, u, mk, ck
                    | _ -> ()
        ]

    let isMutual (_, _, mk: KeyDescription, ck: KeyDescription) : bool =
        mk = ck
        && set mk.Parameters = set mk.HeldBy
        && List.contains (set mk.HeldBy) [ set [ Issuer; Verifier ]; set [ Group ] ]

    tokens prover checker @ List.filter isMutual (tokens checker prover)
    |> List.tryHead

let private isImpersonated (w: World) (liars: Set<string>) (prover: string, checker: string) : bool =
    let hasChannel =
        w.Deployment.Channels
        |> List.exists (fun (l, _) -> leads w prover checker l || leads w checker prover l)

    match identity w prover checker with
    | Some(l, u, mk, ck) when not hasChannel ->
        List.contains Anyone mk.HeldBy
        || liars |> Set.exists (mayHold w u l mk (isShared mk ck) prover checker)
    | _ -> false

/// Who sends to whom for one statement.
let private connections (w: World) (s: Site) (i: string) (slots: Slots) : (string * string) list =
    let auditors = w.Others i slots.Auditors |> List.except [ Outsider ]

    let byParties (receiver: string) (use': Line * Use) : (string * string) list =
        [
            for h in hops w s.Record i receiver use' do
                if h.Depth > 0 then
                    h.Speaker.Name, h.Receiver.Name
        ]

    [
        for n in w.Others i slots.Verifiers do
            i, n
            let own = usesOf w i n s.Record
            yield! List.collect (byParties n) own

            for a in auditors do
                let evidence =
                    w.Evidence i a s.Record
                    |> Option.fold (fun _ (l, uses) -> [ for u in uses -> l, u ]) own

                for receiver in n :: auditors do
                    yield! List.collect (byParties receiver) evidence
    ]

/// The refuted codes among HANDSHAKE.
let judge (w: World) (liars: Set<string>) : string list =
    let pairs =
        [
            for s in w.Sites do
                for i in s.Issuers do
                    for one, other in s.Slots i |> List.collect (connections w s i) do
                        if one <> other && not (liars.Contains one || liars.Contains other) then
                            one, other
                            other, one
        ]

    [
        if pairs |> List.distinct |> List.exists (isImpersonated w liars) then
            "HANDSHAKE"
    ]
