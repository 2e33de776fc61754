using Mommie.Api;
using Mommie.Tooling.Input;

namespace Mommie.Tooling;

/// <summary>The section <c>[unchecked]</c> of a map: the gaps that leave the result of <c>replay</c> or <c>drive</c> decided.</summary>
internal sealed class UncheckedSection(IReadOnlyList<StatedGap> lines)
{
    internal static UncheckedSection None { get; } = new([]);

    internal IReadOnlyCollection<string> Keys { get; } = lines.Select(line => line.Stated).ToHashSet();

    /// <summary>Reads a map's stated gaps. The map is returned too, unless it says nothing else.</summary>
    /// <exception cref="InputException">It has a syntax error.</exception>
    internal static (UncheckedSection Stated, SourceText? Rules) Read(SourceText? map) =>
        (map is null ? null : LogMap.Outline(map)) switch
        {
            null => (None, null),
            { SyntaxError: { } error } => throw new InputException([error]),
            var outline => (new(outline.StatedGaps), outline.Translates ? map : null),
        };

    /// <summary>A gap that is neither a claim's nor a rule's.</summary>
    internal static RunGap Other(string key, string file, string message, string fix) =>
        new(key, Diagnostic.Create("MOM4140", Severity.Warning, SourceSpan.WholeFile(file), message, fix));

    /// <summary>The line that states a gap.</summary>
    internal static string LineFor(RunGap gap)
    {
        var key = gap.Key.Any(c => c == '\'' || char.IsControl(c))
            ? string.Concat(gap.Key.Select(c => c is '"' or '\\' || char.IsControl(c) ? $"\\u{(int)c:X4}" : $"{c}"))
            : null;
        return $"{(key is null ? $"'{gap.Key}'" : $"\"{key}\"")} = \"why this is acceptable\"";
    }

    internal bool Has(RunGap gap) => Keys.Contains(gap.Key);

    /// <summary>The warnings for the lines that state none of these gaps.</summary>
    /// <param name="found">All the gaps of a finished check.</param>
    /// <param name="isForOthers">Whether a key is of a kind that this check cannot have, since one map may serve several.</param>
    internal IEnumerable<Diagnostic> Stale(IEnumerable<RunGap> found, Func<string, bool> isForOthers) =>
        lines
            .ExceptBy(found.Select(gap => gap.Key), line => line.Stated)
            .Where(line => !isForOthers(line.Stated))
            .Select(line =>
                Diagnostic.Create(
                    "MOM4141",
                    Severity.Warning,
                    line.Place,
                    $"this run has no gap '{Words.Short(line.Stated)}'",
                    "Remove the line, unless other runs need it."
                )
            );
}
