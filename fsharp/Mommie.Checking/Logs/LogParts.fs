/// The names of logs and of their rotated parts, as logrotate, lumberjack, logback and log4j write them.
module Mommie.Checking.Logs.LogParts

open System.Text.RegularExpressions

// All but logrotate put the date and the number before the extension.
let private name: Regex =
    Regex(
        @"^(?<log>.*?)([._-](?<date>[0-9]{4}(-[0-9]{2}){2}(T[0-9.-]+|[_-][0-9]{2})??))?((?<mark>[.-])(?<index>[0-9]{1,5}))?"
        + @"(?<type>\.(jsonl|ndjson|json|log))([._-](?<suffix>[0-9][0-9._T-]*))?(\.(gz|zst|xz|bz2|zip))?$",
        RegexOptions.IgnoreCase ||| RegexOptions.ExplicitCapture
    )

/// Spring Boot puts a date and a number after the extension.
let private numberedDate: Regex =
    Regex(@"^(?<date>[0-9]{4}(-[0-9]{2}){2}([T_-][0-9]{2})?)\.(?<index>[0-9]{1,5})$", RegexOptions.ExplicitCapture)

/// Sorts a log's parts from the oldest to the current one.
[<RequireQualifiedAccess>]
type private Age =
    /// negative if a higher number is older
    | Numbered of int
    | Dated of date: string * index: int option
    | Current

type private Part = { Log: string; Type: string; Age: Age }

/// A number before the extension may be a node's, as in node-1.log. It is a part's only if `isRotated` holds of the name without it.
let private partOf (isRotated: string -> bool) (path: string) : Part =
    let found = name.Match path
    let group (key: string) : string = found.Groups[key].Value

    let part (log: string) (age: Age) : Part =
        {
            Log = log
            Type = group "type"
            Age = age
        }

    let whole = path.Substring(0, found.Groups["type"].Index)

    match group "date", group "index", group "suffix" with
    | _ when not found.Success -> part path Age.Current
    | _, _, counter when
        counter <> ""
        && counter.Length <= 5
        && Seq.forall System.Char.IsAsciiDigit counter
        ->
        part whole (Age.Numbered -(int counter))
    | _, _, suffix when numberedDate.IsMatch suffix ->
        let groups = numberedDate.Match(suffix).Groups
        part whole (Age.Dated(groups["date"].Value, Some(int groups["index"].Value)))
    | _, _, date when date <> "" -> part whole (Age.Dated(date, None))
    | "", "", _ -> part whole Age.Current
    | "", _, _ when not (isRotated (group "log" + group "type")) -> part whole Age.Current
    // log4j's a-2.log is newer than a-1.log, and logback's a.2.log older than a.1.log.
    | "", index, _ -> part (group "log") (Age.Numbered(if group "mark" = "-" then int index else -(int index)))
    | date, "", _ -> part (group "log") (Age.Dated(date, None))
    | date, index, _ -> part (group "log") (Age.Dated(date, Some(int index)))

/// Such numbers are for the files of loggers, beside the current one. run-1.ndjson beside run.ndjson is rather another run.
let private partAmong (paths: string list) : string -> Part =
    let all = set paths

    partOf (fun current ->
        all.Contains current
        && List.contains (name.Match(current).Groups["type"].Value.ToLowerInvariant()) [ ".log"; ".json" ])

/// Whether a directory's file of this name is a log, a trace, or a part of one. Only with a map are `.log` and `.json` among them.
let isLog (isMapped: bool) (path: string) : bool =
    match name.Match(path).Groups["type"].Value.ToLowerInvariant() with
    | ".jsonl"
    | ".ndjson" -> true
    | other -> isMapped && other <> ""

/// The name of one of a log's files without its directory, its extension and the number or date of its part.
let stem (parts: string list) (path: string) : string =
    match partAmong parts path with
    | { Type = "" } -> string (System.IO.Path.GetFileNameWithoutExtension path)
    | part -> string (System.IO.Path.GetFileName part.Log)

/// The files by log, each log's parts in order. Two copies of one part stay separate logs, so that merging refuses them.
let grouped (pathOf: 'file -> string) (files: 'file list) : 'file list list =
    let part: 'file -> Part = pathOf >> partAmong (List.map pathOf files)

    [
        for _, parts in files |> List.groupBy (part >> fun p -> p.Log + p.Type) do
            if (List.distinctBy (part >> _.Age) parts).Length = parts.Length then
                yield List.sortBy (part >> _.Age) parts
            else
                yield! List.map List.singleton parts
    ]

/// Two parts of a log, in the order of `grouped`, between which a numbered one is missing.
let gapIn (paths: string list) : (string * string) option =
    let age: string -> Age = partAmong paths >> _.Age

    // Each date's numbers begin at 0 with logback, and at 1 with log4j.
    let lowest =
        paths
        |> List.map (fun path ->
            match age path with
            | Age.Dated(_, Some 0) -> 0
            | _ -> 1)
        |> List.fold min 1

    paths
    |> List.pairwise
    |> List.tryFind (fun (older, newer) ->
        match age older, age newer with
        | Age.Numbered first, Age.Numbered second -> second <> first + 1
        | Age.Numbered first, Age.Current -> first < -1
        | Age.Dated(day, Some first), Age.Dated(same, Some second) when day = same -> second <> first + 1
        | Age.Dated _, Age.Dated(_, Some second) -> second > lowest
        | _ -> false)
