using Mommie.Replication.Sessions;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Replicas;

/// <summary>A host's clock, as far as another replica has confirmed that it is not ahead. The event loop writes, and any thread reads.</summary>
/// <remarks>
/// Under Raft the service's time follows any one host, and callers set their deadlines by it. A single report from the future would
/// therefore give later calls deadlines that do not pass. The confirmation is kept as an offset from the monotonic clock, so it
/// outlasts partitions and delayed reports, and only a jump ends it.
/// </remarks>
internal sealed class ConfirmedClock
{
    private const long Unknown = long.MinValue;

    private long offset = Unknown;

    /// <summary>The host's clock, or the confirmed time if that is far behind it; null until a peer has reported.</summary>
    public long? Now =>
        (Volatile.Read(ref offset), ServiceClock.Local) is (not Unknown and var known, var local)
            ? (
                Clock.Milliseconds + known is var confirmed && local - confirmed > ServiceClock.MaxSkew
                    ? confirmed
                    : local
            )
            : null;

    /// <summary>Takes a peer's clock.</summary>
    public void Note(long peer)
    {
        var (local, monotonic) = (ServiceClock.Local, Clock.Milliseconds);
        var agrees = peer >= local - ServiceClock.MaxSkew;
        Volatile.Write(ref offset, Math.Max(peer - monotonic, agrees ? local - monotonic : offset));
    }
}
