/// Divides the check of a MODEL into units that separate processes compute, and adds up their results (docs/adr/0087-shards.md).
module Mommie.Checking.Division

open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Checking.Result
open Mommie.Checking.Reductions
open Mommie.Checking.Search
open Mommie.Checking.Search.Established

/// Receives the units of a check. A shard computes some of them, and a merge reads their results.
type IUnits =
    /// The number of shards.
    abstract Count: int

    /// `inputs` must change whenever the result could. `share` is the unit's expected part of its MODEL's work.
    abstract Declare<'a> : name: string * inputs: string * share: float * compute: (unit -> 'a) -> Lazy<'a>

/// A MODEL's results, from those of its units.
[<NoEquality; NoComparison>]
type Divided =
    {
        Result: Lazy<ModelResult>
        Goals: Lazy<(Reachable * Reachability.Answer) list>
    }

type private Placement = Value * Value

/// The orbits of a MODEL's placements of faults, by number.
type private Orbits =
    {
        All: Placement list[]
        /// those that *placements* does not skip
        Searched: int list
    }

/// None if the MODEL must stay whole. A search uses *symmetry* only if its placements are closed under it, and an orbit always is.
let private orbitsOf (options: Options) (started: Started) (all: Placement list) : Orbits option =
    let classes =
        if (Explore.firstAttempt options started).UsesSymmetry then
            Symmetry.classes started.World
        else
            []

    let searched =
        SafetySearch.choose options started all
        |> Option.fold (fun _ c -> c.Searched) all

    let orbits = Array.ofList (Symmetry.orbits classes all)

    let isSampled =
        not started.World.Plan.PureChoices.IsEmpty
        && FirstTries.samplesTables options (PureTables.size started.Compiler)

    if
        isSampled
        || all.IsEmpty
        || not (List.forall (Symmetry.preserves classes) [ all; searched ])
    then
        None
    else
        Some
            {
                All = orbits
                Searched =
                    [ 0 .. orbits.Length - 1 ]
                    |> List.filter (fun i -> List.contains orbits[i].Head searched)
            }

/// A failed side condition lowers it, and nothing raises it.
let private strength (attempt: Request.Attempt) : int =
    attempt.Deferred.Count
    + List.length (List.filter id [ attempt.UsesSymmetry; attempt.SkipsPlacements; attempt.DropsDead ])

/// Searches orbits again until all have used the same reductions, as the search of the whole would have.
///
/// A skipped placement is covered only if the lies are covered in every placement that was searched. So if one orbit has given up
/// *placements*, nothing holds before the skipped orbits have been searched too. `search` takes a depth limit and an orbit.
let rec private reconcile
    (options: Options)
    (orbits: Orbits)
    (search: Request.Attempt -> int -> int -> Established)
    (parts: Map<int, Established>)
    : Established =
    let sum = ofPlacements options (List.ofSeq parts.Values)
    let weakest = parts.Values |> Seq.map _.Attempt |> Seq.minBy strength

    let isSettled (orbit: int) : bool =
        parts.TryFind orbit |> Option.exists (fun part -> part.Attempt = weakest)

    let needed =
        if weakest.SkipsPlacements then
            orbits.Searched
        else
            [ 0 .. orbits.All.Length - 1 ]

    let skipped =
        [ 0 .. orbits.All.Length - 1 ] |> List.filter (parts.ContainsKey >> not)

    let searching (attempt: Request.Attempt) (depth: int) (orbit: int) : Established =
        reconcile options orbits search (parts.Add(orbit, search attempt depth orbit))

    match sum.Violation with
    // Only a shorter run matters now, and only in a placement that nothing covers.
    | Some v when not options.ContinueAfterViolation ->
        match parts.Values |> Seq.tryFind (_.Attempt.SkipsPlacements >> not), skipped with
        | Some uncovered, orbit :: _ -> searching uncovered.Attempt v.Trace.Steps.Length orbit
        | _ -> sum
    | _ when sum.Stopped.IsSome || sum.Refuted.IsSome -> sum
    | _ ->
        match List.tryFind (isSettled >> not) needed with
        | Some orbit -> searching weakest options.MaxDepth orbit
        | None -> sum

/// The first walk and the length of each range. Ranges hold whole epochs, since a walk depends on the earlier ones of its epoch.
let private rangesOf (shards: int) (walks: int64) : (int64 * int64) list =
    let length =
        ((walks - 1L) / (RandomWalk.epoch * int64 shards) + 1L) * RandomWalk.epoch

    [
        for i in 0L .. (walks - 1L) / length -> i * length, min length (walks - i * length)
    ]

/// Declares the units of one MODEL.
[<Sealed>]
type private Divider(units: IUnits, options: Options, resolved: ResolvedModel, plan: Plan.Plan) =
    // The plan includes the resolved START, which a machine with less memory might resolve differently.
    let inputs: string = Explore.identity options plan

    let taken (result: Lazy<Result<'a, Refusal>>) : 'a =
        result.Value |> Result.defaultWith (Checker.RefusedException >> raise)

    /// A violation stands even if another part could not be searched.
    let searched (parts: (int * Lazy<Result<Established, Refusal>>) list) : Map<int, Established> =
        let found =
            Map
                [
                    for i, part in parts do
                        for one in Result.toList part.Value -> i, one
                ]

        if
            found.Values |> Seq.exists _.Violation.IsSome
            && not options.ContinueAfterViolation
        then
            found
        else
            Map [ for i, part in parts -> i, taken part ]

    /// As in the search of a whole MODEL, only a violation stands once the watchdog has cancelled. `scope` is a further input.
    member private _.Declare<'a>
        (
            name: string,
            scope: string,
            share: float,
            isViolated: 'a -> bool,
            work: Options -> Started -> Placement list -> 'a
        ) : Lazy<Result<'a, Refusal>> =
        let compute () : Result<'a, Refusal> =
            use watchdog = new MemoryLimit.Watchdog(options)

            match Checker.watched watchdog options (resolved, plan) work, watchdog.Objection with
            | Ok found, Some _ when isViolated found -> Ok found
            | _, Some reason -> Error { Reason = reason; Errors = [] }
            | result, None -> result

        units.Declare(name, inputs + scope, share, compute)

    member private this.Search
        (name: string, scope: string, share: float, part: SafetySearch.Part, adapt: Options -> Options)
        : Lazy<Result<Established, Refusal>> =
        this.Declare(
            name,
            scope,
            share,
            (fun (found: Established) -> found.Violation.IsSome || found.Refuted.IsSome),
            fun permitted -> SafetySearch.search part (adapt permitted) resolved
        )

    member this.Exhaustive(orbits: Orbits) : Checker.Searches =
        let partOf (orbit: int) : SafetySearch.Part =
            { SafetySearch.whole with
                Includes = fun placement -> List.contains placement orbits.All[orbit]
            }

        let count = orbits.Searched.Length

        let declare (i: int) (orbit: int) : int * Lazy<Result<Established, Refusal>> =
            let scope = Digest.ofValue orbits.All[orbit]
            orbit, this.Search($"placement {i + 1} of {count}", scope, 1.0 / float count, partOf orbit, id)

        let declared = List.mapi declare orbits.Searched

        let decide
            (property: Property)
            (permitted: Options)
            (_: Started)
            (placements: Placement list)
            : Checker.Decided =
            let answer, explosion =
                (Checker.onDemand resolved).Temporal permitted placements property

            { answer with
                Run = []
                Unfinished = None
            },
            Lazy<_>.CreateFromValue explosion.Value

        let properties =
            Map
                [
                    for p in plan.Temporal ->
                        p.Name,
                        this.Declare(
                            $"PROPERTY {p.Name}",
                            "",
                            1.0,
                            (fun ((answer, _): Checker.Decided) -> answer.Verdict.IsViolated),
                            decide p
                        )
                ]

        {
            Safety =
                fun permitted _ placements ->
                    let search (attempt: Request.Attempt) (depth: int) (orbit: int) : Established =
                        SafetySearch.search
                            { partOf orbit with
                                From = Some attempt
                            }
                            { permitted with MaxDepth = depth }
                            resolved
                            (again plan)
                            placements

                    reconcile options orbits search (searched declared)
            Temporal = fun _ _ property -> taken properties[property.Name]
        }

    member this.Simulated(walks: Walks) : Checker.Searches =
        let range (first: int64, count: int64) : Lazy<Result<Established, Refusal>> =
            this.Search(
                $"walks {first + 1L} to {first + count}",
                "",
                float count / float walks.Count,
                { SafetySearch.whole with
                    WalksProperties = false
                },
                fun permitted ->
                    { permitted with
                        Manner = Manner.Simulation { walks with Count = count }
                        FirstWalk = first
                    }
            )

        let walk
            (property: Property)
            : Lazy<Result<(string * Liveness.Answers.Answer) option * Map<string, int64>, Refusal>> =
            this.Declare(
                $"walks of PROPERTY {property.Name}",
                "",
                1.0,
                fst >> Option.isSome,
                fun permitted _ _ ->
                    let answer, judged = SafetySearch.walkProperty permitted resolved walks property
                    answer |> Option.map (fun found -> property.Name, found), judged
            )

        let ranges = List.map range (rangesOf units.Count walks.Count)
        let properties = List.map walk plan.Temporal

        { Checker.onDemand resolved with
            Safety =
                fun _ _ _ ->
                    match ofWalks options (List.ofSeq (searched (List.indexed ranges)).Values) with
                    | sum when sum.Violation.IsSome || sum.Stopped.IsSome -> sum
                    | sum ->
                        // A single simulation ends with the first property that is violated.
                        let add (sum: Established) (walked: Lazy<Result<_, Refusal>>) : Established =
                            if sum.Refuted.IsSome then
                                sum
                            else
                                let refuted, judged = taken walked

                                { sum with
                                    Refuted = refuted
                                    Walked =
                                        sum.Walked
                                        |> Option.map (fun w ->
                                            { w with
                                                Judged = Map.foldBack Map.add judged w.Judged
                                            })
                                }

                        List.fold add sum properties
        }

    member _.Goals(file: string) : Lazy<(Reachable * Reachability.Answer) list> =
        let declare (goal: Reachable) : Lazy<Reachability.Answer> =
            units.Declare(
                $"REACHABLE {goal.Name}",
                inputs,
                0.25,
                fun () -> Reachability.search options file resolved goal
            )

        let answers = List.map declare resolved.Goals
        lazy (List.zip resolved.Goals (answers |> List.map _.Value))

/// Declares the units of a MODEL whose START is resolved, or returns None if it must be checked whole. `file` names the program.
let divide (units: IUnits) (options: Options) (file: string) (program: Program) (model: Model) : Divided option =
    let resolved = ResolvedModel(program, model)
    let plan = resolved.Plan(Check.Invariants, options.Reductions)

    let permitted =
        { options with
            Reductions = Set.intersect options.Reductions plan.Reductions
        }

    let from (searches: Divider -> Checker.Searches) : Divided option =
        let divider = Divider(units, options, resolved, plan)
        let declared = searches divider

        Some
            {
                Result =
                    lazy
                        (Checker.searchBy declared options resolved Check.Invariants
                         |> Checker.confirmed resolved)
                Goals = divider.Goals file
            }

    // A limit on states is one for the whole MODEL, and a depth-first search finds its runs in an order of its own.
    match Reporting.Refusals.guarded resolved plan (orbitsOf permitted), options.Manner with
    | Ok(Some orbits), Manner.BreadthFirst when options.MaxStates.IsNone -> from _.Exhaustive(orbits)
    | Ok(Some _), Manner.Simulation walks -> from _.Simulated(walks)
    | _ -> None
