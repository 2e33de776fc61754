/// The states of a graph, in a few bytes each.
module internal Mommie.Checking.Liveness.PackedStates

open System.Collections.Generic
open Mommie.Core.Semantics.World
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.TrackedView
open Mommie.Checking.Liveness.Rows
open Mommie.Checking.Liveness.Graph
open Mommie.Checking.Liveness.Memoised

/// A state is the groups whose number is not 0, each as its index and its number, in base 128. Most queues are empty, and take no room.
[<Sealed>]
type PackedStates(store: Store, log: ReadLog) =
    inherit States()

    let rows = Rows<byte>()
    let packed = List<byte>()
    let current: int[] = Array.zeroCreate store.Layout.Width
    let mutable unpacked = -1

    let write (number: int) : unit =
        let mutable rest = number

        while rest >= 128 do
            packed.Add(byte rest ||| 128uy)
            rest <- rest >>> 7

        packed.Add(byte rest)

    member _.Add(vector: int[]) : unit =
        packed.Clear()

        for group in 0 .. vector.Length - 1 do
            if vector[group] <> 0 then
                write group
                write vector[group]

        rows.Add packed

    /// The vector of a state, which the next call overwrites.
    member _.Vector(state: int) : int[] =
        if state <> unpacked then
            System.Array.Clear current
            let mutable group = -1
            let mutable number = 0
            let mutable shift = 0

            for digit in rows[state] do
                number <- number ||| (int (digit &&& 127uy) <<< shift)
                shift <- shift + 7

                if digit < 128uy then
                    if group >= 0 then
                        current[group] <- number

                    group <- if group < 0 then number else -1
                    number <- 0
                    shift <- 0

            unpacked <- state

        current

    override _.Length: int = rows.Length

    override this.Item
        with get (state: int): State = store.Decode(this.Vector state)

    override this.Test(condition: Formula.Condition) : int -> bool =
        let memoised = Memoised(store, log, condition)
        fun state -> memoised.At(this.Vector state).Value
