/// Python writes NaN and Infinity in JSON, which has no such numbers. They are read as numbers that no Int can hold, so they matter only
/// in a field that is checked.
module internal Mommie.Checking.Logs.SpecialNumbers

open System
open System.Text
open System.Text.RegularExpressions

/// A string, which may lack its end, or one of those words as a value.
let private token: Regex =
    Regex(@"""(?>[^""\\]+|\\.)*""?|(?<=[:,\[]\s*)(NaN|-?Infinity)\b")

let private replaced (found: Match) : string =
    match found.Value with
    | "NaN" -> "2e999"
    | "Infinity" -> "1e999"
    | "-Infinity" -> "-1e999"
    | quoted -> quoted

let inText (json: string) : string =
    if json.Contains "NaN" || json.Contains "Infinity" then
        token.Replace(json, replaced)
    else
        json

let inBytes (json: ReadOnlyMemory<byte>) : ReadOnlyMemory<byte> =
    if
        json.Span.IndexOf(ReadOnlySpan "NaN"B) >= 0
        || json.Span.IndexOf(ReadOnlySpan "Infinity"B) >= 0
    then
        // Latin-1 preserves every byte.
        ReadOnlyMemory(Encoding.Latin1.GetBytes(inText (Encoding.Latin1.GetString json.Span)))
    else
        json
