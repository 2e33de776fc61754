/// The cone of influence: what the formulas that are checked read, and what changes it, through all transitions.
module Mommie.Core.Semantics.Cone

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics.Totality

/// What matters so far; it only grows.
type Cone =
    {
        Variables: Set<string * string>
        Records: Set<string>
        Transitions: Set<string * string>
    }

/// Variables of the local node and record types looked at, through functions.
let private reads (node: Node) (es: Expr list) : Set<string> * Set<string> =
    let found = Reads.atNode node es
    Reads.variables found, Reads.known found

/// What a transition that matters reads: its trigger, and of its body what decides anything that matters.
let private transitionReads (node: Node) (matters: string -> bool) (published: string -> bool) trigger body =
    let patternsOf (t: Transition) = t.When @ Option.toList t.Unless

    let guards =
        match trigger with
        | Some t -> Walk.triggerExprs t
        | None -> []

    let effects =
        Walk.statements body
        |> Seq.collect (fun s ->
            match s.Node with
            | Assign(x, e) when total e && not (matters x) -> []
            | AssignAt(x, k, e) when total k && total e && not (matters x) -> []
            | PublishStatement p when harmless s && not (published p.RecordType) -> []
            | Emit(_, es) when List.forall total es -> []
            // Its promise is checked.
            | Retire p -> Walk.patternExprs p
            // m[k] <- e keeps the rest of the map.
            | AssignAt(x, k, e) ->
                [
                    k
                    e
                    {
                        Node = Variable x
                        Type = TBottom
                        Span = s.Span
                    }
                ]
            | _ -> Walk.statementExprs s)
        |> List.ofSeq

    let variables, records = reads node (guards @ effects)

    let looked =
        trigger
        |> Option.map (patternsOf >> List.collect Views.typesOf >> Set.ofList)
        |> Option.defaultValue Set.empty

    // A RETIRE that may be undefined for some statement depends on which are published.
    let retired =
        Walk.retiresIn body |> List.filter (totalPattern >> not) |> List.map _.Record

    variables, records + looked + set retired

/// The record types inside a record type: a lie about it may repeat what was published of them.
let inside (program: Program) (record: string) =
    let rec go (seen: Set<string>) t : Set<string> =
        match t with
        | TRecord r
        | TPart(r, _) ->
            if seen.Contains r then
                seen
            else
                match program.TryFindRecord r with
                | Some d -> d.Fields |> List.fold (fun s f -> go s f.Type) (seen.Add r)
                | None -> seen.Add r
        | TSet t
        | TSeq t
        | TDigest t
        | TOption t -> go seen t
        | TMap(k, v) -> go (go seen k) v
        | TTuple ts -> List.fold go seen ts
        | TSum(_, cases) -> cases |> List.collect _.Types |> List.fold go seen
        | TBool
        | TInt
        | TString
        | TPrincipal
        | TRole _
        | TEnum _
        | TOpaque _
        | TBottom -> seen

    go Set.empty (TRecord record)

/// What the checked formulas read.
let seeds (program: Program) (model: Model) (invariants: Property list) =
    let formulas =
        Reads.inProgram
            program
            ((invariants |> List.map _.Formula)
             @ model.GlobalBounds
             @ Walk.openingExprs model)

    let fromFormulas =
        [
            for read in formulas do
                match read with
                | Reads.Source.NodeVariable(role, v) -> role, v
                | _ -> ()
        ]

    let published =
        [
            for read in formulas do
                match read with
                | Reads.Source.Published record -> record
                | _ -> ()
        ]

    let fromBounds =
        model.Bounds
        |> List.collect (fun (role, e) ->
            match program.TryFindNode role with
            | Some node -> reads node [ e ] |> fst |> Set.toList |> List.map (fun v -> role, v)
            | None -> [])

    let fromInitials =
        program.Nodes
        |> List.collect (fun n ->
            n.Variables
            |> List.filter (fun (v: Variable) -> not (total v.Initial))
            |> List.map (fun (v: Variable) -> n.Role, v.Name))

    // One deadline may wait for another, and through it for a third. Only ghost code and passing transitions show that.
    let fromOrders =
        [
            for order in Deadlines.orders program.Clock do
                for deadline in [ order.Later; order.Earlier ] -> deadline.Owner, deadline.DeadlineName
        ]

    // Only ghost code reads these.
    let fromMonitors =
        [
            for n in program.Nodes do
                for v in n.Variables |> List.filter (_.Name >> Monitors.isGhost) -> n.Role, v.Name
        ]

    // Lies read what nodes have recorded, and a restart evaluates its initial value again.
    let fromLies =
        [
            for n in program.Nodes do
                for v in List.filter Learnable.isStore n.Variables do
                    for name in Set.add v.Name (fst (reads n [ v.Initial ])) -> n.Role, name
        ]

    // An assignment whose right side can fail is kept, and its variable with it.
    let fromAssignments =
        program.Nodes
        |> List.collect (fun n ->
            Walk.nodeStatements n
            |> List.choose (fun s ->
                match s.Node with
                | Assign(x, e) when not (total e) -> Some(n.Role, x)
                | AssignAt(x, k, e) when not (total k && total e) -> Some(n.Role, x)
                | _ -> None))

    // The RETIRE check depends on some citations.
    let recitable = RetireCheck.recitable program.Nodes

    let citations =
        [
            for n in program.Nodes do
                for p in Walk.publishesOf n do
                    for citation in RetireCheck.citing recitable p -> n, p.RecordType, citation
        ]

    let fromCitations =
        [
            for n, _, citation in citations do
                for v in fst (reads n (Walk.citationExprs citation)) -> n.Role, v
        ]

    // Whether the order of a FOREACH matters shows in whatever it changes.
    let inLoops =
        [
            for n in program.Nodes do
                for loop in LoopOrder.orderSensitive program model n do
                    for s in Walk.statements [ loop ] -> n.Role, s.Node
        ]

    let assignedInLoops =
        inLoops
        |> List.choose (function
            | role, (Assign(x, _) | AssignAt(x, _, _)) -> Some(role, x)
            | _ -> None)

    let publishedInLoops =
        inLoops
        |> List.choose (function
            | _, PublishStatement p -> Some p.RecordType
            | _ -> None)

    Set.ofList (
        fromFormulas
        @ fromBounds
        @ fromInitials
        @ fromOrders
        @ fromMonitors
        @ fromLies
        @ fromAssignments
        @ fromCitations
        @ assignedInLoops
    ),
    Set.ofList (
        published
        @ publishedInLoops
        @ [ for _, carrier, _ in citations -> carrier ]
        @ List.collect _.Carries program.Links
    )

let private grow (program: Program) (cone: Cone) : Cone =
    program.Nodes
    |> List.fold
        (fun (cone: Cone) node ->
            let matters v = cone.Variables.Contains(node.Role, v)
            let published r = cone.Records.Contains r

            let changes body =
                Walk.statements body
                |> Seq.exists (fun s ->
                    match s.Node with
                    | Assign(x, _)
                    | AssignAt(x, _, _) -> matters x
                    | PublishStatement p -> published p.RecordType
                    | _ -> false)

            let add (trigger: Transition option) body (cone: Cone) =
                let variables, records = transitionReads node matters published trigger body

                { cone with
                    Variables = cone.Variables + Set.map (fun v -> node.Role, v) variables
                    Records =
                        cone.Records
                        + Set.unionMany (records |> Set.toList |> List.map (inside program))
                }

            let cone =
                match node.Init with
                | Some body -> add None body cone
                | None -> cone

            // A promise of RETIRE is about every trigger of the node.
            let retires = not (Walk.retiresOf node).IsEmpty

            node.Transitions
            |> List.fold
                (fun (cone: Cone) t ->
                    if
                        retires
                        || cone.Transitions.Contains(node.Role, t.Name)
                        || changes t.Body
                        || not (harmlessTransition t)
                    then
                        add
                            (Some t)
                            t.Body
                            { cone with
                                Transitions = cone.Transitions.Add(node.Role, t.Name)
                            }
                    else
                        cone)
                cone)
        cone

/// The cone grown until it grows no more.
let rec fix program cone =
    let next = grow program cone
    if next = cone then cone else fix program next
