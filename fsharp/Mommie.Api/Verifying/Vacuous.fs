/// What a program's checked MODELs leave unexercised, which `--strict` refuses.
module internal Mommie.Api.Vacuous

open Mommie.Core.Text
open Mommie.Checking

let private neverFired (results: Result.ModelResult list) : string list =
    results
    |> List.collect _.Coverage
    |> List.groupBy (fun c -> c.Role + "." + c.Transition)
    |> List.filter (fun (_, all) -> all |> List.forall (fun c -> c.Fired = 0L))
    |> List.map fst

let private stoppedAtViolation (options: Result.Options) (result: Result.ModelResult) : bool =
    not options.ContinueAfterViolation
    && result.Violation |> Option.exists (fun v -> not v.Kind.IsTemporal)

/// Whether the MODEL has this finding or one that encloses it: of nested findings, a MODEL lists only the outermost.
let private isUnmetIn (finding: Result.Unmet) (result: Result.ModelResult) : bool =
    result.Unmet
    |> List.filter (fun other -> other.Property = finding.Property)
    |> List.exists (fun other -> Span.same other.Scope finding.Scope || Span.isWithin other.Scope finding.Scope)

/// Transitions that fire in no MODEL, parts of a property that are vacuous in every MODEL that checks it, and each LIES that admits no record.
let among (options: Result.Options) (results: Result.ModelResult list) : string list =
    let isUnmetEverywhere (finding: Result.Unmet) : bool =
        results
        |> List.filter (fun r -> List.contains finding.Property r.Checked)
        |> List.forall (isUnmetIn finding)

    let unmet =
        results
        |> List.collect _.Unmet
        |> List.filter (fun u -> u.Kind.IsOfLies || isUnmetEverywhere u)
        |> List.map Convert.unmet
        |> List.distinct

    // Any transition may fire in the states that a stopped search did not reach. Listing none cannot turn a verdict
    // green: `verify` reports the violation, and the gate always searches on.
    if List.exists (stoppedAtViolation options) results then
        unmet
    else
        neverFired results @ unmet
