namespace Mommie.Api

open System.Collections.Generic
open Mommie.Core.Semantics

module private RecordedProgram =
    /// The program with the MODEL that the run was made in, if its text is at hand.
    let load (run: Trace.Recording) (program: SourceText | null) : Mommie.Core.Model.Tree.Program option =
        Option.ofObj program
        |> Option.bind (fun text -> (ModelChanges.loadRecorded text (run.Model, run.ModelChanges)).Program)

/// Trace files.
[<AbstractClass; Sealed>]
type Traces =

    /// Reads a trace file. Bad input is a report with errors.
    static member Read(source: SourceText) : TraceReport = Traces.ReadMerged [| source |]

    /// Reads one trace file, or those of several nodes as one run. Bad input is a report with errors.
    static member ReadMerged(sources: IReadOnlyList<SourceText>) : TraceReport =
        let source = sources[0]

        match TraceSources.read (fun _ -> []) (List.ofSeq sources) with
        | Ok run -> Convert.recording (None, false) source.Path run.Recording
        | Error problems ->
            { Convert.recording
                  (None, false)
                  source.Path
                  {
                      Program = ""
                      File = ""
                      Hash = ""
                      Model = ""
                      ModelChanges = ""
                      Open = false
                      Nodes = []
                      Reductions = []
                      Principals = []
                      Violated = None
                      Trace = Trace.empty
                  } with
                Diagnostics = Convert.diagnostics problems
            }

    /// The same trace, with a story that draws on its program if that is at hand.
    static member Retell(trace: TraceReport, program: SourceText | null) : TraceReport =
        match TraceFile.read trace.File trace.Violation.Recorded with
        | Ok run -> Convert.recording (RecordedProgram.load run program, false) trace.File run
        | Error _ -> trace

    /// What a page shows of the trace. It draws on the program if that is at hand.
    static member View(trace: TraceReport, program: SourceText | null) : RunView =
        match TraceFile.read trace.File trace.Violation.Recorded with
        | Ok run -> RunViews.ofRecording (RecordedProgram.load run program) trace.File run
        | Error _ ->
            {
                Trace = trace
                Steps = trace.Violation.Story.Value.Steps
                Queues = [||]
                Losses = [||]
            }

    /// For each transition of the program, the PROCEDUREs and FUNCTIONs that it calls, directly or not.
    static member Callees(program: SourceText) : IReadOnlyDictionary<SourceSpan, IReadOnlyList<SourceSpan>> =
        let loaded = Load.program program

        Option.map2 Callees.ofTransitions loaded.Written loaded.Program
        |> Option.defaultValue []
        |> List.distinctBy (fst >> Convert.span)
        |> List.map (fun (transition, callees) -> Convert.span transition, Convert.list Convert.span callees)
        |> readOnlyDict

    /// Whether a program's text is the one that the trace was made from.
    static member IsOf(trace: TraceReport, program: SourceText) : bool =
        trace.ProgramHash = TraceFile.hash program.WholeText

    /// Validates a trace file against a program.
    static member Replay(program: SourceText, trace: SourceText) : ReplayReport =
        Traces.ReplayMerged(program, [| trace |], ReplayOptions())

    /// Validates one trace file, or those of several nodes as one run.
    static member ReplayMerged
        (program: SourceText, traces: IReadOnlyList<SourceText>, options: ReplayOptions)
        : ReplayReport =
        ReplayReports.ofTraces program (List.ofSeq traces) options

    /// The report of a replay that was interrupted before it had one.
    static member Interrupted: ReplayReport = ReplayReports.interrupted

    /// Whether a directory's file of this name is a log, a trace, or a rotated or compressed part of one.
    static member IsLogName(path: string, isMapped: bool) : bool =
        Mommie.Checking.Logs.LogParts.isLog isMapped path

    /// The same files, with the rotated parts of each log together, the oldest first. A map must have translated them.
    static member InOrder(logs: IReadOnlyList<LogStream>) : IReadOnlyList<LogStream> =
        Mommie.Checking.Logs.LogFiles.inOrder ReplayReports.sourceOf (List.ofSeq logs)
        |> List.concat
        |> Array.ofList
        :> IReadOnlyList<LogStream>

    /// Whether a file begins with the header of a plain log or with an event, apart from the application's own lines.
    static member IsPlain(log: LogStream) : bool =
        Mommie.Checking.Logs.LogFiles.isPlain (ReplayReports.sourceOf log) = Some true

    /// Whether it begins with the header of a trace instead.
    static member IsTagged(log: LogStream) : bool =
        Mommie.Checking.Logs.LogFiles.isPlain (ReplayReports.sourceOf log) = Some false

    /// Validates the plain logs of an implementation.
    static member ReplayLogs
        (program: SourceText, logs: IReadOnlyList<LogStream>, options: ReplayOptions)
        : ReplayReport =
        ReplayReports.ofLogs program (List.ofSeq logs) options
