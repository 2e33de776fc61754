using System.Net;
using System.Text;

namespace Mommie.Cli.Rendering;

/// <summary>What pages are made of.</summary>
internal static class Page
{
    /// <summary>A text as HTML, in an element or in a quoted attribute: nothing in it is markup.</summary>
    internal static string Escape(string text)
    {
        var safe = new StringBuilder(text.Length);
        // Control characters are not allowed in HTML, not even as references, and half a surrogate pair is no text.
        foreach (var rune in text.EnumerateRunes())
            safe.Append(Rune.IsControl(rune) && rune.Value is not ('\n' or '\t') ? "\ufffd" : rune.ToString());
        return WebUtility.HtmlEncode(safe.ToString());
    }

    /// <summary>How a page begins, up to its body. Nothing is loaded from anywhere, and the page says so to the browser.</summary>
    /// <param name="title">What the window is called.</param>
    /// <param name="style">The file with its style.</param>
    /// <param name="hasScript">Whether it has a script in it.</param>
    /// <param name="servedStyle">The further style of a page that the tool serves. Such a page may call its server.</param>
    internal static string Head(string title, string style, bool hasScript, string? servedStyle = null) =>
        $"""
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'{(
                hasScript ? "; script-src 'unsafe-inline'" : ""
            )}{(servedStyle is null ? "" : "; connect-src 'self'")}">
            <title>{Escape(title)}</title>
            <style>
            {Resource(style)}{(servedStyle is null ? "" : Resource(servedStyle))}</style>
            </head>
            """;

    /// <summary>A file that is part of the tool.</summary>
    internal static string Resource(string name)
    {
        using var stream = typeof(Page).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"the tool lacks its {name}");
        using var reader = new StreamReader(stream, Encoding.UTF8);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
