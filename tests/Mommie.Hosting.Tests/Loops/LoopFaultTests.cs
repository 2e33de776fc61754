using Mommie.Runtime.Hosting.Loops;
using Xunit;

namespace Mommie.Hosting.Tests.Loops;

public sealed class LoopFaultTests
{
    [Fact]
    public async Task Work_in_the_turn_of_a_callback_that_throws_runs_exactly_once()
    {
        using var loop = new EventLoop(TimeProvider.System, "faulting");
        var runs = 0;

        // Whatever the loop posts to itself runs in one turn.
        var last = await loop.InvokeAsync(() =>
        {
            loop.Post(_ => Interlocked.Increment(ref runs), null);
            loop.Post(_ => throw new InvalidDataException(), null);
            return loop.InvokeAsync(() => Interlocked.Increment(ref runs));
        });

        await Assert.ThrowsAsync<InvalidDataException>(() => loop.Ended);
        Assert.Equal(2, await last.WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken));
    }
}
