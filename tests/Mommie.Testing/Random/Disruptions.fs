/// Adds restarts, duplicates, a START and a bound on lies to the text of a generated program. Its choices leave the rest of a seed's program as it is.
module internal Mommie.Testing.Random.Disruptions

open System.Text.RegularExpressions
open Mommie.Testing.Random.Scope

/// The program with one more item in its MODEL.
let withItem (item: string) (text: string) : string =
    text.Replace("MODEL m {", $"MODEL m {{ {item}")

/// The text of the role's NODE.
let nodeOf (role: string) (text: string) : string =
    Regex.Match(text, $@"^NODE {role} .*?^}}", RegexOptions.Multiline ||| RegexOptions.Singleline).Value

/// Sometimes lets a second principal be Byzantine, so that one non-empty placement of faults contains another.
let withAccomplices (choices: Choices) (schema: Schema) (text: string) : string =
    let clause = "A BYZANTINE AT MOST 1;"

    if
        text.Contains "FAULTY"
        || not (choices.Chance(if schema.Favoured.IsEmpty then 8 else 30))
    then
        text
    elif (roleOf schema "Alpha").Members.Length > 2 then
        text.Replace(clause, "A BYZANTINE AT MOST 2;")
    else
        text.Replace(clause, clause + " B BYZANTINE;")

/// Bounds the lies of a run. The MODEL then cannot check a PROPERTY.
let withFewLies (choices: Choices) (text: string) : string =
    let most = choices.Weighted [ 1, "0"; 4, "1"; 3, "2"; 1, "3"; 1, "LIMIT" ]

    Regex.Replace(text, @"^PROPERTY Live.*\n?", "", RegexOptions.Multiline)
    |> withItem $"LIES AT MOST {most};"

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

let private withStart (choices: Choices) (schema: Schema) (text: string) : string =
    let step () : string =
        let role, variables = choices.Pick schema.Nodes
        let actor = choices.Pick (roleOf schema role).Members

        let node = nodeOf role text

        let transition =
            choices.Pick
                [
                    for found in Regex.Matches(node, @"^TRANSITION (\w+)(.*?)@@", RegexOptions.Multiline) -> found
                ]

        let flag = $"""{choices.Pick [ ""; "!" ]}{actor}.{fst (List.last variables)}"""
        let picked = Regex.Match(transition.Groups[2].Value, @"FOR (Bool|Int) (\w+)")

        let chosen =
            picked.Groups[2].Value + (if picked.Groups[1].Value = "Int" then " > 0" else "")

        let faults =
            [
                for found in Regex.Matches(text, $@"\b{(roleOf schema role).Set} (CRASH|RESTART|AMNESIA)") ->
                    $"{found.Groups[1].Value} {actor};"
            ]

        let passings =
            [
                for d in schema.Extras.Deadlines do
                    match
                        List.distinct
                            [
                                for found in Regex.Matches(node, $@"\b{d.Handle} <- (\w+);") -> found.Groups[1].Value
                            ]
                    with
                    | [ _ ] -> $"{d.Handle}_passes"
                    | durations -> yield! [ for duration in durations -> $"{d.Handle}_passes_{duration}" ]
            ]

        choices.Weighted
            [
                6, $"{actor}.{transition.Groups[1].Value};"
                2, $"{actor}.{transition.Groups[1].Value} WHERE {(if picked.Success then chosen else flag)};"
                2, $"EXPECT {flag};"
                for fault in faults do
                    3, fault
                for passing in passings do
                    3, $"{actor}.{passing};"
            ]

    let steps =
        [
            for _ in 0 .. choices.Below 2 -> (if choices.Chance 70 then "...; " else "") + step ()
        ]

    withItem "START s;" text
    + $"""{'\n'}SCENARIO s IN m {{ {String.concat " " steps} }}"""

/// The program, for some seeds with restarts, duplicates, a START, or several of these.
let add (seed: int) (schema: Schema) (text: string) : string =
    let choices = Choices(~~~seed * 31)

    let sometimes (percent: int) (change: string -> string) (program: string) : string =
        if choices.Chance percent then change program else program

    text
    |> sometimes 22 (withRestarts choices schema)
    |> sometimes 12 (withItem (choices.Weighted [ 4, "DUPLICATES AT MOST 1;"; 1, "DUPLICATES AT MOST 2;" ]))
    |> sometimes 14 (withStart choices schema)
