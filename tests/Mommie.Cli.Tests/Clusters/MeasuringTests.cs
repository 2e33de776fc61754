using Mommie.Cluster.Measuring;
using Xunit;

namespace Mommie.Cli.Tests.Clusters;

[Integration]
public sealed class MeasuringTests
{
    [Fact]
    public void A_percentile_is_never_more_than_a_hundredth_too_long()
    {
        var random = new Random(7);
        for (var round = 0; round < 200; round++)
        {
            var histogram = new Histogram();
            var top = 1L << random.Next(1, 45);
            var times = Enumerable.Range(0, random.Next(1, 500)).Select(_ => random.NextInt64(top)).Order().ToArray();
            foreach (var time in times)
                histogram.Record(time);
            foreach (var percent in new[] { 1, 50, 95, 99, 100 })
            {
                var exact = times[((times.Length * percent) + 99) / 100 - 1];
                Assert.InRange(histogram.Percentile(percent), exact, exact * 1.01);
            }

            Assert.Equal(times[^1], histogram.Longest);
        }
    }

    [Fact]
    public void Nothing_recorded_has_no_percentiles() => Assert.Equal(0, new Histogram().Percentile(99));

    [Theory]
    [InlineData(1_000)]
    [InlineData(40_000_000)]
    [InlineData(700_000_000_000)]
    public void A_timeline_keeps_every_answer_at_its_time_and_stays_short(long length)
    {
        var timeline = new Timeline();
        var random = new Random(7);
        var times = Enumerable.Range(0, 2000).Select(_ => random.NextInt64(length)).ToList();
        foreach (var time in times)
            timeline.Record(time, 5000);
        var intervals = timeline.Intervals();
        Assert.InRange(intervals.Count, 1, 400);
        foreach (var interval in intervals)
        {
            var (start, end) = (interval.Start * 1e6, (interval.Start + interval.Seconds) * 1e6);
            Assert.Equal(times.Count(t => t >= start && t < end), interval.Answers);
        }
    }

    [Fact]
    public void Counts_of_two_parts_of_a_run_are_added_by_mechanism()
    {
        var first = new Counts
        {
            MessagesSent = 3,
            TokensMade = new Dictionary<string, long> { ["RSA"] = 2 },
        };
        var second = new Counts
        {
            MessagesSent = 4,
            TokensMade = new Dictionary<string, long> { ["TTP"] = 5 },
        };
        var both = first.Plus(second);
        Assert.Equal(7, both.MessagesSent);
        Assert.Equal([new("RSA", 2), new("TTP", 5)], both.TokensMade);
        Assert.Equal(first.TokensMade["RSA"], both.Since(second).TokensMade["RSA"]);
    }
}
