using System.Text.Json;
using Xunit;

namespace Mommie.Cli.Tests.Commands;

public sealed class UsageTests
{
    public static TheoryData<string> Verbs =>
        [.. CommandLine.Root(new Session(new Terminal())).Subcommands.Select(c => c.Name)];

    [Theory]
    [MemberData(nameof(Verbs))]
    public void Every_verb_has_help_that_describes_every_option(string verb)
    {
        var help = Tool.Run(verb, "--help");
        Assert.Equal(ExitCode.Ok, help.Code);
        Assert.Contains($"mommie {verb}", help.Output);
        var command = CommandLine.Root(new Session(new Terminal())).Subcommands.Single(c => c.Name == verb);
        Assert.NotEmpty(command.Description!);
        Assert.All(command.Options, option => Assert.False(string.IsNullOrEmpty(option.Description), option.Name));
        Assert.All(command.Arguments, argument =>
            Assert.False(string.IsNullOrEmpty(argument.Description), argument.Name)
        );
        Assert.All(command.Options, option => Assert.Contains(option.Name, help.Output));
    }

    [Fact]
    public void The_help_of_the_tool_names_every_verb_and_the_exit_codes()
    {
        var help = Tool.Run("--help");
        Assert.Equal(ExitCode.Ok, help.Code);
        Assert.All(Verbs, verb => Assert.Contains($"\n  {verb.Data}", help.Output));
        Assert.Contains("Exit codes: 0", help.Output);
    }

    [Theory]
    [InlineData("Check", "verify")]
    [InlineData("Generate", "emit-tla")]
    [InlineData("Run", "node")]
    [InlineData("Tools", "doctor")]
    public void The_root_help_groups_commands_by_task(string group, string command) =>
        Assert.Matches($@"\n{group}:\n(  .+\n)*  {command} ", Tool.Run("--help").Output);

    [Theory]
    [InlineData]
    [InlineData("verify")]
    [InlineData("bench", "check")]
    public void The_help_command_prints_the_same_page(params string[] path)
    {
        var help = Tool.Run(["help", .. path]);
        Assert.Equal((ExitCode.Ok, Tool.Run([.. path, "--help"]).Output), (help.Code, help.Output));
    }

    [Theory]
    [MemberData(nameof(Verbs))]
    public void A_long_page_has_groups_and_a_valid_example(string verb)
    {
        var root = CommandLine.Root(new Session(new Terminal()), verb);
        if (root.Subcommands.Single().Options.Count < 10)
            return;
        var help = Tool.Run(verb, "--help").Output;
        Assert.DoesNotMatch(@"(\n  -.*){10}", help);
        Assert.DoesNotMatch(@":\n\n", help);
        var example = Assert.Single(help.Split('\n'), line => line.StartsWith("  mommie") && !line.Contains('['));
        Assert.Empty(root.Parse(example["  mommie ".Length..]).Errors);
    }

    [Fact]
    public void No_verb_is_not_success()
    {
        var none = Tool.Run();
        Assert.Equal(ExitCode.Input, none.Code);
        Assert.Contains("Usage:", none.Output);
    }

    [Theory]
    [InlineData("frobnicate")]
    [InlineData("help", "frobnicate")]
    [InlineData("explain", "--frob")]
    [InlineData("explain", "--format", "xml")]
    [InlineData("explain", "MOM8001", "MOM8002")]
    public void What_is_not_understood_ends_with_2(params string[] args)
    {
        var outcome = Tool.Run(args);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Equal("", outcome.Output);
        Assert.StartsWith("mommie: error MOM8001: ", outcome.Error);
        Assert.Contains("--help` for usage", outcome.Error);
    }

    [Fact]
    public void A_usage_error_honours_the_format()
    {
        var outcome = Tool.Run("explain", "--frob", "--format", "json");
        Assert.Equal(ExitCode.Input, outcome.Code);
        using var json = JsonDocument.Parse(outcome.Output);
        Assert.Equal("error", json.RootElement.GetProperty("verdict").GetString());
        Assert.Equal("MOM8001", json.RootElement.GetProperty("diagnostics")[0].GetProperty("code").GetString());
    }

    [Fact]
    public void Completion_knows_verbs_and_options()
    {
        Assert.Contains("explain\n", Tool.Run("[suggest:3]", "exp").Output);
        Assert.Contains("--format\n", Tool.Run("[suggest:12]", "explain --fo").Output);
    }

    [Fact]
    public void What_stands_after_two_dashes_is_an_operand()
    {
        using var scratch = new Scratch();
        scratch.Write("-x.mommie", Programs.Counter(Programs.Holding));
        var name = Path.GetRelativePath(".", scratch.PathOf("-x.mommie"));
        Assert.Equal(ExitCode.Ok, Tool.Run("verify", "--", name).Code);

        var missing = Tool.Run("verify", "--", "-none.mommie");
        Assert.Contains("-none.mommie: error MOM8002", missing.Output);
        var mistyped = Tool.Run("verify", "-none.mommie");
        Assert.Contains("Unrecognized option '-none.mommie'", mistyped.Error);
        Assert.Contains("-none: error MOM8002", Tool.Run("gate", "--", "-none").Output);
    }

    [Fact]
    public void A_name_that_begins_with_an_at_sign_is_a_name()
    {
        var missing = Tool.Run("verify", "@none.mommie");
        Assert.Contains("@none.mommie: error MOM8002", missing.Output);
    }

    [Theory]
    [InlineData("--format takes text, json, sarif or msbuild, found 'JSON'", "verify", "x", "--format", "JSON")]
    [InlineData("--workers takes a whole number, found 'two'", "verify", "x", "--workers", "two")]
    [InlineData("there is no option '--modle'; did you mean --model?", "verify", "x", "--modle")]
    [InlineData("there is no command 'verfy'; did you mean verify?", "verfy")]
    [InlineData("expected the name of a file, found an empty string", "verify", "")]
    public void Mistakes_are_told_in_the_words_of_the_command_line(string told, params string[] words)
    {
        var outcome = Tool.Run(words);
        Assert.Equal(ExitCode.Input, outcome.Code);
        Assert.Contains(told, outcome.Output + outcome.Error);
    }
}
