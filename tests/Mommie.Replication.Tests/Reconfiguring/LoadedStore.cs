using System.Diagnostics;
using Mommie.Replication.Directories;
using Mommie.Replication.Tests.Linearizability;
using Xunit;

namespace Mommie.Replication.Tests.Reconfiguring;

/// <summary>The store as processes, under four callers whose history must be linearizable.</summary>
internal sealed class LoadedStore : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly CancellationTokenSource stop = new();
    private readonly Action<string> report;
    private Task clients = Task.CompletedTask;

    private LoadedStore(StoreProcesses store, Action<string> report) =>
        (Store, Workload, this.report) = (store, new(store.Url), report);

    public StoreProcesses Store { get; }

    public Workload Workload { get; }

    public static async Task<LoadedStore> StartAsync(
        string protocol,
        Action<string> report,
        string? assembly = null,
        string? backup = null
    )
    {
        var run = new LoadedStore(new(protocol, canPartition: false, assembly, backup), report);
        await run.Store.WaitForGatewayAsync();
        run.clients = Task.WhenAll(Enumerable.Range(0, 4).Select(i => run.Workload.RunClientAsync(i, run.stop.Token)));
        await run.ProgressAsync("start");
        return run;
    }

    public async Task UntilAsync(Func<bool> condition, string what)
    {
        for (var clock = Stopwatch.StartNew(); !Holds(condition); await Task.Delay(20))
        {
            if (clock.Elapsed > Patience)
            {
                // The status shows whether the replicas or only the gateway have stalled.
                var (_, status, errors) = await Tool.OutcomeAsync("status", Store.Keys);
                Assert.Fail($"waited in vain for {what}\n{Workload.Summary}\n{status}{errors}{Store.Log}");
            }
        }
    }

    public async Task ProgressAsync(string context)
    {
        var target = Workload.Answered + 50;
        await UntilAsync(() => Workload.Answered >= target, $"answers after {context}");
        Assert.False(Store.Exited.Any(), $"{string.Join(", ", Store.Exited)} ended after {context}\n{Store.Log}");
        report(
            $"{context}: longest call {Workload.TakeLongestWait().TotalMilliseconds:F0} ms; so far {Workload.TimedOut} timed out and {Workload.Failed} failed"
        );
    }

    /// <summary>Waits until some replicas have an epoch as their current and only one.</summary>
    public Task EpochAsync(IReadOnlyList<string> names, int number) =>
        Task.WhenAll(
            from name in names
            let host = new HostDirectory(Path.Combine(Store.Keys, name), name)
            select UntilAsync(
                () =>
                    host.Slots() is [{ Proposal.Epoch: var epoch }]
                    && epoch.Number == number
                    && Epochs.Chain.Load(host.Location)!.Contains(epoch),
                $"epoch {number} at {name}"
            )
        );

    public async Task ReconfigureAsync(string[] joining, params string[] options)
    {
        var change = Tool.MommieAsync(["reconfigure", "--keys", Store.Keys, .. options]);
        foreach (var name in joining)
        {
            await UntilAsync(
                () => change.IsCompleted || File.Exists(Path.Combine(Store.Keys, name, "host.json")),
                "a directory"
            );
            Store.Start(name);
        }

        await change;
        await ProgressAsync(string.Join(' ', options));
    }

    public async Task VerifyAsync()
    {
        await ProgressAsync("the end");
        await stop.CancelAsync();
        await clients;
        using var deadline = new CancellationTokenSource(Patience);
        await Workload.ReadEveryKeyAsync(deadline.Token);
        Assert.Null(RegisterChecker.FindViolation(Workload.History));
        Assert.False(Store.HasLogged("differ"), Store.Log);
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await clients;
        report(
            string.Join('\n', Store.Log.Split('\n').Where(line => !line.Contains("cannot talk") && line.Contains("] ")))
        );
        Workload.Dispose();
        Store.Dispose();
        stop.Dispose();
    }

    // Hosts erase directories while they are being read.
    private static bool Holds(Func<bool> condition)
    {
        try
        {
            return condition();
        }
        catch (Exception e) when (e is IOException or Mommie.Runtime.Nodes.SettingException)
        {
            return false;
        }
    }
}
