using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Documented;

/// <summary><see cref="PageTests"/> runs the examples of the language's one page.</summary>
public sealed partial class LanguageCardTests
{
    private static readonly string Card = Tool.Run("help", "language").Output;

    [Fact]
    public void Help_prints_the_page_in_at_most_250_lines()
    {
        Assert.Equal(File.ReadAllText(Repository.PathOf("docs", "language-card.md")), Card);
        Assert.InRange(Card.Count(c => c == '\n'), 1, 250);
    }

    [Fact]
    public void It_has_every_keyword()
    {
        var lexis = File.ReadAllText(Repository.PathOf("docs", "language.md"))
            .Split("\n## ")
            .Single(s => s.StartsWith("Lexis", StringComparison.Ordinal));
        var keywords = Keywords(lexis.Split("These keywords are reserved")[1]).ToList();

        Assert.Contains("ANDWHEN", keywords);
        // NONE is the paper's spelling of NOONE, and only causes a warning.
        Assert.Equal(["NONE"], keywords.Except(Keywords(Card)));
    }

    private static IEnumerable<string> Keywords(string text) => Keyword().Matches(text).Select(match => match.Value);

    [GeneratedRegex(@"\b[A-Z]{2,}\b")]
    private static partial Regex Keyword();
}
