using Mommie.Api;

namespace Mommie.Gate;

/// <summary>How a program's outputs differ from the hashes in its manifest.</summary>
internal static class HashChanges
{
    private const int MaxNamed = 4;

    /// <summary>The names of the outputs that changed, appeared or disappeared.</summary>
    internal static IReadOnlyList<string> Between(
        IReadOnlyDictionary<string, string> recorded,
        IReadOnlyDictionary<string, string> found
    ) =>
        [
            .. recorded
                .Keys.Union(found.Keys)
                .Where(name => recorded.GetValueOrDefault(name) != found.GetValueOrDefault(name))
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>One sentence about these outputs.</summary>
    internal static string Describe(
        IReadOnlyList<string> names,
        IReadOnlyDictionary<string, string> recorded,
        IReadOnlyDictionary<string, string> found
    )
    {
        var named = names
            .Take(MaxNamed)
            .Select(name =>
                !recorded.ContainsKey(name) ? $"{name} (new)"
                : !found.ContainsKey(name) ? $"{name} (no longer generated)"
                : name
            )
            .ToList();
        if (names.Count > MaxNamed)
            named.Add($"{names.Count - MaxNamed} more");
        return $"this program's output differs from the manifest's hashes: {Words.List(named)}";
    }

    /// <summary>Whether the output stands for the proof of invariants, whose hash no release of the tool changes.</summary>
    internal static bool IsInvariantProof(string name) => name == InvariantCertificate.ScriptFile;
}
