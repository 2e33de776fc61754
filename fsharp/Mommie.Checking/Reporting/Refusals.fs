/// Why a check of a MODEL could not be made. `verify` and `tlc` share these, and so refuse the same MODELs.
module internal Mommie.Checking.Reporting.Refusals

open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Checking.Runs

let private refused (reason: string) (errors: Diagnostic list) : Result<'a, Refusal> =
    Error { Reason = reason; Errors = errors }

/// The items that shrink the universes of this machine. LIES does not, unless the parts of a lie are few enough to list.
let private shrinking (resolved: ResolvedModel) (plan: Plan.Plan) : string =
    let limits = (BoundLines.describe resolved plan []).Limits

    let lower (item: string) (size: Settings.Size) : string list =
        [
            if size.Most > 0 && limits |> List.exists (fun limit -> limit.Widen = $"{item} n;") then
                $"`{item} {size.Most - 1};`"
        ]

    let items =
        lower "DEPTH" plan.Sizes.Deepest @ lower "SEQ AT MOST" plan.Sizes.Longest

    let narrowing: string list =
        [
            if plan.Byzantine then
                for p in
                    plan.Looked
                    |> List.collect (Narrowing.unrestricted plan.Program)
                    |> List.truncate 1 ->
                    let line = Span.lineText plan.Model.Span (p.Span.File, p.Span.StartLine)
                    $"The trigger at {line} accepts any set of digests. Say which it can accept, as in `WHERE x.parents SUBSETEQ held`. "
        ]

    String.concat "" narrowing
    + $"""Try {String.concat " or " (items @ [ "a narrower INT, or fewer principals and values" ])}."""
    + (if plan.Byzantine then
           " LIES helps if it fixes a field, or limits the size of a set whose possible members are few."
       else
           "")

/// The warning for a counterexample that is no run of the program.
let unreplayable (model: Model) (why: string) : Refusal =
    {
        Reason = "a counterexample was found, but it does not replay"
        Errors =
            [
                Diagnostic.warning
                    "MOM4032"
                    model.Span
                    $"the checker has a bug: its counterexample in MODEL {model.Name} does not replay: {why}"
                |> Diagnostic.withMend
                    "Please report this program. Until the bug is fixed, try `--no-reduce` or `mommie tlc`."
            ]
    }

/// Starts the machine of a plan and runs `search` on it, with the placements of faults. Never raises on account of the program.
let guarded
    (resolved: ResolvedModel)
    (plan: Plan.Plan)
    (search: Started -> (Value * Value) list -> 'a)
    : Result<'a, Refusal> =
    let model = resolved.Model

    try
        match resolved.Refusal with
        | _ when not plan.Problems.IsEmpty -> refused (Plan.hinders plan) plan.Problems
        | _ when Mommie.Core.Model.Openings.resolution model |> Option.exists _.Scripts.IsEmpty ->
            refused "no match of its START was found" (resolved.Refusal |> Option.fold (fun _ -> _.Errors) [])
        | Some refusal -> Error refusal
        | None ->
            let started = again plan
            Ok(search started (Result.defaultValue [] (placements started)))
    with
    | Interrupted -> refused "cancelled" []
    | Reconstruction.NoRun -> Error(unreplayable model "no run leads to its last state")
    | TooLarge(message, record) ->
        Diagnostic.error "MOM4011" model.Span $"MODEL {model.Name}: {message}"
        |> Option.foldBack Diagnostic.about record
        |> Diagnostic.withMend (shrinking resolved plan)
        |> List.singleton
        |> refused "a type has too many values to enumerate"
    | NoValue(span, message, kind) ->
        Diagnostic.error "MOM4003" span $"in MODEL {model.Name}: {message}"
        |> Mending.withFix kind
        |> List.singleton
        |> refused "an expression that the MODEL needs is undefined"
