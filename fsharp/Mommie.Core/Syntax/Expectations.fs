/// The spelling of EXPECT lines. Only reports read them, so they reach neither the typed program nor any hash.
module Mommie.Core.Syntax.Expectations

open Mommie.Core.Syntax.Tree

/// Every kind but VIOLATED.
let gaps: Expected list =
    [
        Expected.Unfired
        Expected.Vacuous
        Expected.Unsearched
        Expected.Blocked
        Expected.Captured
        Expected.Unchecked
    ]

/// The word after EXPECT.
let word (expected: Expected) : string =
    match expected with
    | Expected.Unfired -> "UNFIRED"
    | Expected.Vacuous -> "VACUOUS"
    | Expected.Unsearched -> "UNSEARCHED"
    | Expected.Blocked -> "BLOCKED"
    | Expected.Captured -> "CAPTURED"
    | Expected.Unchecked -> "UNCHECKED"
    | Expected.Violated _ -> "VIOLATED"

/// Every word that may follow EXPECT.
let words: string list = List.map word gaps @ [ "VIOLATED" ]

/// A subject as it is written, such as `Voter.Grant`.
let subject (parts: Name list) : string =
    parts |> List.map _.Text |> String.concat "."
