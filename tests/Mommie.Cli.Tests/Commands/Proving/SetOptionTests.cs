using System.Text.Json.Nodes;
using Mommie.Cli.Tests.Sharding;
using Xunit;

namespace Mommie.Cli.Tests.Commands.Proving;

/// <summary><c>verify --set</c> checks a changed MODEL, and everything that it writes says so.</summary>
public sealed class SetOptionTests : IDisposable
{
    private const string ThreeCalls = "INPUT add AT MOST 3";

    private readonly Scratch scratch = new();

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData("", "INPUT add AT MOST 1;", "N = { n1, n2 }; INPUT add AT MOST 1;")]
    [InlineData("", "INT 0 .. 3", "N = { n1, n2 }; INPUT add AT MOST 2; INT 0 .. 3;")]
    [InlineData("INT 0 .. 1; DEPTH 1;", "INT 0 .. 3; N = 1", "N = { n1 }; INPUT add AT MOST 2; INT 0 .. 3; DEPTH 1;")]
    [InlineData("", "N = 4", "N = { n1, n2, n3, n4 }; INPUT add AT MOST 2;")]
    [InlineData("BOUND n2.count <= 1;", "N = 1", "N = { n2 }; INPUT add AT MOST 2; BOUND n2.count <= 1;")]
    [InlineData(
        "INPUT add AT MOST 0 FOR { n1 };",
        "INPUT add AT MOST 1",
        "N = { n1, n2 }; INPUT add AT MOST 1; INPUT add AT MOST 0 FOR { n1 };"
    )]
    [InlineData(
        "BOUND count < 1 && count >= 0, n1.count <= 1; BOUND count == 0;",
        "BOUND count <= 2",
        "N = { n1, n2 }; INPUT add AT MOST 2; BOUND count >= 0, n1.count <= 1; BOUND count <= 2;"
    )]
    public void An_item_replaces_its_like_and_nothing_else(string written, string item, string result) =>
        Assert.Equal(result, ItemsOf(Model(Write(Programs.Holding, written), "--set", item)));

    [Fact]
    public void New_members_avoid_the_names_in_use_and_a_subset_takes_its_parents()
    {
        var program = Write(
            $"ROLE Leader L SUBSET OF N; TYPE Op; CONST Int n3; {Programs.Holding}",
            "L = { n2 }; Op = { red }; n3 = 0;"
        );

        Assert.Equal(
            "L = { n2, n1, n4 }; N = { n1, n2, n4 }; Op = { red, op2 }; n3 = 7;",
            (string?)Model(program, "--set", "L = 3", "--set", "N = 3", "--set", "Op = 2", "--set", "n3 = 7")["set"]
        );
        Assert.StartsWith("--set 'L = 3'(1,5,1,6): error MOM8001: L can have at most 2", Refusal(program, "L = 3"));
    }

    [Theory]
    [InlineData("text", "holds in changed MODEL small")]
    [InlineData("text", "set (small)  N = { n1, n2, n3 };")]
    [InlineData("msbuild", "MODEL small as written, since --set has changed it: N = { n1, n2, n3 };")]
    [InlineData("sarif", "MODEL small as written")]
    public void Every_format_shows_the_change(string format, string expected)
    {
        var outcome = Tool.Run("verify", Write(Programs.Holding), "--set", "N = 3", "--format", format);

        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Contains(expected, outcome.Output);
    }

    [Theory]
    [InlineData("N = ", "(1,4,1,4): error MOM1014: expected an expression, found the end of the option")]
    [InlineData("", "(1,1,1,1): error MOM1")]
    [InlineData("INT 0 .. 1; } INVARIANT X : TRUE", "(1,13,1,14): error MOM1")]
    [InlineData("g = 2", "(1,1,1,2): error MOM2607")]
    [InlineData("BOUND cuont <= 1", "(1,7,1,12): error MOM2003")]
    [InlineData("N = 1; N = 2", "(1,8,1,9): error MOM2601")]
    [InlineData("N = 99999999999", "(1,5,1,16): error MOM8001")]
    public void A_mistake_is_shown_in_the_option(string item, string error)
    {
        var output = Refusal(Write(Programs.Holding), item);

        Assert.StartsWith($"--set '{item}'{error}", output);
        Assert.Contains($"1 | {item}", output);
    }

    [Theory]
    [InlineData("", "BOUND n2.count <= 1;", "N = { a }")]
    [InlineData("ASSUME COUNT(N) == 2;", "", "N = 3")]
    public void An_error_that_the_option_causes_in_the_file_names_it(string declaration, string written, string item) =>
        Assert.Contains(
            $"  --set '{item}': this changes the MODEL",
            Refusal(Write(declaration + Programs.Holding, written), item)
        );

    [Fact]
    public void Of_several_models_only_those_that_are_named_are_changed()
    {
        var program = Write(Programs.Holding + "\nMODEL other { N = { a }; }");

        Assert.Contains("Choose with --model: other, small.", Refusal(program, "N = 2"));
        Assert.Equal("N = { a, n2 };", (string?)Model(program, "--model", "other", "--set", "N = 2")["set"]);
        Assert.Contains("MOM8006", Tool.Run("verify", program, "--model", "huge", "--set", "N = 2").Output);
        Assert.Equal(ExitCode.Input, Tool.Run("verify", program, "--no-models", "--set", "N = 2").Code);
    }

    [Fact]
    public void The_trace_of_an_imported_model_needs_no_options()
    {
        scratch.Write("Counting.mommie", Programs.Counter(Programs.Holding).Replace("PROGRAM", "MODULE"));
        var program = scratch.Write("Main.mommie", "PROGRAM Main\nIMPORT \"Counting.mommie\";\n");
        var trace = scratch.PathOf("bug.jsonl");
        const string Set = "N = { a, b }; INPUT add AT MOST 3;";
        string[] options = ["--set", "N = { a, b }", "--set", ThreeCalls, "--trace", trace, "--html", scratch.Root];

        Assert.Equal(ExitCode.Refuted, Tool.Run(["verify", program, .. options]).Code);

        Assert.StartsWith(
            $"{trace}: 3 steps of changed MODEL small, all valid\nset: {Set}\nit is a counterexample",
            Tool.Run("replay", program, trace).Output
        );
        Assert.Contains($"set: {Set}", Tool.Run("trace", trace).Output);
        Assert.Contains($"--set {Set}", File.ReadAllText(scratch.PathOf("Main-small.html")));
        Assert.Contains("3", Tool.RunWith("eval a.count + b.count\n", "explore", program, "--trace", trace).Output);
        Assert.Equal(ExitCode.Ok, Tool.RunWith("run\n", "explore", program, "--trace", trace).Code);
    }

    [Fact]
    public void Witnesses_replay_too()
    {
        var program = Write(
            "REACHABLE Three : EXISTS n IN N : n.count == 3\nSCENARIO Third IN small { n1.add(); n1.add(); n1.add(); }"
        );
        var traces = scratch.PathOf("traces");

        Assert.Equal(ExitCode.Ok, Tool.Run("verify", program, "--set", ThreeCalls, "--trace", traces).Code);

        Assert.Equal(2, Directory.GetFiles(traces).Length);
        Assert.All(Directory.GetFiles(traces), t => Assert.Equal(ExitCode.Ok, Tool.Run("replay", program, t).Code));
    }

    [Fact]
    public void Shards_are_of_the_changed_model()
    {
        string[] command = ["verify", Write(Programs.Holding), "--format", "json"];
        var results = scratch.PathOf("results");
        Sharded.Compute(results, 2, [.. command, "--set", ThreeCalls]);

        var merged = Tool.Run([.. command, "--set", ThreeCalls, "--merge", results]);

        Assert.Equal(ExitCode.Refuted, merged.Code);
        Assert.Equal(ThreeCalls + ";", (string?)JsonNode.Parse(merged.Output)!["models"]![0]!["set"]);
        Assert.Equal(ExitCode.Input, Tool.Run([.. command, "--merge", results]).Code);
    }

    private static JsonNode Model(string program, params string[] options)
    {
        var outcome = Tool.Run(["verify", program, "--format", "json", .. options]);
        Assert.True(outcome.Code == ExitCode.Ok, outcome.Output + outcome.Error);
        return JsonNode.Parse(outcome.Output)!["models"]!.AsArray().Single()!;
    }

    private static string ItemsOf(JsonNode model) =>
        string.Join(' ', ((string)model["modelText"]!).Split('\n', StringSplitOptions.TrimEntries)[1..^1]);

    private static string Refusal(string program, string item)
    {
        var outcome = Tool.Run("verify", program, "--set", item);
        Assert.True(outcome.Code == ExitCode.Input, outcome.Output + outcome.Error);
        return outcome.Output;
    }

    private string Write(string declarations, string items = "") =>
        scratch.Write("Counter.mommie", Programs.Counter(declarations, items));
}
