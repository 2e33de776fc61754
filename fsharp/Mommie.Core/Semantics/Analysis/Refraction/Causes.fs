/// What makes a transition fire: the records that its patterns match, and of patterns that are no quorums their issuers.
module Mommie.Core.Semantics.Causes

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Determined

let private isQuorum (p: Pattern) =
    match p.Issuer with
    | AtLeast _
    | ExactlyMany _ -> true
    | AnyIssuer
    | ThePrincipal _
    | OneOf _
    | AllOf _ -> false

let private isMultivalent (p: Pattern) = p.Fields |> List.exists _.MayDiffer

let private patterns record (t: Transition) =
    List.collect Views.parts t.When |> List.filter (fun p -> p.Record = record)

/// Whether statements of the type are causes: not where the issuers of a quorum say different things.
let isCause (t: Transition) record =
    not (patterns record t |> List.exists isMultivalent)

/// Whether their issuers count: more issuers in a quorum are not another cause.
let countsIssuers (t: Transition) record =
    not (patterns record t |> List.forall isQuorum)

/// Whether an instance fires for the same causes whenever it does.
let areDetermined (t: Transition) =
    let same = determinedBeside (Set.ofList (joins t)) (determinedNames t)

    let sameIssuer (p: Pattern) =
        match p.Issuer with
        | OneOf _ -> true
        | ThePrincipal e -> same e
        | AnyIssuer
        | AtLeast _
        | ExactlyMany _
        | AllOf _ -> false

    let sameRecord (p: Pattern) =
        p.Binder.IsSome
        || List.exists same p.Is
        || p.Fields
           |> List.forall (fun f ->
               match f with
               | Equals e -> same e
               | Univalent
               | Multivalent
               | MultivalentBind _
               | MultivalentSame _ -> false)

    List.collect Views.parts t.When
    |> List.filter (fun p -> isCause t p.Record)
    |> List.forall (fun p -> sameRecord p && (not (countsIssuers t p.Record) || sameIssuer p))
