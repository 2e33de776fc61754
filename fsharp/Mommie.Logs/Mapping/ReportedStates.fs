/// Translates the state that a driven node reports.
module internal Mommie.Checking.Logs.ReportedStates

open System.Text.Json
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas
open Mommie.Checking.Logs.Messages
open Mommie.Checking.Logs.CompiledMap

/// All of a reported state is meant to be checked. So a field that no rule reads is the variable of its name, or else an error.
let byRules
    (map: CompiledMap)
    (usage: RuleUsage.Usage)
    (own: Rules.Rule list)
    (variables: (string * Mommie.Core.Model.Types.Type) list)
    (state: Subject)
    : Pairs =
    let applying =
        own |> List.filter (fun rule -> rule.Concerns state && rule.Applies state)

    usage.Used applying
    let built = applying |> List.collect (fun rule -> List.concat (rule.Build state))

    let free =
        variables
        |> List.filter (fun (name, _) -> not (List.exists (fst >> (=) name) built))

    let passed (steps: Step list, e: JsonElement) : string * string =
        match free |> List.tryFind (fun (name, _) -> steps = [ Step.Key name ]) with
        | Some(name, t) -> name, within (fun () -> name) (fun () -> map.Dialect.Json(map.Dialect.Decode(false, t, e)))
        | None when steps.IsEmpty -> expected "an object" e
        | None ->
            untranslatable
                own[0].At
                $"no rule of [state] that applies takes its value from the field '{describe steps}', so it would go unchecked"

    let read = PlainParts.consumed map.PlainParts.Variables applying state
    let reported = Envelopes.unquoted (Seq.head state.Layers)

    // Only a variable's own rule checks it.
    let variablesRead =
        [
            for name, _ in variables do
                let giving = applying |> List.filter (fun rule -> rule.Variable = Some name)

                match Envelopes.fieldOf name reported with
                | Some e when not (PlainParts.isReadBy giving state [ Step.Key name ]) -> [ Step.Key name ], e
                | _ -> ()
        ]

    let parents = own |> List.collect (fun rule -> rule.Reads state)

    let unread =
        unreadParts read reported
        |> List.filter (isEmptyParent parents >> not)
        |> List.filter (fun (steps, _) -> not (List.exists (fst >> (=) (List.truncate 1 steps)) variablesRead))

    List.distinct built @ List.map passed (variablesRead @ unread)
