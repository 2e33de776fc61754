/// States from which later walks start, because they show something that few walks have reached.
///
/// A *feature* is a hash of one aspect of a state. An aspect is chosen before a feature, so one with endless values, such as a set of
/// messages, does not crowd out one with few.
module internal Mommie.Checking.Search.Archive

open System.Collections.Generic
open Mommie.Core.Semantics.Thinning
open Mommie.Checking.Search.Scheduler

let private maxFeatures: int = 20_000

// Counts of 0, 1, 2, 3-4, 5-8, ... are told apart.
let private bucket (count: int) : uint64 =
    if count <= 2 then
        uint64 count
    else
        uint64 (System.Numerics.BitOperations.Log2(uint32 (count - 1)) + 2)

/// The feature that every walker has: about how often a run has taken each kind of move.
let profileOf (counts: int[]) : uint64 =
    counts |> Array.fold (fun hash count -> hash * 1000003UL + bucket count) 0UL

[<Sealed>]
type private Entry<'run>(run: 'run, length: int) =
    member val Run: 'run = run with get, set
    member val Latest: 'run = run with get, set
    member val Length: int = length with get, set

    /// How often walks have reached the feature, or started from it.
    member val Visits: int = 1 with get, set

/// Where a walk started, for `Archive.Used`.
[<Struct>]
type Origin = { Aspect: int; Index: int }

/// For each feature, the shortest run to it, and the latest in case that one is a dead end. `weights`: how often each aspect is chosen. Threads may read it while nobody adds.
[<Sealed>]
type Archive<'run>(weights: int64[]) =
    let byFeature = weights |> Array.map (fun _ -> Dictionary<uint64, Entry<'run>>())
    let entries = weights |> Array.map (fun _ -> List<Entry<'run>>())
    let available: int64[] = Array.zeroCreate weights.Length

    member _.Count: int = Array.sumBy (fun (own: List<_>) -> own.Count) entries

    member _.Add(aspect: int, feature: uint64, run: 'run, length: int) : unit =
        match byFeature[aspect].TryGetValue feature with
        | true, known ->
            known.Visits <- known.Visits + 1
            known.Latest <- run

            if length < known.Length then
                known.Run <- run
                known.Length <- length
        | _ when entries[aspect].Count < maxFeatures ->
            let entry = Entry(run, length)
            byFeature[aspect][feature] <- entry
            entries[aspect].Add entry
            available[aspect] <- weights[aspect]
        | _ -> ()

    member _.Used(origin: Origin) : unit =
        let entry = entries[origin.Aspect][origin.Index]
        entry.Visits <- entry.Visits + 1

    /// Where a walk starts: in three cases of four, at the least visited of a few features. None stands for an initial state.
    member _.Restart(dice: Dice) : (Origin * 'run) option =
        match (if dice.Below 4 = 0 then 0L else Array.sum available) with
        | 0L -> None
        | total ->
            let aspect = pickWeighted dice available total
            let own = entries[aspect]

            let index =
                List.init (1 <<< dice.Below 8) (fun _ -> dice.Below own.Count)
                |> List.minBy (fun i -> own[i].Visits)

            Some(
                { Aspect = aspect; Index = index },
                if dice.Below 4 = 0 then
                    own[index].Latest
                else
                    own[index].Run
            )
