/// Carries a function's latest result over to the next state, if the groups that differ answer its reads alike.
///
/// Consecutive lookups are usually a step apart: along a closure, between siblings, or in a random walk. Comparing a few answers that are still in the
/// processor's cache is cheaper than descending a large memo.
module internal Mommie.Checking.Memoisation.LatestResult

open Mommie.Checking.Encoding.Tables
open Mommie.Checking.Encoding.ReadKeys
open Mommie.Checking.Memoisation.ReadSequences

let rec private answersAlike (read: ReadKey) (a: int[]) (b: int[]) : bool =
    match read.Group with
    | -1 ->
        let mutable alike = true

        for inner in read.Inner do
            alike <- alike && answersAlike inner a b

        alike
    | group -> a[group] = b[group] || read.Class a = read.Class b

/// For one thread.
[<Sealed>]
type LatestResult<'r when 'r: null and 'r: not struct>(interners: Interner[]) =
    let state: int[] = Array.zeroCreate interners.Length
    let mutable reads: Sequence = null
    let mutable result: 'r = null

    // Like `answersAlike`, but without touching the read if the interner has both answers.
    let isAlikeAt (i: int) (vector: int[]) : bool =
        let place = reads.Places[i]
        let group, column = place >>> 16, place &&& 0xffff

        if place >= 0 && state[group] = vector[group] then
            true
        else
            let known =
                if place < 0 then
                    0
                else
                    interners[group].Kept(vector[group], column)

            if known > 0 && known = interners[group].Kept(state[group], column) then
                true
            else
                answersAlike reads.Questions[i] state vector

    /// The latest result and its reads if they hold for the vector, or else nulls.
    member _.Recall(vector: int[]) : struct ('r * Sequence) =
        let mutable alike = not (isNull reads)
        let mutable i = 0

        while alike && i < reads.Places.Length do
            alike <- isAlikeAt i vector
            i <- i + 1

        if alike then
            struct (result, reads)
        else
            struct (null, null)

    member _.Set(vector: int[], found: 'r, asked: Sequence) : unit =
        vector.CopyTo(state, 0)
        result <- found
        reads <- asked
