/// Oracles for `LIES AT MOST`. They compare with machines that count no lies.
module internal Mommie.Soundness.Tests.Oracles.BoundedLies

open Mommie.Core.Syntax.Tree
open Mommie.Core.Model
open Mommie.Core.Semantics
open Mommie.Soundness.Tests.Exploration
open Mommie.Soundness.Tests.Oracles.Subject

/// The plan with this bound on lies, or with none. A START would have other shortest matches, so it is left out.
let private planWith (reductions: Set<Plan.Reduction>) (most: int64 option) (subject: Subject) : Plan.Plan =
    { subject.Model with
        Opening = None
        Budgets = subject.Model.Budgets.Change(RunBudget.UsedLies, (fun _ -> Option.map Build.integer most))
    }
    |> Mommie.Testing.Plans.safety reductions subject.Program

let private spaceOf (plan: Plan.Plan) : Space option =
    explore (fun _ -> None) variantStates plan

let private within (most: int64) (subject: Subject) : (string * Space) option =
    spaceOf (planWith Plan.stateReductions (Some most) subject)
    |> Option.map (fun space -> $"at most {most} lies", space)

let private compared
    (compare: string * Space -> string * Space -> Outcome)
    (a: (string * Space) option)
    (b: (string * Space) option)
    : Outcome =
    Option.map2 compare a b |> Option.defaultValue Outcome.Skipped

/// With *lies* off, a Byzantine node has a step for each lie of a type in `Looked`. Without those steps it is silent.
let private silence (subject: Subject) : Outcome =
    let silent =
        { planWith (Plan.stateReductions - set [ Plan.Lies; Plan.Sinks ]) None subject with
            Looked = []
        }

    spaceOf silent
    |> Option.map (fun space -> "silent Byzantine nodes", space)
    |> compared Safety.areSame (within 0L subject)

/// A search within `variantStates` that is exhausted cannot have used up this bound.
let private plenty (subject: Subject) : Outcome =
    let unbounded =
        spaceOf (planWith (Plan.stateReductions.Remove Plan.Sinks) None subject)
        |> Option.map (fun space -> "no bound", space)

    match within 1_000_000L subject, unbounded with
    // A trigger is also evaluated without the lies that would let it skip an error.
    | Some(_, bounded), Some(_, space) when
        space.Ending.IsExhausted
        && bounded.Ending.IsFailed
        && Safety.isAnnounced subject.Program bounded
        ->
        Outcome.Excused "a bound line names the trigger whose error deliver hides"
    | bounded, _ -> compared Safety.areSame bounded unbounded

let private monotone (subject: Subject) : Outcome =
    [ for most in 0L .. 3L -> within most subject ]
    |> List.pairwise
    |> List.map (fun (fewer, more) -> compared Safety.isIncluded fewer more)
    |> combine

/// The oracles about the bound itself.
let own: Oracle list =
    [
        oracle 1 "no lies: silent Byzantine nodes" silence
        oracle 1 "plenty of lies: no bound" plenty
        oracle 1 "more lies: more runs" monotone
    ]

/// Those, and the oracles for the search and the reductions that stay on. A rewrite may change what a firing costs.
let oracles: Oracle list =
    let isKept (oracle: Oracle) : bool =
        oracle.Name.StartsWith "engine: "
        || List.contains oracle.Name [ "refraction off"; "crash off"; "symmetry off"; "dead off" ]

    own @ List.filter isKept Safety.oracles
