using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;
using Generator = Mommie.Testing.Random.Programs;

namespace Mommie.Cli.Tests.Sharding;

/// <summary>Compares merged reports with undivided ones.</summary>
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

    private static readonly int[] ShardCounts = [1, 3, 16];

    [Fact]
    [Long]
    [Campaign(Campaigns.Commands)]
    public void Generated_programs_have_the_same_report()
    {
        const int Count = 2;
        int[] kinds = [0, Generator.firstFeatured, Generator.firstTimed];
        var compared = 0;
        foreach (var number in Seeds.Draw(10 * Count).TakeWhile(_ => compared < Count || !Seeds.AreFixed))
        {
            var seed = number + kinds[number % kinds.Length];
            var program = FixedPlacement().Replace(Generator.generate(seed), "");
            Seeded.CheckProgram(number, program, text => compared += Compare(text, seed) ? 1 : 0);
        }

        if (Seeds.AreFixed)
            Assert.Equal(Count, compared);
    }

    // Returns false if the program is too large, or is refused.
    private static bool Compare(string text, int seed)
    {
        using var scratch = new Scratch();
        var program = scratch.Write("T.mommie", text);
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
        foreach (var count in ShardCounts)
        {
            if (Difference(Lines(whole), Lines(Sharded.Run(count, command))) is { } difference)
                Assert.Fail($"{count} shards:\n{difference}");
        }

        Seeds.Judged();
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

    // Most protocols take minutes, since the gate runs twice on each.
    [Fact]
    [Long]
    [Campaign(Campaigns.Commands)]
    public void The_gate_has_the_same_report_on_specs()
    {
        var cases = (
            from directory in Directory.EnumerateDirectories(Repository.PathOf("specs")).Order(StringComparer.Ordinal)
            where File.Exists(Path.Combine(directory, "manifest.json"))
            from shards in ShardCounts
            select (Directory: directory, Shards: shards)
        ).ToList();
        var undivided = new Dictionary<string, string>();
        Seeded.Sample(
            cases,
            cases.Count,
            one => CompareGates(one.Directory, one.Shards),
            fits: one => Path.GetFileName(one.Directory) is "TwoPhase" or "Verdicts" || Seeded.HasMinutes(5)
        );

        void CompareGates(string directory, int shards)
        {
            var merged = Sharded.Run(shards, "gate", directory);
            Assert.True(merged.Code == ExitCode.Ok, merged.Output + merged.Error);
            if (!undivided.TryGetValue(directory, out var expected))
                undivided[directory] = expected = Repeatable(Tool.Run("gate", directory));
            Assert.Equal(expected, Repeatable(merged));
        }
    }

    // Lemma counts and progress lines differ between any two runs.
    private static string Repeatable(Outcome outcome) =>
        RunDependent().Replace($"{outcome.Code}\n{outcome.Output}{outcome.Error}", "");

    [GeneratedRegex(@", \d+ lemmas?$|^progress: .*\n", RegexOptions.Multiline)]
    private static partial Regex RunDependent();

    [GeneratedRegex(@"FAULTY = \{[^}]*\};")]
    private static partial Regex FixedPlacement();
}
