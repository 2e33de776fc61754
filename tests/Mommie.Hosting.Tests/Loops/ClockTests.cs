using Mommie.Runtime.Hosting.Loops;
using Xunit;

namespace Mommie.Hosting.Tests.Loops;

[Integration]
public sealed class ClockTests
{
    [Fact]
    public async Task Time_in_which_a_loop_is_held_up_hardly_counts()
    {
        using var loop = new EventLoop(TimeProvider.System, "held up");
        // The loop never waits in between, so a slow machine only holds it up for longer.
        var counted = await loop.RunAsync(async () =>
        {
            var before = loop.Now;
            Thread.Sleep(3000);
            await loop.DelayAsync(TimeSpan.FromTicks(1));
            return loop.Now - before;
        });
        Assert.InRange(counted.TotalSeconds, 0.4, 2);
    }

    [Fact]
    public async Task Time_in_which_it_waits_counts()
    {
        using var loop = new EventLoop(TimeProvider.System, "waits");
        var before = await loop.InvokeAsync(() => loop.Now);
        await Task.Delay(1500, TestContext.Current.CancellationToken);
        var after = await loop.InvokeAsync(() => loop.Now);
        Assert.InRange((after - before).TotalSeconds, 1.4, double.MaxValue);
    }
}
