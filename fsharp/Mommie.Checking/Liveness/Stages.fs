/// Decides a temporal property in up to three searches: its machine if that is small, the coarse machine, and its machine in full.
module internal Mommie.Checking.Liveness.Stages

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Plan
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Checking.Result
open Mommie.Checking.Liveness.Formula
open Mommie.Checking.Liveness.Sharing
open Mommie.Checking.Liveness.Answers
open Mommie.Checking.Liveness.Counterexamples
open Mommie.Checking.Liveness.Temporal

/// A machine with fewer states is searched as it is.
let private small: int64 = 10_000L

let private undecided (plan: Plan) (why: string) : Answer =
    answer (Verdict.Undecided $"{plan.Live.Value.Property.Name}: {why}") None 0L []

/// Starts the plan's machine and runs a search on it. Never raises on account of the program.
let private on (plan: Plan) (search: Started -> Answer) : Answer =
    try
        match start plan with
        | Error _ -> undecided plan "a constant is undefined"
        | Ok started -> search started
    with
    | Interrupted -> undecided plan "cancelled"
    | TooLarge(message, _)
    | NoValue(_, message, _)
    | Unsupported(_, message) -> undecided plan message

let private search (explorers: Explorers) (options: Options) (plan: Plan) : Answer =
    on plan (fun started ->
        started.World.Left <- options.MaxEffort
        decide explorers options started)

let private coarselyWith (explorers: Explorers) (options: Options) (exact: Plan) : Answer =
    let plan = CoarsePlan.make exact
    let coarse = search explorers { options with WalksBeside = false } plan

    let concretize (started: Started) : Answer =
        started.World.Interrupt <- interrupt options.Cancel

        [ Concretization.Late; Concretization.Early ]
        |> Seq.choose (fun delivery -> Concretization.follow (World.make plan) started delivery coarse.Run)
        |> Seq.map (confirm options started)
        |> Seq.tryFind _.Verdict.IsViolated
        |> Option.defaultValue (undecided exact "no run corresponds")

    if coarse.Verdict.IsViolated then
        match (on exact concretize).Violation with
        | Some v -> { coarse with Violation = Some v }
        | None -> undecided exact "its counterexample is not confirmed"
    else
        coarse

/// What the coarse machine says about an exact plan. A violation is a run of the exact machine.
let coarsely (options: Options) (exact: Plan) : Answer =
    coarselyWith (Explorers()) options exact

/// The exact machine's answer, with the coarse machine's if neither decides.
let private together (coarse: Answer) (exact: Answer) : Answer =
    match coarse.Verdict, exact.Verdict with
    | Verdict.Undecided why, Verdict.Undecided _ ->
        { exact with
            Bounds = exact.Bounds @ [ $"the coarse liveness search does not decide {why}" ]
            Unfinished = Option.orElse exact.Unfinished coarse.Unfinished
        }
    | _ -> exact

let private inStages (explorers: Explorers) (options: Options) (plan: Plan) : Answer =
    let limit = defaultArg options.MaxStates defaultLimit
    let budget = min small limit
    let first = search explorers { options with MaxStates = Some budget } plan

    if first.Verdict.IsUndecided && first.States >= budget then
        let coarse = coarselyWith explorers options plan

        if not coarse.Verdict.IsUndecided then
            coarse
        elif options.Cancel.IsCancellationRequested then
            coarse
        elif budget < limit then
            together coarse (search explorers options plan)
        else
            together coarse first
    else
        first

let private checkWith
    (explorers: Explorers)
    (options: Options)
    (resolved: ResolvedModel.ResolvedModel)
    (property: Property)
    : Answer =
    let plan = resolved.Plan(ResolvedModel.Check.Property property, options.Reductions)

    if not plan.Problems.IsEmpty then
        undecided plan (Plan.hinders plan)
    elif
        options.Reductions.IsSupersetOf(set [ Reduction.Lazy; Reduction.Deliver ])
        && Stances.supports SearchReductions.coarse plan.Features.Contains
    then
        inStages explorers options plan
    else
        search explorers options plan

/// Decides the temporal properties of a MODEL, on one thread. Asked in the order of their declarations, those with equal machines share
/// their graphs. Never raises on account of the program.
[<Sealed>]
type Checks(resolved: ResolvedModel.ResolvedModel) =
    let explorers = Explorers()

    let after (property: Property) : Property list =
        resolved.Program.Properties
        |> List.filter (fun p -> not p.IsInvariant && List.contains p.Name resolved.Model.Check)
        |> List.rev
        |> List.takeWhile (fun p -> p.Name <> property.Name)

    member _.Check(options: Options, property: Property) : Answer =
        let answer = checkWith explorers options resolved property
        explorers.KeepFor(after property)
        answer

/// Decides one temporal property of a MODEL. Never raises on account of the program.
let check (options: Options) (resolved: ResolvedModel.ResolvedModel) (property: Property) : Answer =
    Checks(resolved).Check(options, property)
