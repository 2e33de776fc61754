using System.Text.RegularExpressions;

namespace Mommie.Gate;

/// <summary>Compares a file that <c>keep</c> commits for reading, so that a comment in its program does not make it stale.</summary>
internal static partial class KeptCopy
{
    /// <summary>Whether two texts are equal or, for TLA+, differ only in comments and the program's line numbers.</summary>
    internal static bool IsEquivalent(string path, string committed, string generated)
    {
        if (Path.GetExtension(path) is not (".tla" or ".cfg"))
            return committed == generated;

        // Indentation groups conjunctions and disjunctions, so it counts, unless a wider line number may have moved a line
        // break. The manifest's hash guards the generated module either way.
        return Widths(committed).SequenceEqual(Widths(generated))
            ? Lines(committed).SequenceEqual(Lines(generated))
            : Tokens(committed) == Tokens(generated);
    }

    private static IEnumerable<int> Widths(string text) => LineNumber().Matches(text).Select(number => number.Length);

    private static string Tokens(string text) => Layout().Replace(string.Join('\n', Lines(text)), "");

    private static IEnumerable<string> Lines(string text) =>
        StringOrComment()
            .Replace(LineNumber().Replace(text, ""), found => found.Value[0] == '"' ? found.Value : "")
            .Split('\n')
            .Select(line => line.TrimEnd())
            .Where(line => line.Length > 0);

    [GeneratedRegex(@"""(\\.|[^""\\\n])*""|\\\*.*")]
    private static partial Regex StringOrComment();

    // In an assertion's message, or in the comment after a definition.
    [GeneratedRegex(@"(?<=\.mommie:)\d+", RegexOptions.IgnoreCase)]
    private static partial Regex LineNumber();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Layout();
}
