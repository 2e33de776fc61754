/// The state components that took the most values in a search.
module internal Mommie.Checking.Explosion.Components

open System.Collections.Generic
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Checking.Result
open Mommie.Checking.Search.Census

/// The kind, name and place of each component of a node that the program has a name for.
let private ofNode (node: Instance) : (string * string * int) list =
    let qualify (name: string) : string = node.Plan.Node.Role + "." + name

    [
        for i, variable in Mommie.Checking.Runs.TraceBuilder.variablesOf node do
            "variable", qualify variable.Name, node.Base + i
        for i, input in List.indexed node.Plan.Inputs do
            "calls", qualify input, node.Calls[i]
        for i, transition in List.indexed node.Plan.Transitions do
            "firings", qualify transition.Transition.Name, node.Fired[i]
        for i, recordType in List.indexed node.Plan.Tracked do
            "known", qualify recordType, node.Known[i]
        "history", node.Plan.Node.Role, node.History
        "promises", node.Plan.Node.Role, node.Promises
    ]
    |> List.filter (fun (_, _, place) -> place >= 0)

let private countDistinct (values: Value seq) : int64 =
    int64 (HashSet(values |> Seq.filter (isAbsent >> not) |> Seq.map _.Hash)).Count

let private distinctValues (census: Census) (group: int) (slot: int) : int64 =
    Seq.init census.Counts[group] (fun number -> census.Store.Interner(group).Value(number).[slot])
    |> countDistinct

/// The four largest of these counts.
let private top (counts: (string * string * int64) list) : Component list =
    counts
    |> List.filter (fun (_, _, values) -> values > 1L)
    |> List.sortBy (fun (kind, name, values) -> -values, kind <> "variable", name, kind)
    |> List.distinctBy (fun (kind, name, _) -> kind, name)
    |> List.truncate 4
    |> List.map (fun (kind, name, values) ->
        {
            Kind = kind
            Name = name
            Values = values
        })

/// The four components with the most distinct values at one principal, largest first.
let largest (census: Census) : Component list =
    let layout = census.Store.Layout
    let world = layout.World

    let at (place: int) : int64 =
        distinctValues census (layout.GroupOf place) (layout.SlotOf place)

    [
        for node in world.Instances do
            for kind, name, place in ofNode node do
                kind, name, at place
        for published in world.PublishedAt do
            for g in layout.Publishers published.Value do
                "published", published.Key, distinctValues census g.Index (layout.PublishedSlot(g, published.Value))
        if layout.Oracle >= 0 then
            "results", "EXTERN", at Place.oracle
    ]
    |> top

/// The same for a sample of the states of a temporal property's machine. Statements are counted over all issuers.
let largestAmong (world: World) (sample: State list) : Component list =
    [
        yield! Seq.collect ofNode world.Instances
        for published in world.PublishedAt do
            "published", published.Key, published.Value
        for retired in world.RetiredAt do
            "retired", retired.Key, retired.Value
        "results", "EXTERN", Place.oracle
    ]
    |> List.map (fun (kind, name, place) -> kind, name, sample |> Seq.map (Array.item place) |> countDistinct)
    |> top
