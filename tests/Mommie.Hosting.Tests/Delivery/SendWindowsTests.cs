using Mommie.Runtime.Hosting.Delivery.Windows;
using Xunit;

namespace Mommie.Hosting.Tests.Delivery;

public sealed class SendWindowsTests
{
    // A message may demand one resource twice: a node can cite its own statements.
    [Fact]
    public void The_oldest_message_is_never_parked_and_each_is_released_once()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var (random, windows) = (new Random(seed), new SendWindows());
            var (unsettled, released) = (new List<object>(), new HashSet<object>());
            for (var step = 0; step < 200; step++)
            {
                if (unsettled.Count == 0 || random.Next(2) == 0)
                {
                    unsettled.Add(new object());
                    windows.Enter(unsettled[^1], [.. Enumerable.Range(0, random.Next(4)).Select(_ => Draw(random))]);
                }
                else
                {
                    var message = unsettled[random.Next(unsettled.Count)];
                    unsettled.Remove(message);
                    windows.Settle(message);
                }

                while (windows.TakeReleased() is { } message)
                    Assert.True(released.Add(message), $"seed {seed}");
                Assert.True(unsettled.Count == 0 || released.Contains(unsettled[0]), $"seed {seed}");
                Assert.Equal(unsettled.Except(released), windows.Parked);
            }
        }
    }

    private static Demand Draw(Random random) =>
        new(new(new($"p{random.Next(3)}"), null, null, default), random.NextInt64(1, SendWindows.Size * 3 / 2));
}
