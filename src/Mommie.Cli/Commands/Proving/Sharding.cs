using Mommie.Api;
using Mommie.Cli.Rendering;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary>Whether a command does all its work, is one shard, or merges their results.</summary>
internal sealed class Sharding
{
    private const string Suffix = ".shard.json";

    private int index;
    private string path = "";

    internal static Sharding None { get; } = new();

    /// <summary>For the command's options; null if it does all its work.</summary>
    internal Shards? Shards { get; private init; }

    /// <summary>Whether the command only declares its units, and must then call <see cref="Compute"/>.</summary>
    internal bool IsShard => Shards is { IsMerge: false };

    internal static Sharding OneShard(int index, int count, string directory)
    {
        var path = Path.Combine(directory, $"{index}-of-{count}{Suffix}");
        Files.ExpectWritableDirectory(directory);
        Files.ExpectWritable(path);
        return new()
        {
            Shards = Shards.Divide(count),
            index = index,
            path = path,
        };
    }

    /// <summary>Reads subdirectories too, since CI services unpack each job's artifact into one of its own.</summary>
    internal static Sharding Merge(Files files, string directory)
    {
        var paths = Directory.Exists(directory) ? Files.In(directory, Suffix, below: true) : [];
        return new() { Shards = Shards.Merge(directory, [.. paths.Select(files.Read)]) };
    }

    /// <summary>Computes this shard's units and writes its file, all at once, so that a killed shard leaves none.</summary>
    /// <returns>Success, whatever the units have found: schedulers retry a task that fails.</returns>
    internal ExitCode Compute(Session session, IRenderer renderer, ProgressLine progress)
    {
        var name = $"shard {index} of {Shards!.Count}";
        ShardResult result;
        try
        {
            result = Shards.Run(index, progress.Begin, session.Terminal.Interrupted);
        }
        catch (OperationCanceledException)
        {
            progress.Hide();
            var (message, fix) = ($"interrupted: {name} has written no result", "Run it again.");
            renderer.Diagnostics(
                [Diagnostic.Create("MOM8009", Severity.Warning, SourceSpan.WholeFile(""), message, fix)],
                ExitCode.Undecided
            );
            return ExitCode.Undecided;
        }

        session.Files.Write(path, result.Text);
        progress.Hide();
        renderer.Shard(
            path,
            result.Total == 0
                ? $"{name} found nothing to check: run the command without --shard to see why"
                : $"{name} computed {result.Units} of {Words.Count(result.Total, "unit")}, and has no verdict"
        );
        return ExitCode.Ok;
    }
}
