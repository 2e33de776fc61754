/// Which rules of a map have applied, and so what the map has left unchecked.
module internal Mommie.Checking.Logs.RuleUsage

open System.Collections.Generic
open System.Text.Json
open Mommie.Core.Text
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.Formulas

let private gap (key: string) (rule: Rules.Rule) (message: string) (fix: string) : RunGaps.Gap =
    {
        Key = key
        Warning = Diagnostic.warning "MOM4117" rule.At message |> Diagnostic.withMend fix
    }

[<Sealed>]
type Usage() =
    let used = HashSet<Rules.Rule>(HashIdentity.Reference)

    /// the fields for whose lack a key of a [state] has skipped a line, and those of such keys that some line has had
    let lacked, seen = Dictionary<Step list, Rules.Rule>(), HashSet<Step list>()

    /// the keys of a [state] that have skipped lines with some of their fields: the first missing field, and the number of lines
    let partial = Dictionary<Rules.Rule, Step list * int>(HashIdentity.Reference)

    /// A key of a [state] lacks a field. If the same object has another of its fields, the logger has omitted an empty value.
    let noteLack (line: Subject) (rule: Rules.Rule) (steps: Step list) : unit =
        let parent = List.truncate (steps.Length - 1) steps
        let present = rule.Reads line |> List.filter (find line >> Option.isSome)
        lacked[steps] <- rule

        if
            not parent.IsEmpty
            && present
               |> List.exists (fun other -> other.Length > parent.Length && overlap parent other)
        then
            let key = describe [ List.last steps ]

            untranslatable
                rule.At
                $"""the field '{describe steps}' is missing, but '{describe parent}' has others that this rule reads; give it a default, as in GET({describe parent}, "{key}", 0)"""
        elif
            not present.IsEmpty
            || not parent.IsEmpty
               && find line parent
                  |> Option.exists (Envelopes.unquoted >> isKind JsonValueKind.Object)
        then
            let first, count = partial.GetValueOrDefault(rule, (steps, 0))
            partial[rule] <- first, count + 1

    /// A field may be misspelt in one branch of a key that applies through the other.
    member _.Applies(rule: Rules.Rule, line: Subject) : bool =
        if rule.Concerns line then
            for steps in rule.Names do
                if not (seen.Contains steps) && (find line steps).IsSome then
                    seen.Add steps |> ignore

            let applies = rule.Applies line

            if not applies then
                rule.Lacks line |> Option.iter (noteLack line rule)

            applies
        else
            false

    member _.Used(rules: Rules.Rule list) : unit = used.UnionWith rules

    /// `source` is what the rules were tried on.
    member _.Unused(source: string, candidates: Rules.Rule list) : RunGaps.Gap list =
        [
            for rule in candidates do
                if not (used.Contains rule) then
                    gap
                        $"rule {rule.Title}"
                        rule
                        $"this rule for '{rule.Field}' applies to no {source}"
                        "Check the names and values of its fields, unless the run had no such event."
        ]

    /// What the rules have missed in the logs.
    member this.GapsInLogs(rules: Rules.Rule list) : RunGaps.Gap list =
        [
            yield! this.Unused("line of the logs", rules)
            for KeyValue(steps, rule) in lacked do
                if used.Contains rule && not (seen.Contains steps) then
                    gap
                        $"field {describe steps}"
                        rule
                        $"this rule needs the field '{describe steps}' for some lines, but no line has it"
                        "Check that field's name. The rule has skipped those lines."
            for KeyValue(rule, (steps, count)) in partial do
                if seen.Contains steps then
                    gap
                        $"lines with a part of {rule.Title}"
                        rule
                        $"""this rule has skipped {Mommie.Checking.Budgets.counted (int64 count) "line"} with only some of its fields, first for lack of '{describe steps}'"""
                        "If your logger omits empty values, give that field a default with GET. Otherwise select the lines with a WHERE."
        ]
