using System.Globalization;
using System.Text;

namespace Mommie.Deploying;

/// <summary>Texts of users as the formats of targets write them.</summary>
internal static class Quoting
{
    /// <summary>A string in double quotes, as C# and systemd read it.</summary>
    internal static string Quoted(string text)
    {
        var quoted = new StringBuilder("\"");
        foreach (var c in text)
        {
            _ = c switch
            {
                '"' => quoted.Append("\\\""),
                '\\' => quoted.Append("\\\\"),
                '\n' => quoted.Append("\\n"),
                '\t' => quoted.Append("\\t"),
                _ when IsSpecial(c) => quoted.Append(CultureInfo.InvariantCulture, $"\\u{(int)c:x4}"),
                _ => quoted.Append(c),
            };
        }

        return quoted.Append('"').ToString();
    }

    /// <summary>A word in which Compose replaces no <c>$VARIABLE</c>.</summary>
    internal static string Compose(string word) => word.Replace("$", "$$", StringComparison.Ordinal);

    /// <summary>A word in which Kubernetes replaces no <c>$(VARIABLE)</c>.</summary>
    internal static string Kubernetes(string word) => word.Replace("$(", "$$(", StringComparison.Ordinal);

    /// <summary>A word of a command line in a unit, in which systemd replaces neither <c>%</c> nor <c>$</c>.</summary>
    internal static string Systemd(string word)
    {
        var text = word.Replace("%", "%%", StringComparison.Ordinal).Replace("$", "$$", StringComparison.Ordinal);
        var isPlain = text.Length > 0 && !text.Any(c => char.IsWhiteSpace(c) || IsSpecial(c) || "\"'\\;".Contains(c));
        return isPlain ? text : Quoted(text);
    }

    /// <summary>A word of a command line for a shell.</summary>
    internal static string Shell(string word) =>
        word.Length > 0 && word.All(c => char.IsAsciiLetterOrDigit(c) || "/.-_=,:".Contains(c))
            ? word
            : $"'{word.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    /// <summary>Control characters, and what some formats take for the end of a line or for no character at all.</summary>
    internal static bool IsSpecial(char c) => char.IsControl(c) || c is '\u2028' or '\u2029' or '\ufeff' or >= '\ufffe';
}
