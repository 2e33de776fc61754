/// A run as the source text of a SCENARIO.
module Mommie.Checking.Scenarios.ScenarioText

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.TraceValue

/// Whether the value can be written with these names. The result of an EXTERN cannot.
let rec private isWritable (names: Set<string>) (d: Datum) : bool =
    match d with
    | Datum.Bool _
    | Datum.Int _
    | Datum.String _
    | Datum.Nil -> true
    | Datum.Name _ -> names.Contains(show d)
    | Datum.Some inner -> isWritable names inner
    | Datum.Set items
    | Datum.Seq items
    | Datum.Tuple items -> List.forall (isWritable names) items
    | Datum.Map pairs -> pairs |> List.forall (fun (k, v) -> isWritable names k && isWritable names v)
    | Datum.Record(_, fields) -> List.forall (snd >> isWritable names) fields
    | Datum.Part _
    | Datum.Answer _
    | Datum.Calls _
    | Datum.Held _
    | Datum.Anyone
    | Datum.Text _ -> false

let rec private fieldsOf (program: Program) (path: string, d: Datum) : (string * Datum) list =
    match d with
    // The fields of a case have no path.
    | Datum.Record(label, _) when (program.TryFindCase label).IsSome -> [ path, d ]
    | Datum.Record(_, fields)
    | Datum.Part(_, fields) ->
        fields
        |> List.collect (fun (name, value) -> fieldsOf program ($"{path}.{name}", value))
    | _ -> [ path, d ]

let private bound (program: Program) (step: Trace.Step) : (string * Datum) list =
    step.Bindings |> List.collect (fun b -> fieldsOf program (b.Name, b.Value))

/// The step without conditions: `r1.Timeout`, `RESTART r1`.
let label (step: Trace.Step) : string =
    match step.Kind with
    | Trace.StepKind.Transition
    | Trace.StepKind.Init -> $"{step.Node}.{step.Transition}"
    | kind -> $"{(string kind).ToUpperInvariant()} {step.Node}"

let private line (program: Program) (names: Set<string>) (step: Trace.Step, alternatives: Trace.Step list) : string =
    // A trigger's names hide the MODEL's.
    let visible = names - set [ for b in step.Bindings -> b.Name ]
    let others = List.map (bound program) alternatives

    let conditions =
        [
            for path, value in bound program step do
                if
                    isWritable visible value
                    && not (others |> List.forall (List.contains (path, value)))
                then
                    $"{path} == {show value}"
        ]

    match conditions with
    // A SCENARIO cannot name a loss, but a gap may be one.
    | _ when step.Kind.IsLoss -> "...;"
    | [] -> $"{label step};"
    | _ -> $"""{label step} WHERE {String.concat " && " conditions};"""

/// The lines of the declaration. A WHERE says what distinguishes a step from its alternatives, as far as that can be written.
let print (program: Program) (model: Model) (title: string) (run: (Trace.Step * Trace.Step list) list) : string list =
    let names =
        set (
            List.collect snd (model.Principals @ model.Carriers)
            @ List.collect _.Members program.Enums
        )

    $"SCENARIO {title} IN {model.Name} {{"
    :: List.map (line program names >> (+) "  ") run
    @ [ "}" ]
