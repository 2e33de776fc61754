/// A map whose expressions are not yet read, since they need the MODEL, which a header in the logs may name.
module Mommie.Checking.Logs.ParsedMap

open Mommie.Core.Text
open Mommie.Checking.Logs.LogFiles
open Mommie.Checking.Logs.MapFile
open Mommie.Checking.Logs.Fields

[<NoEquality; NoComparison>]
type Parsed =
    internal
        {
            Start: Span
            Sections: Section list
            Log: Section
            Envelope: string list
        }

let internal attempt (read: unit -> 'a) : Result<'a, Diagnostic> =
    try
        Ok(read ())
    with UnusableException problem ->
        Error problem

let parse (path: string) (text: string) : Result<Parsed, Diagnostic> =
    attempt (fun () ->
        let sections = MapFile.parse path text
        let log = joined "log" sections
        allowKeys [ "envelope"; "WHERE"; "node" ] log

        let keys (entry: Entry) : string list =
            match pathOf (fun _ -> true) (Formulas.parse entry) with
            | Some steps when List.forall (fun (step: Step) -> step.IsKey) steps ->
                steps |> List.map (fun step -> describe [ step ])
            | _ -> invalid entry.Span "expected a field, such as log or log.fields"

        {
            Start = sections.Head.Heading
            Sections = sections
            Log = log
            Envelope = log.TryFind "envelope" |> Option.fold (fun _ -> keys) []
        })

/// The keys of the section [unchecked], each with its place.
let stated (map: Parsed) : (string * Span) list =
    [
        for section in map.Sections do
            if section.Name = "unchecked" then
                for entry in section.Entries -> entry.Key, entry.KeySpan
    ]

/// Whether the map has any other section.
let translates (map: Parsed) : bool =
    map.Sections |> List.exists (fun section -> section.Name <> "unchecked")
