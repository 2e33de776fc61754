/// The REACHABLEs of a MODEL, as reports.
module internal Mommie.Api.Reachables

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Checking

let private report
    (source: SourceText)
    (model: Model)
    (goal: Reachable, answer: Reachability.Answer)
    : ReachReport option =
    let missed (verdict: ReachVerdict) (d: Mommie.Core.Text.Diagnostic) : ReachReport option =
        Some
            {
                Name = goal.Name
                Verdict = verdict
                Diagnostic = Convert.diagnostic d
                Witness = null
            }

    match answer with
    | Reachability.Answer.Reached run ->
        let witness = (Convert.recording source.Path run).Violation

        Some
            {
                Name = goal.Name
                Verdict = ReachVerdict.Reached
                Diagnostic = witness.Diagnostic
                Witness = witness
            }
    | Reachability.Answer.Unreachable ->
        Diagnostic.error "MOM4024" goal.Condition.Span $"no run of MODEL {model.Name} reaches {goal.Name}"
        |> Diagnostic.withMend "Widen the MODEL (INPUT, BOUND, INT), or leave this name out of its CHECK."
        |> missed ReachVerdict.Unreachable
    | Reachability.Answer.Undecided reason ->
        Diagnostic.warning "MOM4026" goal.Condition.Span $"{goal.Name} is undecided in MODEL {model.Name}: {reason}"
        |> Diagnostic.withMend "Shrink the MODEL, or search for longer."
        |> missed ReachVerdict.Undecided
    | Reachability.Answer.Failed _ -> None

/// Searches for the REACHABLEs, unless the MODEL's own search, which gave `result`, found a violation or could not start.
/// A violation that one of these searches meets becomes the result.
let run
    (source: SourceText)
    (request: Result.Options)
    (program: Program)
    (model: Model)
    (result: Result.ModelResult)
    : Result.ModelResult * ReachReport list =
    let answers =
        if result.Violation.IsSome || List.exists Diagnostic.isError result.Diagnostics then
            []
        else
            Reachability.check request source.Path program model

    answers
    |> List.tryPick (fun (_, answer) ->
        match answer with
        | Reachability.Answer.Failed failed -> Some(failed, [])
        | _ -> None)
    |> Option.defaultWith (fun () -> result, List.choose (report source model) answers)
