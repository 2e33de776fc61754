using System.Diagnostics;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The procedures of docs/operating.md, on processes under a load of which no call may be refused.</summary>
[Long]
[Collection(nameof(RunsAlone))]
public sealed class RollingChangeTests(ITestOutputHelper output)
{
    private const int StoredValues = 2_000;
    private const int Connections = 8;

    private static readonly TimeSpan MaxLoadTime = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private volatile Behaviour expected = Behaviour.Old;

    private enum Behaviour
    {
        Old,
        Either,
        New,
    }

    // Two consecutive seeds make each change, and four make it under each protocol.
    [Fact]
    [Campaign(Campaigns.Soak)]
    public Task A_rolling_change_refuses_no_call_and_keeps_the_data() => Seeded.EachAsync(4, seed =>
        {
            var protocol = seed / 2 % 2 == 1 ? "raft" : "pbft";
            expected = Behaviour.Old;
            return seed % 2 == 0 ? ChangeTimeoutAndVersionAsync(protocol) : ReplacePreviousReleaseAsync(protocol);
        });

    private async Task ChangeTimeoutAndVersionAsync(string protocol)
    {
        using var store = new StoreProcesses(protocol, canPartition: false);
        await UnderLoadAsync(store, protocol, async () =>
        {
            await ChangeTimeoutAsync(store, protocol);
            await UpgradeAsync(store);
        });
    }

    // The gateway stays on the previous release.
    private async Task ReplacePreviousReleaseAsync(string protocol)
    {
        var release = await PreviousRelease.StoreAsync();
        using var store = new StoreProcesses(protocol, canPartition: false, release: release);
        store.ReplicaAssembly = "KeyValueStore.dll";
        async Task<string> StatusAsync() => (await Tool.OutcomeAsync("status", "--service", store.Keys)).Item2;
        await UnderLoadAsync(store, protocol, async () =>
        {
            foreach (var replica in store.Replicas)
            {
                Assert.Contains(", service format 5", await StatusAsync());
                await RestartAsync(store, replica);
            }

            using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
            while (!(await StatusAsync()).Contains(", service format 6", StringComparison.Ordinal))
            {
                await Task.Delay(Pause, patience.Token);
            }
        });
    }

    private async Task UnderLoadAsync(StoreProcesses store, string protocol, Func<Task> change)
    {
        using var http = new HttpClient { BaseAddress = store.Url };
        await store.WaitForGatewayAsync();
        await ForEachStoredAsync(http.WriteAsync);

        using var stop = new CancellationTokenSource(MaxLoadTime);
        var load = Task.WhenAll(Enumerable.Range(0, Connections).Select(c => LoadAsync(http, c, stop.Token)));
        try
        {
            await change();

            // Each replica recovers the new version, and some quorum depends on it.
            await RestartEachAsync(store);
            Assert.False(stop.IsCancellationRequested, "the load ended before the changes did");
        }
        finally
        {
            await stop.CancelAsync();
            output.WriteLine(store.Log);
        }

        var connections = await load;
        output.WriteLine(
            $"{protocol}: {connections.Sum(c => c.Calls):N0} calls, the longest {connections.Max(c => c.Longest).TotalSeconds:F1} s"
        );
        await ForEachStoredAsync(async (key, value) => Assert.Equal(value, await http.ReadAsync(key)));
        Assert.Empty(store.Exited);
        Assert.False(store.HasLogged("differ"));
    }

    private static async Task ChangeTimeoutAsync(StoreProcesses store, string protocol)
    {
        var (program, timeout) =
            protocol == "raft" ? ("RaftService2", "electionTimeout=1500ms") : ("PbftService2", "requestTimeout=1500ms");
        string[] source = [$"specs/Services/{program}.mommie", "--deployment", $"specs/Services/{protocol}2.deploy"];
        await Tool.MommieAsync(["keys", .. source, "--update", "-o", store.Keys, "--timeout", timeout]);
        await RestartEachAsync(store);
        var status = await store.StatusAsync();
        Assert.All(store.Replicas, replica => Assert.Equal(1, (int?)status[replica]["revision"]));
    }

    private async Task UpgradeAsync(StoreProcesses store)
    {
        store.ReplicaAssembly = "Mommie.Replication.Tests.dll";
        await RestartEachAsync(store);
        expected = Behaviour.Either;
        await Tool.MommieAsync("upgrade", "--keys", store.Keys, "--to", "2");
        expected = Behaviour.New;
    }

    private static async Task RestartEachAsync(StoreProcesses store)
    {
        foreach (var replica in store.Replicas)
        {
            await RestartAsync(store, replica);
        }
    }

    private static async Task RestartAsync(StoreProcesses store, string replica)
    {
        await store.StopAsync(replica);
        store.Start(replica);
        await store.CatchUpAsync(replica);
    }

    private static Task ForEachStoredAsync(Func<string, string, Task> action) =>
        Parallel.ForAsync(0, StoredValues, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (i, _) =>
            await action($"stored{i}", new Random(i).GetHexString(4096, lowercase: true))
        );

    // Writes a key and reads it back, until it is told to stop.
    private async Task<(int Calls, TimeSpan Longest)> LoadAsync(HttpClient http, int connection, CancellationToken stop)
    {
        var (calls, longest) = (0, TimeSpan.Zero);
        for (; !stop.IsCancellationRequested; calls += 2)
        {
            var (key, value, before) = ($"load{connection}-{calls % 100}", $"value{calls}", expected);
            var start = Stopwatch.GetTimestamp();
            await http.WriteAsync(key, value);
            var written = Stopwatch.GetTimestamp();
            var read = await http.ReadAsync(key);
            longest = new[]
            {
                longest,
                Stopwatch.GetElapsedTime(start, written),
                Stopwatch.GetElapsedTime(written),
            }.Max();

            string[] allowed = (before, expected) switch
            {
                (_, Behaviour.Old) => [value],
                (Behaviour.New, _) => [value.ToUpperInvariant()],
                _ => [value, value.ToUpperInvariant()],
            };
            Assert.Contains(read, allowed);
            await Task.Delay(Pause, CancellationToken.None);
        }

        return (calls, longest);
    }
}
