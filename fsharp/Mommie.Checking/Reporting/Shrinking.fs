/// Why a search that stopped early was large, and which MODEL items would shrink it.
module internal Mommie.Checking.Reporting.Shrinking

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking
open Mommie.Checking.Result

/// Whether a MODEL starts, satisfies the ASSUMEs and can fill its quorums.
let private isViable (reductions: Set<Reduction>) (program: Program) (model: Model) : bool =
    try
        match start (ResolvedModel.planOf ResolvedModel.Check.Invariants reductions program model) with
        | Ok started ->
            (assumptions started).IsEmpty
            && (Findings.oversized started).IsEmpty
            && (placements started).IsOk
        | Error _ -> false
    with
    | NoValue _
    | TooLarge _ -> false

/// What would shrink a search of these placements. `sample` begins with an initial state.
let private suggestions
    (written: Program)
    (started: Started)
    (searched: (Value.Value * Value.Value) list)
    (sample: State list)
    : Suggestion list =
    Explosion.Suggestions.find
        {
            Written = written
            Started = started
            Placements = searched
            Sample = sample
            IsViable = isViable started.World.Plan.Reductions written
        }

/// What made a search of these placements large, and what would shrink it.
let explosion
    (written: Program)
    (started: Started)
    (searched: (Value.Value * Value.Value) list)
    (census: Search.Census.Census)
    : Explosion =
    // The first value of every group is that of the first initial state.
    let initial = Array.zeroCreate census.Store.Layout.Width

    {
        Largest = Explosion.Components.largest census
        Suggestions = suggestions written started searched (List.map census.Store.Decode (initial :: census.States))
    }

/// The same for a temporal property, if its search stopped early.
let livenessExplosion
    (written: Program)
    (placements: (Value.Value * Value.Value) list)
    (answer: Liveness.Answers.Answer)
    : Explosion option =
    answer.Unfinished
    |> Option.filter (fun (_, sample) -> not sample.IsEmpty)
    |> Option.map (fun (started, sample) ->
        {
            Largest = Explosion.Components.largestAmong started.World sample
            Suggestions = suggestions written started placements sample
        })
