/// Which RETIREs of a node can reach which statements, judged by their issuer, verifier and auditor slots.
module internal Mommie.Core.Semantics.Growth.Retirement

open Mommie.Core.Model
open Mommie.Core.Syntax.Tree
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics

/// The RETIREs of a node's transitions.
let private retires (node: Node) : Pattern list =
    node.Transitions |> List.collect (_.Body >> Walk.retiresIn)

let private isOwn (p: Pattern) : bool =
    match p.Issuer with
    | ThePrincipal e -> e.Node.IsMe
    | _ -> false

/// Whether the issuer slot leaves out nobody for good: it is not one fixed principal.
let private coversIssuers (p: Pattern) : bool =
    match p.Issuer with
    | ThePrincipal e -> not (Inlining.isConstant e)
    | _ -> true

let private admitsAuditors (p: Pattern) (site: Publish) : bool =
    p.Auditor.IsNoAuditor
    || site.Auditors.Node.IsAnyoneSet
    || p.Auditor = AllAuditors site.Auditors

let private sitesOf (program: Program) (record: string) : Publications.Publication list =
    Publications.ofProgram program
    |> List.filter (fun p -> p.Publish.RecordType = record)

/// The record types of which a node keeps statements of others only to retire them.
let awaited (node: Node) : Set<string> =
    set
        [
            for p in retires node do
                if not (isOwn p) then
                    p.Record
        ]

/// The RETIREs whose slots admit whatever honest nodes send to this one.
let ofReceived (program: Program) (node: Node) (record: string) : Pattern list =
    let admits (p: Pattern) (site: Publish) =
        admitsAuditors p site
        && (p.Verifier.IsAnyVerifier
            || site.Auditors.Node.IsNoOneSet
            || site.Auditors = site.Verifiers)

    // One fixed issuer is enough if the node listens to no other.
    let isSoleIssuer (p: Pattern) =
        let heard =
            node.Transitions |> List.collect _.When |> List.filter (Views.matches record)

        not heard.IsEmpty && heard |> List.forall (fun w -> w.Issuer = p.Issuer)

    retires node
    |> List.filter (fun p -> p.Record = record && (coversIssuers p || isSoleIssuer p))
    |> List.filter (fun p -> sitesOf program record |> List.forall (_.Publish >> admits p))

/// The role that is a subset of no other, and of which this one is a subset.
let rec rootRole (program: Program) (role: string) : string =
    match program.TryFindRole role with
    | Some { Parent = Some parent } -> rootRole program parent
    | _ -> role

/// Whether a principal, or a member of a set, can be the node itself.
let private mayBeMe (program: Program) (node: Node) (e: Expr) : bool =
    match e.Node, e.Type with
    | NoOneSet, _
    | Binary(BinaryOp.Minus, _, { Node = SetLiteral [ { Node = Me } ] }), _ -> false
    | _, (TRole role | TSet(TRole role)) -> rootRole program role = rootRole program node.Role
    | _ -> true

/// Whether a pattern's issuer slot admits the node itself.
let admitsOwn (program: Program) (node: Node) (p: Pattern) : bool =
    Walk.issuerExprs p.Issuer
    |> List.truncate 1
    |> List.forall (mayBeMe program node)

let private ownSites (program: Program) (node: Node) (record: string) : Publish list =
    [
        for site in sitesOf program record do
            if site.Role = node.Role then
                site.Publish
    ]

/// The RETIREs that can match a publication of the node. It keeps its publications until one of them does.
let reachingOwn (program: Program) (node: Node) (record: string) : Pattern list =
    let reaches (p: Pattern) (site: Publish) =
        p.Verifier.IsAnyVerifier || mayBeMe program node site.Verifiers

    retires node
    |> List.filter (fun p -> p.Record = record && admitsOwn program node p)
    |> List.filter (fun p -> List.exists (reaches p) (ownSites program node record))

/// Those of them whose slots admit everything that the node keeps of its publications.
let ofOwn (program: Program) (node: Node) (record: string) : Pattern list =
    let reaching = reachingOwn program node record
    let keepsAll = reaching |> List.exists _.Verifier.IsAnyVerifier

    let admits (p: Pattern) (site: Publish) =
        admitsAuditors p site
        && (p.Verifier.IsAnyVerifier
            || not keepsAll
            || site.Verifiers.Node = RoleSet node.Role)

    reaching
    |> List.filter (fun p -> isOwn p || coversIssuers p)
    |> List.filter (fun p -> List.forall (admits p) (ownSites program node record))

/// The record types whose absence a node tests. It keeps their statements even when they are retired.
let negated (node: Node) : Set<string> =
    let ofInit, ofTransitions = Polarity.ofNode node

    set
        [
            for look in ofInit @ List.collect snd ofTransitions do
                if look.Sense <> Polarity.Sense.Positive then
                    look.Pattern.Record
        ]
