using Microsoft.Extensions.Logging;

namespace Mommie.Replication.Replicas;

/// <summary>The heap limits of a replica and its peers. If they differ, a command can run out of memory at only some of them.</summary>
internal sealed class HeapLimits(string name, ILogger logger)
{
    // Machines of one type report slightly different amounts of memory.
    private const double Tolerance = 1.1;

    private readonly SortedDictionary<string, long> peers = new(StringComparer.Ordinal);
    private readonly HashSet<string> logged = [];
    private long? ranOutAt;

    public static long Own { get; } = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>What a diverged replica says about memory; null if nothing points to it.</summary>
    public string? DivergenceAdvice =>
        ranOutAt is { } position ? $"It ran out of memory at position {position}. {Summary}"
        : peers.Values.Any(Differs) ? $"A command may have run out of memory at only some replicas. {Summary}"
        : null;

    private string Summary =>
        $"Give all replicas the same heap limit: {name} has {Own >> 20} MiB"
        + string.Concat(peers.Select(peer => $", {peer.Key} {peer.Value >> 20}"));

    /// <param name="peer">The peer.</param>
    /// <param name="limit">Its limit, or 0 if the report gives none.</param>
    public void Note(string peer, long limit)
    {
        if (limit <= 0)
        {
            return;
        }

        peers[peer] = limit;
        if (Differs(limit) && logged.Add(peer))
        {
            ReplicationLog.UnequalHeaps(logger, name, Own >> 20, peer, limit >> 20);
        }
    }

    /// <summary>Stops the replica if a quorum of peers has more memory.</summary>
    /// <remarks>
    /// Those peers may complete the command, even one that is down now, and this replica must then answer neither it nor a later
    /// read. They can serve without it.
    /// </remarks>
    /// <param name="position">The batch in which a command ran out of memory.</param>
    /// <param name="cause">The exception.</param>
    /// <param name="members">The peers that can take over.</param>
    /// <param name="quorum">How many replicas the service needs.</param>
    public void RanOut(long position, OutOfMemoryException cause, IEnumerable<string> members, int quorum)
    {
        ranOutAt = position;
        if (members.Count(peer => peers.GetValueOrDefault(peer) > Tolerance * Own) >= quorum)
        {
            throw new InsufficientMemoryException(
                $"{name} ran out of memory at position {position}, where the others may not. Do not skip that batch. {Summary}",
                cause
            );
        }
    }

    private static bool Differs(long limit) => Math.Max(limit, Own) > Tolerance * Math.Min(limit, Own);
}
