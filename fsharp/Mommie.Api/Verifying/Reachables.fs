/// The REACHABLEs and SCENARIOs of a MODEL, as reports.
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
                IsScenario = false
                Prefix = null
            }

    match answer with
    | Reachability.Answer.Reached run ->
        let witness =
            (Convert.recording (None, false) source.Path (Convert.withChanges source run)).Violation

        Some
            {
                Name = goal.Name
                Verdict = ReachVerdict.Reached
                Diagnostic = witness.Diagnostic
                Witness = witness
                IsScenario = false
                Prefix = null
            }
    | Reachability.Answer.Unreachable ->
        Diagnostic.error "MOM4024" goal.Condition.Span $"no run of MODEL {model.Name} reaches {goal.Name}"
        |> Diagnostic.withMend "Widen the MODEL (INPUT, BOUND, INT), or remove this name from its CHECK list."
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
    (search: unit -> (Reachable * Reachability.Answer) list)
    (model: Model)
    (result: Result.ModelResult)
    : Result.ModelResult * ReachReport list =
    let answers =
        if result.Violation.IsSome || List.exists Diagnostic.isError result.Diagnostics then
            []
        else
            search ()

    answers
    |> List.tryPick (fun (_, answer) ->
        match answer with
        | Reachability.Answer.Failed failed -> Some(failed, [])
        | _ -> None)
    |> Option.defaultWith (fun () -> result, List.choose (report source model) answers)

let private ofScenario
    (source: SourceText, program: Program)
    (scenario: Scenario)
    (found: Scenarios.Resolving.Report)
    : ReachReport =
    let run =
        found.Run
        |> Option.map (fun r ->
            (Convert.recording (Some program, false) source.Path (Convert.withChanges source r)).Violation)

    {
        Name = scenario.Title
        Verdict =
            match found.Problem with
            | None -> ReachVerdict.Reached
            | Some problem when Diagnostic.isError problem -> ReachVerdict.Unreachable
            | Some _ -> ReachVerdict.Undecided
        Diagnostic =
            found.Problem
            |> Option.map Convert.diagnostic
            |> Option.defaultWith (fun () -> run.Value.Diagnostic)
        Witness = run |> Option.filter (fun _ -> found.Problem.IsNone) |> Option.toObj
        IsScenario = true
        Prefix = run |> Option.filter (fun _ -> found.Problem.IsSome) |> Option.toObj
    }

/// Resolves the MODEL's START, and runs the other SCENARIOs that are declared in it.
let scenarios
    (source: SourceText)
    (request: Result.Options)
    (program: Program)
    (model: Model)
    : Model * ReachReport list =
    let resolved, outcome = Scenarios.Resolving.resolve request program model
    let opening = model.Opening |> Option.map _.Scenario

    resolved,
    [
        yield! Option.toList (Option.map2 (ofScenario (source, program)) opening outcome)
        for s in program.Scenarios do
            if s.RunsIn = model.Name && opening |> Option.forall (fun o -> o.Title <> s.Title) then
                ofScenario (source, program) s (Scenarios.Resolving.test request program model s)
    ]
