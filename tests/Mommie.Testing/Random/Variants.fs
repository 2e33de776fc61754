/// Writes the MODEL of a finished program as a variant of another. The program means the same.
module internal Mommie.Testing.Random.Variants

open System.Text.RegularExpressions
open Mommie.Testing.Random.Scope

/// The name of the other MODEL.
let original: string = "generatedOriginal"

/// An item of `m`, with what the original has in its place, and what the variant says to restore it.
let private changes: (string * (Match -> string * string)) list =
    [
        @"\bLIMIT = 1;", fun item -> "LIMIT = 2;", item.Value
        @"\bINT [^;]*;", fun item -> "INT 0 .. 3;", item.Value
        @"\bSEQ AT MOST 1;", fun item -> "SEQ AT MOST 2;", item.Value
        @"\bFAULTY = [^;]*;", fun item -> "FAULTY = {};", item.Value
        @"\bEXTERN FREE;", fun item -> "", item.Value
        @"\bA = \{ ([^}]*) \};",
        fun item -> $"A = {{ {item.Groups[1].Value}, a_9 }};", $"A = {item.Groups[1].Value.Split(',').Length};"
    ]

/// The program, for a third of the seeds with `m` as a variant. `m` stays the first MODEL.
let sometimes (seed: int) (text: string) : string =
    let choices = Choices(~~~seed * 613)

    let change (items: string, given: string) (pattern: string, replace: Match -> string * string) : string * string =
        match Regex.Match(items, pattern) with
        | item when item.Success ->
            let other, restoring = replace item
            items.Remove(item.Index, item.Length).Insert(item.Index, other), $"{given} {restoring}"
        | _ -> items, given

    let split (model: Match) : string =
        // The SCENARIO is in `m`.
        let start = @"\bSTART s;", fun (item: Match) -> "", item.Value

        let items, given =
            start :: List.filter (fun _ -> choices.Chance 60) changes
            |> List.fold change (model.Groups[1].Value, "")

        $"MODEL m = {original} WITH {{{given} }}\nMODEL {original} {{{items}}}"

    if choices.Chance 33 then
        Regex.Replace(text, @"^MODEL m \{(.*?)^\}", split, RegexOptions.Multiline ||| RegexOptions.Singleline)
    else
        text
