/// What evaluations may read of the groups other than their own.
module internal Mommie.Checking.Memoisation.Footprint

open System.Collections.Generic
open System.Threading
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.Partition

/// A partition takes memory for every value of its group. Beyond these limits, a value stands for itself instead.
type Limits =
    {
        /// partitions of one group
        Partitions: int
        /// reads of one partition
        Reads: int
        /// values that a partition classifies
        Values: int
    }

let defaultLimits: Limits =
    {
        Partitions = 1024
        Reads = 256
        Values = 65_535
    }

/// A set of reads, as a partition of each group that they concern. The group `own` (-1: none) is read whole. Interned by `Footprints`.
[<Sealed; AllowNullLiteral>]
type Footprint(id: int, own: int, partitions: Partition[], limits: Limits) =
    let reads = partitions |> Array.collect _.Reads
    let ids = HashSet<int>(reads |> Array.map _.Id)
    let wholes = reads |> Array.filter _.Whole |> Array.map _.Group

    // Lists of reads recently found to be included, by tag.
    let included: int64[] = Array.create 64 -1L

    member _.Id: int = id
    member _.Own: int = own
    member _.Partitions: Partition[] = partitions
    member _.Reads: ReadKey[] = reads

    /// Equal for two values of a partition's group only if the reads cannot distinguish them.
    member _.Class(partition: Partition, number: int) : int =
        if number < limits.Values then
            partition.Class number
        else
            number

    /// Whether the reads may distinguish two values of a group.
    member this.Distinguishes(group: int, a: int, b: int) : bool =
        let mutable differ = group = own

        for p in partitions do
            if p.Group = group then
                differ <- this.Class(p, a) <> this.Class(p, b)

        differ

    /// Whether these reads determine another.
    member this.Includes(read: ReadKey) : bool =
        if read.Group < 0 then
            read.Inner |> Array.forall this.Includes
        else
            read.Group = own || ids.Contains read.Id || Array.contains read.Group wholes

    /// The same for a list, remembered under a `tag` that identifies it.
    member this.Includes(others: ReadKey[], tag: int64) : bool =
        let slot = int tag &&& (included.Length - 1)

        if Volatile.Read(&included[slot]) = tag then
            true
        elif others |> Array.forall this.Includes then
            Volatile.Write(&included[slot], tag)
            true
        else
            false

/// Interns the footprints of a store, and their partitions. `wholes`: by group, the read of all of it. Shared by all threads.
[<Sealed>]
type Footprints(wholes: ReadKey[], limits: Limits) =
    let footprints = Dictionary<int[], Footprint>(byContent)
    let identities = wholes |> Array.map (fun read -> Partition(read.Group, [| read |]))

    let partitions =
        wholes |> Array.map (fun _ -> Dictionary<int[], Partition>(byContent))

    let partition (group: int, reads: ReadKey[]) : Partition =
        let known = partitions[group]
        let key = reads |> Array.map _.Id

        match known.TryGetValue key with
        | true, found -> found
        | _ when
            known.Count >= limits.Partitions
            || reads.Length > limits.Reads
            || Array.exists (fun (read: ReadKey) -> read.Whole) reads
            ->
            identities[group]
        | _ ->
            known[key] <- Partition(group, reads)
            known[key]

    /// The footprint of `reads` by an evaluation that may also read all of `own`.
    member _.Of(own: int, reads: ReadKey[]) : Footprint =
        let byGroup =
            reads
            |> Array.collect _.Inner
            |> Array.filter (fun read -> read.Group <> own)
            |> Array.distinctBy _.Id
            |> Array.sortBy _.Id
            |> Array.groupBy _.Group
            |> Array.sortBy fst

        lock footprints (fun () ->
            let parts = Array.map partition byGroup
            let key = Array.append [| own |] (parts |> Array.collect _.Reads |> Array.map _.Id)

            if not (footprints.ContainsKey key) then
                footprints[key] <- Footprint(footprints.Count, own, parts, limits)

            footprints[key])
