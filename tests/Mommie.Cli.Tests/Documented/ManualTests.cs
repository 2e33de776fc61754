using Xunit;

namespace Mommie.Cli.Tests.Documented;

/// <summary>Links in the manual and in the pages at the top of the repository.</summary>
public sealed class ManualTests
{
    private static readonly Dictionary<string, Markdown> Pages = Directory
        .EnumerateFiles(Repository.PathOf("docs"), "*.md", SearchOption.AllDirectories)
        .Concat(Directory.EnumerateFiles(Repository.Root, "*.md"))
        .Concat(Directory.EnumerateFiles(Repository.PathOf("specs"), "*.md", SearchOption.AllDirectories))
        .Append(Repository.PathOf("src", "Mommie.Replication", "ARCHITECTURE.md"))
        .ToDictionary(path => path, Read);

    [Fact]
    public void Relative_links_and_anchors_resolve() =>
        AssertNone((path, page) => page.RelativeLinks.Where(link => !Resolves(path, link)));

    [Theory]
    [InlineData("docs/diagnostics.md#diagnostics", true)]
    [InlineData("docs/diagnostics.md#absent", false)]
    [InlineData("docs/absent.md", false)]
    [InlineData("#absent", false)]
    [InlineData("specs/", true)]
    public void A_link_needs_its_file_and_its_heading(string link, bool resolves) =>
        Assert.Equal(resolves, Resolves(Repository.PathOf("README.md"), link));

    [Fact]
    public void Code_is_neither_a_link_nor_a_heading()
    {
        var page = new Markdown(
            """
            # 1. The `run` command
            See [this](a.md#b), `m[k](x)`
            and [that](https://localhost/).
            ```
            # [code](c.md)
            ```
            ## Limits
            ## Limits
            """
        );
        Assert.Equal(["a.md#b"], page.RelativeLinks);
        Assert.Equal(["1-the-run-command", "limits", "limits-1"], page.Anchors);
    }

    private static Markdown Read(string path) => new(File.ReadAllText(path));

    private static bool Resolves(string page, string link)
    {
        var parts = Uri.UnescapeDataString(link).Split('#', 2);
        var target = parts[0] == "" ? page : Path.GetFullPath(parts[0], Path.GetDirectoryName(page)!);
        if (!Path.Exists(target))
            return false;
        return parts is not [_, var anchor]
            || Path.GetExtension(target) != ".md"
            || (Pages.GetValueOrDefault(target) ?? Read(target)).Anchors.Contains(anchor);
    }

    private static void AssertNone(Func<string, Markdown, IEnumerable<string>> problemsOf)
    {
        var problems = string.Join(
            '\n',
            from page in Pages
            from problem in problemsOf(page.Key, page.Value)
            select $"{Path.GetRelativePath(Repository.Root, page.Key)}: {problem}"
        );
        Assert.True(problems == "", problems);
    }
}
