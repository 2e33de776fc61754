namespace Mommie.Api

open System
open System.Collections.Generic
open System.Linq
open System.Threading
open Mommie.Api.Sharding

/// A result that a merge needs is missing, damaged or stale.
[<Sealed>]
type ShardException internal (problems: (string * string * string) list) =
    inherit Exception(problems |> List.map (fun (_, message, _) -> message) |> String.concat "; ")

    member _.Diagnostics: IReadOnlyList<Diagnostic> =
        [|
            for file, message, fix in problems ->
                Diagnostic.Create("MOM8017", Severity.Error, SourceSpan.WholeFile file, message, fix)
        |]

/// What one shard has computed.
type ShardResult =
    {
        /// The content of its result file.
        Text: string
        Units: int
        /// The units of all shards.
        Total: int
    }

[<NoEquality; NoComparison>]
type private Declared =
    {
        Name: string
        Inputs: string
        Weight: float
        Compute: unit -> byte[]
    }

/// Divides checks among processes, or merges their results (docs/adr/0087-shards.md).
///
/// Every check first declares its units, and then builds its report from their results. A shard stops after the declarations and
/// computes its share. A merge makes the same declarations, so it asks for exactly the results that its own inputs need.
[<Sealed>]
type Shards private (count: int, recorded: (ShardFile.Entry * string) list option) =
    let declared = List<Declared>()
    let used = HashSet<string>()
    let byName = (defaultArg recorded [] |> Seq.ofList).ToLookup(fst >> _.Name)

    static let again: string =
        "Repeat the shards' options and paths exactly. If a source has changed, run all shards again."

    /// Gives the heaviest remaining unit to the lightest shard. Every process computes the same assignment.
    let shareOf (index: int) (units: Declared list) : Declared list =
        let loads = Array.zeroCreate<float> count

        units
        |> List.sortByDescending _.Weight
        |> List.filter (fun unit ->
            let lightest = Array.IndexOf(loads, Array.min loads)
            loads[lightest] <- loads[lightest] + unit.Weight
            lightest = index - 1)

    let find (name: string) (inputs: string) : byte[] =
        match byName[name] |> Seq.tryFind (fun (entry, _) -> entry.Inputs = inputs), Seq.tryHead byName[name] with
        | Some(entry, _), _ -> entry.Result
        | None, Some(_, file) ->
            raise (
                ShardException
                    [
                        file, $"the result of {name} is stale: a source or an option has changed", again
                    ]
            )
        | None, None -> raise (ShardException [ "", $"no shard has a result for {name}", again ])

    static member MaxCount: int = 10_000

    /// For one of `count` shards. Checks only declare their units, and their reports are undecided.
    static member Divide(count: int) : Shards = Shards(count, None)

    /// For a merge of the result files found in `directory`. Raises `ShardException` unless they are all there and intact.
    static member Merge(directory: string, files: IReadOnlyList<SourceText>) : Shards =
        let read = [ for file in files -> file.Path, ShardFile.read file.Text ]

        let shards =
            read
            |> List.choose (fun (path, result) -> Result.toOption result |> Option.map (fun shard -> shard, path))

        let damaged =
            [
                for path, result in read do
                    match result with
                    | Error why ->
                        path, $"this file {why}", "Run its shard again, with the build of mommie that merges."
                    | Ok _ -> ()
            ]

        let repeated =
            shards
            |> List.groupBy (fst >> _.Index)
            |> List.map snd
            |> List.filter (fun same -> same.Length > 1)

        let refuse (message: string) (fix: string) : Shards =
            raise (ShardException [ directory, message, fix ])

        match shards |> List.map (fst >> _.Count) |> List.distinct |> List.sort with
        | _ when not damaged.IsEmpty -> raise (ShardException damaged)
        | [] ->
            refuse
                "this directory has no shard's result"
                "Name the directory that the shards were given with --results."
        | [ _ ] when not repeated.IsEmpty ->
            let files = repeated.Head |> List.map snd |> String.concat " and "
            refuse $"{files} are results of the same shard" "Remove all but the latest."
        | [ count ] ->
            match [ 1..count ] |> List.except (shards |> List.map (fst >> _.Index)) with
            | [] ->
                Shards(
                    count,
                    Some
                        [
                            for shard, path in shards do
                                for entry in shard.Entries -> entry, path
                        ]
                )
            | [ lost ] ->
                refuse $"shard {lost} of {count} is missing" $"Run it with --shard {lost}/{count}, and merge again."
            | lost ->
                let listed = lost |> List.truncate 20 |> List.map string |> String.concat ", "

                refuse
                    $"{lost.Length} of {count} shards are missing, starting with {listed}"
                    "Run them, and merge again."
        | counts ->
            let listed = counts |> List.map string |> String.concat " and "
            refuse $"this directory has results of runs with {listed} shards" "Give each run a directory of its own."

    member _.Count: int = count

    /// Whether reports can be built.
    member _.IsMerge: bool = recorded.IsSome

    /// Raises `ShardException` if the shards have checked more than the merge, which would then pass over their findings.
    member _.ExpectAllUsed() : unit =
        for entry, file in defaultArg recorded [] do
            if not (used.Contains entry.Name) then
                raise (ShardException [ file, $"the shards checked {entry.Name}, but this command does not", again ])

    /// Declares a unit. `inputs` are all that its result depends on, and `weight` is its expected cost.
    member internal _.Declare<'a>(name: string, inputs: string list, weight: float, compute: unit -> 'a) : Lazy<'a> =
        let digest = ShardFile.digest inputs

        if recorded.IsSome then
            let bytes = find name digest
            used.Add name |> ignore
            lazy (ResultCodec.decode<'a> bytes)
        else
            declared.Add
                {
                    Name = name
                    Inputs = digest
                    Weight = weight
                    Compute = compute >> ResultCodec.encode<'a>
                }

            lazy (invalidOp "internal error: a shard builds no report")

    /// Computes the share of shard `index`, counted from 1. A cancelled unit has no result, so then nothing is returned.
    member _.Run(index: int, starting: Action<string>, cancel: CancellationToken) : ShardResult =
        let units =
            declared |> Seq.distinctBy (fun unit -> unit.Name, unit.Inputs) |> List.ofSeq

        let share = shareOf index units

        let compute (position: int) (unit: Declared) : ShardFile.Entry =
            cancel.ThrowIfCancellationRequested()
            starting.Invoke $"{unit.Name} (unit {position + 1} of {share.Length})"
            let before = Environment.CpuUsage.TotalTime
            let result = unit.Compute()

            {
                Name = unit.Name
                Inputs = unit.Inputs
                CpuSeconds = (Environment.CpuUsage.TotalTime - before).TotalSeconds
                Result = result
            }

        let entries = List.mapi compute share
        cancel.ThrowIfCancellationRequested()

        {
            Text =
                ShardFile.write
                    {
                        Index = index
                        Count = count
                        Entries = entries
                    }
            Units = share.Length
            Total = units.Length
        }
