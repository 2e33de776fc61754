using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>How a campaign divides its seeds among parts, and its time among oracles.</summary>
public sealed class CampaignRunTests
{
    private readonly ManualClock clock = new();

    [Fact]
    public void Parts_partition_the_seeds_from_the_campaigns_own_on()
    {
        var drawn = Enumerable.Range(1, 3).SelectMany(part => Begin(seed: 100, part, parts: 3).Draw(first: 1).Take(4));
        Assert.Equal(Enumerable.Range(100, 12), drawn.Order());
    }

    [Fact]
    public void The_first_seed_of_a_test_still_selects_a_range() =>
        Assert.Equal([200_000_099, 200_000_100], Begin(seed: 100).Draw(first: 200_000_000).Take(2));

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(10)]
    public void Parts_partition_a_corpus(int parts)
    {
        var walked = Enumerable.Range(1, parts).SelectMany(part => Begin(seed: 7, part, parts).Walk(size: 10));
        Assert.Equal(Enumerable.Range(1, 10), walked.Order());
    }

    [Fact]
    public void Each_part_gets_a_case_of_a_smaller_corpus() =>
        Assert.All(Enumerable.Range(1, 5), part => Assert.Single(Begin(seed: 7, part, parts: 5).Walk(size: 2)));

    [Fact]
    public void The_seed_decides_the_order_of_a_corpus()
    {
        Assert.Equal(Begin(seed: 7).Walk(size: 20), Begin(seed: 7).Walk(size: 20));
        Assert.NotEqual(Begin(seed: 7).Walk(size: 20), Begin(seed: 8).Walk(size: 20));
    }

    [Fact]
    public void Oracles_share_the_time_that_remains()
    {
        var run = Begin(seconds: 120, oracles: 4);
        Assert.Equal(30, run.Remaining.TotalSeconds);

        // The first leaves time to the others, and the second takes some of theirs.
        run.BeginOracle();
        Assert.Equal(40, run.Remaining.TotalSeconds);
        clock.Advance(seconds: 70);
        Assert.Equal((true, TimeSpan.Zero), (run.IsOracleOver, run.Remaining));
        run.BeginOracle();
        Assert.Equal(25, run.Remaining.TotalSeconds);
    }

    [Fact]
    public void The_seeds_end_with_the_oracles_share()
    {
        var run = Begin(seconds: 60, oracles: 2);
        Assert.Equal([1, 2, 3], Judge(run, run.Draw(first: 1), seconds: 10));
    }

    [Fact]
    public void A_late_oracle_goes_on_until_it_has_judged_one_case()
    {
        var run = Begin(oracles: 2);
        run.Judge(5);
        clock.Advance(seconds: 600);
        run.BeginOracle();
        Assert.Equal([1, 2, 3, 4], Judge(run, run.Draw(first: 1), isJudged: seed => seed >= 4));
    }

    [Fact]
    public void An_oracle_that_judges_nothing_ends_all_the_same()
    {
        var run = Begin();
        clock.Advance(seconds: 600);
        Assert.InRange(run.Draw(first: 1).Take(10_000).Count(), 2, 1_000);
        Assert.StartsWith("judged 0 ", run.Summary("Oracle"));
    }

    [Fact]
    public void The_summary_has_the_current_oracles_count_and_cases()
    {
        var run = Begin(seed: 100, part: 2, parts: 3, seconds: 90, oracles: 3);
        Judge(run, run.Draw(first: 1), seconds: 10, isJudged: seed => seed > 101);
        Assert.Equal("judged 2 (seeds 101 to 107, in steps of 3): First", run.Summary("First"));

        run.BeginOracle();
        Assert.Equal("judged 0 (no seeds): Second", run.Summary("Second"));
        var positions = Judge(run, run.Walk(size: 12));
        Assert.Equal($"judged 4 (4 of a corpus of 12, last at {positions[^1]}): Second", run.Summary("Second"));
    }

    [Fact]
    public void The_summary_counts_the_cases_that_were_too_long()
    {
        var run = Begin(seconds: 180, oracles: 1);
        Assert.Equal([true, false, false], [run.HasRoomFor(3), run.HasRoomFor(25), run.HasRoomFor(5)]);
        Assert.Equal("judged 0 (no seeds; left out 2, which need a share of 25 min): Oracle", run.Summary("Oracle"));
    }

    [Fact]
    public void Only_a_whole_setting_starts_a_campaign()
    {
        Assert.Null(CampaignRun.Parse(null, clock));
        Assert.Null(CampaignRun.Parse("", clock));
        Assert.Throws<FormatException>(() => CampaignRun.Parse("1:1:1", clock));
    }

    private CampaignRun Begin(int seed = 1, int part = 1, int parts = 1, int seconds = 60, int oracles = 1)
    {
        var end = clock.GetUtcNow().ToUnixTimeSeconds() + seconds;
        var run = CampaignRun.Parse($"{seed}:{part}:{parts}:{end}:{oracles}", clock)!;
        run.BeginOracle();
        return run;
    }

    // Returns the cases that were taken, each of which lasts so many seconds.
    private List<int> Judge(CampaignRun run, IEnumerable<int> cases, int seconds = 0, Predicate<int>? isJudged = null)
    {
        var taken = new List<int>();
        foreach (var next in cases.Take(1_000))
        {
            taken.Add(next);
            clock.Advance(seconds);
            run.Judge(isJudged?.Invoke(next) ?? true ? 1 : 0);
        }

        return taken;
    }

    private sealed class ManualClock : TimeProvider
    {
        private DateTimeOffset now = DateTimeOffset.FromUnixTimeSeconds(1_000_000);

        public override DateTimeOffset GetUtcNow() => now;

        internal void Advance(int seconds) => now = now.AddSeconds(seconds);
    }
}
