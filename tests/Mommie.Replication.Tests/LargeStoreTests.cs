using System.Diagnostics;
using System.Net;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A store of 256 MiB as processes with default settings. The timings need an idle machine.</summary>
public sealed class LargeStoreTests(ITestOutputHelper output)
{
    private const int MiB = 1 << 20;
    private const int LargeValues = 192;
    private const int SmallValues = 16_384;
    private const int Connections = 64;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    [Theory]
    [InlineData("raft", 1)]
    [InlineData("pbft", 2)]
    public async Task It_catches_up_fails_over_and_stays_fast(string protocol, int timeoutSeconds)
    {
        TestTier.SkipUnlessLong("writes 256 MiB to each replica");
        var cancellation = TestContext.Current.CancellationToken;
        using var store = new StoreProcesses(protocol, canPartition: false);
        using var http = new HttpClient { BaseAddress = store.Url };
        await SmallWritesAsync(http, Task.Delay(2 * Window, cancellation));
        var empty = await SmallWritesAsync(http, Task.Delay(Window, cancellation));

        var absent = store.Replicas[^1];
        store.Kill([absent]);
        await FillAsync(http);
        var catchUp = await RestartUnderLoadAsync(store, http, absent);
        var full = await SmallWritesAsync(http, Task.Delay(Window, cancellation));
        output.WriteLine(
            $"{protocol}: {empty.Rate:N0} writes/s empty, {full.Rate:N0} full; {absent} caught up in {catchUp.TotalSeconds:F1} s"
        );

        // One of them is the leader. At the end, every quorum has depended on the replica that was absent.
        var stalls = new List<double>();
        foreach (var replica in store.Replicas)
        {
            var load = await SmallWritesAsync(http, KillAsync(store, replica));
            stalls.Add(Math.Round(load.LongestWait.TotalSeconds, 1));
            await RestartUnderLoadAsync(store, http, replica);
        }

        output.WriteLine(
            $"{protocol}: longest stall in seconds after killing each replica: {string.Join(", ", stalls)}"
        );
        await ForEachValueAsync(
            async (key, value) => Assert.Equal(value, await SendAsync(http, HttpMethod.Get, key, null))
        );
        Assert.Empty(store.Exited);
        Assert.InRange(stalls.Max(), 0, 3 * timeoutSeconds);
        Assert.InRange(full.Rate, empty.Rate / 2, double.MaxValue);
    }

    private static async Task KillAsync(StoreProcesses store, string replica)
    {
        await Task.Delay(Window / 10);
        store.Kill([replica]);
        await Task.Delay(Window / 2);
    }

    private static Task FillAsync(HttpClient http) => ForEachValueAsync((key, value) => PutAsync(http, key, value));

    // 192 values of 1 MiB and 16,384 of 4 KiB, all different.
    private static Task ForEachValueAsync(Func<string, string, Task> action) =>
        Parallel.ForAsync(
            0,
            LargeValues + SmallValues,
            new ParallelOptions { MaxDegreeOfParallelism = 16 },
            async (i, _) => await action($"value{i}", new Random(i).GetHexString(i < LargeValues ? MiB : 4096))
        );

    private static async Task<TimeSpan> RestartUnderLoadAsync(StoreProcesses store, HttpClient http, string replica)
    {
        store.Start(replica);
        var caughtUp = store.CatchUpAsync(replica);
        await SmallWritesAsync(http, caughtUp);
        return await caughtUp;
    }

    private static async Task<(double Rate, TimeSpan LongestWait)> SmallWritesAsync(HttpClient http, Task until)
    {
        var clock = Stopwatch.StartNew();
        var connections = await Task.WhenAll(Enumerable.Range(0, Connections).Select(WriteAsync));
        await until;
        return (connections.Sum(c => c.Writes) / clock.Elapsed.TotalSeconds, connections.Max(c => c.LongestWait));

        async Task<(int Writes, TimeSpan LongestWait)> WriteAsync(int connection)
        {
            var (writes, longest) = (0, TimeSpan.Zero);
            for (; !until.IsCompleted; writes++)
            {
                var start = clock.Elapsed;
                await PutAsync(http, $"small{connection}-{writes % 100}", $"{start.Ticks}");
                longest = clock.Elapsed - start > longest ? clock.Elapsed - start : longest;
            }

            return (writes, longest);
        }
    }

    private static Task<string> PutAsync(HttpClient http, string key, string value) =>
        SendAsync(http, HttpMethod.Put, key, value);

    // Repeating a call whose outcome is unknown is harmless here.
    private static async Task<string> SendAsync(HttpClient http, HttpMethod method, string key, string? value)
    {
        using var deadline = new CancellationTokenSource(Patience);
        for (; ; await Task.Delay(50, deadline.Token))
        {
            try
            {
                using var request = new HttpRequestMessage(method, key);
                request.Content = value is null ? null : new StringContent(value);
                using var response = await http.SendAsync(request, deadline.Token);
                if (response.StatusCode == HttpStatusCode.ServiceUnavailable)
                    continue;
                var body = await response.Content.ReadAsStringAsync(deadline.Token);
                Assert.True(response.IsSuccessStatusCode, $"{method} {key}: {body}");
                return body.TrimEnd('\n');
            }
            catch (HttpRequestException)
            {
                // The gateway is not listening yet.
            }
        }
    }
}
