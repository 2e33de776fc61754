using Xunit;

namespace Mommie.Nodes.Tests;

/// <summary>EVERY in generated nodes.</summary>
public sealed class PeriodicTests
{
    private static readonly Generated Program = Generated.Of(
        """
        PROGRAM Periodic
        ROLE T N;
        DURATION d;
        RECORD Watch { Int n; }
        NODE T IN N {
          VAR Int factor <- -1;
          INPUT scale(Int n);
          INPUT watch();
          INPUT forget(T issuer);
          OUTPUT tick();
          OUTPUT poll(Int n);
          TRANSITION Scale ON scale(n) @@{ factor <- n; @@}
          TRANSITION Say ON watch() @@{ PUBLISH [ME, N, NOONE] Watch(0); @@}
          TRANSITION Forget ON forget(issuer) @@{ RETIRE [issuer, ME, NOONE] Watch; @@}
          TRANSITION Tick WHERE factor >= 0 EVERY d * factor @@{ EMIT tick(); @@}
          TRANSITION Poll WHEN [_, ME, NOONE] Watch w EVERY d @@{ EMIT poll(w.n); @@}
        }
        """,
        "N=n1 n2 n3"
    );

    private readonly SingleNode node = new(Program, "n1");

    [Fact]
    public void It_fires_each_period_and_skips_missed_ones()
    {
        node.Call("scale(2)");
        Assert.Equal([0, 1, 1, 2, 3, 3, 4], FiredAt(node, 1.9, 2, 3.9, 4, 100, 101.9, 102));
    }

    [Fact]
    public void An_interruption_restarts_the_period()
    {
        node.Call("scale(2)").At(1).Call("scale(-1)");
        Assert.Null(node.Core.NextDeadline);
        Assert.Equal([0, 1], FiredAt(node.Call("scale(2)"), 2.9, 3));
    }

    [Fact]
    public void A_period_of_zero_lasts_a_millisecond()
    {
        Assert.Equal(TimeSpan.FromMilliseconds(1), node.Call("scale(0)").Core.NextDeadline);
        Assert.Equal([1, 1, 2], FiredAt(node, 1, 1, 2));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(0.5)]
    public void An_instance_that_two_statements_enable_fires_once_a_period(double second)
    {
        node.Hear("n2", "Watch(1)");
        node.At(second).Hear("n3", "Watch(1)");
        Assert.Equal([1, 1, 2], FiredAt(node, 1, 1.5, 2));
        Assert.Equal([2, 3], FiredAt(node.Call("forget(n2)"), 2.5, 3));
        Assert.Null(node.Call("forget(n3)").Core.NextDeadline);
    }

    [Fact]
    public void A_snapshot_keeps_the_phase() =>
        Assert.Equal([0, 1, 2], FiredAt(node.Call("scale(2)").At(2).At(3).Restarted(), 3.9, 4, 6));

    private static int[] FiredAt(SingleNode node, params double[] times) =>
        [.. times.Select(time => node.At(time).Outputs.Count)];
}
