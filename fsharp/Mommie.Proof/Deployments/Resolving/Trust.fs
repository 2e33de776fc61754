/// Which mechanism of which line a node trusts for what, beyond a verifier's own [Authentication] line and an auditor's own
/// [Non-repudiation] line. The obligations iterate over this table and the plan carries it, so that nodes rely on no line
/// that the proof ignores.
module Mommie.Proof.Trust

open System.Runtime.CompilerServices
open Mommie.Proof.Mechanisms
open Mommie.Proof.Deployment

/// The arrangements of keys that nodes implement.
[<RequireQualifiedAccess>]
type Keying =
    /// one secret for each pair of principals
    | Pair
    /// one secret for all principals that the line names
    | Group
    /// one secret for each verifier, shared with its issuers
    | Verifier
    /// a private key of the issuer, and a public one
    | Signature

/// How a mechanism's keys are arranged. None if it makes no tokens, or if nodes have no such keys.
let keying (mechanism: Mechanism) : Keying option =
    match mechanism.Evidence with
    | Token(made, check) ->
        let isKey (parameters: Party list) (holders: Party list) : bool =
            set made.Parameters = set parameters && set made.HeldBy = set holders

        if made = check && isKey [ Issuer; Verifier ] [ Issuer; Verifier ] then
            Some Keying.Pair
        elif made = check && isKey [ Group ] [ Group ] then
            Some Keying.Group
        elif made = check && isKey [ Verifier ] [ Issuer; Verifier ] then
            Some Keying.Verifier
        elif isKey [ Issuer ] [ Issuer ] && List.contains Anyone check.HeldBy then
            Some Keying.Signature
        else
            None
    | OnChannel
    | Attested _
    | AttestedBySet _ -> None

/// What a node trusts a mechanism for.
[<RequireQualifiedAccess>]
type Purpose =
    /// A peer proves its identity with it. For a prover and a checker, the first entry that matches counts, whatever the
    /// line's record type, and even if an earlier line shadows it.
    | Handshake
    /// An auditor without a [Non-repudiation] line accepts it on the line to any verifier that the statement names.
    | Evidence
    /// A member of the set attests a statement once more members than the threshold attest it.
    | Echo

/// How a line's selectors match a prover and a checker.
[<RequireQualifiedAccess>]
type Direction =
    /// the prover is on the left and the checker on the right
    | Forward
    /// the checker is on the left and the prover on the right
    | Backward
    /// the prover is on the left, and the checker is anyone
    | Anyone

/// A row of the table. A `<->` line has one row for both of its directions.
type Entry =
    {
        Purpose: Purpose
        Line: Line
        /// The alternative, with its index on the line. None is a connection key: a pairwise HMAC-SHA256 key that serves
        /// handshakes alone.
        Alternative: (int * Use) option
        Direction: Direction
    }

let private rows
    (purpose: Purpose)
    (direction: Direction)
    (isTrusted: Mechanism -> bool)
    (lines: (Line * Use list) list)
    : Entry list =
    [
        for line, uses in lines do
            for index, u in List.indexed uses do
                if isTrusted u.Mechanism then
                    {
                        Purpose = purpose
                        Line = line
                        Alternative = Some(index, u)
                        Direction = direction
                    }
    ]

let private connectionKeys (direction: Direction) (lines: (Line * Use list) list) : Entry list =
    [
        for line, uses in lines do
            if uses |> List.exists (fun u -> not u.Mechanism.Evidence.IsOnChannel) then
                {
                    Purpose = Purpose.Handshake
                    Line = line
                    Alternative = None
                    Direction = direction
                }
    ]

let private handshakes (d: Deployment) : Entry list =
    let isKeyed (kinds: Keying list) (m: Mechanism) : bool =
        keying m |> Option.exists (fun kind -> List.contains kind kinds)

    rows Purpose.Handshake Direction.Forward _.Evidence.IsToken d.Authentication
    @ rows Purpose.Handshake Direction.Backward (isKeyed [ Keying.Pair; Keying.Group ]) d.Authentication
    @ rows Purpose.Handshake Direction.Anyone (isKeyed [ Keying.Signature ]) (d.Authentication @ d.NonRepudiation)
    @ connectionKeys Direction.Forward d.Authentication
    @ connectionKeys Direction.Backward d.Authentication

/// Whether a principal other than the receiver can check it.
let isTransferable (mechanism: Mechanism) : bool =
    match mechanism.Evidence with
    | OnChannel -> false
    | Token(_, check) -> not (List.contains Verifier check.Parameters)
    | Attested _
    | AttestedBySet _ -> true

/// Whether a use is a signature that is sound as evidence on any line, by its description alone. Only the issuer holds the
/// key (KEYS), and a token fits one payload (BIND), so a token for an honest issuer's statement shows that it was published.
let isSoundSignature (u: Use) : bool =
    keying u.Mechanism = Some Keying.Signature
    && u.Mechanism.Covers.Count = allCovers.Length
    && hashOf u |> Option.forall (fun hash -> hashes.TryFind hash = Some true)

let private compute (d: Deployment) : Entry list =
    handshakes d
    @ rows Purpose.Evidence Direction.Forward isTransferable d.Authentication
    @ rows Purpose.Echo Direction.Forward _.Evidence.IsAttestedBySet (d.Authentication @ d.NonRepudiation)

let private known: ConditionalWeakTable<Deployment, Entry list> =
    ConditionalWeakTable()

/// The table of a deployment: the handshake entries in the order in which they are tried, then evidence, then echoes.
let table (d: Deployment) : Entry list = known.GetValue(d, compute)

/// The entries for one purpose, in order.
let entries (purpose: Purpose) (d: Deployment) : Entry list =
    table d |> List.filter (fun e -> e.Purpose = purpose)

/// The lines and alternatives that are trusted for one purpose, in order.
let uses (purpose: Purpose) (d: Deployment) : (Line * Use) list =
    entries purpose d
    |> List.choose (fun e -> e.Alternative |> Option.map (fun (_, u) -> e.Line, u))
