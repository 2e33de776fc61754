namespace Mommie.Api

open System
open System.Collections.Generic
open System.Diagnostics
open System.Net
open System.Net.Sockets
open System.Threading
open Mommie.Core
open Mommie.Core.Text
open Mommie.Checking
open Mommie.Checking.Tlc

/// How TLC is run. C# sets the properties in an object initializer.
[<Sealed>]
type TlcOptions() =

    /// The MODELs to check, by name; empty for all.
    member val Models: IReadOnlyList<string> = [||] with get, set

    /// TLC's worker threads; 0 for one per processor.
    member val Workers = 0 with get, set

    /// Go on after the first violation, so that the whole state space is counted.
    member val ContinueAfterViolation = false with get, set

    /// Random runs instead of a search: how many; 0 for a search.
    member val Simulate = 0L with get, set

    /// How many states a random run has at most; 0: as TLC has it.
    member val Depth = 0L with get, set

    /// Where the random numbers start; null: TLC chooses.
    member val Seed: Nullable<int64> = Nullable() with get, set

    /// TLC's distributed mode, with so many workers on this machine; negative for one process.
    member val Distributed = -1 with get, set

    /// The name or address under which workers on other machines reach the server; empty for workers on this machine alone.
    member val Host = "" with get, set

    /// The server's port; 0 for TLC's own, or a free one where all workers are on this machine.
    member val Port = 0 with get, set

    /// Keep the search every so many minutes, in `States`; 0 for never.
    member val Checkpoint = 0 with get, set

    /// Where the search is kept; empty for nowhere.
    member val States = "" with get, set

    /// Go on with the search that `States` keeps.
    member val Recover = false with get, set

    /// Where tla2tools.jar is; empty for the usual places.
    member val Jar = "" with get, set

    /// Further options of TLC: those that `TlcRunner.Refusals` has nothing against.
    member val Extra: IReadOnlyList<string> = [||] with get, set

/// What there is of what running TLC needs; empty texts for what was not found.
type TlcNeeds =
    {
        /// the java that would run it
        Java: string
        /// the tla2tools.jar
        Jar: string
        /// the version of TLC in it, where that can be read
        Version: string
        /// whether it is a version that works
        Works: bool
    }

/// A MODEL whose START is resolved, before TLC runs.
type internal PreparedModel =
    {
        Resolved: Semantics.ResolvedModel.ResolvedModel
        Scenarios: ReachReport list
        /// its result, if `verify` would refuse it too
        Refused: Result.ModelResult option
    }

/// MODELs checked by TLC, reported in the program's terms.
[<AbstractClass; Sealed>]
type TlcRunner =

    /// What TLC says of one MODEL.
    static let run
        (tlc: Invocation.TlcOptions * Tools.Tools)
        (embedded: Result.Options)
        (source: SourceText)
        (emitted: Tla.Emit.ModelEmission list)
        (prepared: PreparedModel)
        : ModelChecks.Checked =
        let clock = Stopwatch.StartNew()
        let resolved = prepared.Resolved

        let own =
            prepared.Refused
            |> Option.defaultWith (fun () ->
                emitted
                |> List.filter (fun e -> e.Model = resolved.Model.Name)
                |> Tlc.checkModel (fst tlc) (snd tlc))

        let witnesses () : (Model.Tree.Reachable * Reachability.Answer) list =
            [
                for goal in resolved.Goals ->
                    goal,
                    (match own.Verdict with
                     | Result.Verdict.Undecided why when prepared.Refused.IsSome -> Reachability.Answer.Undecided why
                     | _ -> Witnesses.search tlc embedded source.Path resolved goal)
            ]

        let result, reachable = Reachables.run source witnesses resolved.Model own

        {
            Report =
                { Convert.model source resolved.Program clock.Elapsed.TotalSeconds result with
                    Reachable = List.toArray (prepared.Scenarios @ reachable)
                }
            Diagnostics = Conclusion.withoutVerdicts result.Diagnostics
            Result = result
            ToWrite = ""
        }

    /// TLC cannot tell what a MODEL leaves out. So if it holds, the embedded checker looks for its gaps, and beyond its unwritten bounds.
    static let withGaps
        (checker: ModelChecks.ModelChecker)
        (prepared: PreparedModel)
        (tlc: ModelChecks.Checked)
        : ModelChecks.Checked =
        if tlc.Report.Verdict <> ModelVerdict.Holds then
            tlc
        else
            let own = checker.CheckClaims prepared.Resolved.Model

            let report =
                match own.Report.Verdict with
                | ModelVerdict.Violated ->
                    { own.Report with
                        Reachable = tlc.Report.Reachable
                    }
                | ModelVerdict.Holds ->
                    { tlc.Report with
                        ChosenBounds = own.Report.ChosenBounds
                        Restrictions =
                            Convert.strings
                                [
                                    yield! tlc.Report.Restrictions
                                    if not (Seq.isEmpty own.Report.ChosenBounds) then
                                        $"""the embedded checker has searched it with {String.Join("; ", own.Report.ChosenBounds)}"""
                                ]
                        Vacuous = own.Report.Vacuous
                    }
                | _ ->
                    { tlc.Report with
                        Verdict = ModelVerdict.Undecided
                        Reason = $"TLC found no violation, but the search for gaps did not finish: {own.Report.Reason}"
                    }

            { own with
                Report = report
                Diagnostics =
                    own.Diagnostics @ tlc.Diagnostics
                    |> List.distinctBy (fun d -> d.Code, d.Message, d.Span.File, d.Span.StartLine)
            }

    /// Does what `verify` does before it searches a MODEL.
    static let prepare
        (embedded: Result.Options)
        (source: SourceText)
        (program: Model.Tree.Program)
        (model: Model.Tree.Model)
        : PreparedModel =
        let opened, scenarios = Reachables.scenarios source embedded program model
        let resolved = Semantics.ResolvedModel.ResolvedModel(program, opened)

        {
            Resolved = resolved
            Scenarios = scenarios
            Refused = Checker.refusal embedded resolved
        }

    /// The TLA+ of the MODELs that were not refused.
    static let emit
        (source: SourceText)
        (program: Model.Tree.Program)
        (prepared: PreparedModel list)
        : Result<Tla.Emit.Emitted, Text.Diagnostic list> =
        let accepted =
            [
                for p in prepared do
                    if p.Refused.IsNone then
                        p.Resolved.Model
            ]

        let opened (m: Model.Tree.Model) : Model.Tree.Model =
            accepted
            |> List.tryFind (fun other -> other.Name = m.Name)
            |> Option.defaultValue m

        if accepted.IsEmpty then
            Ok
                {
                    Files = []
                    Models = []
                    Remarks = []
                }
        else
            Tla.Emit.emit
                { program with
                    Models = List.map opened program.Models
                }
                [ for m in accepted -> m.Name ]
                source.Path

    /// A port that nobody listens on now.
    static let free () =
        use listener = new TcpListener(IPAddress.Loopback, 0)
        listener.Start()

        match listener.LocalEndpoint with
        | :? IPEndPoint as here -> here.Port
        | _ -> 10997

    static let request (options: TlcOptions) (progress: IProgress<Progress>) cancel : Invocation.TlcOptions =
        { Invocation.defaults with
            Workers = if options.Workers > 0 then Some options.Workers else None
            ContinueAfterViolation = options.ContinueAfterViolation
            Simulate =
                if options.Simulate > 0L then
                    Some
                        {
                            Runs = options.Simulate
                            Depth = if options.Depth > 0L then Some options.Depth else None
                            Seed = Option.ofNullable options.Seed
                        }
                else
                    None
            Distributed =
                if options.Distributed < 0 then
                    None
                else
                    Some
                        {
                            Workers = options.Distributed
                            Host =
                                if options.Host = "" then
                                    Invocation.loopback
                                else
                                    options.Host
                            Port =
                                if options.Port > 0 then options.Port
                                elif options.Host = "" then free ()
                                else 10997
                        }
            Checkpoint =
                if options.Checkpoint > 0 then
                    Some options.Checkpoint
                else
                    None
            Recover = options.Recover
            Directory = if options.States = "" then None else Some options.States
            Extra =
                match Passed.read (List.ofSeq options.Extra) with
                | Ok words -> words
                | Error refusal -> invalidArg (nameof options) refusal.Message
            Progress =
                Some(fun p ->
                    progress.Report
                        {
                            What = "TLC, MODEL " + p.Model
                            Done = p.Distinct
                            Left = p.Waiting
                            Depth = p.Depth
                            Obligations = false
                        })
            Cancel = cancel
        }

    static let exposure (options: TlcOptions) : Text.Diagnostic list =
        [
            if
                options.Distributed >= 0
                && options.Host <> ""
                && options.Host <> Invocation.loopback
            then
                Diagnostic.warning
                    "MOM5209"
                    Span.none
                    "with --host, distributed TLC listens on all interfaces without authentication"
                |> Diagnostic.withMend "Use a trusted network, or leave out --host if all workers are on this machine."
        ]

    /// The warnings that a run with these options will have, for showing them before it starts.
    static member Warnings(options: TlcOptions) : IReadOnlyList<Mommie.Api.Diagnostic> =
        Convert.diagnostics (exposure options)

    /// Emits a program and runs TLC on each MODEL. Like a verification, but nothing is proved.
    static member Run
        (source: SourceText, options: TlcOptions, progress: IProgress<Progress>, cancel: CancellationToken)
        : VerifyReport =
        let loaded = Load.program source

        match loaded.Written, loaded.Program with
        | None, _
        | _, None -> Conclusion.refused source loaded loaded.Diagnostics
        | Some written, Some program ->
            let jar = if options.Jar = "" then None else Some options.Jar

            match Load.unknownModels source program options.Models, Tools.find jar with
            | (_ :: _ as unknown), _ -> Conclusion.refused source loaded (loaded.Diagnostics @ unknown)
            | [], Error missing -> Conclusion.refused source loaded (loaded.Diagnostics @ missing)
            | [], Ok tools when options.Distributed >= 0 && not (Tools.distributes tools.Jar) ->
                let broken =
                    Diagnostic.error
                        "MOM5206"
                        Span.none
                        (tools.Jar
                         + " has no working distributed mode: workers could not call its set of fingerprints")
                    |> Diagnostic.withMend
                        "Say with --tla2tools where an earlier one is, such as TLC 2.19 (release 1.7.4)."

                Conclusion.refused source loaded (loaded.Diagnostics @ [ broken ])
            | [], Ok tools ->
                let request = request options progress cancel

                let embedded =
                    { Result.defaults with
                        Workers = defaultArg request.Workers Environment.ProcessorCount
                        Program = source.WholeText
                        Progress = request.Progress
                        Cancel = cancel
                    }

                let prepareAll () =
                    let prepared =
                        program.Models
                        |> List.filter (fun m -> options.Models.Count = 0 || Seq.contains m.Name options.Models)
                        |> List.map (prepare embedded source program)

                    prepared, emit source program prepared

                match Work.Until(cancel, prepareAll) with
                | _, Error problems -> Conclusion.refused source loaded (loaded.Diagnostics @ problems)
                | prepared, Ok emitted ->
                    let own =
                        { embedded with
                            Progress = (ModelChecks.request (VerifyOptions()) progress cancel source).Progress
                        }

                    let checker =
                        ModelChecks.ModelChecker(Checker.check, VerifyOptions(), own, source, program)

                    let checks =
                        prepared
                        |> List.filter (fun _ -> not cancel.IsCancellationRequested)
                        |> List.map (fun model ->
                            run (request, tools) embedded source emitted.Models model
                            |> withGaps checker model)

                    let scope: Gaps.Scope =
                        {
                            Written = written
                            Typed = program
                            Request = own
                            ChecksModels = not cancel.IsCancellationRequested
                            IsChanged = false
                            ProvesInvariants = false
                            IsStrict = false
                        }

                    let found = checks |> List.collect _.Diagnostics

                    let settled =
                        StatedGaps.settle
                            (scope, false)
                            (loaded.Diagnostics @ exposure options @ emitted.Remarks @ found)
                            checks

                    Conclusion.report' source loaded settled.Diagnostics settled.Models [] None cancel
                    |> StatedGaps.conclude settled

    /// What speaks against these words as `Extra`: nothing, or the first option of TLC that is not passed on.
    static member Refusals(extra: IReadOnlyList<string>) : IReadOnlyList<Mommie.Api.Diagnostic> =
        match Passed.read (List.ofSeq extra) with
        | Ok _ -> Convert.diagnostics []
        | Error refusal ->
            Convert.diagnostics
                [
                    Text.Diagnostic.error "MOM8001" Span.none refusal.Message
                    |> Diagnostic.withMend refusal.Mend
                ]

    /// What `mommie tlc` finds of what it needs.
    static member Needs() : TlcNeeds =
        let jar = Tools.jar None
        let version = jar |> Option.bind Tools.version

        {
            Java = Tools.java () |> Option.defaultValue ""
            Jar = Option.defaultValue "" jar
            Version = version |> Option.map fst |> Option.defaultValue ""
            Works = version |> Option.exists snd
        }

    /// The files of a directory in which TLC is run without this tool, and held against what the embedded checker establishes.
    static member Export(source: SourceText, models: IReadOnlyList<string>, cancel: CancellationToken) : EmitReport =
        let loaded = Load.program source

        let exported =
            match loaded.Program with
            | None -> Error []
            | Some program ->
                match Load.unknownModels source program models with
                | [] -> Export.files cancel program (List.ofSeq models) source.Path
                | unknown -> Error unknown

        match exported with
        | Ok(files, remarks) ->
            {
                Files = files |> Convert.list (fun (name, text) -> { Name = name; Text = text })
                Diagnostics = Convert.diagnostics (loaded.Diagnostics @ remarks)
            }
        | Error problems ->
            {
                Files = [||]
                Diagnostics = Convert.diagnostics (loaded.Diagnostics @ problems)
            }
