/// Warns of quorums that a cluster makes too numerous for a guard that cannot prune them.
module internal Mommie.Api.QuorumLimits

open System.Numerics
open Mommie.Core.Text
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.CSharp.Running
open Mommie.Proof

/// The runtime's `NodeCore.MaxChoices`.
let private maxChoices = 10_000I

/// Whether so many issuers have more than `maxChoices` subsets of some sizes.
let private exceeds (issuers: int64) (sizes: int64 seq) : bool =
    // Saturates: binomial coefficients grow up to the middle.
    let subsets (size: int64) : BigInteger =
        seq { 1L .. min size (issuers - size) }
        |> Seq.fold
            (fun n i ->
                if n > maxChoices then
                    n
                else
                    n * bigint (issuers - i + 1L) / bigint i)
            1I

    sizes
    |> Seq.filter (fun size -> size >= 1L && size <= issuers)
    |> Seq.scan (fun total size -> total + subsets size) 0I
    |> Seq.exists (fun total -> total > maxChoices)

/// The size of a pattern's set of issuers, or a bound on it if that depends on the node.
let private issuersOf (number: Expr -> int64 option) (plan: Plans.Plan) (set: Expr) : int64 =
    let ofRole (e: Expr) : int64 option =
        match e.Node, e.Type with
        | RoleSet role, _
        | _, TSet(TRole role) ->
            plan.Roles
            |> List.tryPick (fun (name, _, members) -> if name = role then Some(int64 members.Length) else None)
        | _ -> None

    Build.at set.Span TInt (BuiltinCall(Builtin.Count, [ set ]))
    |> number
    |> Option.orElseWith (fun () -> Walk.all set |> Seq.tryPick ofRole)
    |> Option.defaultValue (int64 plan.Principals.Length)

let private warning (number: Expr -> int64 option) (plan: Plans.Plan) (t: Transition, p: Pattern) : Diagnostic option =
    let ofSizes (set: Expr) (count: int64 option) (sizes: int64 -> int64 -> int64 seq) : Diagnostic option =
        let issuers = issuersOf number plan set

        if exceeds issuers (sizes (defaultArg count (issuers / 2L)) issuers) then
            Diagnostic.warning
                "MOM6026"
                p.Span
                $"{t.Name} may be enabled and never fire: {issuers} issuers make more than 10,000 candidate quorums, \
                  and part of its guard cannot prune the search"
            |> Diagnostic.withMend
                "Move conditions on single statements into the pattern's WHERE, or use a guard that prunes the search (docs/matching.md)."
            |> Some
        else
            None

    let orMore (least: int64) (most: int64) : int64 seq = seq { max least 1L .. most }

    match p.Issuer with
    | ExactlyMany(_, set, count) -> ofSizes set (number count) (fun size _ -> Seq.singleton size)
    | AtLeast(_, set, Threshold.Members count) -> ofSizes set (number count) orMore
    | AtLeast(_, set, Threshold.Weight(size, weights)) ->
        let members = plan.Roles |> List.map (fun (name, _, members) -> name, members)

        let fewest =
            HeadCounts.smallestQuorum number (size, weights) (HeadCounts.candidates members set)

        ofSizes set (Some(defaultArg fewest 1L)) orMore
    | _ -> None

/// MOM6026, for each quorum of which a node of the plan may skip candidates.
let warnings (program: Program) (deployment: Deployment.Deployment) (plan: Plans.Plan) : Diagnostic list =
    let members = plan.Roles |> List.map (fun (name, _, members) -> name, members)

    let number = Cluster.evaluator program deployment members
    Generate.unprunedQuorums program |> List.choose (warning number plan)
