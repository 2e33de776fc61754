/// What a program's checked MODELs leave unexercised.
module internal Mommie.Api.Vacuous

open Mommie.Core.Text
open Mommie.Checking

let private stoppedAtViolation (options: Result.Options) (result: Result.ModelResult) : bool =
    not options.ContinueAfterViolation
    && result.Violation |> Option.exists (fun v -> not v.Kind.IsTemporal)

/// Whether the MODEL has this finding or one that encloses it: of nested findings, a MODEL lists only the outermost.
let private isUnmetIn (finding: Result.Unmet) (result: Result.ModelResult) : bool =
    result.Unmet
    |> List.filter (fun other -> other.Property = finding.Property)
    |> List.exists (fun other -> Span.same other.Scope finding.Scope || Span.isWithin other.Scope finding.Scope)

/// The transitions that fire in no MODEL.
let transitions (options: Result.Options) (results: Result.ModelResult list) : Result.Coverage list =
    // Any transition may fire in the states that a stopped search did not reach. Listing none cannot turn a verdict
    // green: `verify` reports the violation, and the gate always searches on.
    if List.exists (stoppedAtViolation options) results then
        []
    else
        results
        |> List.collect _.Coverage
        |> List.groupBy (fun c -> c.Role, c.Transition)
        |> List.filter (fun (_, all) -> all |> List.forall (fun c -> c.Fired = 0L))
        |> List.map (snd >> List.head)

/// A violated MODEL decides only the claim that it violates.
let private decides (claim: string) (result: Result.ModelResult) : bool =
    match result.Violation with
    | Some violation -> violation.Property = claim
    | None -> List.contains claim result.Checked

/// Whether a part of a property is vacuous in every MODEL that decides it.
let isUnmetEverywhere (results: Result.ModelResult list) (finding: Result.Unmet) : bool =
    results
    |> List.filter (decides finding.Property)
    |> List.forall (isUnmetIn finding)

/// The names of those transitions and parts, and of each LIES that admits no record.
let among (options: Result.Options) (results: Result.ModelResult list) : string list =
    let unmet =
        results
        |> List.collect _.Unmet
        |> List.filter (fun u -> u.Kind.IsOfLies || isUnmetEverywhere results u)
        |> List.map Convert.unmet
        |> List.distinct

    [ for c in transitions options results -> $"{c.Role}.{c.Transition}" ] @ unmet
