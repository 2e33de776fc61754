using System.Diagnostics;
using Mommie.Cluster.Processes;

namespace Mommie.Cluster.Measuring;

/// <summary>Watches the processes of a cluster: how much memory they take over time, and what their nodes count.</summary>
/// <param name="cluster">The cluster.</param>
internal sealed class Monitor(LocalCluster cluster) : IDisposable
{
    private const int Most = 400;
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource over = new();
    private readonly Stopwatch clock = new();
    private Task watching = Task.CompletedTask;
    private readonly Dictionary<Child, Watched> watched = [];

    /// <summary>Begins to watch.</summary>
    internal async Task BeginAsync()
    {
        clock.Start();
        await LookAsync(withClients: true).WaitAsync(Patience).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var process in watched.Values)
            (process.Before, process.CpuBefore, process.JitBefore) = (process.Counts, process.Cpu, process.Jit);
        watching = WatchAsync();
    }

    /// <summary>Ends the watching, with a last look at all processes that run.</summary>
    /// <returns>What was seen.</returns>
    internal async Task<Observations> EndAsync()
    {
        await over.CancelAsync();
        await watching;
        if (!clock.IsRunning)
            return new([], new Dictionary<string, Counts>());
        await LookAsync(withClients: true).WaitAsync(Patience).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var counts = new Dictionary<string, Counts>();
        foreach (var process in watched.Values)
        foreach (var (principal, now) in process.Counts)
        {
            var during = process.Before.TryGetValue(principal, out var before) ? now.Since(before) : now;
            counts[principal] = counts.TryGetValue(principal, out var earlier) ? earlier.Plus(during) : during;
        }

        return new([.. watched.Select(w => new ProcessMemory(w.Key.Principals, w.Value.Memory))], counts)
        {
            CpuTime = TimeSpan.FromTicks(watched.Values.Sum(w => w.WorkTicks)),
        };
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        over.Cancel();
        over.Dispose();
    }

    // The clients' process has many nodes and is never ended: it is asked at the beginning and at the end only.
    private async Task WatchAsync()
    {
        var pause = FirstPause;
        while (true)
        {
            await Task.Delay(pause, over.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (over.IsCancellationRequested)
                return;
            // One that is paused answers when it goes on.
            _ = LookAsync(withClients: false);
            if (watched.Values.All(w => w.Memory.Count < Most))
                continue;
            pause *= 2;
            foreach (var process in watched.Values)
                process.Thin();
        }
    }

    private Task LookAsync(bool withClients)
    {
        List<Child> live = [.. cluster.Children.Where(c => c.IsLive)];
        foreach (var child in live)
        {
            if (!watched.TryGetValue(child, out var process))
                watched[child] = process = new();
            process.Memory.Add((Math.Round(clock.Elapsed.TotalSeconds, 3), child.Memory));
            if (withClients || (child != cluster.Clients && process.Asked.IsCompleted))
                process.Asked = CountAsync(child, process);
        }

        return Task.WhenAll(live.Select(c => watched[c].Asked));
    }

    private static async Task CountAsync(Child child, Watched process)
    {
        await process.Asked;
        var answer = await child.AskAsync(new CountOrder());
        (process.Counts, process.Cpu) = (answer.Counts ?? process.Counts, answer.CpuTime ?? process.Cpu);
        process.Jit = answer.JitTime ?? process.Jit;
    }

    private sealed class Watched
    {
        internal List<(double At, long Bytes)> Memory { get; private set; } = [];

        internal IReadOnlyDictionary<string, Counts> Before { get; set; } = new Dictionary<string, Counts>();

        internal IReadOnlyDictionary<string, Counts> Counts { get; set; } = new Dictionary<string, Counts>();

        internal TimeSpan CpuBefore { get; set; }

        internal TimeSpan Cpu { get; set; }

        internal TimeSpan JitBefore { get; set; }

        internal TimeSpan Jit { get; set; }

        // JIT time is wall time, which a busy machine inflates.
        internal long WorkTicks => Math.Max((Cpu - CpuBefore - (Jit - JitBefore)).Ticks, (Cpu - CpuBefore).Ticks / 3);

        internal Task Asked { get; set; } = Task.CompletedTask;

        internal void Thin() => Memory = [.. Memory.Where((_, i) => i % 2 == 0)];
    }
}

/// <summary>What was seen of the processes during a load.</summary>
/// <param name="Memory">How much memory each process took.</param>
/// <param name="Counts">What each principal has counted.</param>
internal sealed record Observations(IReadOnlyList<ProcessMemory> Memory, IReadOnlyDictionary<string, Counts> Counts)
{
    /// <summary>The CPU time of all processes, without the JIT compilation that dominates a short run.</summary>
    internal TimeSpan CpuTime { get; init; }
}

/// <summary>The memory of a process over time.</summary>
/// <param name="Principals">Whose nodes run in it.</param>
/// <param name="Points">Seconds since the load began, and bytes.</param>
internal sealed record ProcessMemory(IReadOnlyList<string> Principals, IReadOnlyList<(double At, long Bytes)> Points);
