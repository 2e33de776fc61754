/// The values of one group, partitioned by their answers to some reads.
module internal Mommie.Checking.Memoisation.Partition

open System
open System.Collections.Generic
open System.Runtime.InteropServices
open System.Threading
open Mommie.Checking.Encoding.ReadKeys

/// Compares arrays by content. F#'s structural hash sees only their first 18 elements.
let byContent: IEqualityComparer<int[]> =
    { new IEqualityComparer<int[]> with
        member _.Equals(a, b) =
            ReadOnlySpan<int>(a).SequenceEqual(ReadOnlySpan<int> b)

        member _.GetHashCode a =
            let mutable hash = HashCode()
            hash.AddBytes(MemoryMarshal.AsBytes(ReadOnlySpan<int> a))
            hash.ToHashCode()
    }

/// Two values of `group` are in one class if they answer all `reads` alike. Shared by all threads.
[<Sealed; AllowNullLiteral>]
type Partition(group: int, reads: ReadKey[]) =
    let gate = obj ()
    let known = Dictionary<int[], int>(byContent)

    // By number: the class plus 1, or 0 if it is unknown or does not fit.
    let mutable classes: uint16[] = [||]

    let store (number: int) (found: int) : unit =
        if number >= classes.Length then
            let larger: uint16[] = Array.zeroCreate (max 64 (2 * number))
            classes.CopyTo(larger, 0)
            Volatile.Write(&classes, larger)

        classes[number] <- uint16 (found + 1)

    let classify (number: int) : int =
        let vector = Array.create (group + 1) number
        let answers = reads |> Array.map (fun read -> read.Class vector)

        lock gate (fun () ->
            known.TryAdd(answers, known.Count) |> ignore
            let found = known[answers]

            if found < int UInt16.MaxValue then
                store number found

            found)

    member _.Group: int = group
    member _.Reads: ReadKey[] = reads

    /// The class of the value with this number.
    member _.Class(number: int) : int =
        let table = classes
        let stored = if number < table.Length then int table[number] else 0
        if stored > 0 then stored - 1 else classify number
