/// The lemmas that each obligation used, which one run of the prover leaves for the next.
module internal Mommie.Induction.Written.Records

open System
open System.Text.RegularExpressions

/// The lines that are not blank, trimmed.
let private linesOf (text: string) : string[] =
    text.Split([| '\r'; '\n' |], StringSplitOptions.RemoveEmptyEntries ||| StringSplitOptions.TrimEntries)

let private usesLine: Regex = Regex @"^([^/].*?)(?: AT (\S+))? USING (.+)$"

/// The lemmas by goal and step. Lines that cannot be read are ignored, since they are only hints.
let readUses (text: string) : Map<string * string, string list> =
    Map
        [
            for found in
                linesOf (text.TrimStart '\uFEFF')
                |> Seq.map usesLine.Match
                |> Seq.filter _.Success ->
                (found.Groups[1].Value, found.Groups[2].Value),
                List.ofArray (found.Groups[3].Value.Split(',', StringSplitOptions.TrimEntries))
        ]

let printUses (entries: ((string * string) * string list) list) : string =
    [
        "// Written by `mommie prove`: the lemmas that each obligation used, which the next run tries first.\n"
        for (goal, step), used in entries do
            if not used.IsEmpty then
                goal
                + (if step = "" then "" else " AT " + step)
                + " USING "
                + String.concat ", " used
                + "\n"
    ]
    |> String.concat ""
