/// Patterns to matches.
///
/// A pattern is matched against *candidates*: one issuer's one record, with the auditors and the standing under which the node
/// may use it. A single-issuer pattern takes candidates one by one; a quorum counts distinct issuers.
module Mommie.Core.Semantics.Matching

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate

/// Compiles a pattern. `way`: where it finds the statements of a record type, and what it does with those that it uses. `later`: the equalities that are checked once their names are bound (triggers only). `index`: the place of
/// the pattern in its trigger, -1 elsewhere.
let compile
    (compiler: Compiler)
    (scope: Scope)
    (way: string -> Source * Use)
    (index: int)
    (later: Order.Deferred list)
    (demand: Demand)
    (p: Pattern)
    : Matcher =
    let ways = List.map way (Views.typesOf p)
    let sources, uses = List.unzip ways

    let request =
        {
            Compiler = compiler
            Scope = scope
            Pattern = p
            Source = sources |> List.tryFind _.IsAvailable |> Option.defaultValue sources.Head
            Use = if List.contains Use.Keep uses then Use.Keep else Use.None
            Ways = ways
            IsRetirable = List.exists compiler.World.Retires.Contains (Views.typesOf p)
            IsLinked = Links.isLinked compiler.World.Program p.Record && sources.Head.IsAvailable
            Index = index
            Later = later
            Demand = demand
        }

    match p.Issuer with
    | AnyIssuer -> SingleIssuer.compile request None false
    | ThePrincipal e -> SingleIssuer.compile request (Some e) false
    | OneOf(_, e) -> SingleIssuer.compile request (Some e) true
    | AtLeast(_, s, (Threshold.Members n | Threshold.Weight(n, _))) -> Quorum.compile request s n false
    | ExactlyMany(_, s, n) -> Quorum.compile request s n true
    // Only in CITING, which does not change the state: each member is a single issuer.
    | AllOf e -> SingleIssuer.compile request (Some e) true

/// Makes the compiler able to compile KNOWN and PUBLISHED.
let install (compiler: Compiler) =
    compiler.Match <- fun scope source p -> compile compiler scope (fun _ -> source, Use.None) -1 [] everyLie p
