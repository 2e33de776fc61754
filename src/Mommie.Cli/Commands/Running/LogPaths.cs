using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Cli.Commands;

/// <summary>The traces and logs that arguments name, and the other entries of the directories among them.</summary>
internal sealed record LogPaths(IReadOnlyList<string> Logs, IReadOnlyList<string> Skipped, bool IsMapped = false)
{
    private const int MostNamed = 10;

    /// <summary>The parts whose order the user has given, each with the number of its log.</summary>
    internal IReadOnlyDictionary<string, int> Listed { get; private init; } = new Dictionary<string, int>();

    /// <summary>The skipped entries, for a command without a verdict.</summary>
    internal IEnumerable<Shortfall> LeftOut =>
        Skipped.Count == 0
            ? []
            :
            [
                new(
                    "file-names",
                    $"{string.Join(", ", Skipped.Take(MostNamed))}{(Skipped.Count > MostNamed ? $" and {Words.Number(Skipped.Count - MostNamed)} more" : "")}, {Reason}",
                    Skipped.Count,
                    ""
                ),
            ];

    private string Reason =>
        $"since a directory stands for its {(IsMapped ? ".ndjson, .jsonl, .log and .json" : ".ndjson and .jsonl")} files, each part once";

    /// <summary>The skipped entries, any of which could have changed the verdict, apart from the command's own files.</summary>
    internal IEnumerable<RunGap> Gaps(IEnumerable<string?> ownFiles) =>
        Skipped
            .ExceptBy(ownFiles.OfType<string>().Select(Path.GetFullPath), Path.GetFullPath)
            .Where(path => Path.GetFileName(path) != DriveCommand.ScheduleName)
            .Select(path =>
                UncheckedSection.Other(
                    $"file {Path.GetFileName(path)}",
                    path,
                    $"this was not read, {Reason}",
                    "Name the logs instead of their directory."
                )
            );

    internal static LogPaths Of(IEnumerable<string> arguments, bool isMapped = false)
    {
        var each = arguments
            .Select(path => Directory.Exists(path) ? In(path, isMapped) : new LogPaths([path], []))
            .ToList();
        return new([.. each.SelectMany(paths => paths.Logs)], [.. each.SelectMany(paths => paths.Skipped)], isMapped);
    }

    /// <summary>Adds the logs of <c>--parts</c>. A part that an argument or its directory has too is read only once.</summary>
    internal LogPaths WithParts(IEnumerable<string> lists)
    {
        var parts = lists.SelectMany((list, log) => list.Split(',').Select(path => (Path: path, Log: log))).ToList();
        var fullPaths = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (path, _) in parts)
        {
            if (path.Length == 0 || !fullPaths.Add(Path.GetFullPath(path)))
                throw new InputException(
                    "MOM8002",
                    path,
                    path.Length == 0 ? "--parts has an empty name" : "--parts lists this file twice",
                    "List each part once, with a comma between two parts."
                );
        }

        bool IsUnlisted(string path) => path.Length == 0 || !fullPaths.Contains(Path.GetFullPath(path));
        return this with
        {
            Logs = [.. Logs.Where(IsUnlisted), .. parts.Select(part => part.Path)],
            Skipped = [.. Skipped.Where(IsUnlisted)],
            Listed = parts.ToDictionary(),
        };
    }

    private static LogPaths In(string directory, bool isMapped)
    {
        var files = Files.In(directory, "");

        // `gzip --keep` leaves both forms of one file.
        var logs = files.Where(file => Traces.IsLogName(file, isMapped) && !IsCopy(file)).ToList();
        return logs.Count > 0
            ? new(logs, [.. files.Except(logs), .. Directory.GetDirectories(directory).Order(StringComparer.Ordinal)])
            : throw new InputException(
                "MOM8002",
                directory,
                "this directory contains no trace file",
                isMapped
                    ? "Name the files, unless their names end in .ndjson, .jsonl, .log or .json."
                    : "Name a .jsonl or .ndjson file, or the directory of `mommie run --trace`."
            );

        bool IsCopy(string file) =>
            Path.GetExtension(file).ToUpperInvariant() is ".GZ" or ".ZST" or ".XZ" or ".BZ2" or ".ZIP"
            && files.Contains(Path.ChangeExtension(file, null));
    }
}
