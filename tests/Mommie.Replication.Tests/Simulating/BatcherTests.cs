using Mommie.Replication.Clients;
using Mommie.Replication.Messages;
using Mommie.Replication.Testing.Worlds;
using Mommie.Runtime.Modules.Platform;
using Xunit;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>A batcher whose lanes never answer. All times are virtual.</summary>
public sealed class BatcherTests
{
    private static readonly Call Barrier = Call.Of(CallKind.Barrier);

    [Fact]
    public void Each_call_expires_on_time_whatever_the_timeouts_of_the_others() =>
        Run(async () =>
        {
            var (batcher, random) = (Silent([], CallBatcher.DefaultLightLoad), new Random(1));
            var calls = new List<Task<long>>();
            _ = batcher.SubmitAsync(Barrier, Timeout.InfiniteTimeSpan, default);
            for (var i = 0; i < 200; i++)
            {
                calls.Add(DelayOfExpiryAsync(batcher, random.Next(1 << random.Next(15))));
                await Clock.DelayAsync(TimeSpan.FromMilliseconds(random.Next(1 << random.Next(12))));
            }

            var delays = await Task.WhenAll(calls).Within(TimeSpan.FromMinutes(1));
            Assert.All(delays, delay => Assert.InRange(delay, 0, 25));
        });

    [Fact]
    public void Calls_that_are_overdue_on_arrival_do_not_postpone_the_timer() =>
        Run(async () =>
        {
            var batcher = Silent([], CallBatcher.DefaultLightLoad);
            var first = DelayOfExpiryAsync(batcher, 0);
            for (var i = 0; i < 50; i++)
            {
                await Clock.DelayAsync(TimeSpan.FromMilliseconds(5));
                _ = DelayOfExpiryAsync(batcher, -100);
            }

            Assert.InRange(await first, 0, 25);
        });

    [Theory]
    [InlineData(8, new[] { 1, 1, 1, 1 })]
    [InlineData(2, new[] { 1, 1, 1, 3 })]
    public void Free_lanes_send_at_once_only_under_a_light_load(int lightLoad, int[] expected) =>
        Run(async () =>
        {
            var sizes = new List<int>();
            var batcher = Silent(sizes, lightLoad);
            for (var i = 0; i < 6; i++)
            {
                _ = batcher.SubmitAsync(Barrier, Timeout.InfiniteTimeSpan, default);
                await Clock.DelayAsync(TimeSpan.FromMilliseconds(1));
            }

            Assert.Equal(expected, sizes);
        });

    private static void Run(Func<Task> script)
    {
        using var world = new World(1);
        world.Run(script, TestContext.Current.CancellationToken);
        Assert.Empty(world.Violations);
    }

    private static CallBatcher Silent(List<int> sizes, int lightLoad)
    {
        return new([Lane, Lane, Lane, Lane], 64 << 10) { LightLoad = lightLoad };

        Task<AnswerBatch> Lane(CallBatch batch, Func<bool> isAbandoned)
        {
            sizes.Add(batch.Calls.Count);
            return new TaskCompletionSource<AnswerBatch>().Task;
        }
    }

    private static async Task<long> DelayOfExpiryAsync(CallBatcher batcher, int timeout)
    {
        var due = Clock.Milliseconds + timeout;
        await Assert.ThrowsAsync<OutcomeUnknownException>(() =>
            batcher.SubmitAsync(Barrier, TimeSpan.FromMilliseconds(timeout), default)
        );
        return Clock.Milliseconds - due;
    }
}
