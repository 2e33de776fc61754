using Mommie.Runtime;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Replicas;

/// <summary>
/// Keeps a slow <c>Apply</c> from costing a Raft election. A timer tells the peers of a replica whose event loop is blocked, and
/// they hold their own timers. That only delays timeouts, which is always safe.
/// </summary>
internal sealed class BusySignal : IDisposable
{
    private static readonly TimeSpan Period = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan HoldTime = 3 * Period;

    // After this, the replica counts as failed.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly ExtensionHost host;
    private readonly HashSet<Principal> peers;
    private readonly Dictionary<Principal, long> heard = [];
    private readonly Lock gate = new();
    private readonly ITimer timer;
    private long began;

    public BusySignal(ExtensionHost host, HashSet<Principal> peers)
    {
        (this.host, this.peers) = (host, peers);
        timer = Clock.Provider.CreateTimer(_ => Signal(), null, Period, Period);
    }

    /// <summary>Its length is that of no other report.</summary>
    public static ReadOnlySpan<byte> Report => [1];

    public void Begin() => Volatile.Write(ref began, Clock.Timestamp);

    /// <summary>Returns only once the timer has let go of the links.</summary>
    public void End()
    {
        lock (gate)
        {
            began = 0;
        }
    }

    /// <summary>A follower waits for a busy leader, and a leader for a majority that it would otherwise miss.</summary>
    public void Receive(Principal peer, string? leader)
    {
        heard[peer] = Clock.Timestamp;
        var busy = heard.Values.Count(time => Clock.Since(time) < HoldTime);
        if (leader == peer.Name || (leader == host.Setup.Self.Name && 2 * busy > peers.Count))
        {
            host.HoldTimers(HoldTime);
        }
    }

    public void Dispose() => timer.Dispose();

    private void Signal()
    {
        lock (gate)
        {
            if (
                Volatile.Read(ref began) is not 0 and var start
                && Clock.Since(start) is var age
                && age >= Period
                && age < Patience
            )
            {
                host.SendWhileBlocked(peers.Contains, Report);
            }
        }
    }
}
