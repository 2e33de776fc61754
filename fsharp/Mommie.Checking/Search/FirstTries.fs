/// Looks for a violation in a part of a MODEL, where even a short counterexample would wait long for the search of the whole.
///
/// The runs of such a part are runs of the MODEL, so a violation among them counts. Any other result is discarded.
module internal Mommie.Checking.Search.FirstTries

open Mommie.Core.Model
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Core.Semantics.Value
open Mommie.Core.Semantics.World
open Mommie.Core.Semantics.Start
open Mommie.Core.Semantics.ResolvedModel
open Mommie.Checking
open Mommie.Checking.Result
open Mommie.Checking.Reporting

/// Up to so many tables, the whole search starts at once.
let private few: float = 10_000.0

/// The states of one try.
let private mostStates: int64 = 200_000L

/// A state is dear if its successors take more than so many matches and lies.
let private dearEffort: int64 = 2_000L

/// The matches and lies of the try with `DEPTH 0`.
let private shallowEffort: int64 = 500_000L

/// A dear state is sought in runs of so many steps, from so many placements of faults.
let private probedSteps: int = 8

let private probedPlacements: int = 4

/// A search that counts all states, or that goes on from a checkpoint, has no use for an early violation.
let private isWanted (options: Options) : bool =
    not (options.ContinueAfterViolation || options.Resume.IsSome)

/// The search of one part.
let private tryPart
    (search: Options -> ResolvedModel -> ModelResult)
    (options: Options)
    (program: Program, part: Model)
    : ModelResult =
    search
        { renamed (fun search -> $"{search} in a part of the MODEL") options with
            MaxStates = Some(options.MaxStates |> Option.fold min mostStates)
            Checkpoint = None
        }
        (ResolvedModel(program, part))

let private foundBy (line: string) (result: ModelResult) : ModelResult =
    { result with
        Bounds = result.Bounds @ [ line ]
    }

/// The sizes of the samples. Each is at most a sixteenth of the next search, and has at most a million entries in all.
let private sizes (tables: float, entries: int) : int list =
    [ 16; 256; 4096 ]
    |> List.filter (fun size ->
        tables > few
        && 16.0 * float size <= tables
        && int64 size * int64 entries <= 1_000_000L)

/// Whether `withFewTables` searches at all. `size` is that of `PureTables`.
let samplesTables (options: Options) (size: float * int) : bool =
    isWanted options && not (sizes size).IsEmpty

/// The result of the first sample of the PURE EXTERNs' tables with a violation. The whole search begins with one initial state for
/// each table, and there may be millions. `search` is the search of one MODEL.
let withFewTables
    (search: Options -> ResolvedModel -> ModelResult)
    (options: Options)
    (resolved: ResolvedModel)
    (size: float * int)
    : ModelResult option =
    let rec attempt (counts: int list) : ModelResult option =
        match counts with
        | [] -> None
        | count :: larger ->
            let sample: Model =
                { resolved.Model with
                    SampledTables = Some count
                }

            let result = tryPart search options (resolved.Program, sample)

            let line =
                $"the violation was found under a sample of {count} tables of the PURE EXTERNs' results; another table may have a shorter run"

            match result.Verdict with
            | Verdict.Violated -> Some(foundBy line result)
            | Verdict.Holds -> attempt larger
            // A sample may lack the tables that BOUND or START admits. If a limit stopped it, that would stop a larger one sooner.
            | Verdict.Undecided _ when
                result.Explosion.IsNone
                && result.DistinctStates < Option.fold min mostStates options.MaxStates
                && not options.Cancel.IsCancellationRequested
                ->
                attempt larger
            | Verdict.Undecided _ -> None

    if samplesTables options size then
        attempt (sizes size)
    else
        None

/// Whether a few short runs with Byzantine nodes meet a dear state. Each run takes the last successor that differs from its state.
let private hasDearState (options: Options) (started: Started) (placements: (Value * Value) list) : bool =
    let machine = Step.Machine started
    started.World.Interrupt <- options.Cancel

    let rec follow (steps: int) (state: State) : unit =
        let last: State option ref = ref None
        started.World.Left <- dearEffort

        let visit (_: Firing.StepId) (next: View.View) (_: Firing.Failure option) : unit =
            match next with
            | :? View.Plain as plain when fingerprint plain.Values <> fingerprint state ->
                last.Value <- Some plain.Values
            | _ -> ()

        for move in machine.Moves do
            machine.Move(move, View.Plain state, Step.ViewVisit visit)

        if steps > 1 then
            last.Value |> Option.iter (follow (steps - 1))

    let followOnly (first: State) : unit =
        follow probedSteps (Array.copy first)
        raise Enough

    let probe (placement: Value * Value) : unit =
        started.World.Left <- System.Int64.MaxValue
        initial started [ placement ] followOnly

    try
        placements
        |> List.sortBy (fun (byzantine, _) -> -byzantine.Items.Length)
        |> List.truncate probedPlacements
        |> List.iter probe

        false
    with Interrupted ->
        true

/// The result of a short search with `DEPTH 0`, if the default DEPTH makes states dear and that search finds a violation. DEPTH also
/// decides which arguments the PURE EXTERNs' tables have, so the run counts only if `replays` accepts it for the MODEL as written.
let withoutNesting
    (search: Options -> ResolvedModel -> ModelResult)
    (replays: ModelResult -> bool)
    (options: Options)
    (resolved: ResolvedModel, plan: Plan.Plan)
    : ModelResult option =
    let shallow: Model =
        { resolved.Model with
            Deepest = Some(Build.integer 0L)
        }

    // Effort is the same on every machine only with one worker.
    let short: Options =
        { options with
            Workers = 1
            MaxEffort = min options.MaxEffort shallowEffort
            SafetyOnly = true
            Progress = None
        }

    let line =
        "the MODEL's states have very many successors, so a short search with `DEPTH 0;` came first, and found this run; "
        + "the MODEL may have a shorter one. Add that item to check your fix"

    // The probe ignores BOUND, so what it notes about lies must not count for the search.
    let probed: Plan.Plan = { plan with LieLog = LieLog.Log() }

    if
        isWanted options
        && not options.Manner.IsSimulation
        && Explosion.Suggestions.nestsByDefault plan
        && Refusals.guarded resolved probed (hasDearState options) |> Result.contains true
    then
        Some(tryPart search short (resolved.Program, shallow))
        |> Option.filter (fun result -> result.Verdict.IsViolated && replays result)
        |> Option.map (foundBy line)
    else
        None
