/// Checks one MODEL for `verify`: its SCENARIOs, its search, the cross-check, its REACHABLEs and the wider search.
module internal Mommie.Api.ModelChecks

open System
open System.Diagnostics
open System.Threading
open Mommie.Core.Text
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Api.Sharding

/// The checker's options for these.
let request
    (options: VerifyOptions)
    (progress: IProgress<Progress>)
    (cancel: CancellationToken)
    (source: SourceText)
    : Result.Options =
    // Shards divide these walks among them, and each takes the first of its own.
    let endless = 1L <<< 50

    // A kept run should show the whole program, and not only what the invariants read.
    let switchedOff =
        Set.ofSeq options.NoReduce
        + (if options.Keep > 0 then set [ "sinks" ] else Set.empty)

    { Result.defaults with
        Reductions =
            Plan.reductionNames
            |> List.filter (fun (_, name) -> not (switchedOff.Contains name))
            |> List.map fst
            |> Set.ofList
        MaxStates =
            if options.MaxStates > 0L then
                Some options.MaxStates
            else
                None
        Amounts = Map [ for KeyValue(name, amount) in options.Budgets -> name, amount ]
        Manner =
            let steps (n: int64) = int (min n (int64 Int32.MaxValue))

            if options.Simulate > 0L || options.SimulateFor > TimeSpan.Zero then
                Result.Manner.Simulation
                    {
                        Count = if options.Simulate > 0L then options.Simulate else endless
                        Time = Some options.SimulateFor |> Option.filter (fun time -> time > TimeSpan.Zero)
                        IsUniform = options.UniformWalks
                        Keep = options.Keep
                        Seed = options.Seed
                        Depth = steps options.Depth
                    }
            elif options.DepthFirst then
                Result.Manner.DepthFirst(
                    if options.MaxDepth > 0L then
                        Some(steps options.MaxDepth)
                    else
                        None
                )
            else
                Result.Manner.BreadthFirst
        ContinueAfterViolation = options.ContinueAfterViolation
        WalksBeside = options.Walks
        Workers =
            if options.Workers > 0 then
                options.Workers
            else
                Environment.ProcessorCount
        Memory = if options.Memory > 0L then Some options.Memory else None
        Checkpoint =
            if options.Checkpoint = "" then
                None
            else
                Some options.Checkpoint
        Resume = if options.Resume = "" then None else Some options.Resume
        Program = source.WholeText
        Progress =
            Some(fun p ->
                progress.Report
                    {
                        What = $"MODEL {p.Model}, {p.Search}"
                        Done = p.Distinct
                        Left = p.Waiting
                        Depth = p.Depth
                        Obligations = false
                    })
        Cancel = cancel
    }


[<NoEquality; NoComparison>]
type Checked =
    {
        Report: ModelReport
        /// without the verdicts, which the report has
        Diagnostics: Diagnostic list
        /// of the MODEL as it is written, even if the report has a violation of the wider search
        Result: Result.ModelResult
        /// the items that it needs if the wider search has not finished
        ToWrite: string
    }

/// Checks the MODELs of one program. `search` is the first search of a whole MODEL.
[<Sealed>]
type ModelChecker
    (
        search: Result.Options -> Program -> Model -> Result.ModelResult,
        options: VerifyOptions,
        request: Result.Options,
        source: SourceText,
        program: Program
    ) =

    let conclude
        (clock: Stopwatch)
        (model: Model, scenarios: ReachReport list)
        (first: Result.ModelResult)
        (goals: Lazy<(Reachable * Reachability.Answer) list>)
        : Checked =
        let confirmed, crossCheck = CrossChecks.run options request program model first
        let result, reachable = Reachables.run source goals.Force model confirmed

        {
            Report =
                { Convert.model source program clock.Elapsed.TotalSeconds result with
                    CrossCheck = crossCheck
                    Reachable = List.toArray (scenarios @ reachable)
                }
            Diagnostics =
                Conclusion.withoutVerdicts result.Diagnostics
                |> List.map (ModelChanges.blame (Option.toList (source.Changed model.Name)))
            Result = result
            ToWrite = ""
        }

    let widened (model: Model) (own: Checked) : Checked =
        match Search.WiderBounds.examine request program model own.Result with
        | None -> own
        | Some(Search.WiderBounds.Outcome.Holds(widening, result)) ->
            { own with
                Report = WiderSearch.holding (program, model) (widening, result) own.Result own.Report
                Diagnostics = own.Diagnostics @ WiderSearch.furtherGaps (widening, result) own.Diagnostics
            }
        | Some(Search.WiderBounds.Outcome.Unfinished _) when request.Cancel.IsCancellationRequested -> own
        | Some(Search.WiderBounds.Outcome.Unfinished(tried, bounds, reason)) ->
            { own with
                Diagnostics = WiderSearch.unfinished model (tried, reason) :: own.Diagnostics
                ToWrite = WiderSearch.asWritten own.Result.LackedIntegers bounds
            }
        | Some(Search.WiderBounds.Outcome.Violated(widening, wider, result)) ->
            let report, explanation =
                WiderSearch.violated (source, program, request) (widening, wider, result)

            { own with
                Report =
                    { report with
                        CrossCheck = own.Report.CrossCheck
                        Reachable = own.Report.Reachable
                    }
                Diagnostics = explanation
            }

    let finish (clock: Stopwatch) (model: Model) (own: Checked) : Checked =
        let whole = widened model own

        let report =
            { whole.Report with
                Seconds = clock.Elapsed.TotalSeconds
            }

        // The searches for gaps and beyond the bounds end quietly when they are cancelled, so what they missed is unknown.
        { whole with
            Report =
                if report.Verdict = ModelVerdict.Holds && request.Cancel.IsCancellationRequested then
                    { report with
                        Verdict = ModelVerdict.Undecided
                        Reason = "cancelled"
                    }
                else
                    report
        }

    let divided (units: Division.IUnits) (written: Model) : Lazy<Checked> option =
        let model, scenarios = Reachables.scenarios source request program written

        Division.divide units request source.Path program model
        |> Option.map (fun parts ->
            lazy
                (let clock = Stopwatch.StartNew()

                 conclude clock (model, scenarios) parts.Result.Value parts.Goals
                 |> finish clock model))

    member _.Check(written: Model) : Checked =
        let clock = Stopwatch.StartNew()
        let model, scenarios = Reachables.scenarios source request program written

        conclude
            clock
            (model, scenarios)
            (search (WiderSearch.forewarning program model request) program model)
            (lazy (Reachability.check request source.Path program model))
        |> finish clock model

    /// Without the SCENARIOs and REACHABLEs, which have no gaps.
    member _.CheckClaims(model: Model) : Checked =
        let clock = Stopwatch.StartNew()

        conclude clock (model, []) (search request program model) (lazy [])
        |> finish clock model

    /// Declares the units of a MODEL. A cross-check compares whole searches, so the merge would have to make it.
    member this.Declare(units: Units.Units, model: Model) : Lazy<Checked> =
        let weight =
            match options.ExpectedStates.TryGetValue model.Name with
            | true, states -> Units.usual + float states
            | _ -> 10.0 * Units.usual

        units.OfModel(model.Name, weight)
        |> Option.filter (fun _ -> not (options.CrossCheck || Seq.contains model.Name options.Undivided))
        |> Option.bind (fun parts -> divided parts model)
        |> Option.defaultWith (fun () -> units.Declare($"MODEL {model.Name}", [], weight, fun () -> this.Check model))
