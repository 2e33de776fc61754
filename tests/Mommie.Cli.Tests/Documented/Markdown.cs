using System.Text.RegularExpressions;

namespace Mommie.Cli.Tests.Documented;

/// <summary>The links and anchors of a page, outside its code blocks and comments.</summary>
internal sealed partial class Markdown(string text)
{
    private readonly string prose = CodeBlockOrComment().Replace(text, "");

    /// <summary>The targets of inline links, images and link definitions that have no URL scheme.</summary>
    internal IEnumerable<string> RelativeLinks =>
        Link()
            .Matches(CodeSpan().Replace(prose, ""))
            .Select(link => link.Groups["target"].Value)
            .Where(target => !target.Contains(':'));

    /// <summary>The anchors that GitHub gives to headings. A repeated heading gets a number.</summary>
    internal IEnumerable<string> Anchors =>
        Heading()
            .Matches(prose)
            .Select(heading => Link().Replace(heading.Groups["title"].Value, ""))
            .GroupBy(title => Punctuation().Replace(title, "").Replace(' ', '-').ToLowerInvariant())
            .SelectMany(same => same.Select((_, i) => i == 0 ? same.Key : $"{same.Key}-{i}"));

    [GeneratedRegex(@"^ *(`{3,}).*?^ *\1|<!--.*?-->", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex CodeBlockOrComment();

    [GeneratedRegex(@"(`+).+?\1")]
    private static partial Regex CodeSpan();

    [GeneratedRegex(@"\]\((?<target>[^)\s]+)[^)]*\)|^\[[^\]^\n]+\]: (?<target>\S+)", RegexOptions.Multiline)]
    private static partial Regex Link();

    [GeneratedRegex("^#+ (?<title>.*)", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w -]")]
    private static partial Regex Punctuation();
}
