/// Translates an application's logs into plain logs, by a map (docs/implementations.md, docs/adr/0097-logs-as-they-are.md).
module Mommie.Checking.Logs.Translation

open System
open System.Collections.Generic
open System.IO
open System.Text.Json
open Mommie.Core.Text
open Mommie.Core.Semantics
open Mommie.Checking.Runs
open Mommie.Checking.Logs.PlainValues
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.Envelopes
open Mommie.Checking.Logs.Fields
open Mommie.Checking.Logs.FormulaTypes
open Mommie.Checking.Logs.Formulas
open Mommie.Checking.Logs.ParsedMap
open Mommie.Checking.Logs.PlainLines

/// The first header inside the envelopes of the logs, with its place.
let header (map: Parsed) (sources: Source list) : Result<(Header * Span) option, Diagnostic> =
    let marker = utf8.GetBytes TraceFile.format

    attempt (fun () ->
        sources
        |> Seq.collect lines
        |> Seq.filter (fun (_, bytes, _) -> bytes.Span.IndexOf(ReadOnlySpan marker) >= 0)
        |> Seq.tryPick (fun (line, bytes, _) ->
            atLine line (fun () ->
                match Opener(map.Envelope).Open(utf8.GetString bytes.Span) with
                | Content.Objects(e :: _, _) when isHeader e -> Some(headerOf e, spanOf line)
                | _ -> None)))

/// A map for one program and MODEL. It is for one thread.
[<Sealed>]
type Translator internal (map: CompiledMap.CompiledMap) =
    let mutable usage = RuleUsage.Usage()

    let ofStates: Rules.Rule list =
        map.Rules |> List.filter (fun rule -> rule.Field = "state")

    let forNode (me: string) (e: JsonElement) (translate: Subject -> string list) : Result<string list, Diagnostic> =
        try
            Ok(blaming map.Start (fun () -> translate { Layers = [ e ]; Me = lazy (Some me) }))
        with
        | UntranslatableException(rule, message) -> Error(Diagnostic.error "MOM4116" rule message)
        | :? InvalidOperationException -> Error(Diagnostic.error "MOM4116" map.Start "a string is not valid Unicode")

    member _.Nodes: Map<string, string> = map.Dialect.Nodes
    member _.HasRecords: bool = not map.Records.IsEmpty

    /// The objects with `record` and `value` for a message that `me` sends or receives.
    member _.Records(message: JsonElement, me: string) : Result<string list, Diagnostic> =
        forNode me message (map.Records.Records >> List.map PlainJson.object)

    /// The `state` that an object of this node gives, if any.
    member _.State(fields: JsonElement, me: string) : Result<string list, Diagnostic> =
        forNode me fields (fun subject ->
            match ofStates, map.Dialect.NodeAt me with
            | [], Some node -> [ map.Renamer.State(node, fields) ]
            | own, Some node ->
                match ReportedStates.byRules map usage own (Observables.typesOf node) subject with
                | [] -> []
                | pairs -> [ PlainJson.object pairs ]
            | _, None -> [])

    /// Writes each log's translation to its stream, and returns the warnings. `report` takes a file's path and a line's number.
    member _.Translate
        (logs: (Source * Stream) list, report: string -> int -> unit)
        : Result<Diagnostic list, Diagnostic> =
        usage <- RuleUsage.Usage()

        let progress: Meanings.Progress =
            {
                Usage = usage
                Logged = HashSet()
                Listed = HashSet()
            }

        attempt (fun () ->
            inOrder fst logs
            |> List.collect (translate map progress report [ for source, _ in logs -> source.Path ]))

    /// What the rules have missed in the logs that were last translated.
    member _.GapsInLogs: RunGaps.Gap list = usage.GapsInLogs map.Rules

    /// The rules of [state] that no call of `State` has applied.
    member _.GapsInStates: RunGaps.Gap list =
        usage.Unused("state that a node has reported", ofStates)

/// `header` says which MODEL the logs are of, and where it says so.
let translator
    (written: Mommie.Core.Syntax.Tree.Program, program: Mommie.Core.Model.Tree.Program)
    (map: Parsed)
    (model: string option, header: (Header * Span) option)
    : Result<Translator, Diagnostic> =
    LogReplay.guarded program (fun () ->
        let given, place = defaultArg header (noHeader, map.Start)

        let started =
            RealRuns.start
                (fun _ -> None)
                program
                { LogStart.model program model given place with
                    Check = []
                }
                false
            |> Result.defaultWith (List.head >> UnusableException >> raise)

        Translator(CompiledMap.compile (Language(written, started)) map))
