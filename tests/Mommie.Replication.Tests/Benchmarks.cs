using System.Diagnostics;
using Mommie.Replication.Tests.Linearizability;
using Mommie.Replication.Tests.Reconfiguring;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>
/// The command <c>bench NAME [raft|pbft]</c>: the tests' scenarios at full size, for an idle machine. It prints times
/// without judging them, and fails only on a wrong result or on memory that grows.
/// </summary>
internal static class Benchmarks
{
    private const int LargeMebibytes = 256;

    private static readonly Benchmark[] All =
    [
        new("latency", "raft", _ => SlowDiskTests.WriteAndReadAsync(Console.WriteLine)),
        new("leader-stop", "raft", _ => StopLeadersAsync()),
        new("large-store", null, FailOverInLargeStoreAsync),
        new("large-handover", null, ReplaceInLargeStoreAsync),
        new("large-backup", "raft", _ => MoveLargeBackupAsync()),
        new("changes", null, protocol => HandoverProcessTests.ChangeEverythingAsync(protocol, Console.WriteLine)),
        new("rejections", null, Atomic.RejectionBenchmark.RunAsync),
        new("callers", null, ChurnCallersAsync),
    ];

    public static async Task<int> RunAsync(string[] arguments)
    {
        var benchmark = Array.Find(All, one => one.Name == arguments.FirstOrDefault());
        string[] possible = benchmark?.OnlyProtocol is { } only ? [only] : ["raft", "pbft"];
        if (benchmark is null || arguments[1..].Except(possible).Any())
        {
            await Console.Error.WriteLineAsync("usage:");
            foreach (var one in All)
            {
                await Console.Error.WriteLineAsync($"  bench {one.Name} [{one.OnlyProtocol ?? "raft|pbft"}]");
            }

            return 2;
        }

        foreach (var protocol in arguments.Length > 1 ? arguments[1..] : possible)
        {
            await benchmark.RunAsync(protocol);
        }

        return 0;
    }

    private static async Task StopLeadersAsync()
    {
        using var store = new StoreProcesses("raft", canPartition: false);
        await store.WaitForGatewayAsync();
        using var workload = new Workload(store.Url);
        using var stop = new CancellationTokenSource();
        var client = workload.RunClientAsync(seed: 0, stop.Token);
        for (var round = 0; round < 5; round++)
        {
            var leader = (string)(await store.StatusAsync())["r1"]["leader"]!;

            // A process that has just started compiles for some seconds.
            await Task.Delay(TimeSpan.FromSeconds(8));
            workload.TakeLongestWait();
            await store.StopAsync(leader);
            await Task.Delay(TimeSpan.FromSeconds(1));
            Console.WriteLine($"stopping {leader}: longest call {workload.TakeLongestWait().TotalMilliseconds:F0} ms");
            store.Start(leader);
            await store.CatchUpAsync(leader);
        }

        await stop.CancelAsync();
        await client;
        Console.WriteLine($"{workload.TimedOut} calls timed out");
        Assert.Equal(0, workload.Failed);
    }

    private static Task FailOverInLargeStoreAsync(string protocol) =>
        LargeStoreTests.FailOverAsync(
            protocol,
            LargeMebibytes,
            new(Connections: 64, Window: TimeSpan.FromSeconds(10)),
            Console.WriteLine
        );

    private static async Task ReplaceInLargeStoreAsync(string protocol)
    {
        foreach (var valueBytes in (int[])[1 << 20, 1000])
        {
            var (usual, peak) = await HandoverProcessTests.ReplaceInLargeStoreAsync(
                protocol,
                LargeMebibytes,
                valueBytes,
                Console.WriteLine
            );
            Assert.InRange(peak, 0, usual * 1.5);
        }
    }

    private static async Task MoveLargeBackupAsync()
    {
        using var tests = new BackupTests();
        var clock = Stopwatch.StartNew();
        await tests.MoveToPbftAsync(LargeMebibytes);
        Console.WriteLine($"{LargeMebibytes} MiB written, moved to PBFT and read in {clock.Elapsed.TotalSeconds:F0} s");
    }

    private static async Task ChurnCallersAsync(string protocol)
    {
        using var tests = new ReconfigureTests();
        var sizes = await tests.ChurnAsync(
            Enum.Parse<ReplicationProtocol>(protocol, ignoreCase: true),
            rounds: 100,
            callersPerRound: 100,
            Console.WriteLine
        );

        // The session table is full from the 41st round on.
        Assert.InRange(sizes[^1].Heap, 0, sizes[4..7].Max(size => size.Heap) * 1.25);
        Assert.InRange(sizes[^1].Disk, 0, sizes[4..7].Max(size => size.Disk) * 1.25);
    }

    private sealed record Benchmark(string Name, string? OnlyProtocol, Func<string, Task> RunAsync);
}
