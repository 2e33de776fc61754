namespace Mommie.Api

open System
open System.Collections.Generic
open System.IO
open System.Text.Json
open Mommie.Checking.Logs

/// What a map makes of one JSON object.
type Mapped =
    {
        /// JSON objects for an event of a plain log.
        Objects: IReadOnlyList<string>
        /// Why there are none, at the rule of the map.
        Problem: Diagnostic | null
    }

/// What a map says without a program.
type MapOutline =
    {
        /// The lines of its section [unchecked].
        StatedGaps: IReadOnlyList<StatedGap>
        /// Whether it has any other section. Otherwise the logs are read as without a map.
        Translates: bool
        /// Its syntax error, if any.
        SyntaxError: Diagnostic | null
    }

/// Translates an implementation's messages and logs into those of a plain log (docs/implementations.md). It is for one thread.
[<Sealed>]
type LogMap private (read: Result<Translation.Translator, Mommie.Core.Text.Diagnostic list>) =
    let translator () : Translation.Translator =
        read |> Result.defaultWith (fun _ -> invalidOp "the map has errors")

    let mapped (result: Result<string list, Mommie.Core.Text.Diagnostic>) : Mapped =
        match result with
        | Ok objects ->
            {
                Objects = Array.ofList objects
                Problem = null
            }
        | Error problem ->
            {
                Objects = [||]
                Problem = (Convert.diagnostics [ problem ])[0]
            }

    static member Outline(map: SourceText) : MapOutline =
        match ParsedMap.parse map.Path map.Text with
        | Ok parsed ->
            {
                StatedGaps =
                    [|
                        for key, span in ParsedMap.stated parsed ->
                            {
                                Stated = key
                                Place = Convert.span span
                            }
                    |]
                Translates = ParsedMap.translates parsed
                SyntaxError = null
            }
        | Error problem ->
            {
                StatedGaps = [||]
                Translates = true
                SyntaxError = (Convert.diagnostics [ problem ])[0]
            }

    /// Reads a map for a MODEL, or for the program's only one.
    static member Read(program: SourceText, map: SourceText, model: string | null) : LogMap =
        LogMap.ReadFor(program, map, model, [||])

    /// Reads a map for logs, whose header may name the MODEL.
    static member ReadFor
        (program: SourceText, map: SourceText, model: string | null, logs: IReadOnlyList<LogStream>)
        : LogMap =
        let compile (parsed: ParsedMap.Parsed) (header: (LogFiles.Header * Mommie.Core.Text.Span) option) =
            let setting = header |> Option.bind (fst >> _.Setting)

            let loaded =
                Load.program (ReplayReports.withSetting program (defaultArg setting ""))

            match loaded.Written, loaded.Program with
            | Some written, Some typed ->
                Translation.translator (written, typed) parsed (Option.ofObj model, header)
                |> Result.mapError List.singleton
            | _ -> Error loaded.Diagnostics
            |> Result.mapError (
                List.map (
                    ReplayReports.placedInHeader program (header |> Option.fold (fun _ -> snd >> _.File) map.Path)
                )
            )

        ParsedMap.parse map.Path map.Text
        |> Result.bind (fun parsed ->
            Translation.header parsed [ for log in logs -> ReplayReports.sourceOf log ]
            |> Result.map (fun header -> parsed, header))
        |> Result.mapError List.singleton
        |> Result.bind (fun (parsed, header) -> compile parsed header)
        |> LogMap

    /// Why the map cannot be used. The other members need this to be empty.
    member _.Diagnostics: IReadOnlyList<Diagnostic> =
        match read with
        | Ok _ -> [||]
        | Error problems -> Convert.diagnostics problems

    /// Whether it has a section [records].
    member _.HasRecords: bool = (translator ()).HasRecords

    /// The principals, by the implementation's names for them.
    member _.Nodes: IReadOnlyDictionary<string, string> = (translator ()).Nodes

    /// The objects with `record` and `value` for a message that the node sends or receives.
    member _.Records(message: JsonElement, node: string) : Mapped =
        mapped ((translator ()).Records(message, node))

    /// The `state` that the node's fields give: one object, or none.
    member _.State(fields: JsonElement, node: string) : Mapped =
        mapped ((translator ()).State(fields, node))

    /// What the rules have missed in the logs of `Translate`.
    member _.GapsInLogs: IReadOnlyList<RunGap> =
        GapReports.convert (translator ()).GapsInLogs

    /// The rules that no call of `State` has applied.
    member _.GapsInStates: IReadOnlyList<RunGap> =
        GapReports.convert (translator ()).GapsInStates

    /// Writes each log to the target at its index as a plain log, line for line, with text for the application's own lines.
    /// Returns the warnings, or the error that has ended it. `progress` takes a file's path and a line's number.
    member _.Translate
        (logs: IReadOnlyList<LogStream>, targets: IReadOnlyList<Stream>, progress: Action<string, int>)
        : IReadOnlyList<Diagnostic> =
        (translator ())
            .Translate(
                [
                    for log, target in Seq.zip logs targets -> ReplayReports.sourceOf log, target
                ],
                fun path line -> progress.Invoke(path, line)
            )
        |> Result.defaultWith List.singleton
        |> Convert.diagnostics
