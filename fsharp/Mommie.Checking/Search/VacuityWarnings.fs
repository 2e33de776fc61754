/// The warnings about what a MODEL does not exercise.
module internal Mommie.Checking.Search.VacuityWarnings

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Checking.Result

/// The warning for one finding in a MODEL that holds.
let describe (model: Model) (u: Unmet) : Diagnostic =
    let vacuous (reason: string) : Diagnostic =
        Diagnostic.warning "MOM4016" u.Span $"{u.Property} holds in MODEL {model.Name} only vacuously: {reason}"

    let widen: Diagnostic -> Diagnostic =
        Diagnostic.withMend
            "Make that case reachable with more calls, more members or wider bounds, or look for a transition that never fires."

    match u.Kind with
    | UnmetKind.Condition -> vacuous $"{u.Text} is true in no state" |> widen
    | UnmetKind.TemporalCondition -> vacuous $"the left side {u.Text} is never true in a fair run" |> widen
    | UnmetKind.Members -> vacuous $"the quantifier {u.Text} always ranges over an empty set" |> widen
    | UnmetKind.Change -> vacuous u.Text |> widen
    | UnmetKind.Succession ->
        Diagnostic.warning
            "MOM4016"
            u.Span
            $"{u.Property} holds in MODEL {model.Name}, but {u.Text}, so a stale result would go unnoticed"
        |> Diagnostic.withMend
            "Allow more calls, as in `INPUT read AT MOST 2;`, or look for a transition that never fires."
    | UnmetKind.Answer ->
        Diagnostic.warning
            "MOM4016"
            u.Span
            $"{u.Property} holds in MODEL {model.Name}, but {u.Text}, so a wrong result would go unnoticed"
        |> widen
    | UnmetKind.InitialCondition ->
        vacuous $"{u.Text} is true in no initial state"
        |> Diagnostic.withMend
            "Outside ALWAYS, `=>` tests only the initial state: write `ALWAYS (p => ...)` or `p LEADSTO q`. If the condition is constant, change the MODEL."
    | UnmetKind.Lies ->
        Diagnostic.warning
            "MOM4021"
            u.Span
            $"LIES admits no {u.Text} in MODEL {model.Name}: Byzantine nodes can only repeat what honest nodes published"
        |> Diagnostic.withMend
            "Weaken its conditions, or widen INT, SEQ or DEPTH to include the values that it asks for."
    | UnmetKind.NoValues fieldType ->
        Diagnostic.warning
            "MOM4021"
            u.Span
            $"Byzantine nodes can invent no {u.Text} in MODEL {model.Name}, which gives them no {fieldType}"
        |> Diagnostic.withMend (
            if fieldType = "String" then
                "Write the strings that they should use into the program, as in `ASSUME \"another\" != \"\";`."
            else
                $"Give {fieldType} a value in the MODEL."
        )
