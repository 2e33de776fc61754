/// What Byzantine issuers can do to a pattern without any honest one.
module Mommie.Core.Semantics.ByzantineIssuers

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World

/// The principals that the type of the pattern's issuer slot allows.
let candidates (world: World) (p: Pattern) : Value =
    match Walk.issuerExprs p.Issuer |> List.tryHead |> Option.map _.Type with
    | Some(TRole role | TSet(TRole role)) -> world.Roles[role]
    | _ -> set world.Principals

/// Whether the pattern is a quorum that has an honest member, whichever of the sets is Byzantine. `constant` evaluates its
/// size and weights, if it can.
let needsHonest (world: World) (constant: Expr -> Value option) (placements: Value list) (p: Pattern) : bool =
    let size (byzantine: Value) : bigint =
        let members = (intersect byzantine (candidates world p)).Items

        match Weights.ofPattern p |> Option.map constant with
        | None -> bigint members.Length
        | Some(Some weights) -> Operators.totalWeight weights members
        | Some None -> bigint System.Int64.MaxValue

    Failures.quorumSize p
    |> Option.bind constant
    |> Option.exists (fun needed ->
        placements
        |> List.forall (fun byzantine -> size byzantine < bigint needed.Number))
