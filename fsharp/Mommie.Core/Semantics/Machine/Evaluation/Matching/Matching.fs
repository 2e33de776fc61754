/// Patterns to matches.
///
/// A pattern is matched against *candidates*: one issuer's one record, with the auditors and the standing under which the node
/// may use it. A single-issuer pattern takes candidates one by one; a quorum counts distinct issuers.
module Mommie.Core.Semantics.Matching

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Evaluate
open Mommie.Core.Semantics.Candidate

/// Compiles a pattern. `later`: the equalities that are checked once their names are bound (triggers only). `index`: the place of
/// the pattern in its trigger, -1 elsewhere.
let compile
    (compiler: Compiler)
    (scope: Scope)
    (source: Source)
    (useOf: Use)
    (index: int)
    (later: Order.Deferred list)
    (demand: Demand)
    (p: Pattern)
    : Matcher =
    let request =
        {
            Compiler = compiler
            Scope = scope
            Pattern = p
            Source = source
            Use = useOf
            Index = index
            Later = later
            Demand = demand
        }

    match p.Issuer with
    | AnyIssuer -> SingleIssuer.compile request None false
    | ThePrincipal e -> SingleIssuer.compile request (Some e) false
    | OneOf(_, e) -> SingleIssuer.compile request (Some e) true
    | AtLeast(_, s, n, _) -> Quorum.compile request s n false
    | ExactlyMany(_, s, n) -> Quorum.compile request s n true
    // Only in CITING, which does not change the state: each member is a single issuer.
    | AllOf e -> SingleIssuer.compile request (Some e) true

/// Makes the compiler able to compile KNOWN and PUBLISHED.
let install (compiler: Compiler) =
    compiler.Match <- fun scope source p -> compile compiler scope source Use.None -1 [] everyLie p
