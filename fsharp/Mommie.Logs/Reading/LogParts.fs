/// The names of logs and of their rotated parts, as logrotate, lumberjack, logback and log4j write them.
module Mommie.Checking.Logs.LogParts

open System.Text.RegularExpressions

// All but logrotate put the date and the number before the extension.
let private name: Regex =
    Regex(
        @"^(?<log>.*?)([._-](?<date>[0-9]{4}(-[0-9]{2}){2}([T._-][0-9._-]+)?)|[.-](?<number>[0-9]{1,5}))?"
        + @"(?<type>\.(jsonl|ndjson|json|log))([._-](?<suffix>[0-9][0-9._T-]*))?(\.(gz|zst|xz|bz2|zip))?$",
        RegexOptions.IgnoreCase ||| RegexOptions.ExplicitCapture
    )

/// A stamp that begins with its year, or that counts seconds.
let private date: Regex =
    Regex "^([0-9]{4}-[0-9]{2}|20[0-9]{2}[._]?[01][0-9]|[0-9]{10})"

/// A date and a number, as in 2027-01-04.2.
let private numberedDate: Regex =
    Regex(
        @"^(?<period>[0-9]{4}(-[0-9]{2}){2}([T_-][0-9]{2})?)(?<mark>[.-])(?<index>[0-9]{1,5})$",
        RegexOptions.ExplicitCapture
    )

type private Part =
    {
        Log: string
        Type: string
        /// its date or number; empty for the current file
        Stamp: string
        /// False if the stamp is a number before the extension, which may be a node's, as in node-1.log.
        IsCertain: bool
    }

/// A number before the extension counts only in a logger's file beside the current one. run-1.ndjson beside run.ndjson is another run.
let private partAmong (paths: string list) : string -> Part =
    let all = set paths

    fun path ->
        let found = name.Match path
        let group (key: string) : string = found.Groups[key].Value
        let whole = path.Substring(0, found.Groups["type"].Index)

        let log, stamp =
            if not found.Success then
                path, ""
            elif group "suffix" <> "" then
                whole, group "suffix"
            elif
                group "date" <> ""
                || all.Contains(group "log" + group "type")
                   && List.contains ((group "type").ToLowerInvariant()) [ ".log"; ".json" ]
            then
                group "log", group "date" + group "number"
            else
                whole, ""

        {
            Log = log
            Type = group "type"
            Stamp = stamp
            IsCertain = stamp = "" || group "suffix" <> "" || group "date" <> ""
        }

/// Sorts dates from the oldest, and the current file last.
let private age (part: Part) : bool * bigint list =
    part.Stamp = "",
    [
        for digits in Regex.Matches(part.Stamp, "[0-9]+") -> bigint.Parse digits.Value
    ]

/// Numbers alone give no order: a higher one is older with logrotate and logback, and newer with log4j.
let private haveOrder (parts: Part list) : bool =
    match parts |> List.filter (fun part -> part.Stamp <> "") with
    | [ _ ] -> true
    | stamped -> stamped |> List.forall (fun part -> date.IsMatch part.Stamp)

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

/// The files by log, each log's parts in order unless `flawIn` objects. Two copies of one part stay separate logs, and so do files that may
/// be of different nodes. Merging refuses them if they have events of one node.
let grouped (pathOf: 'file -> string) (files: 'file list) : 'file list list =
    let part: 'file -> Part = pathOf >> partAmong (List.map pathOf files)

    [
        for _, group in files |> List.groupBy (part >> fun p -> p.Log + p.Type) do
            let parts = List.map part group

            if
                (List.distinctBy age parts).Length = parts.Length
                && (haveOrder parts || List.exists (fun p -> p.Stamp <> "" && p.IsCertain) parts)
            then
                yield List.sortBy (part >> age) group
            else
                yield! List.map List.singleton group
    ]

/// Why the parts of a log cannot be read as `grouped` gives them.
[<RequireQualifiedAccess>]
type Flaw =
    | UnknownOrder
    /// A numbered part is missing between these.
    | Gap of older: string * newer: string

/// The period and the number of each part that has both. If all have two digits after a hyphen, those are hours or minutes, which a
/// logger skips when it has nothing to write.
let private counters (parts: Part list) : (string * int) option list =
    let found = [ for part in parts -> numberedDate.Match part.Stamp ]

    let areCounted =
        found
        |> List.exists (fun m -> m.Success && (m.Groups["mark"].Value = "." || m.Groups["index"].Length <> 2))

    [
        for m in found ->
            if m.Success && areCounted then
                Some(m.Groups["period"].Value, int m.Groups["index"].Value)
            else
                None
    ]

let flawIn (paths: string list) : Flaw option =
    let parts = List.map (partAmong paths) paths
    let counted = counters parts

    // Each period's numbers begin at 0 with logback, and at 1 with log4j.
    let lowest = counted |> List.choose id |> List.map snd |> List.fold min 1

    let isGap (older: Part, before: (string * int) option) (after: (string * int) option) : bool =
        match before, after, snd (age older) with
        | Some(period, first), Some(same, second), _ when period = same -> second <> first + 1
        | _, Some(_, second), _ -> second > lowest
        | _, _, [ number ] -> not (date.IsMatch older.Stamp) && number > 1I
        | _ -> false

    if haveOrder parts then
        List.zip3 paths parts counted
        |> List.pairwise
        |> List.tryFind (fun ((_, older, before), (_, _, after)) -> isGap (older, before) after)
        |> Option.map (fun ((older, _, _), (newer, _, _)) -> Flaw.Gap(older, newer))
    else
        Some Flaw.UnknownOrder
