using System.Diagnostics;
using Mommie.Cluster.Processes;

namespace Mommie.Cluster.Faults;

/// <summary>Lets processes and links fail at the times that the command line names, and mends what is mended.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="planned">What fails, and when after <see cref="Begin"/>.</param>
/// <param name="interrupted">Ends the failures early.</param>
internal sealed class FaultSchedule(LocalCluster cluster, IReadOnlyList<Fault> planned, CancellationToken interrupted)
    : IDisposable
{
    private readonly CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(interrupted);
    private readonly Stopwatch clock = new();
    private readonly Dictionary<Fault, (double? Began, double? Ended)> times = new(ReferenceEqualityComparer.Instance);
    private readonly List<Task> running = [];

    /// <summary>Whether something has failed that will be mended.</summary>
    internal bool IsBroken
    {
        get
        {
            lock (times)
                return clock.IsRunning && !over.IsCancellationRequested && planned.Any(IsAwaited);
        }
    }

    /// <summary>What has happened, in the order of the command line.</summary>
    internal IReadOnlyList<FaultRecord> Records
    {
        get
        {
            lock (times)
                return
                [
                    .. planned.Select(f =>
                    {
                        var (began, ended) = times.GetValueOrDefault(f);
                        return new FaultRecord(f, began, ended);
                    }),
                ];
        }
    }

    /// <summary>Begins to count the time.</summary>
    internal void Begin()
    {
        clock.Start();
        running.AddRange(planned.Where(f => f.At != Fault.End).Select(CarryOutAsync));
    }

    /// <summary>What was to be mended later is mended, and the restarts that wait for the end happen.</summary>
    internal async Task EndAsync()
    {
        await over.CancelAsync();
        await Task.WhenAll(running);
        foreach (var fault in planned.Where(f => f.At == Fault.End && clock.IsRunning))
        {
            if (!interrupted.IsCancellationRequested)
                await RestartAsync(fault);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        over.Cancel();
        over.Dispose();
    }

    // Others may have to wait for a process that has not started again yet.
    private bool IsAwaited(Fault fault)
    {
        var (began, ended) = times.GetValueOrDefault(fault);
        return ended is null
            && fault.At != Fault.End
            && (fault.Kind == FaultKind.Restart || (fault.For is not null && began is not null));
    }

    private async Task RestartAsync(Fault fault)
    {
        var began = clock.Elapsed;
        Note(fault, (began.TotalSeconds, null));
        await cluster.RestartAsync(fault.Sides[0][0], began);
        Note(fault, (began.TotalSeconds, clock.Elapsed.TotalSeconds));
        Cut();
    }

    private async Task CarryOutAsync(Fault fault)
    {
        await PauseAsync(fault.At);
        if (over.IsCancellationRequested)
            return;
        if (fault.Kind == FaultKind.Restart)
        {
            await RestartAsync(fault);
            return;
        }

        var began = clock.Elapsed;
        if (!fault.Principals.Any(p => cluster.ProcessOf(p)!.IsLive))
            return;
        Note(fault, (began.TotalSeconds, null));
        Break(fault, began);
        if (fault.For is not { } length)
            return;
        await PauseAsync(length);
        Note(fault, (began.TotalSeconds, clock.Elapsed.TotalSeconds));
        Mend(fault);
    }

    private void Break(Fault fault, TimeSpan at)
    {
        switch (fault.Kind)
        {
            case FaultKind.Kill:
                cluster.ProcessOf(fault.Sides[0][0])!.Kill(at);
                break;
            case FaultKind.Stop:
                cluster.ProcessOf(fault.Sides[0][0])!.Pause();
                break;
            case FaultKind.Partition:
                Cut();
                break;
        }
    }

    private void Mend(Fault fault)
    {
        if (fault.Kind == FaultKind.Stop)
            cluster.ProcessOf(fault.Sides[0][0])!.Continue();
        else
            Cut();
    }

    // Every process is told of all that its nodes are cut off from now: partitions may overlap.
    private void Cut()
    {
        List<Fault> now;
        lock (times)
            now =
            [
                .. times
                    .Where(t => t.Value is (not null, null) && t.Key.Kind == FaultKind.Partition)
                    .Select(t => t.Key),
            ];
        foreach (var child in cluster.Children.Where(c => c.IsLive))
        {
            var cut = child.Principals.ToDictionary(
                p => p,
                IReadOnlyList<string> (p) => [.. now.SelectMany(f => f.CutsOff(p)).Distinct()]
            );
            _ = child.AskAsync(new CutOrder(cut));
        }
    }

    private void Note(Fault fault, (double?, double?) time)
    {
        lock (times)
            times[fault] = time;
    }

    private Task PauseAsync(TimeSpan time) =>
        Task.Delay(time, over.Token).ContinueWith(_ => { }, TaskScheduler.Default);
}
