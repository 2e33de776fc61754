/// Looks for a violation that only the default INT hides.
///
/// A lie's integer can do harm without reaching any new code: it may be stored, forwarded or added to something. So a MODEL that holds
/// gets short searches with more integers. A violation that they find is certain.
module internal Mommie.Checking.Search.WiderIntegers

open System
open Mommie.Core.Text
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Reporting

/// The matches and lies of a search, for each state of its budget.
let private effortPerState: int64 = 50L

/// Each search after the first has this many further integers. More would multiply the lies.
let private integersPerStage: int = 6

/// There is one search for so many states of the budget.
let private statesPerStage: int64 = 400L

/// Whether the MODEL has Byzantine nodes whose lies take integers from the default INT.
let private applies (resolved: ResolvedModel) (plan: Plan.Plan) : bool =
    let hasIntegers (plan: Plan.Plan) : bool =
        plan.Byzantine
        && plan.Looked
           |> List.collect (TRecord >> Restrictions.typesIn plan.Program)
           |> List.contains TInt

    Span.same plan.Model.Ints.Span plan.Model.Span
    && List.exists hasIntegers (Omissions.plansOf resolved plan)

/// The sets of further integers to try: 2; a far one of each sign; and what the program writes or computes, with its neighbours, from
/// the smallest on.
let private stages (allowance: Budgets.Allowance) (resolved: ResolvedModel) (plan: Plan.Plan) : int64 list list =
    let written =
        Walk.visited (fun visitor -> Walk.program visitor resolved.Program)
        |> Seq.choose (fun e ->
            match e.Node with
            | IntLiteral n -> Some n
            | _ -> None)

    let constants =
        (Result.defaultValue Settings.blank plan.Settings).Constants.Values
        |> Seq.filter (fun value -> value.Kind = Value.Kind.Int)
        |> Seq.map _.Number

    let computed =
        Refusals.guarded resolved plan (fun _ -> Runs.MissedIntegers.computedEarly allowance plan)
        |> Result.defaultValue []

    let others =
        [ 0L; 2L; yield! written; yield! constants; yield! computed ]
        |> List.filter (fun n -> n > Int64.MinValue && n < Int64.MaxValue)
        |> List.collect (fun n -> [ n - 1L; n; n + 1L ])
        |> List.except [ 0L; 1L ]
        |> List.sortBy (fun n -> abs (float n), n)

    let far = Runs.MissedIntegers.farAbove others
    [ 2L ] :: [ far; -far ] :: List.chunkBySize integersPerStage others

/// The searches of one MODEL, each with other integers.
type private Trials
    (search: Options -> ResolvedModel -> ModelResult, options: Options, resolved: ResolvedModel, hasProperties: bool) =
    let states = Budgets.amount options.Amounts Budgets.Verify.integers

    let run (integers: int64 list) (manner: Manner) : ModelResult =
        let limited =
            { defaults with
                Manner = manner
                Reductions = options.Reductions
                Memory = options.Memory
                SafetyOnly = not hasProperties
                Amounts = Map [ Budgets.Verify.warnings.Name, 0L ]
                MaxStates = if manner.IsSimulation then None else Some(max 1L states)
                MaxEffort = states * effortPerState
                Workers = 1
                Cancel = options.Cancel
            }

        // A START's scripts hold only for their own INT, so it is matched again.
        { resolved.Model with
            Ints = Build.make (TSet TInt) (SetLiteral(List.map Build.integer (0L :: 1L :: integers)))
            Opening =
                resolved.Model.Opening
                |> Option.map (fun opening -> { opening with Resolved = None })
        }
        |> Scenarios.Resolving.resolve
            { limited with
                MaxStates = Some(max 1L states)
            }
            resolved.Program
        |> fun (model, _) -> search limited (ResolvedModel(resolved.Program, model))

    member val IsCut: bool = false with get, set

    member this.Violation(integers: int64 list) : Violation option =
        let searched = run integers Manner.BreadthFirst

        if searched.Verdict.IsUndecided then
            this.IsCut <- true
            // Walks get deeper than a search that has run out.
            (run integers (Manner.Simulation(walksOf (1L + states / 20L) 0L 60))).Violation
        else
            searched.Violation

let private warning (model: string) (integers: int64 list, found: Violation) : Diagnostic =
    let listed = String.concat ", " (List.map string (List.sort integers))

    Diagnostic.warning
        "MOM4034"
        found.Span
        $"MODEL {model} holds only because Byzantine nodes and inputs have no integers but 0 and 1. With {listed} too, {found.Message}"
    |> Omissions.widened integers

let private widen
    (trials: Trials)
    (amounts: Budgets.Amounts)
    (stages: int64 list list)
    (result: ModelResult)
    : ModelResult =
    let most = Budgets.amount amounts Budgets.Verify.integers / statesPerStage
    let tried = List.truncate (int most) stages

    let fewer (integer: int64) (kept: int64 list, found: Violation) : int64 list * Violation =
        let rest = List.except [ integer ] kept

        (if rest.IsEmpty then None else trials.Violation rest)
        |> Option.fold (fun _ simpler -> rest, simpler) (kept, found)

    let found =
        tried
        |> List.tryPick (fun integers -> trials.Violation integers |> Option.map (fun found -> integers, found))

    match found with
    | Some(integers, _ as found) ->
        { result with
            Diagnostics =
                Diagnostic.sort (warning result.Name (List.foldBack fewer integers found) :: result.Diagnostics)
        }
    | None when trials.IsCut || tried.Length < stages.Length ->
        let what =
            "a part of the search for violations that need other integers than 0 and 1"

        { result with
            LeftOut = result.LeftOut @ [ Budgets.ranOut amounts Budgets.Verify.integers 1L what ]
        }
    | None -> result

/// The result of a MODEL, with a warning if more integers violate it. `search` checks a MODEL.
let examine
    (search: Options -> ResolvedModel -> ModelResult)
    (options: Options)
    (resolved: ResolvedModel, plan: Plan.Plan)
    (result: ModelResult)
    : ModelResult =
    if
        options.SafetyOnly
        || not (result.Verdict.IsHolds && applies resolved plan)
        || result.Diagnostics
           |> List.exists (fun d -> d.Code = "MOM4033" || d.Code = "MOM4034")
    then
        result
    else
        let allowance = Budgets.Allowance Map.empty

        let candidates =
            if Budgets.amount options.Amounts Budgets.Verify.integers < statesPerStage then
                [ [ 2L ] ]
            else
                stages allowance resolved plan

        let trials = Trials(search, options, resolved, not plan.Temporal.IsEmpty)
        trials.IsCut <- not allowance.Shortfalls.IsEmpty
        widen trials options.Amounts candidates result
