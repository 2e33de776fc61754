/// RETIRE in the machine for a temporal property, as `Semantics.Retiring` defines it: one variable per record type says who has retired
/// which statement.
module Mommie.Core.Tla.Retires

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Tla.Tree
open Mommie.Core.Tla.Scope
open Mommie.Core.Tla.Sources
open Mommie.Core.Tla.Expressions
open Mommie.Core.Tla.Runs

/// The key of a record type's variable.
let key (record: string) : string = "retired " + record

/// The record types that have the variable.
let records (e: Emission) : string list =
    e.Plan.Published
    |> List.filter (fun record -> e.Plan.Live |> Option.exists (fun live -> live.Retire.Retires record))

/// The key of the variable that says who keeps which retired statement for KNOWN and UNLESS.
let shelvedKey (record: string) : string = "shelved " + record

/// The record types that have that variable.
let shelvedRecords (e: Emission) : string list =
    e.Plan.Nodes |> List.collect (_.Shelves >> Set.toList) |> List.distinct

/// The member of either variable which says that the principal has retired the statement.
let entry (principal: Expr) (statement: Expr) : Expr =
    Record [ "at", principal; "stm", statement ]

/// Whether the role's RETIREs of the record type change the state.
let isEffective (e: Emission) (role: string) (record: string) : bool =
    e.Plan.Live
    |> Option.exists (fun live -> live.Retire.Effective.Contains(role, record))

let private nodeOf (r: Run) : Plan.NodePlan =
    Plan.nodeOf r.Scope.Emission.Plan r.Scope.Role.Value

let private knownKey (r: Run) (record: string) : string = $"known {r.Scope.Role.Value}.{record}"

let private write (key: string) (value: Expr) (r: Run) : Run =
    { r with Pool = r.Pool.Add(key, value) }

let private onlyIf (condition: bool) (effect: Run -> Run) : Run -> Run = if condition then effect else id

/// The node's entries for these statements.
let private entries (r: Run) (statements: Expr) : Expr =
    let name = r.Scope.Emission.Names.Fresh "stm"
    Image(entry r.Scope.Self (Name name), [ bound name statements ])

/// Changes the node's part of a variable; `change` is given the old value.
let private update (key: string) (change: Expr -> Expr) (r: Run) : Run =
    write key (Except(pool r.Scope.Emission r key, [ PathAt r.Scope.Self, change (Name "@") ])) r

/// Names a variable's current value, so that it can be written twice.
let private named (key: string) (r: Run) : Run =
    let em = r.Scope.Emission

    match pool em r key with
    | value when isAtomic value -> r
    | value ->
        let name = em.Names.Fresh(stateName em key + "Now")
        r |> add (Defined(name, value)) |> write key (Name name)

/// Whether a node holds what it publishes to itself at once: in the machine for a temporal property only what would arrive by a step of its own, since
/// anything else is sure without that. Of a type that the node drops or shelves, `publish` sees to it.
let takesInOwn (e: Emission) (node: Plan.NodePlan) (record: string) : bool =
    e.Plan.Live.IsNone
    || node.Explicit.Contains record && not (node.Releases record)

/// The types of which each PUBLISH adds the node's own copy to what it holds. After a restart, the pool does not say which those are.
let private heldAtPublish (r: Run) : Set<string> =
    let node = nodeOf r

    set node.Tracked
    |> Set.filter (fun record -> node.MayRestart && takesInOwn r.Scope.Emission node record)

let private ownCopy (statement: Expr) (r: Run) : Expr =
    Apply(r.Scope.Emission.Demand("own", "OwnStatements"), [ r.Scope.Self; Set [ statement ] ])

/// What a PUBLISH adds to what its node holds, if the node may restart.
let holdOwn (record: string) (statement: Expr) (r: Run) : Run =
    r
    |> onlyIf ((heldAtPublish r).Contains record) (fun r ->
        update (knownKey r record) (fun held -> union held (ownCopy statement r)) r)

/// Lets the body change what the node holds, starting from what its trigger has used.
let withHeld (r: Run) : Run =
    ((nodeOf r).Drops + heldAtPublish r, r)
    ||> Set.foldBack (fun record r ->
        match r.Scope.Held[record] with
        | held when held = at (stateName r.Scope.Emission (knownKey r record)) r.Scope.Self -> r
        | held -> update (knownKey r record) (fun _ -> held) r)

/// What a PUBLISH of a type that the node retires does besides: it promises the statement anew, and the node holds its own copy.
let publish (record: string) (statement: Expr) (r: Run) : Run =
    let em = r.Scope.Emission
    let node = nodeOf r

    if not (isEffective em node.Node.Role record) then
        r
    else
        let anew =
            Apply(em.Demand("republished", "Republished"), [ pool em r (key record); statement ])

        let r = write (key record) anew r

        if node.Releases record && node.Explicit.Contains record then
            let own = ownCopy statement r

            r
            |> update (knownKey r record) (fun held -> union held own)
            |> onlyIf (node.Shelves.Contains record) (fun r ->
                Cited.change (shelvedKey record) (fun shelved -> Infix("\\", shelved, entries r own)) r)
        else
            r

/// The statements published before this body that the RETIRE covers: the node's own, and those that it has received, or may have.
let private covered (p: Pattern) (r: Run) : Expr =
    let em, self, node = r.Scope.Emission, r.Scope.Self, nodeOf r
    let name = em.Names.Fresh "stm"
    let part (f: string) : string * Expr = f, Field(Name name, f)
    let mine = isIn self (Field(Name name, "to"))
    let asHeld = Record [ part "by"; "mine", Bool true; part "aud"; part "rec" ]

    let isReceived =
        if not (node.Drops.Contains p.Record) then
            Bool false
        elif node.Explicit.Contains p.Record then
            conj [ mine; isIn asHeld (At(pool em r (knownKey r p.Record), self)) ]
        else
            mine

    Filter(
        bound name (Name(stateName em ("published " + p.Record))),
        conj
            [
                disj [ equal (Field(Name name, "by")) self; isReceived ]
                Selectors.matches r.Scope p (Name name) mine (Bool false)
            ]
    )

/// Removes the node's promises with an UNTIL for these statements.
let private endPromises (record: string) (statements: Expr) (r: Run) : Run =
    let em = r.Scope.Emission

    Promises.sites em
    |> List.filter (fun site -> Some site.Role = r.Scope.Role && site.Publish.RecordType = record)
    |> List.fold
        (fun r site ->
            let name = em.Names.Fresh "promise"
            let parts = [ for f in [ "to"; "aud"; "rec" ] -> f, Field(Name name, f) ]
            let stays = negate (isIn (Record(("by", r.Scope.Self) :: parts)) statements)
            update site.Key (fun promises -> Filter(bound name promises, stays)) r)
        r

/// Notes the published statements that the RETIRE covers.
let private note (p: Pattern) (r: Run) : Run =
    let em = r.Scope.Emission
    let retiring = em.Names.Fresh "retiring"
    let noted = entries r (Name retiring)

    r
    |> add (Defined(retiring, covered p r))
    |> write (key p.Record) (union (pool em r (key p.Record)) noted)
    |> endPromises p.Record (Name retiring)
    |> Cited.forget p.Record (Name retiring)

/// Whether a statement, as held, matches the RETIRE. Unless its type has strict RETIREs, a lie passes the verifier and auditor slots.
let private matchesHeld (p: Pattern) (r: Run) (held: Expr) : Expr =
    let em = r.Scope.Emission

    let passes =
        if em.Plan.Live.Value.Retire.Strict.ContainsKey p.Record then
            Bool false
        else
            Selectors.isLie em held

    conj
        [
            // What this body is the first to publish is spared.
            if
                r.Pool.ContainsKey("published " + p.Record)
                && (nodeOf r).Explicit.Contains p.Record
            then
                let earlier = Name(stateName em ("published " + p.Record))

                disj
                    [
                        negate (equal (Field(held, "by")) r.Scope.Self)
                        isIn held (Apply(em.Demand("taken", "AsHeldBy"), [ r.Scope.Self; earlier ]))
                    ]
            Selectors.matches r.Scope p held (Field(held, "mine")) passes
        ]

/// Removes the matches from what the node holds.
let private drop (p: Pattern) (r: Run) : Run =
    let name = r.Scope.Emission.Names.Fresh "stm"
    let stays = negate (matchesHeld p r (Name name))
    update (knownKey r p.Record) (fun held -> Filter(bound name held, stays)) r

/// The matches that the node holds.
let private heldMatches (p: Pattern) (r: Run) : Expr =
    let em = r.Scope.Emission
    let name = em.Names.Fresh "stm"
    Filter(bound name (At(pool em r (knownKey r p.Record), r.Scope.Self)), matchesHeld p r (Name name))

let private shelve (p: Pattern) (r: Run) : Run =
    Cited.change (shelvedKey p.Record) (fun shelved -> union shelved (entries r (heldMatches p r))) r

/// Ends the citations that may have brought a match. The issuer of a cited lie may have made the receiver a verifier too.
let private spend (p: Pattern) (r: Run) : Run =
    let em = r.Scope.Emission

    if (nodeOf r).Explicit.Contains p.Record then
        let gone = em.Names.Fresh "gone"

        let hasArrived (cited: Expr) : Expr =
            disj
                [
                    isIn cited (Name gone)
                    if em.Plan.Byzantine then
                        conj [ Selectors.isLie em cited; isIn (Cited.asVerifier cited) (Name gone) ]
                ]

        r |> add (Defined(gone, heldMatches p r)) |> Cited.spend p.Record hasArrived
    else
        Cited.spend p.Record (matchesHeld p r) r

/// The effect of a RETIRE.
let retire (p: Pattern) (r: Run) : Run =
    let em, node = r.Scope.Emission, nodeOf r

    if isEffective em node.Node.Role p.Record then
        r
        |> settle (Walk.patternExprs p)
        |> onlyIf (node.Releases p.Record && node.Explicit.Contains p.Record) (named (knownKey r p.Record))
        |> onlyIf (List.contains p.Record em.Plan.Published) (note p)
        |> onlyIf (node.Releases p.Record && not (Cited.ofRecord em p.Record).IsEmpty) (spend p)
        |> onlyIf (node.Drops.Contains p.Record) (drop p)
        |> onlyIf (node.Shelves.Contains p.Record) (shelve p)
    else
        r

/// Outside the machine for a temporal property a RETIRE changes nothing, but its pattern must be defined for every statement that it is tested on:
/// those available, and through the slot `_` the node's own publications.
let evaluate (p: Pattern) (r: Run) : Run =
    let em = r.Scope.Emission

    let singly =
        match p.Issuer with
        | AtLeast(_, issuers, _)
        | ExactlyMany(_, issuers, _)
        | AllOf issuers ->
            let issuer: Binder = Build.namedAt p.Span "retired issuer" Types.TPrincipal

            { p with
                Issuer = OneOf(issuer, issuers)
            }
        | AnyIssuer
        | ThePrincipal _
        | OneOf _ -> p

    let own (r: Run) (statements: Expr) : Expr =
        let name = em.Names.Fresh "stm"
        let isOwn = equal (Field(Name name, "by")) r.Scope.Self
        Filter(bound name statements, conj [ isOwn; Selectors.matches r.Scope p (Name name) (Bool false) (Bool false) ])

    if
        em.Plan.Live.IsNone
        && not (IssuerSets.isUsedIn p)
        && List.exists (Evaluated.mayFail em.Program) (Walk.patternExprs singly)
    then
        let r = settle (Walk.patternExprs p) r

        let available =
            setOfClauses (Bool true) (matchPattern r.Scope (plainly Available) singly).Clauses

        let published =
            published em p.Record |> Option.filter (fun _ -> p.Verifier.IsAnyVerifier)

        (r, available :: List.map (own r) (Option.toList published))
        ||> List.fold (fun r value -> add (Needed([], value)) r)
    else
        r
