using System.CommandLine;
using System.Text.RegularExpressions;
using Xunit;

namespace Mommie.Cli.Tests.Documented;

/// <summary>Does what pages ask their readers to do, and compares what they promise.</summary>
public sealed partial class PageTests
{
    // Decisions tell of their time, and the pages of diagnostics and options are generated.
    private static readonly IReadOnlyList<string> Names =
    [
        .. new[] { "docs", "proofs", "samples", "specs" }
            .SelectMany(d => Directory.EnumerateFiles(Repository.PathOf(d), "*.md", SearchOption.AllDirectories))
            .Select(f => Path.GetRelativePath(Repository.Root, f))
            .Where(f => !f.StartsWith("docs/adr/", StringComparison.Ordinal))
            .Except(["docs/diagnostics.md", "docs/options.md"])
            .Append("README.md")
            .Append("CONTRIBUTING.md")
            .Order(StringComparer.Ordinal),
    ];

    public static IEnumerable<TheoryDataRow> Pages =>
        from name in Names
        where Commands(name).Any(IsRun)
        select name is "README.md" ? new TheoryDataRow(name)
        : name is "docs/tutorial.md" || !IsSlow(name) ? new TheoryDataRow(name).WithTrait("Tier", "integration")
        : TestTier.LongRow(name);

    [Theory]
    [MemberData(nameof(Pages))]
    public async Task What_a_page_shows_happens(string page)
    {
        using var run = new PageRun();
        foreach (var part in Read(page))
        {
            switch (part)
            {
                case WrittenFile file:
                    run.Write(file);
                    break;
                case Change change:
                    run.Apply(change);
                    break;
                case Command command when IsRun(command):
                    var (code, output) = await run.RunAsync(command.Text, TestContext.Current.CancellationToken);
                    Assert.True(
                        IsAsShown(command, code, output),
                        $"{page}, line {command.Line}: {command.Text}\nends with {code} and prints\n{output}"
                    );
                    break;
            }
        }
    }

    [Fact]
    public void What_pages_name_in_commands_is_there() =>
        Nothing(
            from page in Names
            from command in Commands(page)
            from problem in Spelling.Problems(command.Text)
            select $"{page}, line {command.Line}: {command.Text}: {problem}"
        );

    [Fact]
    public void No_command_stands_where_it_is_not_found() =>
        Nothing(
            from page in Names
            from line in Page.Unread(File.ReadAllText(Repository.PathOf(page)))
            select $"{page}, line {line}: a command stands in a block 'console', behind '$ '"
        );

    [Theory]
    [InlineData("./mommie verfy PROGRAM", "there is no verb verfy")]
    [InlineData("mommie verify PROGRAM --modle small -- --other", "verify has no option --modle")]
    [InlineData("./mommie trace specs/Raft/run.jsonl | head -3", "there is no specs/Raft/run.jsonl")]
    [InlineData("./test.sh Clo", "no test project is named Clo")]
    [InlineData("./test.sh Cli --filter-class '*PagTests'", "no test of Cli is found by *PagTests")]
    [InlineData("./test.sh --long", "")]
    [InlineData("./test.sh --update Cli --filter-class '*PageTests'", "")]
    [InlineData("./test.sh --long --seed 7 Cli --filter-class '*PageTests'", "")]
    [InlineData("./test.sh [--integration | --long [--seed S] | --update] [NAME [RUNNER_OPTION...]]", "")]
    [InlineData("./test.sh --stale", "no test project is named --stale")]
    [InlineData("./test.sh --list-campaigns", "")]
    [InlineData("./test.sh --campaign nodes --minutes 5 --seed 7 --part 1/4", "")]
    [InlineData("./test.sh --campaign NAME --minutes N [--seed S] [--part I/N]", "")]
    [InlineData("./test.sh --campaign Nodes --minutes 5", "no campaign is named Nodes")]
    [InlineData("./test.sh --campaign nodes", "a campaign needs --minutes")]
    [InlineData("./test.sh --campaign nodes --minutes 5 --shard 1/4", "a campaign has no option --shard")]
    [InlineData("./test.sh --update Clo", "no test project is named Clo")]
    [InlineData("./test.sh --lung", "no test project is named --lung")]
    [InlineData("MOMMIE_SOAKED=1 ./test.sh Core", "nothing reads MOMMIE_SOAKED")]
    [InlineData("./mommie bench check --count 10 --format json", "")]
    public void What_a_command_names_and_nobody_knows_is_found(string command, string problem) =>
        Assert.Equal(problem, string.Join("; ", Spelling.Problems(command)));

    [Fact]
    public void Figures_of_time_and_left_out_lines_may_differ_and_nothing_else()
    {
        Assert.True(Matches(["a  b  0.30", "...", "z"], "a   b   12.5\nx\ny\nz\n"));
        Assert.True(Matches(["1,000 answered in 0.94 s: 1,064 a second"], "1,000 answered in 2 s: 77 a second\n"));
        Assert.False(Matches(["a", "...", "z"], "a\nx\n"));
        Assert.False(Matches(["small  57  162"], "small  57  163\n"));
        Assert.False(Matches(["a"], "a\nb\n"));
    }

    [Theory]
    [InlineData("```console\n$ mommie verify P.mommie\n```\n", 0)]
    [InlineData("<!-- exits 1 -->\n<!-- figures vary -->\n```console\n$ mommie verify P.mommie\n```\n", 1)]
    [InlineData("Run `mommie verify P.mommie` <!-- exits 3 --> first.\n", 3)]
    [InlineData("<!-- exits 3 -->\nRun `mommie verify P.mommie` first.\n", 0)]
    public void A_command_without_output_exits_with_0_or_as_marked(string page, int expected)
    {
        var command = Assert.IsType<Command>(Assert.Single(Page.Read(page)));
        Assert.Equal([expected], Enumerable.Range(0, 5).Where(code => IsAsShown(command, code, "")));
    }

    // Output that is shown may be that of an error. Without it, only a marker tells the reader's failure from the expected one.
    private static bool IsAsShown(Command command, int code, string output) =>
        command.Output.Count > 0 ? Matches(command.Output, output, command.FiguresVary) : code == command.Exits;

    private static void Nothing(IEnumerable<string> problems)
    {
        var text = string.Join('\n', problems);
        Assert.True(text == "", text);
    }

    private static IReadOnlyList<Part> Read(string page) => Page.Read(File.ReadAllText(Repository.PathOf(page)));

    private static IEnumerable<Command> Commands(string page) => Read(page).OfType<Command>();

    // The pages that are named here run many commands, or wait for a search that finds nothing.
    private static bool IsSlow(string page) =>
        page.StartsWith("specs/", StringComparison.Ordinal)
        || page
            is "docs/proving.md"
                or "docs/proof-files.md"
                or "docs/liveness.md"
                or "docs/commands.md"
                or "docs/operating.md"
                or "docs/deployment.md"
                or "docs/paper-tour.md"
        || Commands(page).Any(RunsNodes);

    private static bool RunsNodes(Command command) =>
        IsRun(command) && Words.Of(command.Text) is ["mommie" or "./mommie", "run" or "simulate", ..];

    // In running text `mommie verify` names the verb, and `mommie verify PROGRAM --html DIR` a form. The rest is run, wherever it stands.
    private static bool IsRun(Command command) =>
        command.NotRun is null
        && (
            !command.IsQuoted
            || (
                Words.Of(command.Text) is ["mommie" or "./mommie", _, _, ..] words
                && !words.Any(Words.IsPlaceholder)
                && CommandLine.Root(new Session(new Terminal())).Parse([.. words.Skip(1)]).Errors.Count == 0
            )
        );

    // "..." stands for any lines.
    private static bool Matches(IReadOnlyList<string> expected, string output, bool figuresVary = false)
    {
        var pattern = string.Concat(
            expected.Select(line => line == "..." ? @"(.*\n)*?" : Regex.Escape(Masked(line, figuresVary)) + @"\n")
        );
        return Regex.IsMatch(Masked(output, figuresVary), $@"\A{pattern}\z");
    }

    private static string Masked(string text, bool figuresVary) =>
        Blanks().Replace((figuresVary ? Figure() : Time()).Replace(text, "#"), " ");

    [GeneratedRegex(@"\bx[0-9a-f]{16}\b|\b\d[\d,.]*")]
    private static partial Regex Figure();

    [GeneratedRegex(@"\b\d[\d,]*\.\d+\b|\b[\d,]+(?= (s|ms|a second|requests/s)\b)")]
    private static partial Regex Time();

    [GeneratedRegex(" +")]
    private static partial Regex Blanks();
}
