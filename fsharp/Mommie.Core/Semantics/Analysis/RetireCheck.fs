/// What the check that retired statements stay unused covers (docs/internals/semantics.md, The RETIRE check).
module Mommie.Core.Semantics.RetireCheck

open Mommie.Core.Model
open Mommie.Core.Model.Tree

/// The record types that a node retires.
let retiredBy (node: Node) : Set<string> =
    set [ for p in Walk.retiresOf node -> p.Record ]

/// The record types that some node retires.
let retired (nodes: Node list) : Set<string> =
    nodes |> List.map retiredBy |> Set.unionMany

/// The record types that some PUBLISH cites.
let cited (nodes: Node list) : Set<string> =
    nodes
    |> List.collect Walk.publishesOf
    |> List.collect Walk.citedPatterns
    |> List.map _.Record
    |> Set.ofList

/// The record types of which a citation may bring back a retired statement that a trigger uses.
let recitable (nodes: Node list) : Set<string> =
    let used (node: Node) : Set<string> =
        node.Transitions
        |> List.collect _.When
        |> List.collect Views.typesOf
        |> Set.ofList

    nodes
    |> List.map (fun node -> Set.intersect (retiredBy node) (used node))
    |> Set.unionMany
    |> Set.intersect (cited nodes)

/// The citations of a PUBLISH that are of these record types.
let citing (records: Set<string>) (p: Publish) : Citation list =
    p.Citing
    |> List.filter (fun c -> records.Contains (snd (Walk.flatten c)).Record)

/// The PURE EXTERNs that the check calls when it matches citations.
let pureExterns (program: Program) : Set<string> =
    program.Nodes
    |> List.collect Walk.publishesOf
    |> List.collect (citing (recitable program.Nodes))
    |> List.collect Walk.citationExprs
    |> Reads.through []
    |> Set.filter _.IsPure
    |> Reads.externs

/// The retired record types that a node reads in a KNOWN, and only positively: a running node drops their statements.
let droppedButKnown (node: Node) : Set<string> =
    let ofInit, ofTransitions = Polarity.ofNode node
    let looks = ofInit @ List.collect snd ofTransitions

    retiredBy node
    |> Set.filter (fun record ->
        let own = looks |> List.filter (fun look -> look.Pattern.Record = record)
        own |> List.forall _.Sense.IsPositive && not (own |> List.forall _.IsTrigger))
