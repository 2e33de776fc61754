/// Decides a temporal property in up to three searches: its machine if that is small, the coarse machine, and its machine in full.
module internal Mommie.Checking.Liveness.Stages

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Temporal

/// A machine with fewer states is searched as it is.
let private small: int64 = 50_000L

let private undecided (plan: Plan) (why: string) : Answer =
    answer (Verdict.Undecided $"{plan.Live.Value.Property.Name}: {why}") None 0L []

/// Starts the plan's machine and runs a search on it. Never raises on account of the program.
let private on (plan: Plan) (search: Started -> Answer) : Answer =
    try
        match start plan with
        | Error _ -> undecided plan "constants have no value"
        | Ok started -> search started
    with
    | Interrupted -> undecided plan "cancelled"
    | TooLarge message
    | NoValue(_, message)
    | Unsupported(_, message) -> undecided plan message

let private search (options: Options) (plan: Plan) : Answer = on plan (decide options plan)

/// The answer that the coarse machine gives for an exact plan: the property holds, or a run of the exact machine violates it.
let coarsely (options: Options) (exact: Plan) : Answer option =
    let plan = CoarsePlan.make exact
    let coarse = search { options with WalksBeside = false } plan

    let concretize (started: Started) : Answer =
        started.World.Interrupt <- interrupt options.Cancel

        match Concretization.follow (World.make plan) started coarse.Run with
        | Some run -> confirm options started run
        | None -> undecided exact "the coarse run is spurious"

    match coarse.Verdict with
    | Verdict.Holds -> Some coarse
    | Verdict.Violated ->
        (on exact concretize).Violation
        |> Option.map (fun v -> { coarse with Violation = Some v })
    | Verdict.Undecided _ -> None

let private inStages (options: Options) (plan: Plan) : Answer =
    let limit = defaultArg options.MaxStates defaultLimit
    let budget = min small limit
    let first = search { options with MaxStates = Some budget } plan

    if first.Verdict.IsUndecided && first.States >= budget then
        coarsely options plan
        |> Option.defaultWith (fun () -> if budget < limit then search options plan else first)
    else
        first

/// Decides one temporal property of a MODEL. Never raises on account of the program.
let check (options: Options) (program: Program) (model: Model) (property: Property) : Answer =
    let plan = Plan.live options.Reductions program model property

    if not plan.Problems.IsEmpty then
        undecided plan (Plan.hinders plan)
    elif options.Reductions.IsSupersetOf(set [ Reduction.Lazy; Reduction.Deliver ]) then
        inStages options plan
    else
        search options plan
