/// Which RETIREs change the state of a temporal property's machine, and which it can only approximate (docs/semantics.md, Liveness).
module Mommie.Core.Semantics.RetirePlan

open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// How a temporal property's machine treats the RETIREs of a program.
type RetirePlan =
    {
        /// (role, record type): these RETIREs change the state
        Effective: Set<string * string>
        /// those of them that also drop received statements: the node reads the type, and only positively
        Dropping: Set<string * string>
        /// Retired types that an EVERY transition publishes. Their promises can alternate forever, so that some statement is always
        /// promised and none has to arrive; only arrival steps show that.
        Recurring: Set<string>
        /// types whose RETIREs are not modelled: nothing of them is promised
        Unpromised: Set<string>
        /// (role, transition): never due, since it may need a statement that such a RETIRE has dropped
        NeverDue: Set<string * string>
        /// the guarantees that the approximations leave out, as sentences
        Unheeded: string list
    }

    /// Whether some RETIRE of the record type changes the state.
    member this.Retires(record: string) : bool =
        this.Effective |> Set.exists (fun (_, r) -> r = record)

    /// The record types of which no statement is permanently sure.
    member this.Retirable: Set<string> = Set.map snd this.Effective + this.Unpromised

/// The plan of a machine in which RETIRE changes nothing.
let none: RetirePlan =
    {
        Effective = Set.empty
        Dropping = Set.empty
        Recurring = Set.empty
        Unpromised = Set.empty
        NeverDue = Set.empty
        Unheeded = []
    }

let private retiresOf (node: Node) : Pattern list =
    [
        for s in Walk.nodeStatements node do
            match s.Node with
            | Retire p -> p
            | _ -> ()
    ]

let private publishes (record: string) (statements: Statement seq) : bool =
    statements
    |> Seq.exists (fun s ->
        match s.Node with
        | PublishStatement p -> p.RecordType = record
        | _ -> false)

let private looksAt (record: string) (node: Node) : Polarity.Look list =
    let ofInit, ofTransitions = Polarity.ofNode node

    ofInit @ List.collect snd ofTransitions @ Polarity.ofUntil node
    |> List.filter (fun l -> l.Pattern.Record = record)

/// The other NODEs that may run at the node's principal.
let private colocated (program: Program) (node: Node) : Node list =
    let root = Growth.Retirement.rootRole program

    program.Nodes
    |> List.filter (fun n -> n.Role <> node.Role && root n.Role = root node.Role)

let private isCited (program: Program) (record: string) : bool =
    not ((Walk.retired program.Nodes).Contains record)

let private drops (node: Node) (record: string) : bool =
    not (looksAt record node).IsEmpty
    && not ((Growth.Retirement.negated node).Contains record)

/// Whether the node might miss a statement that it has retired, although the reduced machine finds no trigger that uses one.
/// That check skips cited types, and lets other issuers, whose statements need not arrive, fill a quorum of a type that is dropped.
let private mayMiss (program: Program) (node: Node) (record: string) : bool =
    let namesStatement (l: Polarity.Look) : bool =
        l.IsTrigger
        && (match l.Pattern.Issuer, l.Pattern.Binder with
            | (OneOf _ | ThePrincipal _), Some { Type = TRecord _ } -> true
            | _ -> false)

    let looks = looksAt record node

    if drops node record then
        isCited program record || not (List.forall namesStatement looks)
    else
        isCited program record && looks |> List.exists _.IsTrigger

/// Whether the node's RETIREs of the type can change what is due anywhere.
let private matters (program: Program) (node: Node, record: string) : bool =
    mayMiss program node record
    || node :: colocated program node
       |> List.exists (Walk.nodeStatements >> publishes record)

/// Whether the expression reads the pool or calls an EXTERN.
let rec private readsOutside (node: Node) (e: Expr) : bool =
    e
    |> Walk.exists (fun e ->
        match e.Node with
        | Known _
        | CallPure _
        | CallReads _ -> true
        | SetComprehension(_, qualifiers)
        | MapComprehension(_, _, qualifiers) -> qualifiers |> List.exists _.IsFromKnown
        | CallNodeFunction(_, name, _) ->
            node.Functions
            |> List.exists (fun f -> f.Name = name && readsOutside node f.Body)
        | _ -> false)

/// Why the node's RETIREs of the type are not modelled, if they are not.
let private obstacle (program: Program) (node: Node, record: string) : string option =
    let patterns = retiresOf node |> List.filter (fun p -> p.Record = record)

    let isPerStatement (p: Pattern) : bool =
        (p.Issuer.IsAnyIssuer || p.Issuer.IsThePrincipal || p.Issuer.IsOneOf)
        && p.Fields |> List.forall (fun f -> f.IsEquals || f.IsUnivalent)

    let usesType (n: Node) : bool =
        publishes record (Walk.nodeStatements n) || not (looksAt record n).IsEmpty

    if not (List.forall isPerStatement patterns) then
        Some "a RETIRE of it has a quorum or a multivalent field"
    elif patterns |> List.collect Walk.patternExprs |> List.exists (readsOutside node) then
        Some "a RETIRE of it reads KNOWN or an EXTERN"
    elif List.exists usesType (colocated program node) then
        Some "two NODEs of one principal use it"
    elif not (drops node record) && mayMiss program node record then
        Some "it is cited, and read both in a trigger and negatively"
    else
        None

/// Whether a held lie may fail the slots of one of the node's RETIREs. A lie is held in the weakest form that a pattern asks for, but
/// its issuer may have sent a stronger one, so the machine drops it regardless.
let private dropsLiesEagerly (node: Node, record: string) : bool =
    let isFixed (e: Expr) : bool = e.Node.IsRoleSet || e.Node.IsMe

    let implies (look: Pattern) (p: Pattern) : bool =
        (p.Verifier.IsAnyVerifier || look.Verifier.IsVerifierMe)
        && (p.Auditor.IsNoAuditor
            || p.Auditor = look.Auditor && List.forall isFixed (Walk.auditorExprs p.Auditor))

    let isOwn (p: Pattern) : bool =
        match p.Issuer with
        | ThePrincipal e -> e.Node.IsMe
        | _ -> false

    retiresOf node
    |> List.filter (fun p -> p.Record = record && not (isOwn p))
    |> List.exists (fun p -> looksAt record node |> List.exists (fun l -> not (implies l.Pattern p)))

let private neverDue (node: Node, record: string) : (string * string) list =
    [
        for t, looks in snd (Polarity.ofNode node) do
            if looks |> List.exists (fun l -> l.Pattern.Record = record && l.Sense.IsPositive) then
                node.Role, t.Name
    ]

let private isPublishedPeriodically (program: Program) (record: string) : bool =
    program.Nodes
    |> List.collect _.Transitions
    |> List.exists (fun t -> isPeriodic t && publishes record (Walk.statements t.Body))

/// Classifies the RETIREs of a program.
let make (program: Program) : RetirePlan =
    let relevant =
        [
            for node in program.Nodes do
                for record in retiresOf node |> List.map _.Record |> List.distinct do
                    node, record
        ]
        |> List.filter (matters program)

    let obstacles =
        relevant
        |> List.choose (fun site -> obstacle program site |> Option.map (fun why -> snd site, why))
        |> List.distinctBy fst

    let unpromised = obstacles |> List.map fst |> Set.ofList

    let approximated, effective =
        relevant |> List.partition (snd >> unpromised.Contains)

    let dropping = effective |> List.filter (fun (node, record) -> drops node record)

    let byRole (sites: (Node * string) list) =
        set [ for node, record in sites -> node.Role, record ]

    {
        Effective = byRole effective
        Dropping = byRole dropping
        Recurring =
            effective
            |> List.map snd
            |> List.filter (isPublishedPeriodically program)
            |> set
        Unpromised = unpromised
        NeverDue = approximated |> List.collect neverDue |> set
        Unheeded =
            [
                for record, why in obstacles do
                    $"that {record} is promised until it is RETIREd ({why})"
                if program.Faults |> List.exists _.Kind.IsByzantine then
                    for record in dropping |> List.filter dropsLiesEagerly |> List.map snd |> List.distinct do
                        $"that a lie of type {record} stays held if it fails the verifier or auditor slot of a RETIRE"
            ]
    }
