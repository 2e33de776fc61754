using System.Diagnostics;
using Xunit;

namespace Mommie.Replication.Tests.Linearizability;

/// <summary>Concurrent HTTP clients while the store's processes are killed, stopped and partitioned.</summary>
[Long]
[Collection(nameof(RunsAlone))]
public sealed class LinearizabilityTests(ITestOutputHelper output)
{
    private const int Clients = 16;
    private const int AnswersBetweenFaults = 300;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan LongestRun = TimeSpan.FromMinutes(20);

    private enum Fault
    {
        KillReplica,
        KillGateway,
        KillAll,
        Stop,
        IsolateReplica,
        CutRandomLinks,
    }

    // A campaign has time for a run of each protocol. A seed that is repeated runs long enough to reach its failure.
    [Fact]
    [Campaign(Campaigns.Soak)]
    public Task The_history_is_linearizable_and_no_acknowledged_write_is_lost()
    {
        var wanted = Seeds.Campaign?.Remaining / 2 ?? TestTier.Size(TimeSpan.Zero, LongestRun);
        var duration = wanted < LongestRun ? wanted : LongestRun;
        return Seeded.EachAsync(2, seed => SoakAsync(seed % 2 == 1 ? "raft" : "pbft", new(seed), duration));
    }

    private async Task SoakAsync(string protocol, Random random, TimeSpan duration)
    {
        using var store = new StoreProcesses(protocol, canPartition: true);
        using var workload = new Workload(store.Url);
        using var stop = new CancellationTokenSource();
        var clients = Task.WhenAll(Enumerable.Range(0, Clients).Select(i => workload.RunClientAsync(i, stop.Token)));
        var faults = await InjectFaultsAsync(store, workload, random, duration);
        await stop.CancelAsync();
        await clients;
        using var deadline = new CancellationTokenSource(Patience);
        await workload.ReadEveryKeyAsync(deadline.Token);

        var unknown = workload.History.Count(o => o.End == Operation.Unknown);
        output.WriteLine(
            $"{protocol}: {faults} faults, {workload.Answered} answers, {unknown} writes of unknown outcome"
        );
        Assert.Null(RegisterChecker.FindViolation(workload.History));
        Assert.NotNull(RegisterChecker.FindViolation(WithStaleRead(workload.History)));
    }

    // Each kind of fault comes once, and then random ones follow for the duration.
    // The store must answer again after each, and no process may end by itself.
    private static async Task<int> InjectFaultsAsync(
        StoreProcesses store,
        Workload workload,
        Random random,
        TimeSpan duration
    )
    {
        var kinds = Enum.GetValues<Fault>();
        random.Shuffle(kinds);
        var faults = new List<Fault>();
        for (var clock = Stopwatch.StartNew(); ; )
        {
            var (target, since) = (workload.Answered + AnswersBetweenFaults, clock.Elapsed);
            while (workload.Answered < target && clock.Elapsed - since < Patience)
                await Task.Delay(100);
            var context = $"after {string.Join(", ", faults.TakeLast(5))} (fault {faults.Count})\n{store.Log}";
            Assert.False(store.Exited.Any(), $"{string.Join(", ", store.Exited)} ended {context}");
            Assert.True(workload.Answered >= target, $"no answers {context}");
            if (faults.Count >= kinds.Length && clock.Elapsed >= duration)
                return faults.Count;
            faults.Add(kinds[faults.Count < kinds.Length ? faults.Count : random.Next(kinds.Length)]);
            await InjectAsync(store, faults[^1], random);
        }
    }

    private static async Task InjectAsync(StoreProcesses store, Fault fault, Random random)
    {
        var replica = store.Replicas[random.Next(store.Replicas.Count)];
        var length = TimeSpan.FromSeconds(0.1 * Math.Pow(150, random.NextDouble()));
        var links = store
            .All.SelectMany(a => store.All.Select(b => (a, b)))
            .Where(_ => random.Next(4) == 0)
            .ToHashSet();
        await (
            fault switch
            {
                Fault.KillReplica => KillAsync(store, [replica], length),
                Fault.KillGateway => KillAsync(store, [StoreProcesses.Gateway], length / 10),
                Fault.KillAll => KillAsync(store, store.All, length / 10),
                Fault.Stop => StopAsync(store, store.All[random.Next(store.All.Count)], length),
                Fault.IsolateReplica => PartitionAsync(store, (a, _) => a == replica, length),
                _ => PartitionAsync(store, (a, b) => links.Contains((a, b)), length),
            }
        );
    }

    private static async Task KillAsync(StoreProcesses store, IReadOnlyList<string> names, TimeSpan length)
    {
        store.Kill(names);
        await Task.Delay(length);
        foreach (var name in names)
            store.Start(name);
    }

    private static async Task StopAsync(StoreProcesses store, string name, TimeSpan length)
    {
        store.Signal(name, "STOP");
        await Task.Delay(length);
        store.Signal(name, "CONT");
    }

    private static async Task PartitionAsync(StoreProcesses store, Func<string, string, bool> cut, TimeSpan length)
    {
        store.Partition(cut);
        await Task.Delay(length);
        store.Partition((_, _) => false);
    }

    // Makes the last read of a key return the most recent value that had certainly been overwritten.
    private static List<Operation> WithStaleRead(IReadOnlyCollection<Operation> history)
    {
        var operations = history.Where(o => o.Key == "key0").ToList();
        var read = operations.Last(o => !o.IsWrite);
        var newer = operations.Last(o => o.IsWrite && o.End < read.Start);
        var older = operations.Last(o => o.IsWrite && o.End < newer.Start);
        return [.. history.Select(o => o == read ? o with { Value = older.Value } : o)];
    }
}
