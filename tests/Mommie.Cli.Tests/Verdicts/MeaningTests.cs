using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Mommie.Cli.Tests.Commands.Proving;
using Mommie.Tests;
using Xunit;

namespace Mommie.Cli.Tests.Verdicts;

/// <summary>
/// A MODEL means the same to each of its checks, and to TLC. Each program in <c>tests/cases/meaning</c> begins with what to expect:
/// <c>exit</c> and a code, <c>says</c> or <c>omits</c> and a pattern, and <c>verify only</c> if TLC cannot say the same.
/// </summary>
public sealed class MeaningTests
{
    private static readonly string Cases = Repository.PathOf("tests", "cases", "meaning");

    public static TheoryData<string> All => [.. Names()];

    [Theory]
    [MemberData(nameof(All))]
    public void Verify_gives_the_expected_report(string name) =>
        Expect(name, Tool.Run("verify", PathOf(name), "--verbose"));

    [Theory]
    [Integration]
    [InlineData("DeadEndReachable")]
    [LongData("RefusedDepth")]
    [LongData("RefusedUniverse")]
    [LongData("UntimelyStart")]
    public void Tlc_gives_the_same_report(string name)
    {
        TlcTests.NeedsTlc();
        Expect(name, Tool.Run("tlc", PathOf(name), "--workers", "1"));
    }

    [Fact]
    [Long]
    [Campaign(Campaigns.Tlc)]
    public void Tlc_agrees_on_every_case() =>
        Seeded.Sample(
            Names(),
            count: 8,
            name =>
            {
                if (HasTlcReport(name))
                    Tlc_gives_the_same_report(name);
                if (IsOfKnowledge(name))
                    ExpectSameKnowledge(name);
            },
            fits: name => HasTlcReport(name) || IsOfKnowledge(name)
        );

    [Theory]
    [InlineData("RefusedDepth")]
    [InlineData("RefusedFaulty")]
    public void No_TLA_is_emitted_for_a_MODEL_that_verify_refuses(string name)
    {
        using var scratch = new Scratch();
        Expect(name, Tool.Run("emit-tla", PathOf(name), "-o", scratch.PathOf("tla")));
    }

    [Fact]
    [Integration]
    public void Tlc_gives_Byzantine_nodes_the_same_knowledge() => ExpectSameKnowledge("KnowsAwaited");

    [Fact]
    public void A_trace_does_not_show_what_nodes_record_for_Byzantine_ones()
    {
        using var scratch = new Scratch();
        var trace = scratch.PathOf("run.jsonl");
        Assert.Equal(ExitCode.Refuted, Tool.Run("verify", PathOf("KnowsAwaited"), "--trace", trace).Code);
        Assert.DoesNotContain("returned", File.ReadAllText(trace), StringComparison.Ordinal);
        Assert.Equal(ExitCode.Ok, Tool.Run("replay", PathOf("KnowsAwaited"), trace).Code);
    }

    [Fact]
    public void A_cross_check_does_not_blame_the_checker_for_an_error_that_a_bound_line_announced()
    {
        var run = Tool.Run("verify", PathOf("SkippedByKnown"), "--cross-check");
        Assert.Contains("evaluation error in Sell", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("MOM4022", run.Output, StringComparison.Ordinal);
    }

    private static void ExpectSameKnowledge(string name)
    {
        TlcTests.NeedsTlc();
        string[] counting = [PathOf(name), "--continue", "--workers", "1", "--format", "json"];
        string[] unreduced =
        [
            "--no-reduce",
            "placements",
            "--no-reduce",
            "symmetry",
            "--no-reduce",
            "lazy",
            "--no-reduce",
            "dead",
        ];
        Assert.Equal(States(Tool.Run(["verify", .. counting, .. unreduced])), States(Tool.Run(["tlc", .. counting])));

        static long States(Outcome run) => (long)JsonNode.Parse(run.Output)!["models"]![0]!["distinctStates"]!;
    }

    private static IEnumerable<string> Names() =>
        Directory.GetFiles(Cases, "*.mommie").Select(path => Path.GetFileNameWithoutExtension(path)).Order();

    private static bool HasTlcReport(string name) => !Header(name, "verify").Any();

    private static bool IsOfKnowledge(string name) => name.StartsWith("Knows", StringComparison.Ordinal);

    private static string PathOf(string name) => Path.Combine(Cases, name + ".mommie");

    private static IEnumerable<string> Header(string name, string word) =>
        Regex
            .Matches(File.ReadAllText(PathOf(name)), $"^// {word} (.*)$", RegexOptions.Multiline)
            .Select(line => line.Groups[1].Value);

    private static void Expect(string name, Outcome run)
    {
        var printed = run.Output + run.Error;
        Assert.True(Header(name, "exit").Single() == $"{(int)run.Code}", $"exit code {run.Code}:\n{printed}");
        Assert.All(Header(name, "says"), pattern => Assert.Matches(pattern, printed));
        Assert.All(Header(name, "omits"), pattern => Assert.DoesNotMatch(pattern, printed));
    }
}
