using System.Diagnostics;
using Mommie.Replication.Tests.Linearizability;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The store on Raft as processes. The bounds need an idle machine.</summary>
public sealed class LatencyTests(ITestOutputHelper output)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_write_waits_for_one_fsync_a_read_for_none_and_an_idle_cluster_does_not_sync()
    {
        TestTier.SkipUnlessLong("measures time");
        using var scratch = new Scratch();
        var (shim, counter) = (scratch["slow-disk.so"], scratch["syncs"]);
        var source = Repository.PathOf("tests", "cases", "node", "slow-disk.c");
        using (var compiler = Process.Start("cc", ["-shared", "-fPIC", $"-DCOUNTER=\"{counter}\"", "-o", shim, source]))
        {
            await compiler.WaitForExitAsync(Cancel);
            Assert.Equal(0, compiler.ExitCode);
        }

        using var store = new StoreProcesses("raft", canPartition: false, preload: shim);
        await store.WaitForGatewayAsync();
        using var http = new HttpClient { BaseAddress = store.Url };
        var write = await MedianAsync(() => http.PutAsync("key", new StringContent("value"), Cancel));
        await Task.Delay(TimeSpan.FromSeconds(1), Cancel);
        var (afterWrites, clock) = (new FileInfo(counter).Length, Stopwatch.StartNew());
        var read = await MedianAsync(() => http.GetAsync("key", Cancel));

        // Reads advance the service's time up to ten times a second, and each replica syncs at most twice for that.
        var ticks = 1 + (long)Math.Ceiling(10 * clock.Elapsed.TotalSeconds);
        await Task.Delay(TimeSpan.FromSeconds(1), Cancel);
        var afterReads = new FileInfo(counter).Length;
        await Task.Delay(TimeSpan.FromSeconds(5), Cancel);

        output.WriteLine($"write {write:F1} ms, read {read:F1} ms, {afterReads - afterWrites} syncs for 200 reads");
        Assert.Multiple(
            () => Assert.InRange(write, 20, 30),
            () => Assert.InRange(read, 0, 5),
            () => Assert.InRange(afterReads - afterWrites, 0, ticks * 2 * store.Replicas.Count),
            () => Assert.Equal(afterReads, new FileInfo(counter).Length)
        );
    }

    [Fact]
    public async Task An_orderly_stop_of_the_leader_pauses_calls_for_at_most_100_ms()
    {
        TestTier.SkipUnlessLong("measures time");
        using var store = new StoreProcesses("raft", canPartition: false);
        await store.WaitForGatewayAsync();
        using var workload = new Workload(store.Url);
        using var stop = new CancellationTokenSource();
        var client = workload.RunClientAsync(seed: 0, stop.Token);
        var pauses = new List<double>();
        for (var round = 0; round < 5; round++)
        {
            var leader = (string)(await store.StatusAsync())["r1"]["leader"]!;

            // A process that has just started compiles for some seconds.
            await Task.Delay(TimeSpan.FromSeconds(8), Cancel);
            workload.TakeLongestWait();
            await store.StopAsync(leader);
            await Task.Delay(TimeSpan.FromSeconds(1), Cancel);
            pauses.Add(workload.TakeLongestWait().TotalMilliseconds);
            store.Start(leader);
            await store.CatchUpAsync(leader);
        }

        await stop.CancelAsync();
        await client;
        output.WriteLine($"longest calls, ms: {string.Join(", ", pauses.Select(pause => $"{pause:F0}"))}");
        Assert.Equal(0, workload.Failed);
        Assert.InRange(pauses.Max(), 0, 100);
    }

    private static async Task<double> MedianAsync(Func<Task<HttpResponseMessage>> call)
    {
        var milliseconds = new List<double>();
        for (var i = 0; i < 200; i++)
        {
            var start = Stopwatch.GetTimestamp();
            using var response = (await call()).EnsureSuccessStatusCode();
            milliseconds.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
        }

        return milliseconds.Order().ElementAt(milliseconds.Count / 2);
    }
}
