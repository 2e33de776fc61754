using System.Diagnostics;
using Mommie.Cluster.Processes;

namespace Mommie.Cluster.Loads;

/// <summary>
/// Sees whether anything happens in a cluster: a transition that fired since it was looked at, or a statement that a connected
/// verifier has not acknowledged.
/// </summary>
/// <param name="cluster">The cluster.</param>
internal sealed class Rest(LocalCluster cluster)
{
    /// <summary>For so long nothing happens where nothing waits for a time to be over.</summary>
    internal static readonly TimeSpan Short = TimeSpan.FromMilliseconds(300);

    /// <summary>For so long is waited for nodes once the user wants no more.</summary>
    internal static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(400);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly Stopwatch quiet = Stopwatch.StartNew();
    private long firings = -1;

    /// <summary>How the nodes were when they were last looked at.</summary>
    internal IReadOnlyList<NodeState> States { get; private set; } = [];

    /// <summary>Looks at all nodes.</summary>
    /// <returns>For how long nothing has happened.</returns>
    internal async Task<TimeSpan> LookAsync()
    {
        States = await cluster.StatesAsync();
        var now = States.Sum(s => s.Firings);
        if (now != firings || States.Any(s => s.InFlight > 0))
        {
            firings = now;
            quiet.Restart();
        }

        return quiet.Elapsed;
    }

    /// <summary>Waits until nothing has happened for a time.</summary>
    /// <param name="time">The time.</param>
    /// <param name="atMost">How long is waited.</param>
    /// <param name="interrupted">Leaves no more than <see cref="Grace"/> of it.</param>
    /// <param name="steady">Ends the wait earlier; null if only complete rest will do.</param>
    /// <returns>Whether it came to that.</returns>
    internal async Task<bool> WaitAsync(
        TimeSpan time,
        TimeSpan atMost,
        CancellationToken interrupted,
        SteadyState? steady = null
    )
    {
        var waiting = Stopwatch.StartNew();
        TimeSpan? end = null;
        while (
            await LookAsync() < time + (steady?.ExtraQuiet(States) ?? TimeSpan.Zero)
            && steady?.IsReached(States, waiting.Elapsed) != true
        )
        {
            if (interrupted.IsCancellationRequested)
                end ??= waiting.Elapsed + Grace;
            if (waiting.Elapsed > atMost || waiting.Elapsed > end)
                return false;
            await Task.Delay(Pause);
        }

        return true;
    }
}
