using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>Chooses where new manifests keep their proofs.</summary>
/// <param name="root">The directory that the gate was asked for.</param>
/// <param name="existing">The manifests below it, which keep their own.</param>
internal sealed class ProofFolders(string root, IEnumerable<Manifest> existing)
{
    private static readonly string[] RepositoryMarkers = [".git", ".hg", ".jj", ".svn"];
    private static readonly string[] GeneratedExtensions = [".smt2", ".lemmas"];

    private readonly List<string> taken =
    [
        .. existing.Where(m => m.Proofs is { Length: > 0 }).Select(m => Full(Path.Combine(m.Directory, m.Proofs!))),
    ];

    /// <summary>A directory below <c>proofs</c> for the manifest in <paramref name="folder"/>, relative to it.</summary>
    internal string Choose(string folder)
    {
        var own = Full(folder);
        var preferred = Path.Combine(Home(), "proofs", Path.GetFileName(own));
        var chosen = Enumerable
            .Range(1, int.MaxValue)
            .Select(n => n == 1 ? preferred : $"{preferred}-{n}")
            .First(IsFree);
        taken.Add(chosen);
        return Path.GetRelativePath(own, chosen).Replace('\\', '/');
    }

    private static string Full(string path) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(GateRun.Own(path)));

    private static IEnumerable<string> SelfAndAncestors(string path)
    {
        for (var current = path; current is not null; current = Path.GetDirectoryName(current))
            yield return current;
    }

    private static bool IsGenerated(string file) =>
        GeneratedExtensions.Contains(Path.GetExtension(file))
        || Path.GetFileName(file) is ProofFiles.List or "README.md";

    // Beside the directory, as `proofs` is beside `specs`, unless that would be outside what gets committed.
    private string Home()
    {
        var directory = Full(root);
        var repository = SelfAndAncestors(directory)
            .FirstOrDefault(path => RepositoryMarkers.Any(marker => Path.Exists(Path.Combine(path, marker))));
        var isTop = repository is null ? SelfAndAncestors(Full(".")).Contains(directory) : repository == directory;
        return isTop ? directory : Path.GetDirectoryName(directory) ?? directory;
    }

    // An update deletes whatever it has not generated there, so the directory must not hold anybody else's files.
    private bool IsFree(string path) =>
        !taken.Exists(other => SelfAndAncestors(other).Contains(path))
        && !File.Exists(path)
        && (!Directory.Exists(path) || Files.In(path, "", below: true).All(IsGenerated));
}
