using System.Text.RegularExpressions;

namespace Mommie.Gate;

/// <summary>Compares TLA+ that is committed as a readable example, so that a comment in its program does not make it stale.</summary>
internal static partial class TlaExample
{
    /// <summary>Whether the file is TLA+, and its two texts differ only in comments and in the program's line numbers.</summary>
    internal static bool IsEquivalent(string path, string committed, string generated) =>
        Path.GetExtension(path) is ".tla" or ".cfg" && Significant(committed).SequenceEqual(Significant(generated));

    // Indentation stays, since it groups conjunctions and disjunctions.
    private static IEnumerable<string> Significant(string text) =>
        StringOrComment()
            .Replace(text, found => found.Value[0] == '"' ? LineNumber().Replace(found.Value, "") : "")
            .Split('\n')
            .Select(line => line.TrimEnd())
            .Where(line => line.Length > 0);

    [GeneratedRegex(
        """
            "(\\.|[^"\\\n])*"|\\\*.*
            """
    )]
    private static partial Regex StringOrComment();

    // The end of an assertion's message.
    [GeneratedRegex("""(?<=\.mommie:)\d+(?=\)"\z)""", RegexOptions.IgnoreCase)]
    private static partial Regex LineNumber();
}
