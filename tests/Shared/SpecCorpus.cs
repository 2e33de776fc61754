namespace Mommie.Tests;

/// <summary>The programs of specs/, for tests that compile each of them.</summary>
internal static class SpecCorpus
{
    /// <summary>Every program.</summary>
    internal static IReadOnlyList<string> All { get; } =
    [
        .. Directory
            .EnumerateFiles(Repository.PathOf("specs"), "*.mommie", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Each protocol without its variants.</summary>
    internal static IReadOnlyList<string> Protocols { get; } =
    [.. All.Where(path => Path.GetFileNameWithoutExtension(path) == Directory.GetParent(path)!.Name)];
}
