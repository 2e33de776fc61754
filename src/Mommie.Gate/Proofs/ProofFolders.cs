using Mommie.Tooling.Input;

namespace Mommie.Gate;

/// <summary>Chooses where new manifests keep their proofs.</summary>
/// <param name="disk">Reads what is there already.</param>
/// <param name="root">The directory that the gate was asked for.</param>
/// <param name="existing">The manifests below it, which keep their own.</param>
internal sealed class ProofFolders(Files disk, string root, IEnumerable<Manifest> existing)
{
    // Bounds the search for other manifests, since the directory above the gate's may be a whole home directory.
    private const int NearbyDepth = 4;

    private static readonly string[] RepositoryMarkers = [".git", ".hg", ".jj", ".svn"];

    private readonly List<string> taken = [.. FoldersOf(existing)];

    /// <summary>Whether <paramref name="path"/> is the directory or below it.</summary>
    internal static bool Contains(string directory, string path) =>
        SelfAndAncestors(Full(path)).Contains(Full(directory));

    /// <summary>A directory below <c>proofs</c> for the manifest in <paramref name="folder"/>, relative to it.</summary>
    internal string Choose(string folder)
    {
        var own = Full(folder);
        var preferred = Path.Combine(Home(), "proofs", Path.GetFileName(own));
        // The manifests of another DIR may have chosen it, and one that keeps hashes need not have created it.
        var depth = Directory.Exists(preferred) ? int.MaxValue : NearbyDepth;
        taken.AddRange(FoldersOf(ManifestReader.ReadableBelow(disk, Home(), depth)));
        var chosen = Enumerable
            .Range(1, int.MaxValue)
            .Select(n => n == 1 ? preferred : $"{preferred}-{n}")
            .First(IsFree);
        taken.Add(chosen);
        return Path.GetRelativePath(own, chosen).Replace('\\', '/');
    }

    private static IEnumerable<string> FoldersOf(IEnumerable<Manifest> manifests) =>
        manifests.Where(m => m.Proofs is { Length: > 0 }).Select(m => Full(Path.Combine(m.Directory, m.Proofs!)));

    private static string Full(string path) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(GateRun.Own(path)));

    private static IEnumerable<string> SelfAndAncestors(string path)
    {
        for (var current = path; current is not null; current = Path.GetDirectoryName(current))
            yield return current;
    }

    // Beside the directory, as `proofs` is beside `specs`, unless that would be outside what gets committed.
    private string Home()
    {
        var directory = Full(root);
        var repository = SelfAndAncestors(directory)
            .FirstOrDefault(path => RepositoryMarkers.Any(marker => Path.Exists(Path.Combine(path, marker))));
        var isTop = repository is null ? Contains(directory, ".") : repository == directory;
        return isTop ? directory : Path.GetDirectoryName(directory) ?? directory;
    }

    // The gate fails on any file there that it has not generated.
    private bool IsFree(string path) =>
        !taken.Exists(other => Contains(path, other))
        && !File.Exists(path)
        && (
            !Directory.Exists(path)
            || Files
                .In(path, "", below: true)
                .All(file => Path.GetFileName(file) == "README.md" || Ownership.IsGenerated(disk, file))
        );
}
