using System.Diagnostics;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The store on Raft as processes, with every <c>fsync</c> counted and delayed by 20 ms.</summary>
[Long]
[Collection(nameof(RunsAlone))]
public sealed class SlowDiskTests(ITestOutputHelper output)
{
    private const int Calls = 200;
    private const int SyncMilliseconds = 20;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    [Fact]
    public Task A_write_waits_for_an_fsync_a_read_causes_none_and_an_idle_cluster_does_not_sync() =>
        WriteAndReadAsync(output.WriteLine);

    internal static async Task WriteAndReadAsync(Action<string> report)
    {
        using var scratch = new Scratch();
        var (shim, counter) = (scratch["slow-disk.so"], scratch["syncs"]);
        var source = Repository.PathOf("tests", "cases", "node", "slow-disk.c");
        await Tool.RunAsync("cc", "-shared", "-fPIC", $"-DCOUNTER=\"{counter}\"", "-o", shim, source);
        using var store = new StoreProcesses("raft", canPartition: false, preload: shim);
        await store.WaitForGatewayAsync();
        using var http = new HttpClient { BaseAddress = store.Url };
        var write = await MedianAsync(() => http.WriteAsync("key", "value"));
        var afterWrites = await SyncsAtRestAsync(counter, TimeSpan.FromSeconds(1));
        var clock = Stopwatch.StartNew();
        var read = await MedianAsync(() => http.ReadAsync("key"));

        // Reads advance the service's time up to ten times a second, and each replica syncs at most twice for that.
        var ticks = 1 + (long)Math.Ceiling(10 * clock.Elapsed.TotalSeconds);
        var syncs = await SyncsAtRestAsync(counter, TimeSpan.FromSeconds(5)) - afterWrites;
        report($"write {write:F1} ms, read {read:F1} ms, {syncs} syncs for {Calls} reads");
        Assert.InRange(write, SyncMilliseconds, double.MaxValue);
        Assert.InRange(syncs, 0, ticks * 2 * store.Replicas.Count);
    }

    // Waits for a period without any sync, and returns how many there have been.
    private static async Task<long> SyncsAtRestAsync(string counter, TimeSpan period)
    {
        for (var clock = Stopwatch.StartNew(); ; )
        {
            var before = new FileInfo(counter).Length;
            await Task.Delay(period);
            if (new FileInfo(counter).Length == before)
            {
                return before;
            }

            Assert.True(clock.Elapsed < Patience, "the idle cluster keeps syncing");
        }
    }

    private static async Task<double> MedianAsync(Func<Task> call)
    {
        var milliseconds = new List<double>();
        for (var i = 0; i < Calls; i++)
        {
            var start = Stopwatch.GetTimestamp();
            await call();
            milliseconds.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
        }

        return milliseconds.Order().ElementAt(Calls / 2);
    }
}
