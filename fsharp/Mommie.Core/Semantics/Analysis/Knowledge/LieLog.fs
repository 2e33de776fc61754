/// Notes the triggers that no lie passes, because they wait for an integer outside the default INT.
module Mommie.Core.Semantics.LieLog

open System.Collections.Concurrent
open Mommie.Core.Text

/// A field that a pattern requires to hold an integer which no lie has.
type Want =
    {
        Pattern: Span
        Record: string
        Field: string
        Integer: int64
    }

/// What a search has seen, as plain data. That of a whole MODEL is that of its parts together.
[<NoEquality; NoComparison>]
type Seen =
    {
        Wants: Want list
        /// the patterns for which a lie had all the integers
        Passed: Span list
    }

/// What all these searches have seen.
let together (parts: Seen list) : Seen =
    {
        Wants = List.collect _.Wants parts
        Passed = List.collect _.Passed parts
    }

/// All spans are equal, so one cannot be a key.
let private keyOf (pattern: Span) : string * int * int =
    pattern.File, pattern.StartLine, pattern.StartColumn

/// The least, so that the result does not depend on the order of the search.
let private least (wants: Want list) : Want =
    List.minBy (fun w -> w.Integer, w.Field) wants

/// One want for each pattern that never passed.
let unmet (seen: Seen) : Want list =
    let passed = Set(List.map keyOf seen.Passed)

    [
        for key, wants in seen.Wants |> List.groupBy (_.Pattern >> keyOf) |> List.sortBy fst do
            if not (passed.Contains key) then
                least wants
    ]

/// What the threads of one search have seen. It never affects the search.
[<Sealed>]
type Log() =
    let wants = ConcurrentDictionary<string * int * int, Want>()
    let passed = ConcurrentDictionary<string * int * int, Span>()

    /// A lie had all the integers that the pattern asked for.
    member _.Pass(pattern: Span) : unit =
        passed.TryAdd(keyOf pattern, pattern) |> ignore

    /// No lie had this integer.
    member _.Add(want: Want) : unit =
        wants.AddOrUpdate(keyOf want.Pattern, want, fun _ (old: Want) -> least [ old; want ])
        |> ignore

    /// What it has been told so far.
    member _.Seen: Seen =
        {
            Wants = List.ofSeq wants.Values
            Passed = List.ofSeq passed.Values
        }
