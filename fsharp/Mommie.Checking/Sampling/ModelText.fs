/// The source text of a synthesised MODEL.
module internal Mommie.Checking.ModelText

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics

let private braces (names: string list) : string =
    if names.IsEmpty then
        "{}"
    else
        "{ " + String.concat ", " names + " }"

/// A declaration that can be appended to the program. The MODEL has no BOUND and no `INPUT ... FOR`.
let print (program: Program) (model: Model) : string =
    let show = Show.expr program

    let isDeclared (record: string) : bool =
        program.Records |> List.exists (fun r -> r.Name = record && r.Origin.IsDeclared)

    let items =
        [
            for role, members in model.Principals do
                $"{(program.FindRole role).Set} = {braces members};"
            for name, values in model.Carriers do
                $"{name} = {braces values};"
            for name, value in model.Constants do
                $"{name} = {show value};"
            for faulty in Option.toList model.Faulty do
                $"FAULTY = {show faulty};"
            $"INT {show model.Ints};"
            for longest in Option.toList model.Longest do
                $"SEQ AT MOST {show longest};"
            for deepest in Option.toList model.Deepest do
                $"DEPTH {show deepest};"
            for KeyValue(budget, most) in model.Budgets do
                Mommie.Core.Syntax.RunBudgets.item budget (show most)
            for _, input, most in model.Inputs |> List.distinctBy (fun (_, input, _) -> input) do
                $"INPUT {input} AT MOST {show most};"
            // The type checker derives the others again.
            for lie in model.Lies |> List.filter (_.Record >> isDeclared) do
                let conditions = lie.Conditions |> List.map (fun c -> $"WHERE {show c};")

                $"LIES {lie.Record} {lie.Binder.Name} "
                + "{{ "
                + String.concat " " conditions
                + " }}"
            for definition in model.Externs do
                let parameters = definition.Parameters |> List.map _.Name |> String.concat ", "
                $"{definition.Name}({parameters}) = {show definition.Body};"
            if model.ExternFree && not program.Externs.IsEmpty then
                "EXTERN FREE;"
            if not model.Check.IsEmpty then
                "CHECK " + String.concat ", " model.Check + ";"
        ]

    $"MODEL {model.Name} {{\n"
    + String.concat "" [ for item in items -> $"  {item}\n" ]
    + "}\n"
