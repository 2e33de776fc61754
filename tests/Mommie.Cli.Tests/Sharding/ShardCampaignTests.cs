using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;
using Generator = Mommie.Testing.Random.Programs;

namespace Mommie.Cli.Tests.Sharding;

/// <summary>Compares merged reports with undivided ones. MOMMIE_SEEDS=FIRST:COUNT chooses other programs.</summary>
public sealed partial class ShardCampaignTests
{
    // A search that stops at a violation has seen other states if it began with one placement.
    private static readonly string[] AtViolation =
    [
        "distinctStates",
        "generatedStates",
        "collisionProbability",
        "coverage",
        "reductions",
        "restrictions",
    ];

    private static readonly string[] InWalks = ["distinctStates", "uncounted", "reason", "collisionProbability"];

    [Fact]
    public void Generated_programs_have_the_same_report()
    {
        var (first, count) = TestTier.Seeds ?? (1, TestTier.Size(6, 300));
        int[] kinds = [0, Generator.firstFeatured, Generator.firstTimed];
        var seeds = Enumerable.Range(first, 10 * count).Select(seed => seed + kinds[seed % kinds.Length]);
        var differences = new List<string>();
        var compared = seeds.Where(seed => Compare(seed, differences)).Take(count).Count();
        Assert.True(differences.Count == 0, string.Join("\n\n", differences));
        Assert.Equal(count, compared);
    }

    // Returns false if the program is too large, or is refused.
    private static bool Compare(int seed, List<string> differences)
    {
        using var scratch = new Scratch();
        var program = scratch.Write("T.mommie", FixedPlacement().Replace(Generator.generate(seed), ""));
        string[] options = (seed % 4) switch
        {
            0 => ["--continue"],
            1 => ["--simulate", "300", "--depth", "8"],
            _ => [],
        };
        string[] command = ["verify", program, "--format", "json", "--strict", .. options];
        if (!IsQuickInOneShard(command))
            return false;
        var whole = Tool.Run(command);
        if (whole.Code == ExitCode.Input || JsonNode.Parse(whole.Output)!["models"] is not JsonArray { Count: 1 })
            return false;
        string[] varying =
            options is ["--simulate", ..] ? InWalks
            : options is [] && whole.Code == ExitCode.Refuted ? AtViolation
            : [];
        string[] Lines(Outcome outcome) => [$"exit: {outcome.Code}", .. Sharded.Without(outcome, varying).Split('\n')];
        foreach (var count in new[] { 1, 3, 16 })
        {
            if (Difference(Lines(whole), Lines(Sharded.Run(count, command))) is { } difference)
            {
                differences.Add($"seed {seed}, {count} shards:\n{difference}");
                break;
            }
        }

        return true;
    }

    private static string? Difference(string[] whole, string[] merged)
    {
        var common = whole.AsSpan().CommonPrefixLength(merged);
        string Excerpt(string[] lines) => string.Join('\n', lines.Skip(common).Take(8));
        return whole.SequenceEqual(merged) ? null : $"undivided:\n{Excerpt(whole)}\nmerged:\n{Excerpt(merged)}";
    }

    // A shard may do far more than the undivided check: it does not stop at a violation in another unit.
    private static bool IsQuickInOneShard(string[] command)
    {
        using var results = new Scratch();
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(3));
        var terminal = new Terminal { Interrupted = patience.Token };
        Tool.RunIn(terminal, [.. command, "--shard", "1/1", "--results", results.Root]);
        return !patience.IsCancellationRequested;
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(16)]
    public void The_gate_has_the_same_report_on_specs(int shards)
    {
        TestTier.SkipUnlessLong("it runs the whole gate");
        var merged = Sharded.Run(shards, "gate", Repository.PathOf("specs"));
        Assert.True(merged.Code == ExitCode.Ok, merged.Output + merged.Error);
        Assert.Equal(Repeatable(WholeGate.Value), Repeatable(merged));
    }

    private static Lazy<Outcome> WholeGate { get; } = new(() => Tool.Run("gate", Repository.PathOf("specs")));

    // Lemma counts and progress lines differ between any two runs.
    private static string Repeatable(Outcome outcome) =>
        RunDependent().Replace($"{outcome.Code}\n{outcome.Output}{outcome.Error}", "");

    [GeneratedRegex(@", \d+ lemmas?$|^progress: .*\n", RegexOptions.Multiline)]
    private static partial Regex RunDependent();

    [GeneratedRegex(@"FAULTY = \{[^}]*\};")]
    private static partial Regex FixedPlacement();
}
