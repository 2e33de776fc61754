using System.Diagnostics;
using System.Net;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>The procedures of docs/operating.md, on processes under a load that never retries a call.</summary>
public sealed class RollingChangeTests(ITestOutputHelper output)
{
    private const int StoredValues = 2_000;
    private const int Connections = 8;

    private static readonly TimeSpan MaxLoadTime = TimeSpan.FromMinutes(10);

    private volatile Behaviour expected = Behaviour.Old;

    private enum Behaviour
    {
        Old,
        Either,
        New,
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("raft", "RaftService2", "electionTimeout=1500ms")]
    [InlineData("pbft", "PbftService2", "requestTimeout=1500ms")]
    public async Task A_timeout_change_and_an_upgrade_refuse_no_call(string protocol, string program, string timeout)
    {
        TestTier.SkipUnlessLong("restarts each replica three times");
        using var store = new StoreProcesses(protocol, canPartition: false);
        await UnderLoadAsync(
            store,
            protocol,
            async () =>
            {
                await ChangeTimeoutAsync(store, protocol, program, timeout);
                await UpgradeAsync(store);
            }
        );
    }

    [Theory]
    [InlineData("raft", PreviousRelease.Format4Commit)]
    [InlineData("pbft", PreviousRelease.Format4Commit)]
    [InlineData("raft", PreviousRelease.Format3Commit)]
    [InlineData("pbft", PreviousRelease.Format3Commit)]
    public async Task A_service_of_an_earlier_release_moves_to_format_5_and_keeps_its_callers(
        string protocol,
        string commit
    )
    {
        TestTier.SkipUnlessLong("builds an earlier release");
        using var scratch = new Scratch();
        using var store = new StoreProcesses(
            protocol,
            canPartition: false,
            release: await PreviousRelease.StoreAsync(commit)
        );
        var remote = scratch.CopyOf(Path.Combine(store.Keys, "c5"));
        await UnderLoadAsync(
            store,
            protocol,
            async () =>
            {
                await OperateOldReplicasAsync(store, commit);
                string[] raise = ["upgrade", "--keys", remote, "--service-format", "5"];
                var refusal =
                    commit == PreviousRelease.Format4Commit
                        ? "format 5 is not installed"
                        : "unknown whether format 5 is installed";
                store.ReplicaAssembly = "KeyValueStore.dll";
                foreach (var replica in store.Replicas)
                {
                    Assert.Contains($"{refusal} on {replica}", await Tool.RefusalAsync(raise));
                    await RestartAsync(store, replica);
                }

                Assert.Equal("the service runs format 5", (await Tool.MommieAsync(raise)).Trim());
            }
        );
        await Tool.MommieAsync("backup", "--keys", remote, "-o", scratch["backup"]);
        Assert.Equal(5, Mommie.Replication.Directories.BackupFile.Read(scratch["backup"]).Header.Format);
    }

    // Old replicas report no application version, so the tool reads their directories.
    private static async Task OperateOldReplicasAsync(StoreProcesses store, string commit)
    {
        string[] upgrade = ["upgrade", "--keys", store.Keys, "--to"];
        Assert.Contains("the service runs version 1", await Tool.MommieAsync([.. upgrade, "1"]));
        Assert.Contains("version 2 is not installed on r1", await Tool.RefusalAsync([.. upgrade, "2"]));
        var (_, status, _) = await Tool.OutcomeAsync("status", "--service", store.Keys);
        Assert.Contains(
            commit == PreviousRelease.Format4Commit
                ? "service format 4"
                : $"not counted: {store.Replicas.Count} running members",
            status
        );
    }

    private async Task UnderLoadAsync(StoreProcesses store, string protocol, Func<Task> change)
    {
        using var http = new HttpClient { BaseAddress = store.Url };
        await store.WaitForGatewayAsync();
        await ForEachStoredAsync((key, value) => PutAsync(http, key, value));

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
        await ForEachStoredAsync(async (key, value) => Assert.Equal(value, await http.GetStringAsync(key, Cancel)));
        Assert.Empty(store.Exited);
        Assert.False(store.HasLogged("differ"));
    }

    private static async Task ChangeTimeoutAsync(StoreProcesses store, string protocol, string program, string timeout)
    {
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
        Parallel.ForAsync(
            0,
            StoredValues,
            new ParallelOptions { MaxDegreeOfParallelism = 16 },
            async (i, _) => await action($"stored{i}", new Random(i).GetHexString(4096, lowercase: true))
        );

    private static async Task PutAsync(HttpClient http, string key, string value)
    {
        using var content = new StringContent(value);
        using var response = await http.PutAsync(key, content, Cancel);
        Assert.True(response.StatusCode == HttpStatusCode.OK, await response.Content.ReadAsStringAsync(Cancel));
    }

    // Writes a key and reads it back, until it is told to stop.
    private async Task<(int Calls, TimeSpan Longest)> LoadAsync(HttpClient http, int connection, CancellationToken stop)
    {
        var (calls, longest) = (0, TimeSpan.Zero);
        for (; !stop.IsCancellationRequested; calls += 2)
        {
            var (key, value, before) = ($"load{connection}-{calls % 100}", $"value{calls}", expected);
            var start = Stopwatch.GetTimestamp();
            await PutAsync(http, key, value);
            var written = Stopwatch.GetTimestamp();
            var read = await http.GetStringAsync(key, Cancel);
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
        }

        return (calls, longest);
    }
}
