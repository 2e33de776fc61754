using System.Text;
using System.Text.RegularExpressions;

namespace Mommie.Tooling.Input;

/// <summary>How a file holds its text: what an editor calls its encoding and its line ends.</summary>
/// <param name="Encoding">What its bytes mean.</param>
/// <param name="HasMark">Whether it begins with a byte order mark.</param>
/// <param name="LineEnd">How most of its lines end; LF where it has one line.</param>
internal sealed partial record TextForm(Encoding Encoding, bool HasMark, string LineEnd)
{
    /// <summary>UTF-8 without a mark, and lines that end with LF: how everything is written that no user wrote.</summary>
    internal static readonly TextForm Plain = new(new UTF8Encoding(false, throwOnInvalidBytes: true), false, "\n");

    /// <summary>What the line ends are called.</summary>
    internal string LineEndName =>
        LineEnd switch
        {
            "\r\n" => "CR LF",
            "\r" => "CR",
            _ => "LF",
        };

    /// <summary>The text of a file's bytes and how they hold it.</summary>
    /// <exception cref="DecoderFallbackException">The bytes are neither UTF-8 nor marked as another encoding.</exception>
    internal static (string Text, TextForm Form) Read(byte[] bytes)
    {
        using var reader = new StreamReader(new MemoryStream(bytes), new UTF8Encoding(true, true));
        var text = reader.ReadToEnd();
        var (encoding, pairs) = (reader.CurrentEncoding, text.AsSpan().Count("\r\n"));
        var (feeds, returns) = (text.AsSpan().Count('\n') - pairs, text.AsSpan().Count('\r') - pairs);
        var lineEnd = new[] { ("\n", feeds), ("\r\n", pairs), ("\r", returns) }.MaxBy(end => end.Item2).Item1;
        // A CR alone ends a line as well; everything that reads lines finds an LF in its place.
        return (LoneReturn().Replace(text, "\n"), new(encoding, bytes.AsSpan().StartsWith(encoding.Preamble), lineEnd));
    }

    /// <summary>The bytes of a text with the lines of this form. The text's own lines may end as they like.</summary>
    internal byte[] Bytes(string text)
    {
        var lines = text.Replace("\r\n", "\n", StringComparison.Ordinal);
        var body = Encoding.GetBytes(LineEnd == "\n" ? lines : lines.Replace("\n", LineEnd, StringComparison.Ordinal));
        return HasMark ? [.. Encoding.Preamble, .. body] : body;
    }

    /// <summary>The first line of the text that has CR LF although most lines do not, or the reverse.</summary>
    internal int? OtherLineEnd(string text) =>
        Array.FindIndex(text.Split('\n')[..^1], line => line.EndsWith('\r') != (LineEnd == "\r\n"))
            is >= 0
                and var index
            ? index + 1
            : null;

    [GeneratedRegex("\r(?!\n)")]
    private static partial Regex LoneReturn();
}
