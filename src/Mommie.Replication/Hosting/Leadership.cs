using System.Runtime.CompilerServices;
using Mommie.Replication.Hosting;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication;

/// <summary>
/// Which replica leads, as one replica knows it: the Raft leader or the PBFT primary. It is a hint, not a lock: a replica that
/// is cut off goes on believing for a while that it leads. Register a replica, and resolve this. If the process hosts several
/// replicas of the service, it leads when any of them does. Each also has its own, keyed by its name.
/// </summary>
public sealed class Leadership
{
    internal static readonly TimeSpan TransferTime = TimeSpan.FromSeconds(2);

    private readonly ReplicaHost[] hosts;

    internal Leadership(params ReplicaHost[] hosts) => this.hosts = hosts;

    /// <summary>The replica that this process hosts; of several, the one that leads, if any does.</summary>
    public string Replica => Host.Name;

    /// <summary>The leader's name; null during an election, and while this replica is not a member.</summary>
    public string? Leader => Host.Leader;

    /// <summary>Whether <see cref="Leader"/> is this replica.</summary>
    public bool IsLeader => Array.Exists(hosts, Leads);

    private ReplicaHost Host =>
        Array.Find(hosts, Leads) ?? Array.FindLast(hosts, host => host.Leader is not null) ?? hosts[^1];

    /// <summary>Follows <see cref="Leader"/>. A slow reader skips to the latest value.</summary>
    /// <param name="cancellation">Ends the sequence, with an <see cref="OperationCanceledException"/>.</param>
    /// <returns>The present value, and then each change.</returns>
    public async IAsyncEnumerable<string?> WatchAsync([EnumeratorCancellation] CancellationToken cancellation = default)
    {
        for (var known = Leader; ; known = Leader)
        {
            yield return known;
            for (var pulse = NextChange(); Leader == known; pulse = NextChange())
            {
                await pulse.WaitAsync(cancellation).NoContext();
            }
        }
    }

    /// <summary>Hands this replica's leadership to another. An orderly stop does so by itself.</summary>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>Whether another replica has taken over; false if this one did not lead, the next is down, or none did within two seconds.</returns>
    public Task<bool> TransferAsync(CancellationToken cancellation = default) =>
        Host.TransferAsync(TransferTime, cancellation);

    private static bool Leads(ReplicaHost host) => host.Leader == host.Name;

    private Task<Task> NextChange() => Task.WhenAny(hosts.Select(host => host.Changed.Next));
}
