using System.Collections.Concurrent;
using System.Diagnostics;
using Xunit;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>Concurrent callers of one counter. A call that is lost, fails or runs twice leaves a gap or a repetition.</summary>
internal sealed class CountingLoad : IAsyncDisposable
{
    private readonly ConcurrentQueue<(int Value, long Start, long End)> calls = new();
    private readonly Task running;
    private volatile bool isStopped;

    public CountingLoad(params ReplicatedClient<TestCommand, string>[] clients) =>
        running = Task.WhenAll(clients.SelectMany(client => Enumerable.Range(0, 3).Select(_ => RunAsync(client))));

    /// <summary>Waits for some more answers.</summary>
    public async Task ProgressAsync()
    {
        for (var target = calls.Count + 10; calls.Count < target && !running.IsCompleted; )
        {
            await Task.Delay(20);
        }
    }

    /// <summary>Stops the callers, and checks that their history is linearizable.</summary>
    public async Task VerifyAsync()
    {
        await ProgressAsync();
        isStopped = true;
        await running;
        var ordered = calls.OrderBy(call => call.Value).ToList();
        Assert.Equal(Enumerable.Range(1, ordered.Count), ordered.Select(call => call.Value));
        var latestStart = 0L;
        Assert.All(ordered, call => Assert.True(call.End >= (latestStart = Math.Max(latestStart, call.Start))));
    }

    public async ValueTask DisposeAsync()
    {
        isStopped = true;
        await running.WaitAsync(TimeSpan.FromSeconds(1)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RunAsync(ReplicatedClient<TestCommand, string> client)
    {
        while (!isStopped)
        {
            var start = Stopwatch.GetTimestamp();
            calls.Enqueue((int.Parse(await client.InvokeAsync(new("count")), null), start, Stopwatch.GetTimestamp()));
            await Task.Delay(25);
        }
    }
}
