/// The names of logs and of their rotated parts, as logrotate writes them.
module Mommie.Checking.Logs.LogParts

open System.Text.RegularExpressions

// lumberjack, which rotates zap's logs, puts the date before the extension.
let private name: Regex =
    Regex(
        @"^(?<log>.*?)(-(?<part>[0-9]{4}(-[0-9]{2}){2}T[0-9.-]+))?(?<type>\.(jsonl|ndjson|json|log))([._-](?<part>[0-9][0-9._T-]*))?(\.(gz|zst|xz|bz2|zip))?$",
        RegexOptions.IgnoreCase ||| RegexOptions.ExplicitCapture
    )

/// Whether a directory's file of this name is a log, a trace, or a part of one. Only with a map are `.log` and `.json` among them.
let isLog (isMapped: bool) (path: string) : bool =
    match name.Match(path).Groups["type"].Value.ToLowerInvariant() with
    | ".jsonl"
    | ".ndjson" -> true
    | other -> isMapped && other <> ""

/// The name of a file without its directory, its extension and the number or date of its part.
let stem (path: string) : string =
    match name.Match path with
    | m when m.Success -> string (System.IO.Path.GetFileName m.Groups["log"].Value)
    | _ -> string (System.IO.Path.GetFileNameWithoutExtension path)

/// Sorts a log's parts from the oldest to the current one. A higher counter is older, and a later date is newer.
let private age (path: string) : int * int * string =
    match name.Match(path).Groups["part"].Value with
    | "" -> 2, 0, ""
    | counter when counter.Length <= 5 && Seq.forall System.Char.IsAsciiDigit counter -> 0, -(int counter), ""
    | date -> 1, 0, date

/// The files by log, each log's parts in order. Two copies of one part stay separate logs, so that merging refuses them.
let grouped (pathOf: 'file -> string) (files: 'file list) : 'file list list =
    let logOf (file: 'file) : string =
        match name.Match(pathOf file) with
        | m when m.Success -> m.Groups["log"].Value + m.Groups["type"].Value
        | _ -> pathOf file

    [
        for _, parts in List.groupBy logOf files do
            if (List.distinctBy (pathOf >> age) parts).Length = parts.Length then
                yield List.sortBy (pathOf >> age) parts
            else
                yield! List.map List.singleton parts
    ]

/// Two parts of a log, in the order of `grouped`, between which a numbered one is missing.
let gapIn (paths: string list) : (string * string) option =
    paths
    |> List.pairwise
    |> List.tryFind (fun (older, newer) ->
        match age older, age newer with
        | (0, first, _), (0, second, _) -> second <> first + 1
        | (0, first, _), (2, _, _) -> first < -1
        | _ -> false)
