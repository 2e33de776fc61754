using System.Runtime.CompilerServices;
using Mommie.Replication.Hosting;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication;

/// <summary>
/// Which replica leads, as one replica knows it: the Raft leader or the PBFT primary. It is a hint, not a lock: a replica that
/// is cut off goes on believing for a while that it leads. Register a replica, and resolve this; it is also keyed by the replica's name.
/// </summary>
public sealed class Leadership
{
    internal static readonly TimeSpan TransferTime = TimeSpan.FromSeconds(2);

    private readonly ReplicaHost host;

    internal Leadership(ReplicaHost host) => this.host = host;

    /// <summary>The replica that this process hosts.</summary>
    public string Replica => host.Name;

    /// <summary>The leader's name; null during an election, and while this replica is not a member.</summary>
    public string? Leader => host.Leader;

    /// <summary>Whether <see cref="Leader"/> is this replica.</summary>
    public bool IsLeader => Leader == Replica;

    /// <summary>Follows <see cref="Leader"/>. A slow reader skips to the latest value.</summary>
    /// <param name="cancellation">Ends the sequence, with an <see cref="OperationCanceledException"/>.</param>
    /// <returns>The present value, and then each change.</returns>
    public async IAsyncEnumerable<string?> WatchAsync([EnumeratorCancellation] CancellationToken cancellation = default)
    {
        for (var known = Leader; ; known = Leader)
        {
            yield return known;
            for (var pulse = host.Changed.Next; Leader == known; pulse = host.Changed.Next)
            {
                await pulse.WaitAsync(cancellation).NoContext();
            }
        }
    }

    /// <summary>Hands this replica's leadership to another. An orderly stop does so by itself.</summary>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>Whether another replica has taken over; false if this one did not lead, the next is down, or none did within two seconds.</returns>
    public Task<bool> TransferAsync(CancellationToken cancellation = default) =>
        host.TransferAsync(TransferTime, cancellation);
}
