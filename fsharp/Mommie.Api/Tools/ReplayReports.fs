namespace Mommie.Api

open System.Collections.Generic
open Mommie.Core.Model.Tree
open Mommie.Core.Semantics
open Mommie.Checking
open Mommie.Checking.Runs
open Mommie.Checking.Logs

/// A file that may be a plain log. Its content is seekable, and UTF-8 without a byte order mark.
[<Sealed>]
type LogStream(path: string, content: System.IO.Stream) =
    member _.LogPath: string = path
    member _.Content: System.IO.Stream = content

    /// The number of its log, if the user has listed that log's parts, which must then come in order. Otherwise their names decide.
    member val Listed: System.Nullable<int> = System.Nullable() with get, set

/// What `replay` does besides validating.
[<Sealed>]
type ReplayOptions() =
    /// The MODEL of plain logs whose headers name none. With it, they need no header.
    member val Model: string | null = null with get, set

    /// Whether the logs are translations by a `LogMap`, which need no header.
    member val IsMapped: bool = false with get, set

    /// Whether to evaluate the program's INVARIANTs along a run of real nodes.
    member val ChecksInvariants: bool = false with get, set

    /// Whether that leaves out a trace from the search of a MODEL, which is otherwise refused, and one that records a violation.
    member val ExemptsCounterexamples: bool = false with get, set

    /// The keys of the gaps that the user has stated. Those get no warning, and leave the verdict as it is.
    member val StatedGaps: IReadOnlyCollection<string> = [||] with get, set

    /// The known deviations of the implementation that wrote plain logs, each as `Transition.part`.
    member val Allowed: IReadOnlyList<string> = [||] with get, set

    /// The most candidates that a complete search tries for one event of a plain log.
    member val MaxStates: int = 50_000 with get, set

    /// The budgets of `ChecksInvariants` on plain logs, by name.
    member val Budgets: IReadOnlyDictionary<string, int64> =
        readOnlyDict [ for b in Budgets.Replay.all -> b.Name, b.Usual ] with get, set

    /// How many of the run's last steps the report has.
    member val StepsShown: int = 0 with get, set

    /// Takes what is being done, if it is not validating, how much of that is done, and the total, or 0 if that is unknown.
    member val Progress: System.Action<string, int, int> =
        System.Action<string, int, int>(fun _ _ _ -> ()) with get, set

    /// Takes how many events of plain logs are known to be valid, their total, and the line of the next one.
    member val OnValid: System.Action<int, int, SourceSpan> =
        System.Action<int, int, SourceSpan>(fun _ _ _ -> ()) with get, set

/// A part of a transition in which an implementation is allowed to differ.
type KnownDeviation =
    {
        Name: string
        /// How often the runs that were found needed it.
        Count: int
        /// What allowing it leaves unchecked.
        Unchecked: string
    }

    /// The errors of names that the program lacks. There are none if the program itself has errors.
    static member Problems(program: SourceText, names: IReadOnlyList<string>) : IReadOnlyList<Diagnostic> =
        (Load.program program).Program
        |> Option.bind (fun typed -> Allowances.problem typed (List.ofSeq names))
        |> Option.toList
        |> Convert.diagnostics

/// The result of validating a trace or logs against a program.
type ReplayReport =
    {
        /// Whether the program has a run that explains every step.
        Accepted: bool
        /// The number of steps or events.
        Steps: int
        /// After an accepted trace of real nodes: what could fire next without another call, once its delay is over.
        Enabled: IReadOnlyList<string>
        Model: string
        /// The items that `--set` had put into the MODEL of a trace; empty if it is as written.
        ModelChanges: string
        /// The nodes that were checked, if the statements of some others were trusted.
        Nodes: IReadOnlyList<string>
        /// The nodes whose steps were checked.
        Covered: IReadOnlyList<string>
        /// The honest nodes without a log or trace, whose statements were trusted.
        Trusted: IReadOnlyList<string>
        /// The transitions that no checked node has fired, in a run of real nodes.
        Unexercised: IReadOnlyList<string>
        /// The INVARIANTs that hold in the runs that were tried. The logs may allow others.
        Holding: IReadOnlyList<string>
        /// One for each name that the options allow.
        Deviations: IReadOnlyList<KnownDeviation>
        /// The fields of events that were ignored.
        Ignored: IReadOnlyList<string>
        /// The number of the application's own lines in plain logs.
        SkippedLines: int
        LeftOut: IReadOnlyList<Shortfall>
        /// The claims that are not fully checked, stated or not.
        Gaps: IReadOnlyList<RunGap>
        /// The violation that an accepted trace records, and so ends in; empty if there is none.
        Recorded: string
        /// The run up to a refusal or a violation, if steps were asked for.
        Run: TraceReport | null
        /// How many steps precede those of `Run`.
        StepsOmitted: int
        /// Errors of the input, the first step that the program does not allow, or the INVARIANTs that are not known to hold.
        Diagnostics: IReadOnlyList<Diagnostic>
        Verdict: Verdict
    }

/// Validates traces and plain logs, and reports on both in one form.
module internal ReplayReports =
    type private Problem = Mommie.Core.Text.Diagnostic

    module Problems = Mommie.Core.Text.Diagnostic

    let sourceOf (log: LogStream) : LogFiles.Source =
        {
            Path = log.LogPath
            Content = log.Content
            Listed = Option.ofNullable log.Listed
        }

    let private unusable (problems: Problem list) : ReplayReport =
        {
            Accepted = false
            Steps = 0
            Enabled = [||]
            Model = ""
            ModelChanges = ""
            Nodes = [||]
            Covered = [||]
            Trusted = [||]
            Unexercised = [||]
            Holding = [||]
            Deviations = [||]
            Ignored = [||]
            SkippedLines = 0
            LeftOut = [||]
            Gaps = [||]
            Recorded = ""
            Run = null
            StepsOmitted = 0
            Diagnostics = Convert.diagnostics problems
            Verdict = Verdict.Error
        }

    /// The report of a replay that was interrupted before it had one.
    let interrupted: ReplayReport =
        { unusable [] with
            Verdict = Verdict.Undecided
        }

    let private judged
        (options: ReplayOptions)
        (all: Problem list, gaps: RunGaps.Gap list)
        (run: (Trace.Recording * int) option)
        : ReplayReport =
        let unstated =
            [
                for gap in gaps do
                    if not (Seq.contains gap.Key options.StatedGaps) then
                        gap.Warning
            ]

        let isOfGap (d: Problem) : bool =
            gaps
            |> List.exists (fun gap -> gap.Warning.Code = d.Code && gap.Warning.Message = d.Message)

        let findings = List.filter (isOfGap >> not) all @ unstated

        { unusable findings with
            Gaps = GapReports.convert gaps
            Run =
                run
                |> Option.map (fun (recording, _) -> Convert.recording (None, false) recording.File recording)
                |> Option.toObj
            StepsOmitted = run |> Option.fold (fun _ -> snd) 0
            Verdict =
                if List.exists Problems.isError findings then
                    Verdict.Refuted
                elif not unstated.IsEmpty || findings |> List.exists (fun d -> d.Code = "MOM4107") then
                    Verdict.Undecided
                else
                    Verdict.Ok
        }

    /// A run whose principals and constants are those of no MODEL brings its own.
    let withSetting (program: SourceText) (setting: string) : SourceText =
        if setting = "" then
            program
        else
            program.WithText(program.Text + "\n" + setting + "\n")

    /// Whether the span lies in such a MODEL, which stands in no file.
    let isInSetting (program: SourceText) (span: Mommie.Core.Text.Span) : bool =
        span.File = program.Path
        && span.StartLine > program.Text.TrimEnd().Split('\n').Length

    /// Moves a problem in such a MODEL to the file whose header has it.
    let placedInHeader (program: SourceText) (header: string) (d: Problem) : Problem =
        if isInSetting program d.Span then
            { d with
                Span = Load.wholeFile header
                Message = "in the header's setting: " + d.Message
                Fix = None
            }
        else
            d

    let private ofValidIndex
        (program: SourceText)
        (header: string)
        (index: LogFiles.Index)
        (options: ReplayOptions)
        : ReplayReport =
        let loaded = Load.program (withSetting program (defaultArg index.Header.Setting ""))

        let placed: Problem -> Problem = placedInHeader program header

        let asked: LogReplay.Options =
            {
                Model = Option.ofObj options.Model
                ChecksInvariants = options.ChecksInvariants
                Allowed = List.ofSeq options.Allowed
                MaxStates = options.MaxStates
                Amounts = Map [ for KeyValue(name, amount) in options.Budgets -> name, amount ]
                StepsShown = options.StepsShown
                Progress = fun doing count total -> options.Progress.Invoke(doing, count, total)
                OnValid = fun count total next -> options.OnValid.Invoke(count, total, Convert.span next)
            }

        match loaded.Program |> Option.map (fun typed -> LogReplay.replay typed index asked) with
        | None -> unusable (List.map placed loaded.Diagnostics)
        | Some(Error problem) -> unusable [ placed problem ]
        | Some(Ok report) ->
            { judged options (report.Diagnostics, report.Gaps) report.Run with
                Accepted = report.IsValid
                Steps = report.Events
                Model = report.Model
                Nodes =
                    if report.Trusted.IsEmpty then
                        [||]
                    else
                        Array.ofList report.Logged
                Unexercised = Array.ofList report.Unexercised
                Holding = Array.ofList report.Holding
                Deviations =
                    [|
                        for d in report.Deviations ->
                            {
                                Name = d.Name
                                Count = d.Count
                                Unchecked = d.Unchecked
                            }
                    |]
                Ignored = Array.ofList report.Ignored
                SkippedLines = report.Skipped
                Covered = Array.ofList report.Logged
                Trusted = Array.ofList report.Trusted
                LeftOut = Shortfalls.convert report.LeftOut
            }

    let ofLogs (program: SourceText) (logs: LogStream list) (options: ReplayOptions) : ReplayReport =
        match
            LogFiles.index
                (isNull options.Model && not options.IsMapped)
                (fun path line -> options.Progress.Invoke("reading " + path, line, 0))
                (List.map sourceOf logs)
        with
        | Error problem -> unusable [ problem ]
        | Ok index -> ofValidIndex program logs.Head.LogPath index options

    let private versionWarnings (program: SourceText) (trace: SourceText) (recording: Trace.Recording) : Problem list =
        // A generated node knows the hash of its program, not the text.
        let isSame =
            match TraceFile.headerText "programHash" trace.Text with
            | "" -> recording.Hash = "" || recording.Hash = TraceFile.hash program.WholeText
            | hash -> Option.map Mommie.Core.Typing.Typing.programHash (Load.program program).Written = Some hash

        [
            if not isSame then
                Problems.warning
                    "MOM4103"
                    (Load.wholeFile trace.Path)
                    $"the trace was recorded from a different version of {program.Path}"
        ]

    let private complaint (program: SourceText) (run: TraceSources.Run) (r: TraceDifference.Refusal) : Problem =
        let steps = run.Recording.Trace.Steps

        let what =
            match List.tryItem (r.Step - 1) steps with
            | None -> if r.Step = 0 then "the start" else "the end"
            | Some s when s.Transition = "" -> $"step {r.Step}, at {s.Node},"
            | Some s -> $"step {r.Step}, {s.Node}: {s.Transition},"

        let told = run.Place(min r.Step steps.Length)

        let at (span: Mommie.Core.Text.Span) : Problem =
            Problems.error "MOM4102" span $"{what} does not match the program's behaviour: {r.Message}"

        if isInSetting program r.Span then
            at told
        else
            at r.Span |> Problems.withRelated told "the step in the trace"

    /// The last `most` of the trace's first `count` steps, and how many precede them.
    let private excerpt
        (recording: Trace.Recording)
        (most: int)
        (count: int)
        (violated: Trace.Violated option)
        : Trace.Recording * int =
        let upTo = List.truncate count recording.Trace.Steps
        let earlier, steps = List.splitAt (max 0 (upTo.Length - most)) upTo

        let latest =
            Map
                [
                    for s in earlier do
                        for c in s.Changes -> (c.Node, c.Name), c.After
                ]

        let initial (c: Trace.Change) : Trace.Change =
            let value = defaultArg (latest.TryFind(c.Node, c.Name)) c.After
            { c with Before = value; After = value }

        let trace: Trace.Trace =
            { recording.Trace with
                Initial = List.map initial recording.Trace.Initial
                Steps = steps |> List.mapi (fun i s -> { s with Number = i + 1 })
                Cycle = None
            }

        { recording with
            Trace = trace
            Violated = violated
        },
        earlier.Length

    let private unexercised (program: Program) (recording: Trace.Recording) : string list =
        let fired =
            recording.Trace.Steps
            |> List.filter _.Kind.IsTransition
            |> List.groupBy _.Node
            |> Map.ofList

        RunClaims.unexercised
            program
            [
                for model in program.Models |> List.filter (fun m -> m.Name = recording.Model) do
                    for role, members in model.Principals do
                        for node in
                            members
                            |> List.filter (fun m -> recording.Nodes.IsEmpty || List.contains m recording.Nodes) ->
                            role, set [ for s in defaultArg (fired.TryFind node) [] -> s.Transition ]
            ]

    let private ofRun
        (program: SourceText)
        (trace: SourceText)
        (typed: Program)
        (run: TraceSources.Run)
        (options: ReplayOptions)
        : ReplayReport =
        let recording = run.Recording
        let steps = recording.Trace.Steps.Length
        let warnings = run.Warnings @ versionWarnings program trace recording
        let watcher = RunClaims.Watcher(typed, recording)

        let checksInvariants =
            options.ChecksInvariants
            && recording.Open
            && not (options.ExemptsCounterexamples && recording.Violated.IsSome)

        let before (step: int) (started: Start.Started) (states: World.State list) : unit =
            options.Progress.Invoke("", step - 1, steps)

            if checksInvariants then
                watcher.After(step - 1, started, states)

        let checking =
            if checksInvariants then
                { typed with
                    Models = List.map (RunClaims.checkingAll typed) typed.Models
                }
            else
                typed

        let stopped (count: int) (d: Problem) : Trace.Recording * int =
            excerpt
                recording
                options.StepsShown
                count
                (Some
                    { LogReplay.asViolation { d with Span = run.Place count } with
                        Span = Mommie.Core.Text.Span.none
                    })

        let report
            (findings: Problem list, gaps: RunGaps.Gap list)
            (shown: Lazy<Trace.Recording * int>)
            : ReplayReport =
            { judged options (warnings @ findings, gaps) (if options.StepsShown > 0 then Some shown.Value else None) with
                Steps = steps
                Model = recording.Model
                ModelChanges = recording.ModelChanges
                Nodes =
                    if set (List.collect snd recording.Principals) = set recording.Nodes then
                        [||]
                    else
                        Array.ofList recording.Nodes
                Covered =
                    Array.ofList (
                        if recording.Nodes.IsEmpty then
                            List.collect snd recording.Principals
                        else
                            recording.Nodes
                    )
                    |> Array.distinct
                Trusted =
                    if recording.Nodes.IsEmpty then
                        [||]
                    else
                        List.collect snd recording.Principals
                        |> List.except (recording.Nodes @ defaultArg recording.Trace.Start.Byzantine [])
                        |> Array.ofList
            }

        let whole =
            lazy
                (if recording.Open then
                     excerpt recording options.StepsShown steps None
                 else
                     recording, 0)

        let violations () : (Problem * Lazy<Trace.Recording * int>) list =
            [
                for verdict in watcher.Verdicts do
                    match snd verdict with
                    | RunClaims.Verdict.Violated(count, _) ->
                        let d = (RunClaims.diagnostic run.Place verdict).Value
                        d, lazy (stopped count d)
                    | _ -> ()
            ]

        // The steps up to a violation are valid, so it stands even if the rest is interrupted.
        let outcome =
            try
                Some(Replay.replayToEnd before checking recording)
            with :? System.OperationCanceledException when not (violations ()).IsEmpty ->
                None

        match outcome with
        | None -> report (List.map fst (violations ()), []) (snd (violations ()).Head)
        | Some(Error problems) ->
            unusable (
                warnings
                @ [
                    for d in problems ->
                        if d.Span.File = "" then
                            { d with
                                Span = Load.wholeFile trace.Path
                            }
                        else
                            d
                ]
            )
        | Some(Ok(Replay.Outcome.Refused refusal, _)) ->
            let d = complaint program run refusal
            report ([ d ], []) (lazy stopped (min refusal.Step steps) { d with Related = [] })
        | Some(Ok(_, enabled)) when recording.Open && steps = 0 && recording.Violated.IsNone ->
            { report ([ LogReplay.checksNothing (run.Place 0) "the trace has no steps" ], []) whole with
                Enabled = Array.ofList enabled
            }
        | Some(Ok(Replay.Outcome.Accepted, enabled)) ->
            let found = violations ()

            { report
                  (List.map fst found, List.choose (RunGaps.ofClaim []) watcher.Verdicts)
                  (List.head (List.map snd found @ [ whole ])) with
                Accepted = true
                Recorded = recording.Violated |> Option.fold (fun _ v -> v.Message) ""
                Enabled = Array.ofList enabled
                Unexercised =
                    if recording.Open then
                        Array.ofList (unexercised typed recording)
                    else
                        [||]
                Holding =
                    [|
                        for claim, verdict in watcher.Verdicts do
                            if verdict.IsHolds then
                                claim.Name
                    |]
            }

    let ofTraces (program: SourceText) (traces: SourceText list) (options: ReplayOptions) : ReplayReport =
        let header (name: string) : string =
            TraceFile.headerText name traces.Head.Text

        let loaded =
            match header "set" with
            | "" -> Load.asReleased (withSetting program (header "setting"))
            | changes -> ModelChanges.loadRecorded program (header "model", changes)

        let fieldsOf (record: string) : string list =
            loaded.Program |> Option.fold (fun _ typed -> Data.fields typed record) []

        match loaded.Program, TraceSources.read fieldsOf traces with
        | None, Ok _ -> unusable loaded.Diagnostics
        | None, Error problems -> unusable (loaded.Diagnostics @ problems)
        | Some _, Error problems -> unusable problems
        | Some _, Ok run when
            options.ChecksInvariants
            && not (run.Recording.Open || options.ExemptsCounterexamples)
            ->
            unusable
                [
                    Problems.error
                        "MOM4104"
                        (run.Place 0)
                        "--invariants is for runs of real nodes, but this trace is from a search of a MODEL"
                    |> Problems.withMend "Leave the option out. The violation that the trace records is checked anyway."
                ]
        | Some typed, Ok run ->
            let report = ofRun program traces.Head typed run options

            let otherOrders: Shortfall =
                {
                    Budget = "one-order"
                    What = $"all but one order of the steps of the {traces.Length} traces, for the INVARIANTs"
                    Count = int64 traces.Length
                    Option = ""
                }

            if traces.Length > 1 && report.Holding.Count > 0 then
                { report with
                    LeftOut = [| otherOrders |]
                }
            else
                report
