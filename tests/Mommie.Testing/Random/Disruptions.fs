/// Adds restarts and duplicates to the text of a generated program. Its choices leave the rest of a seed's program as it is.
module internal Mommie.Testing.Random.Disruptions

open System.Text.RegularExpressions
open Mommie.Testing.Random.Scope

let private withItem (item: string) (text: string) : string =
    text.Replace("MODEL m {", $"MODEL m {{ {item}")

let private withRestarts (choices: Choices) (schema: Schema) (text: string) : string =
    let clause (kind: string) : string =
        let role =
            if choices.Chance 85 then
                roleOf schema (fst (choices.Pick schema.Nodes))
            else
                choices.Pick schema.Roles

        $"""{role.Set} {kind}{(if choices.Chance 25 then " AT MOST 1" else "")};"""

    let clauses =
        choices.Weighted [ 7, [ "RESTART" ]; 1, [ "AMNESIA" ]; 2, [ "RESTART"; "AMNESIA" ] ]
        |> List.map clause
        |> String.concat " "

    let stabilise (found: Match) : string =
        if choices.Chance 45 then
            "STABLE " + found.Value
        else
            found.Value

    Regex
        .Replace(text, "^VAR ", stabilise, RegexOptions.Multiline)
        .Replace("MODEL m {", $"FAULTS {{ {clauses} }}\nMODEL m {{")
    |> withItem (choices.Weighted [ 6, ""; 2, "RESTARTS AT MOST 2;"; 1, "RESTARTS AT MOST LIMIT;" ])

/// The program, for some seeds with restarts, duplicates or both.
let add (seed: int) (schema: Schema) (text: string) : string =
    let choices = Choices(~~~seed * 31)

    let restarting =
        if choices.Chance 22 then
            withRestarts choices schema text
        else
            text

    if choices.Chance 12 then
        restarting
        |> withItem (choices.Weighted [ 4, "DUPLICATES AT MOST 1;"; 1, "DUPLICATES AT MOST 2;" ])
    else
        restarting
