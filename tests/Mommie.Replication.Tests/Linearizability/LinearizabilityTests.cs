using System.Diagnostics;
using Xunit;

namespace Mommie.Replication.Tests.Linearizability;

/// <summary>Concurrent HTTP clients while the store's processes are killed, stopped and partitioned.</summary>
public sealed class LinearizabilityTests(ITestOutputHelper output)
{
    private const int Clients = 16;
    private const int AnswersBetweenFaults = 300;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private enum Fault
    {
        KillReplica,
        KillGateway,
        KillAll,
        Stop,
        IsolateReplica,
        CutRandomLinks,
    }

    [Theory]
    [InlineData("raft")]
    [InlineData("pbft")]
    public async Task The_history_is_linearizable_and_no_acknowledged_write_is_lost(string protocol)
    {
        TestTier.SkipUnlessLong("injects faults for twenty minutes");
        using var store = new StoreProcesses(protocol, canPartition: true);
        using var workload = new Workload(store.Url);
        using var stop = new CancellationTokenSource();
        var clients = Task.WhenAll(Enumerable.Range(0, Clients).Select(i => workload.RunClientAsync(i, stop.Token)));
        var faults = await InjectFaultsAsync(store, workload, TimeSpan.FromMinutes(20));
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

    // The store must answer again after each fault, and no process may end by itself.
    private static async Task<int> InjectFaultsAsync(StoreProcesses store, Workload workload, TimeSpan duration)
    {
        var random = new Random(1);
        var faults = new List<Fault>();
        for (var clock = Stopwatch.StartNew(); ; faults.Add(await InjectAsync(store, random)))
        {
            var (target, since) = (workload.Answered + AnswersBetweenFaults, clock.Elapsed);
            while (workload.Answered < target && clock.Elapsed - since < Patience)
                await Task.Delay(100);
            var context = $"after {string.Join(", ", faults.TakeLast(5))} (fault {faults.Count})\n{store.Log}";
            Assert.False(store.Exited.Any(), $"{string.Join(", ", store.Exited)} ended {context}");
            Assert.True(workload.Answered >= target, $"no answers {context}");
            if (clock.Elapsed >= duration)
                return faults.Count;
        }
    }

    private static async Task<Fault> InjectAsync(StoreProcesses store, Random random)
    {
        var fault = random.GetItems(Enum.GetValues<Fault>(), 1)[0];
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
        return fault;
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
