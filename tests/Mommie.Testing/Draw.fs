/// Puts seeds through an oracle: a test's own, or a campaign's. A failure names its seed.
module Mommie.Testing.Draw

open System
open System.Diagnostics
open System.Text.RegularExpressions
open Expecto
open Mommie.Seeding

/// The oracle's answers for `count` seeds from `first` on. It answers None if it could not judge a seed.
let choose (count: int) (first: int) (judge: int -> 'a option) : 'a list =
    [
        for seed in Seeds.Draw(count, first) do
            let answer: 'a option =
                try
                    judge seed
                with error when not (error :? IgnoreException) ->
                    failtest $"MOMMIE_SEEDS={seed}:1 repeats this: {error}"

            if answer.IsSome then
                Seeds.Judged()
                answer.Value
    ]

/// The same for an oracle that judges every seed.
let map (count: int) (first: int) (judge: int -> 'a) : 'a list = choose count first (judge >> Some)

/// The seeds 1 to `count`, for a test that counts what it judges. After ten, it stops once they cover what it asserts.
let untilCovered (count: int) (isCovered: unit -> bool) : int seq =
    Seeds.Draw count
    |> Seq.takeWhile (fun seed -> not Seeds.AreFixed || seed <= 10 || not (isCovered ()))



/// What a case of a corpus adds to the seed of its own mutations: 0 in a test, and otherwise the campaign's seed.
let salt: int =
    match Seeds.Campaign with
    | null -> 0
    | campaign -> campaign.Seed

let private shrinkTime: TimeSpan = TimeSpan.FromSeconds 30.0

/// Deletes ever shorter runs of lines while the text still fails. Unlike `Shrink`, it keeps the layout, which the oracles
/// of fixed shapes edit as text.
let shrinkLines (stillFails: string -> bool) (text: string) : string =
    let clock: Stopwatch = Stopwatch.StartNew()

    let rec delete (lines: string list) (length: int) (at: int) : string list =
        if length = 0 || clock.Elapsed > shrinkTime then
            lines
        elif at + length > lines.Length then
            delete lines (length / 2) 0
        else
            let fewer: string list = List.removeManyAt at length lines

            if stillFails (String.concat "\n" fewer) then
                delete fewer length at
            else
                delete lines length (at + length)

    let lines: string list = List.ofArray (text.Split '\n')
    String.concat "\n" (delete lines (lines.Length / 2) 0)

/// What tells one failure from another: a smaller text that no longer type-checks fails in other words.
let private kindOf (error: exn) : string =
    Regex.Replace(error.Message.Trim().Split('\n')[0], @"\d+", "")

/// As `choose`, for an oracle of generated texts. A text on which it fails is shrunk.
let texts (count: int) (first: int) (generate: int -> string) (judge: int -> string -> 'a option) : 'a list =
    let failsAlike (error: exn) (seed: int) (text: string) : bool =
        try
            judge seed text |> ignore
            false
        with other ->
            kindOf other = kindOf error

    choose count first (fun seed ->
        let text: string = generate seed

        try
            judge seed text
        with error when not (error :? IgnoreException) ->
            failtest $"{error}\nShrunk:\n{shrinkLines (failsAlike error seed) text}")
