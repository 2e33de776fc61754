/// Which RETIREs change the state of a temporal property's machine, and which it can only approximate (docs/internals/semantics.md, Liveness).
module Mommie.Core.Semantics.RetirePlan

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree

/// How a temporal property's machine treats the RETIREs of a program.
type RetirePlan =
    {
        /// (role, record type): these RETIREs change the state. A restart retires all that its node has published.
        Effective: Set<string * string>
        /// those of them that also drop received statements: the node reads the type, and only positively
        Dropping: Set<string * string>
        /// Those that shelve received statements: the node keeps them for KNOWN and UNLESS, but no trigger or CITING sees them until
        /// they arrive again. Without citations, the reduced machine shows that no trigger needs them.
        Shelving: Set<string * string>
        /// By record type, the RETIRE patterns whose verifier or auditor slot a held lie may fail. Its issuer chooses whether it does.
        Strict: Map<string, Pattern list>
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
        Shelving = Set.empty
        Strict = Map.empty
        Recurring = Set.empty
        Unpromised = Set.empty
        NeverDue = Set.empty
        Unheeded = []
    }

/// Whether some principal may be Byzantine.
let hasLies (program: Program) : bool =
    program.Faults |> List.exists _.Kind.IsByzantine

/// Whether the pattern matches only the node's own statements.
let isOwn (p: Pattern) : bool =
    match p.Issuer with
    | ThePrincipal e -> e.Node.IsMe
    | _ -> false

/// Whether the auditor slot depends on more than constants and ME.
let hasOpenAuditors (p: Pattern) : bool =
    not (List.forall Reads.isClosed (Walk.auditorExprs p.Auditor))

/// Where the node reads statements of the type.
let readsOf (record: string) (node: Node) : Polarity.Look list =
    let ofInit, ofTransitions = Polarity.ofNode node

    ofInit
    @ List.collect snd ofTransitions
    @ Polarity.ofUntil node
    @ Polarity.ofCitations node
    |> List.filter (fun l -> l.Pattern.Record = record)

/// The patterns with which the node may cite statements of the type that it has received.
let private forwards (record: string) (node: Node) : Pattern list =
    Walk.publishesOf node
    |> List.collect Walk.citedPatterns
    |> List.filter (fun p -> p.Record = record && not (isOwn p))

/// The patterns with which the node reads or cites statements of the type.
let patternsOf (record: string) (node: Node) : Pattern list =
    (readsOf record node |> List.map _.Pattern) @ forwards record node

/// The other NODEs that the MODEL runs at some principal of this one.
let private colocated (program: Program) (model: Model) (node: Node) : Node list =
    let principals (n: Node) : Set<string> =
        model.Principals |> List.filter (fst >> (=) n.Role) |> List.collect snd |> set

    program.Nodes
    |> List.filter (fun n ->
        n.Role <> node.Role
        && not (Set.intersect (principals n) (principals node)).IsEmpty)

let private isCited (program: Program) (record: string) : bool =
    (RetireCheck.cited program.Nodes).Contains record

let private drops (node: Node) (record: string) : bool =
    not (patternsOf record node).IsEmpty
    && not ((Growth.Retirement.negated node).Contains record)

/// Whether the node might miss a statement that it has retired, although the reduced machine finds no trigger that uses one.
/// That check accepts a citation that came before the RETIRE, and lets other issuers, whose statements need not arrive, fill a quorum of a type that is dropped.
let private mayMiss (program: Program) (node: Node) (record: string) : bool =
    let namesStatement (l: Polarity.Look) : bool =
        l.IsTrigger
        && (match l.Pattern.Issuer, l.Pattern.Binder with
            // The binder of `(A | B)` has another type, and may stand for several statements.
            | (OneOf _ | ThePrincipal _), Some { Type = TRecord bound } -> bound = record
            | _ -> false)

    let looks = readsOf record node

    if drops node record then
        isCited program record || not (List.forall namesStatement looks)
    else
        isCited program record
        && (looks |> List.exists _.IsTrigger || not (forwards record node).IsEmpty)

/// Whether the node's RETIREs of the type can change what is due anywhere.
let private matters (program: Program) (model: Model) (node: Node, record: string) : bool =
    mayMiss program node record
    || node :: colocated program model node
       |> List.exists (Walk.bodies >> List.exists (Walk.publishesType record))

/// Whether evaluating the expression chooses the result of an EXTERN READS.
let private chooses (isChosen: string -> bool) (node: Node) (e: Expr) : bool =
    Reads.atNode node [ e ]
    |> Set.exists (function
        | Reads.Source.History name -> isChosen name
        | _ -> false)

/// Why the pattern of a CITING or RETIRE, which evaluates `exprs`, is no test of single statements, if it is none.
let selectorObstacle (isChosen: string -> bool) (node: Node) (exprs: Expr list) (p: Pattern) : string option =
    if IssuerSets.isUsedIn p then
        Some "uses its own issuer set"
    elif List.exists (chooses isChosen node) exprs then
        Some "calls an EXTERN READS that the MODEL does not define"
    else
        None

/// Why the node's RETIREs of the type are not modelled, if they are not.
let private obstacle
    (program: Program)
    (model: Model)
    (isChosen: string -> bool)
    (node: Node, record: string)
    : string option =
    let usesType (n: Node) : bool =
        List.exists (Walk.publishesType record) (Walk.bodies n)
        || not (patternsOf record n).IsEmpty

    if List.exists usesType (colocated program model node) then
        Some "two NODEs of one principal use it"
    else
        Walk.retiresOf node
        |> List.filter (fun p -> p.Record = record)
        |> List.tryPick (fun p -> selectorObstacle isChosen node (Walk.patternExprs p) p)
        |> Option.map (fun why -> "a RETIRE of it " + why)

/// The node's RETIREs whose slots a held lie may fail: a lie is held in the weakest form that some pattern asks for.
let private strictRetires (node: Node, record: string) : Pattern list =
    let implies (p: Pattern) (look: Pattern) : bool =
        (p.Verifier.IsAnyVerifier || look.Verifier.IsVerifierMe)
        && (p.Auditor.IsNoAuditor || p.Auditor = look.Auditor && not (hasOpenAuditors p))

    Walk.retiresOf node
    |> List.filter (fun p -> p.Record = record && not (isOwn p))
    |> List.filter (fun p -> not (List.forall (implies p) (patternsOf record node)))

/// Whether a lie can be made to pass the auditor slot before it is known where and when the RETIRE runs.
let private hasFixedAuditors (p: Pattern) : bool =
    match p.Auditor with
    | AllAuditors { Node = SetLiteral [ { Node = Me } ] } -> true
    | AllAuditors e -> Reads.isClosed e && not (Walk.exists _.Node.IsMe e)
    | _ -> true

let private neverDue (node: Node, record: string) : (string * string) list =
    [
        for t, looks in snd (Polarity.ofNode node) do
            if looks |> List.exists (fun l -> l.Pattern.Record = record && l.Sense.IsPositive) then
                node.Role, t.Name
    ]

let private isPublishedPeriodically (program: Program) (record: string) : bool =
    program.Nodes
    |> List.collect _.Transitions
    |> List.exists (fun t -> recurs t && Walk.publishesType record t.Body)

let private endedByRestart (program: Program) : (Node * string) list =
    [
        for node in program.Nodes do
            if Restarts.mayRestart program node.Role then
                for p in Walk.publishesOf node -> node, p.RecordType
    ]

/// Classifies the RETIREs of a program. `isChosen`: the EXTERN's results are chosen.
let make (program: Program) (model: Model) (isChosen: string -> bool) : RetirePlan =
    let relevant =
        [
            for node in program.Nodes do
                for record in Walk.retiresOf node |> List.map _.Record |> List.distinct do
                    node, record
        ]
        |> List.filter (matters program model)

    let obstacles =
        relevant
        |> List.choose (fun site -> obstacle program model isChosen site |> Option.map (fun why -> snd site, why))
        |> List.distinctBy fst

    let unpromised = obstacles |> List.map fst |> Set.ofList

    let approximated, effective =
        relevant |> List.partition (snd >> unpromised.Contains)

    let dropping, keeping =
        effective |> List.partition (fun (node, record) -> drops node record)

    let shelving =
        keeping |> List.filter (fun (node, record) -> mayMiss program node record)

    let strict, eager =
        dropping @ shelving
        |> List.filter (fun _ -> hasLies program)
        |> List.collect strictRetires
        |> List.groupBy _.Record
        |> List.partition (snd >> List.forall hasFixedAuditors)

    let byRole (sites: (Node * string) list) =
        set [ for node, record in sites -> node.Role, record ]

    {
        Effective =
            byRole (
                effective
                @ List.filter (snd >> unpromised.Contains >> not) (endedByRestart program)
            )
        Dropping = byRole dropping
        Shelving = byRole shelving
        Strict = Map.ofList strict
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
                for record, _ in eager do
                    $"that a lie of type {record} stays held if it fails the slots of a RETIRE (an auditor slot is not constant)"
            ]
    }

/// The pattern that also asks for what the slots of a RETIRE ask for.
let private strengthen (retire: Pattern) (p: Pattern) : Pattern =
    { p with
        Verifier =
            if retire.Verifier.IsVerifierMe then
                VerifierMe
            else
                p.Verifier
        Auditor =
            match retire.Auditor, p.Auditor with
            | NoAuditor, slot
            | slot, NoAuditor -> slot
            | AllAuditors a, AllAuditors b when a = b -> p.Auditor
            | AllAuditors a, AllAuditors b ->
                AllAuditors(Build.at a.Span (TSet TPrincipal) (Binary(BinaryOp.Union, a, b)))
            | _ -> UniversallyAuditable
    }

/// If the type has strict RETIREs and the node may retire or cite its lies, patterns for all the forms in which they arrive there.
let strictForms (plan: RetirePlan) (record: string) (node: Node) : Pattern list =
    match plan.Strict.TryFind record with
    | Some retires when plan.Effective.Contains(node.Role, record) || not (forwards record node).IsEmpty ->
        (patternsOf record node, retires)
        ||> List.fold (fun forms retire ->
            forms @ List.map (strengthen retire) forms
            |> List.distinctBy (fun p -> p.Verifier, p.Auditor))
    | _ -> []
