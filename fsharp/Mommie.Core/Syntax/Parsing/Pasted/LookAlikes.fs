/// Strings that look the same and are not: an invisible character or another kind of space makes two values of what
/// everybody reads as one, and a property holds that nobody meant.
module Mommie.Core.Syntax.Parsing.LookAlikes

open System
open System.Collections.Generic
open System.Globalization
open System.Text
open Mommie.Core.Text
open Mommie.Core.Syntax.Parsing.Tokens

/// Whether nothing is seen of a character between others.
let private isInvisible (rune: Rune) =
    match Rune.GetUnicodeCategory rune with
    | UnicodeCategory.Format
    | UnicodeCategory.Control -> rune.Value <> int '\t'
    // Variation selectors, and fillers that count as letters.
    | _ ->
        rune.Value >= 0xFE00 && rune.Value <= 0xFE0F
        || rune.Value >= 0xE0100 && rune.Value <= 0xE01EF
        || rune.Value = 0x034F
        || rune.Value = 0x115F
        || rune.Value = 0x1160
        || rune.Value = 0x3164

/// What is seen of a text.
let private seen (text: string) =
    let out = StringBuilder text.Length

    for rune in text.EnumerateRunes() do
        if Rune.IsWhiteSpace rune then
            out.Append ' ' |> ignore
        elif not (isInvisible rune) then
            out.Append(rune.ToString()) |> ignore

    out.ToString()

/// Orders look-alikes, the plainest first: without hidden characters, then the shortest.
let private oddness (text: string) : bool * int * bool =
    seen text <> text, text.Length, not (Ascii.IsValid text)

let private codePoint (rune: Rune) = "U+" + rune.Value.ToString "X4"

/// What tells a text from one that looks the same and has nothing hidden.
let private difference (text: string) (clean: string) =
    let a = text.EnumerateRunes() |> Seq.toArray
    let b = clean.EnumerateRunes() |> Seq.toArray

    match a |> Array.tryFindIndex isInvisible with
    | Some k when not (Array.contains a[k] b) -> $"its character {k + 1} is {codePoint a[k]}, which is invisible"
    | _ ->
        let mutable k = 0

        while k < a.Length && k < b.Length && a[k] = b[k] do
            k <- k + 1

        let other =
            if k < b.Length then
                ", whereas the other string has " + codePoint b[k]
            else
                ""

        if k < a.Length then
            $"its character {k + 1} is {codePoint a[k]}{other}"
        else
            $"it ends after {k} characters{other}"

/// The strings of a text with their places, without their quotes.
let stringsOf (source: Source) : (string * Span) list =
    [
        for i in 0 .. source.Tokens.Length - 1 do
            if source.Tokens[i].Kind = Text then
                (textOf source i).Trim '"', spanOf source i i
    ]

/// A warning for each string that looks like another one and is none: at the one that has something to hide.
let check (strings: (string * Span) list) : Diagnostic list =
    let known = Dictionary<string, struct (string * Span)>(StringComparer.Ordinal)
    let told = HashSet<string>(StringComparer.Ordinal)

    [
        for text, span in strings do
            // What is plain is told apart by anybody.
            let key = if Ascii.IsValid text then text else seen text

            match known.TryGetValue key with
            | false, _ -> known[key] <- struct (text, span)
            | true, struct (first, place) ->
                if first <> text && told.Add text then
                    let (text, span), (clean, other) =
                        if oddness text < oddness first then
                            (first, place), (text, span)
                        else
                            (text, span), (first, place)

                    let line =
                        $"line {other.StartLine}"
                        + (if other.File = span.File then "" else " of " + other.File)

                    Diagnostic.warning
                        "MOM1039"
                        span
                        $"this string looks like the one on {line}, but differs: {difference text clean}"
                    |> Diagnostic.withRelated other "the other string"
                    |> Diagnostic.withMend "Write both with the same characters."
                    |> Diagnostic.withFix "use the other string's characters" span ("\"" + clean + "\"")
    ]
