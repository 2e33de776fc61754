/// Notes the triggers that no lie passes, because they wait for an integer outside the default INT.
module Mommie.Core.Semantics.WantedIntegers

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

/// What the threads of one search have seen. It never affects the search.
[<Sealed>]
type Log() =
    let wants = ConcurrentDictionary<Span, Want>()
    let passed = ConcurrentDictionary<Span, bool>()

    /// A lie had all the integers that the pattern asked for.
    member _.Pass(pattern: Span) : unit = passed.TryAdd(pattern, true) |> ignore

    /// Keeps the least want of each pattern, so that the result does not depend on the order of the search.
    member _.Add(want: Want) : unit =
        wants.AddOrUpdate(
            want.Pattern,
            want,
            fun _ (old: Want) -> List.minBy (fun w -> w.Integer, w.Field) [ old; want ]
        )
        |> ignore

    /// The wants of the patterns that never passed.
    member _.Unmet: Want list =
        wants.Values
        |> Seq.filter (fun want -> not (passed.ContainsKey want.Pattern))
        |> List.ofSeq
