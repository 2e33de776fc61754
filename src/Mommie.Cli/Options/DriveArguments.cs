using System.CommandLine;
using Mommie.Cli.Commands;
using Mommie.Cluster.Driving;

namespace Mommie.Cli.Options;

/// <summary>The options that say how <c>drive</c> searches. A repeated schedule takes none of them.</summary>
internal sealed class DriveArguments
{
    private const int MostMoves = 1_000_000;
    private static readonly DriveOptions Usual = new();

    private static readonly Dictionary<string, DriveFaults> FaultNames = new(StringComparer.OrdinalIgnoreCase)
    {
        ["losses"] = DriveFaults.Losses,
        ["duplicates"] = DriveFaults.Duplicates,
        ["partitions"] = DriveFaults.Partitions,
        ["restarts"] = DriveFaults.Restarts,
    };

    private readonly Option<int?> seed = Number(
        "--seed",
        $"Seed of the first run; later runs use consecutive seeds (default: {Usual.Seed})",
        least: 0
    );
    private readonly Option<int?> runs = Number(
        "--runs",
        $"Stop after this many runs (default: {Usual.Runs}, or as many as --time-limit allows)",
        least: 1
    );
    private readonly Option<int?> moves = Number(
        "--moves",
        $"The moves of each run (default: {Usual.Moves})",
        least: 1,
        MostMoves
    );
    private readonly Option<long?> timeLimit = Arguments.Duration(
        "--time-limit",
        "Begin no further run after this time, such as 10min",
        "s",
        mayBeZero: false
    );
    private readonly Option<string[]> without = new("--without")
    {
        Description = "Leave out these faults: losses, duplicates, partitions, restarts",
        HelpName = "FAULT,...",
    };
    private readonly Option<int?> shrinkRuns = Number(
        "--shrink-runs",
        $"The most runs to spend on shrinking a failure (default: {Usual.ShrinkRuns})",
        least: 0
    );

    internal DriveArguments() =>
        Arguments.CheckItems(without, "losses, duplicates, partitions or restarts", FaultNames.ContainsKey);

    internal IReadOnlyList<Option> All => [seed, runs, moves, timeLimit, without, shrinkRuns];

    /// <summary>An option for a whole number within limits.</summary>
    internal static Option<int?> Number(string name, string description, int least, int most = int.MaxValue) =>
        new(name)
        {
            Description = description,
            HelpName = "N",
            CustomParser = result =>
            {
                var text = result.Tokens[0].Value;
                if (int.TryParse(text, out var number) && number >= least && number <= most)
                    return number;
                result.AddError($"{name} expects a whole number from {least} to {Words.Number(most)}, found '{text}'");
                return null;
            },
        };

    internal DriveOptions Read(ParseResult parse)
    {
        var seconds = parse.GetValue(timeLimit);
        return new()
        {
            Seed = parse.GetValue(seed) ?? Usual.Seed,
            Runs = parse.GetValue(runs) ?? (seconds is null ? Usual.Runs : int.MaxValue),
            Moves = parse.GetValue(moves) ?? Usual.Moves,
            TimeLimit = seconds is { } limit ? TimeSpan.FromSeconds(Math.Min(limit, int.MaxValue)) : Usual.TimeLimit,
            Faults = Arguments
                .Items(parse.GetValue(without) ?? [])
                .Aggregate(Usual.Faults, (left, name) => left & ~FaultNames[name]),
            ShrinkRuns = parse.GetValue(shrinkRuns) ?? Usual.ShrinkRuns,
        };
    }
}
