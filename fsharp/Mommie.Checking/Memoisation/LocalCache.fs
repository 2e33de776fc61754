/// Caches a function of one principal's local state and of what it reads of the others.
///
/// Each local state has its own footprint: the reads of all evaluations from it so far. The key is the local state, its footprint, and each other group's
/// class in that footprint. A result is stored under a footprint that includes its reads, so a hit is exact. Widening a footprint orphans the entries of that
/// local state only.
module internal Mommie.Checking.Memoisation.LocalCache

open System
open System.Collections.Generic
open System.Threading
open Mommie.Checking.Encoding
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.ReadSequences
open Mommie.Checking.Memoisation.Footprint

/// A table whose keys would take more integers than this is emptied instead of enlarged.
let private mostKeyInts: int = 1 <<< 23

/// An insert-only hash table with linear probing. A key is `stride` integers, of which the first is not 0. Reads are lock-free.
[<Sealed>]
type private Table<'r when 'r: null and 'r: not struct>(size: int, stride: int) =
    let keys: int[] = Array.zeroCreate (size * stride)
    let results: 'r[] = Array.zeroCreate size
    let mutable count = 0
    do LargePages.prefer keys

    // The slot of the key, or the complement of the free slot where it belongs.
    let probe (key: int[]) : int =
        let mutable hash = 0UL

        for i in 0 .. stride - 1 do
            hash <- (hash + uint64 (uint32 key[i])) * 0x9e3779b97f4a7c15UL

        let mutable slot = int ((hash >>> 32) * uint64 size >>> 32)
        let mutable found = 0
        let mutable searching = true

        while searching do
            let start = slot * stride
            let first = Volatile.Read(&keys[start])
            let mutable i = 1

            if first = key[0] then
                while i < stride && keys[start + i] = key[i] do
                    i <- i + 1

            searching <- first <> 0 && i < stride
            found <- if first = 0 then ~~~slot else slot
            slot <- if slot + 1 = size then 0 else slot + 1

        found

    member _.Size: int = size
    member _.Stride: int = stride
    member _.IsFull: bool = 3 * count >= 2 * size

    member _.Find(key: int[]) : 'r =
        let slot = probe key
        if slot >= 0 then results[slot] else null

    /// One writer at a time. The first integer is written last, which publishes the entry.
    member _.Add(key: int[], result: 'r) : unit =
        let slot = ~~~(probe key)

        if slot >= 0 then
            results[slot] <- result
            Array.Copy(key, 1, keys, slot * stride + 1, stride - 1)
            Volatile.Write(&keys[slot * stride], key[0])
            count <- count + 1

    member _.CopyTo(other: Table<'r>, isLive: int[] -> bool) : unit =
        let key: int[] = Array.zeroCreate other.Stride

        for slot in 0 .. size - 1 do
            Array.Copy(keys, slot * stride, key, 0, stride)

            if key[0] <> 0 && isLive key then
                other.Add(key, results[slot])

/// The footprints and entries of one function, shared by all threads. `own`: the group of its local state (-1: none). `width`: the number of groups.
[<Sealed>]
type SharedCache<'r when 'r: null and 'r: not struct>(interned: Footprints, own: int, width: int) =
    let gate = obj ()
    let empty = interned.Of(own, [||])
    let mutable footprints: Footprint[] = [||]
    let mutable table = Table<'r>(16, 2)

    let localState (vector: int[]) : int = if own < 0 then 0 else vector[own]

    let footprintOf (local: int) : Footprint =
        let known = Volatile.Read(&footprints)

        match (if local < known.Length then known[local] else null) with
        | null -> empty
        | footprint -> footprint

    // A footprint with more partitions than the stride has room for has no entries yet, so its shortened key is not found.
    let writeKey (footprint: Footprint) (vector: int[]) (key: int[]) (stride: int) : unit =
        let partitions = footprint.Partitions
        key[0] <- footprint.Id + 1
        key[1] <- localState vector

        for i in 0 .. stride - 3 do
            key[i + 2] <-
                if i < partitions.Length then
                    footprint.Class(partitions[i], vector[partitions[i].Group])
                else
                    0

    // For one more key, of so many integers.
    let makeRoom (length: int) : unit =
        if table.IsFull || length > table.Stride then
            let stride = max length table.Stride
            let size = if table.IsFull then 2 * table.Size else table.Size
            let fits = size * stride <= mostKeyInts
            let next = Table<'r>((if fits then size else mostKeyInts / stride), stride)

            if fits then
                table.CopyTo(next, (fun key -> key[0] = (footprintOf key[1]).Id + 1))

            Volatile.Write(&table, next)

    /// The length of the buffer that `Find` and `Add` need.
    member _.KeyLength: int = width + 2

    /// Includes the reads of every result stored for the vector's local state. It only grows.
    member _.Footprint(vector: int[]) : Footprint = footprintOf (localState vector)

    /// Adds reads to the footprint of the vector's local state.
    member _.Widen(vector: int[], reads: ReadKey[]) : unit =
        let local = localState vector

        lock gate (fun () ->
            let wider = interned.Of(own, Array.append (footprintOf local).Reads reads)

            if local >= footprints.Length then
                Volatile.Write(&footprints, Array.append footprints (Array.zeroCreate (local + 16)))

            Volatile.Write(&footprints[local], wider))

    /// The stored result, or null.
    member this.Find(vector: int[], key: int[]) : 'r =
        let current = Volatile.Read(&table)
        writeKey (this.Footprint vector) vector key current.Stride
        current.Find key

    /// Stores a result whose reads are in the footprint.
    member this.Add(vector: int[], key: int[], result: 'r) : unit =
        let footprint = this.Footprint vector
        writeKey footprint vector key key.Length

        lock gate (fun () ->
            makeRoom (footprint.Partitions.Length + 2)
            table.Add(key, result))

    /// Drops the results.
    member _.Forget() : unit =
        lock gate (fun () -> Volatile.Write(&table, Table<'r>(16, 2)))

/// One thread's access to a cache. After a miss in `Find`, report what the evaluation reads with `Note`, and then `Add` its result.
/// `conditionReads` counts the new reads of memoised conditions, each of which may change what a noted read stands for.
[<Sealed>]
type LocalCache<'r when 'r: null and 'r: not struct>(shared: SharedCache<'r>, conditionReads: NewReads) =
    let key: int[] = Array.zeroCreate shared.KeyLength
    let missing = List<ReadKey>()
    let mutable footprint: Footprint = null

    let note (reads: ReadKey[]) (id: int) : unit =
        if not (footprint.Includes(reads, (int64 conditionReads.Count <<< 32) ||| int64 (uint32 id))) then
            missing.AddRange reads

    /// The stored result, or null.
    member _.Find(vector: int[]) : 'r =
        match shared.Find(vector, key) with
        | null ->
            footprint <- shared.Footprint vector
            missing.Clear()
            null
        | result -> result

    member _.Note(reads: Sequence) : unit = note reads.Questions reads.Id

    /// Notes a result from another cache with the same own group.
    member _.Note(reads: Footprint) : unit = note reads.Reads ~~~reads.Id

    member _.Add(vector: int[], result: 'r) : unit =
        if missing.Count > 0 then
            shared.Widen(vector, missing.ToArray())

        shared.Add(vector, key, result)
