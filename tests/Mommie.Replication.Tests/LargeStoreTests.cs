using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A large store as processes with default settings.</summary>
[Long]
[Collection(nameof(RunsAlone))]
public sealed class LargeStoreTests(ITestOutputHelper output)
{
    private const int MiB = 1 << 20;
    private const int SmallBytes = 4 << 10;

    [Fact]
    public Task A_replica_catches_up_and_has_every_value_after_each_failover() =>
        FailOverAsync("pbft", mebibytes: 16, new(Connections: 4, Window: TimeSpan.FromSeconds(1)), output.WriteLine);

    /// <summary>Fills the store while a replica is down, and then kills and restarts each replica under load.</summary>
    internal static async Task FailOverAsync(string protocol, int mebibytes, WriteLoad load, Action<string> report)
    {
        using var store = new StoreProcesses(protocol, canPartition: false);
        await store.WaitForGatewayAsync();
        using var http = new HttpClient { BaseAddress = store.Url };
        await load.RunAsync(http, Task.Delay(2 * load.Window));
        var empty = await load.RunAsync(http, Task.Delay(load.Window));

        var absent = store.Replicas[^1];
        store.Kill([absent]);
        await ForEachValueAsync(mebibytes, http.WriteAsync);
        var catchUp = await RestartUnderLoadAsync(store, http, load, absent);
        var full = await load.RunAsync(http, Task.Delay(load.Window));
        report(
            $"{protocol}: {empty.Rate:N0} writes/s empty, {full.Rate:N0} full; {absent} caught up in {catchUp.TotalSeconds:F1} s"
        );

        // One of them is the leader. At the end, every quorum has depended on the replica that was absent.
        var stalls = new List<double>();
        foreach (var replica in store.Replicas)
        {
            var (_, longestWait) = await load.RunAsync(http, KillAsync(store, replica, load.Window));
            stalls.Add(Math.Round(longestWait.TotalSeconds, 1));
            await RestartUnderLoadAsync(store, http, load, replica);
        }

        report($"{protocol}: longest stall in seconds after killing each replica: {string.Join(", ", stalls)}");
        await ForEachValueAsync(mebibytes, async (key, value) => Assert.Equal(value, await http.ReadAsync(key)));
        Assert.Empty(store.Exited);
    }

    private static async Task KillAsync(StoreProcesses store, string replica, TimeSpan window)
    {
        await Task.Delay(window / 10);
        store.Kill([replica]);
        await Task.Delay(window / 2);
    }

    // Values of 1 MiB make up three quarters of the size, and small ones the rest. All are different.
    private static Task ForEachValueAsync(int mebibytes, Func<string, string, Task> action)
    {
        var large = mebibytes * 3 / 4;
        return Parallel.ForAsync(
            0,
            large + ((mebibytes - large) * (MiB / SmallBytes)),
            new ParallelOptions { MaxDegreeOfParallelism = 16 },
            async (i, _) => await action($"value{i}", new Random(i).GetHexString(i < large ? MiB : SmallBytes))
        );
    }

    private static async Task<TimeSpan> RestartUnderLoadAsync(
        StoreProcesses store,
        HttpClient http,
        WriteLoad load,
        string replica
    )
    {
        store.Start(replica);
        var caughtUp = store.CatchUpAsync(replica);
        await load.RunAsync(http, caughtUp);
        return await caughtUp;
    }
}
