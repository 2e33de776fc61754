/// Searches a MODEL that holds again, with the bounds that it does not write one step wider (docs/adr/0110-gaps.md).
///
/// The bounds are widened together, since a bug may need both a second call and another integer. Only that search can decide. If it
/// is too large, smaller ones look for a violation, and find out which bounds the user has to write.
module Mommie.Checking.Search.WiderBounds

open System
open Mommie.Core.Syntax
open Mommie.Core.Model
open Mommie.Core.Model.Types
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Restrictions
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Reporting

/// Some bounds, one step wider.
type Widening =
    {
        Bounds: Unwritten list
        /// besides 0 and 1, from the smallest on
        Integers: int64 list
    }

/// A MODEL with wider bounds.
[<NoEquality; NoComparison>]
type Wider =
    {
        Model: Model
        /// those that it has beyond the written MODEL
        Items: string list
    }

/// What lies one step beyond the unwritten bounds of a MODEL.
[<RequireQualifiedAccess; NoEquality; NoComparison>]
type Outcome =
    | Holds of Widening * ModelResult
    /// with the bounds that the violation needs, and the MODEL that has them. The run has been replayed.
    | Violated of Widening * Wider * ModelResult
    /// Writing the bounds `toWrite` leaves a search that finishes.
    | Unfinished of tried: Widening * toWrite: Unwritten list * reason: string

/// The matches and lies of a search, for each state of its budget.
let private effortPerState: int64 = 50L

/// A successor that the search keeps takes about a kilobyte. Without this charge, an INPUT with thousands of argument lists fills
/// gigabytes with successors that lead to no new state.
let private successorEffort: int64 = 9L

/// The budget, in multiples of the first search's states.
let private proportion: int64 = 4L

/// The integers of each small search. More would multiply the lies.
let private integersPerStage: int = 6

/// There is one small search for so many states of their budget.
let private statesPerStage: int64 = 400L

/// The largest budget. A MODEL with more states cannot be decided while it has an unwritten bound.
let mostStates (amounts: Budgets.Amounts) : int64 =
    10L * min (Budgets.amount amounts Budgets.Verify.wider) (Int64.MaxValue / 1000L)

/// The MODEL item that sets a bound to so many calls or restarts, or to these integers besides 0 and 1.
let item (count: int) (integers: int64 list) (bound: Unwritten) : string =
    match bound with
    | Unwritten.Calls input -> $"INPUT {input} AT MOST {count};"
    | Unwritten.Restarts -> RunBudgets.item Tree.RunBudget.Restarts (string count)
    | Unwritten.Integers -> Omissions.intItem integers

/// The items that make a MODEL this much wider.
let items (widening: Widening) : string list =
    List.map (item 2 widening.Integers) widening.Bounds

let private unwrittenAmong (limits: Limit list) : Unwritten list =
    limits
    |> List.choose (fun limit ->
        match limit.Chosen with
        | Chosen.ForNow bound -> Some bound
        | Chosen.ByUser
        | Chosen.ByTool _ -> None)
    |> List.distinct
    |> List.sort

/// The unwritten bounds that some check of the MODEL depends on.
let unwritten (options: Options) (program: Program) (model: Model) : Unwritten list =
    let resolved = ResolvedModel(program, model)
    let plan = resolved.Plan(Check.Invariants, options.Reductions)
    unwrittenAmong (BoundLines.describe resolved plan resolved.OtherChecks).Limits

/// The program's own integers with their neighbours, and a far one of each sign. Its own are those that its nodes, FUNCTIONs and claims
/// write or compute in their first steps, its constants, and those that the first search found lies to lack.
let private integersOf (options: Options) (resolved: ResolvedModel) (lacked: int64 list) : int64 list =
    let plan = resolved.Plan(Check.Invariants, options.Reductions)

    let evaluated =
        { resolved.Program with
            Assumptions = []
            Faults = []
            Restarts = []
        }

    let written =
        Walk.visited (fun visitor -> Walk.program visitor evaluated)
        |> Seq.choose (fun e ->
            match e.Node with
            | IntLiteral n -> Some n
            | Unary(Tree.UnaryOp.Negate, { Node = IntLiteral n }) -> Some -n
            | _ -> None)

    let rec integersIn (value: Value.Value) : int64 seq =
        if value.Kind = Value.Kind.Int then
            [ value.Number ]
        else
            Seq.collect integersIn value.Items

    let constants =
        (Result.defaultValue Settings.blank plan.Settings).Constants.Values
        |> Seq.collect integersIn

    let computed =
        Refusals.guarded resolved plan (fun _ -> Runs.MissedIntegers.computedEarly (Budgets.Allowance Map.empty) plan)
        |> Result.defaultValue []
        // The machine has integers of its own near 2^30, with which it tests for overflow.
        |> List.filter (fun n -> abs (float n) < 1e9)

    let near =
        [ 0L; 1L; yield! written; yield! constants; yield! computed ]
        |> List.filter (fun n -> n > Int64.MinValue && n < Int64.MaxValue)
        |> List.collect (fun n -> [ n - 1L; n; n + 1L ])

    let far = Runs.MissedIntegers.farAbove near

    far :: -far :: near @ lacked
    |> List.except [ 0L; 1L ]
    |> List.sortBy (fun n -> abs (float n), n < 0L)

let private withBounds (widening: Widening) (model: Model) : Model =
    let two = Build.integer 2L

    let apply (model: Model) (bound: Unwritten) : Model =
        match bound with
        | Unwritten.Calls name ->
            { model with
                Inputs =
                    [
                        for role, input, most in model.Inputs -> role, input, (if input = name then two else most)
                    ]
            }
        | Unwritten.Restarts ->
            { model with
                Budgets = model.Budgets.Add(Tree.RunBudget.Restarts, two)
            }
        | Unwritten.Integers ->
            let all = List.sort (0L :: 1L :: widening.Integers)

            { model with
                Ints = Build.make (TSet TInt) (SetLiteral(List.map Build.integer all))
            }

    // A START's scripts hold only for their own bounds, so it is matched again.
    { List.fold apply model widening.Bounds with
        Opening = model.Opening |> Option.map (fun opening -> { opening with Resolved = None })
    }

/// The MODEL with the program's own integers for its inputs, unless it writes INT.
let withOwnIntegers (program: Program) (model: Model) : Model =
    let takesIntegers =
        program.Nodes
        |> List.collect _.Inputs
        |> List.collect _.Parameters
        |> List.exists (_.Type >> typesIn program >> List.contains TInt)

    if takesIntegers && isDefault model model.Ints then
        let widening =
            {
                Bounds = [ Unwritten.Integers ]
                Integers = integersOf defaults (ResolvedModel(program, model)) []
            }

        withBounds widening model
    else
        model

/// The default SEQ and DEPTH drop if a type has too many values. More integers must not cost the search its longer sequences, so it
/// states any that would drop.
let private widen (program: Program) (widening: Widening) (model: Model) : Wider =
    let sizesOf (model: Model) : Settings.Sizes list =
        let resolved = ResolvedModel(program, model)

        Omissions.plansOf resolved (resolved.Plan(Check.Invariants, Plan.allReductions))
        |> List.map _.Sizes

    let wider = withBounds widening model

    let sizes =
        if List.contains Unwritten.Integers widening.Bounds then
            List.zip (sizesOf model) (sizesOf wider)
        else
            []

    let kept (size: Settings.Sizes -> Settings.Size) : int option =
        sizes
        |> List.tryFind (fun (before, after) -> (size after).Most < (size before).Most)
        |> Option.map (fun (before, _) -> (size before).Most)

    let stated (most: int option) (written: Expr option) : Expr option =
        most |> Option.map (int64 >> Build.integer) |> Option.orElse written

    let longest, deepest =
        kept (fun sizes -> sizes.Longest), kept (fun sizes -> sizes.Deepest)

    {
        Model =
            { wider with
                Longest = stated longest model.Longest
                Deepest = stated deepest model.Deepest
            }
        Items =
            items widening
            @ [ for most in Option.toList longest -> $"SEQ AT MOST {most};" ]
            @ [ for most in Option.toList deepest -> $"DEPTH {most};" ]
    }

let private only (isKept: Unwritten -> bool) (widening: Widening) : Widening =
    { widening with
        Bounds = List.filter isKept widening.Bounds
    }

/// A violation, and the bounds of the search that found it.
type private Found = Widening * ModelResult

/// The searches of one MODEL. Each has one worker, which makes its effort, and so its verdict, the same on every machine.
[<Sealed>]
type private Trials(options: Options, program: Program, model: Model) =
    let hasProperties =
        program.Properties
        |> List.exists (fun p -> not p.IsInvariant && List.contains p.Name model.Check)

    let few = Budgets.amount options.Amounts Budgets.Verify.integers

    let limited (states: int64) : Options =
        { defaults with
            Reductions = options.Reductions
            Memory = options.Memory
            SafetyOnly = not hasProperties
            Amounts = Map [ Budgets.Verify.warnings.Name, 0L ]
            MaxStates = Some(max 1L states)
            MaxEffort = min states (Int64.MaxValue / effortPerState) * effortPerState
            SuccessorEffort = successorEffort
            Progress = (renamed (fun search -> $"{search} with wider bounds") options).Progress
            Cancel = options.Cancel
        }

    let check (limits: Options) (widening: Widening) : ModelResult =
        Checker.check limits program (widen program widening model).Model

    /// A search that may decide, and so also looks for gaps.
    member _.Search(states: int64, widening: Widening) : ModelResult =
        check
            { limited states with
                SafetyOnly = false
                Amounts = options.Amounts
            }
            widening

    /// A short search, and then walks, which get deeper than a search that has run out.
    member _.Hunt(states: int64, widening: Widening) : Found option =
        let searched = check (limited states) widening

        let result =
            if searched.Verdict.IsUndecided then
                let walking =
                    { limited few with
                        Manner = Manner.Simulation(walksOf (1L + few / 20L) 0L 60)
                        MaxStates = None
                    }

                { check walking widening with
                    Manner = Manner.BreadthFirst
                    Walked = None
                    ByWalk = true
                }
            else
                searched

        if result.Verdict.IsViolated then
            Some(widening, result)
        else
            None

    /// Hunts with a few integers at a time, and then with everything.
    member this.HuntInStages(all: Widening) : Found option =
        let far, near = all.Integers |> List.rev |> List.splitAt (min 2 all.Integers.Length)

        let stages =
            [
                for integers in [ 2L ] :: List.rev far :: List.chunkBySize integersPerStage (List.rev near) do
                    if List.contains Unwritten.Integers all.Bounds then
                        {
                            Bounds = [ Unwritten.Integers ]
                            Integers = integers
                        }
            ]

        List.truncate (int (min (few / statesPerStage) 1000L)) stages @ [ all ]
        |> List.tryPick (fun widening -> this.Hunt(few, widening))

    /// Leaves out each bound, and then each integer, that a violation does not need. A narrower MODEL has fewer states up to the same
    /// depth, so little more than the states of the last search will do.
    member this.Shrink(found: Found) : Found =
        let attempt (narrow: Widening -> Widening) ((widening, result): Found) : Found =
            let narrower = narrow widening
            let states = 2L * max result.DistinctStates (defaultArg result.LivenessStates 0L)

            if narrower.Bounds.IsEmpty || narrower = widening then
                widening, result
            else
                defaultArg (this.Hunt(max few states, narrower)) (widening, result)

        let withoutInteger (integer: int64) (widening: Widening) : Widening =
            if List.contains Unwritten.Integers widening.Bounds && widening.Integers.Length > 1 then
                { widening with
                    Integers = List.except [ integer ] widening.Integers
                }
            else
                widening

        found
        |> List.foldBack ((<>) >> only >> attempt) (fst found).Bounds
        |> List.foldBack (withoutInteger >> attempt) (fst found).Integers

let private reasonOf (states: int64) (result: ModelResult) : string =
    match result.Verdict with
    // The search reports the end of its effort as a cancellation.
    | Verdict.Undecided reason when not (reason.EndsWith("cancelled", StringComparison.Ordinal)) -> reason
    | _ -> $"""it takes more work than {Budgets.counted states "state"} may"""

/// Searches beyond the unwritten bounds of a MODEL, whose own search has given `first`. None unless that holds, and has such bounds.
let examine (options: Options) (program: Program) (model: Model) (first: ModelResult) : Outcome option =
    match unwrittenAmong first.Limits with
    | bounds when bounds.IsEmpty || not first.Verdict.IsHolds -> None
    | bounds ->
        let all =
            {
                Bounds = bounds
                Integers =
                    if List.contains Unwritten.Integers bounds then
                        integersOf options (ResolvedModel(program, model)) first.LackedIntegers
                    else
                        []
            }

        let budget =
            max (Budgets.amount options.Amounts Budgets.Verify.wider) (proportion * first.DistinctStates)
            |> min (mostStates options.Amounts)
            |> Option.foldBack min options.MaxStates

        let trials = Trials(options, program, model)

        let violated (found: Found) : Outcome =
            let needed, result = trials.Shrink found
            Outcome.Violated(needed, widen program needed model, result)

        let unfinished (toWrite: Unwritten list) (reason: string) : Outcome =
            trials.HuntInStages all
            |> Option.map violated
            |> Option.defaultValue (Outcome.Unfinished(all, toWrite, reason))

        /// If a part of the bounds can be widened within the budget, only the others have to be written.
        let rec inParts (reason: string) (parts: Widening list) : Outcome =
            match parts with
            | [] -> unfinished bounds reason
            | part :: rest when part.Bounds.IsEmpty || part = all -> inParts reason rest
            | part :: rest ->
                let result = trials.Search(budget, part)

                match result.Verdict with
                | Verdict.Violated -> violated (part, result)
                | Verdict.Holds -> unfinished (List.except part.Bounds bounds) reason
                | Verdict.Undecided _ -> inParts reason rest

        // A wider MODEL has all the runs of the first.
        if first.DistinctStates > budget then
            Some(
                unfinished bounds $"""its budget is {Budgets.counted budget "state"}, and the MODEL already has more"""
            )
        else
            let result = trials.Search(budget, all)

            match result.Verdict with
            | Verdict.Holds -> Some(Outcome.Holds(all, result))
            | Verdict.Violated -> Some(violated (all, result))
            | Verdict.Undecided _ ->
                Some(inParts (reasonOf budget result) [ only (_.IsIntegers >> not) all; only _.IsIntegers all ])
