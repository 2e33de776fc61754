/// The states of a random walk, and the features by which the archive knows them.
module internal Mommie.Checking.Search.Trail

open System
open System.Collections.Generic
open Mommie.Core.Model
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Mixing
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Step
open Mommie.Checking.Encoding.Layout
open Mommie.Checking.Memoisation.Outcome
open Mommie.Checking.Memoisation.TrackedView

/// A step of a walk.
[<Struct>]
type Stride =
    {
        Move: int
        Change: Change
        Draw: Draw
        IsDrawn: bool
    }

/// A state with the run that leads to it. Runs that start from one archived state share its trail.
[<ReferenceEquality>]
type Trail =
    {
        Vector: int[]
        Sum: uint64
        /// the last step, and the trail before it
        Last: struct (Stride * Trail) voption
        Length: int
        /// by kind of move, how often the run has taken it
        Counts: int[]
        /// under which the last step was taken
        Bias: Scheduler.Bias
    }

/// The run's first state, and each step with the trail before it.
let unwind (trail: Trail) : Trail * (Trail * Stride) list =
    let rec collect (trail: Trail) (steps: (Trail * Stride) list) =
        match trail.Last with
        | ValueSome(struct (stride, before)) -> collect before ((before, stride) :: steps)
        | ValueNone -> trail, steps

    collect trail []

/// The trail so many steps earlier, or its first state.
let rec back (steps: int) (trail: Trail) : Trail =
    match trail.Last with
    | ValueSome(struct (_, before)) when steps > 0 -> back (steps - 1) before
    | _ -> trail

/// How much of a value a feature shows.
[<RequireQualifiedAccess>]
type private Detail =
    | Exact
    /// integers count by their order, so a later term or view is nothing new
    | Order
    /// only structure, Bools and enums count, and the values of Int variables
    | Shape

/// Some variables of a role. Its feature is made of their different values across the honest nodes, so it shows how those disagree.
type private Aspect =
    {
        /// by node: its group, and the slots of the variables
        Nodes: struct (int * int[])[]
        Detail: Detail
        Weight: int64
    }

/// For each role: the variables that invariants read, alone and with each other variable.
let private aspectsOf (layout: Layout) : Aspect[] =
    let claimed =
        layout.World.Plan.Invariants
        |> List.collect (fun p -> Walk.visited (fun visitor -> Walk.expr visitor p.Formula))
        |> List.choose (fun e ->
            match e.Node with
            | Tree.NodeVariable(_, role, name) -> Some(role, name)
            | _ -> None)
        |> Set.ofList

    [|
        for role, nodes in layout.World.Instances |> Array.groupBy _.Plan.Node.Role do
            let variables = List.indexed nodes[0].Plan.Node.Variables

            let aspects (weight: int) (indices: int list) : Aspect list =
                [
                    for detail, factor in [ Detail.Exact, 1; Detail.Order, 2; Detail.Shape, 2 ] do
                        {
                            Nodes =
                                nodes
                                |> Array.map (fun node ->
                                    struct (layout.GroupOf node.Base,
                                            [| for k in indices -> layout.SlotOf(node.Base + k) |]))
                            Detail = detail
                            Weight = int64 (weight * factor)
                        }
                ]

            let read =
                [
                    for k, v in variables do
                        if claimed.Contains(role, v.Name) then
                            k
                ]

            if not read.IsEmpty then
                yield! aspects 4 read

            for k, _ in variables do
                if not (List.contains k read) then
                    yield! aspects 2 (k :: read)
    |]

/// Computes features. One per thread.
[<Sealed>]
type Features(store: Store) =
    let aspects = aspectsOf store.Layout
    // The different values of an aspect are few, so they are searched in turn.
    let met = List<uint64>()
    let values = List<struct (int * Value)>()
    let integers = List<int64>()

    let rec collect (v: Value) : unit =
        if v.Kind = Kind.Int then
            if not (integers.Contains v.Number) then
                integers.Add v.Number
        else
            for item in v.Items do
                collect item

    let rec hashOf (detail: Detail) (v: Value) : uint64 =
        match detail, v.Kind with
        | Detail.Exact, _ -> v.Hash
        | _, (Kind.Bool | Kind.Enum) when v.Items.Length = 0 -> v.Hash
        | Detail.Order, Kind.Int -> uint64 (integers.IndexOf v.Number)
        | _ ->
            let mutable hash =
                uint64 v.Kind + (if v.Kind = Kind.Enum then uint64 v.Number <<< 8 else 0UL)

            for item in v.Items do
                hash <- scramble (hash + hashOf detail item)

            hash

    let valueAt (trail: Trail) (group: int) (slot: int) : Value =
        (store.Interner(group).Value trail.Vector[group])[slot]

    let hasChanged (before: Trail) (after: Trail) (aspect: Aspect) : bool =
        let mutable differs = false

        for struct (group, slots) in aspect.Nodes do
            if before.Vector[group] <> after.Vector[group] then
                for slot in slots do
                    differs <-
                        differs
                        || not (Object.Equals(valueAt before group slot, valueAt after group slot))

        differs

    let meet (k: int) (v: Value) : unit =
        if not (met.Contains(v.Hash + uint64 k)) then
            met.Add(v.Hash + uint64 k)
            values.Add(struct (k, v))

    // Each different value of a variable counts once, and so does each different member of a set.
    let featureOf (trail: Trail) (aspect: Aspect) : uint64 =
        met.Clear()
        values.Clear()
        integers.Clear()

        for struct (group, slots) in aspect.Nodes do
            let own = store.Interner(group).Value trail.Vector[group]

            for k in 0 .. slots.Length - 1 do
                match own[slots[k]] with
                | v when isAbsent v -> ()
                | v when v.Kind = Kind.Set ->
                    for item in v.Items do
                        meet k item
                | v -> meet k v

        if aspect.Detail.IsOrder then
            for struct (_, v) in values do
                collect v

            integers.Sort()

        let mutable sum = 0UL

        for struct (k, v) in values do
            let own =
                if aspect.Detail.IsShape && v.Kind = Kind.Int then
                    v.Hash
                else
                    hashOf aspect.Detail v

            sum <- sum + scramble (own + scramble (uint64 k + 1UL))

        sum

    /// By aspect. The last is the run's profile: about how often it has taken each kind of move.
    member _.Weights: int64[] = Array.append (aspects |> Array.map _.Weight) [| 4L |]

    /// Gives the aspects that a step has changed, with their new features.
    member _.Each(before: Trail, after: Trail, note: int -> uint64 -> unit) : unit =
        for i in 0 .. aspects.Length - 1 do
            if hasChanged before after aspects[i] then
                note i (featureOf after aspects[i])

        if Archive.profileOf after.Counts <> Archive.profileOf before.Counts then
            note aspects.Length (Archive.profileOf after.Counts)
