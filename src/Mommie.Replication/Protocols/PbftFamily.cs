using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Protocols;

/// <summary>What the bindings of the PBFT programs share.</summary>
/// <typeparam name="TCommit">The program's RECORD Commit.</typeparam>
internal abstract class PbftFamily<TCommit> : ServiceProtocol
    where TCommit : class
{
    public sealed override ReplicationProtocol Family => ReplicationProtocol.Pbft;

    public sealed override bool HasByzantineClients => true;

    public sealed override int MaxByzantine(int replicas) => (replicas - 1) / 3;

    public sealed override int Witnesses(int replicas) => MaxByzantine(replicas) + 1;

    public sealed override string? LeaderOf(INodeCore core, IReadOnlyList<string> replicas, Principal? followed) =>
        ActiveViewOf(core) is { } view ? replicas[(int)(view % replicas.Count)] : null;

    // One of f + 1 Commits is honest, so its batch was prepared, and only a later view can have replaced it.
    protected sealed override IEnumerable<LoggedRequest> RequestsAfter(long applied, NodeCore core, int replicas)
    {
        var slots = core.Statements(typeof(TCommit))
            .GroupBy(statement => (TCommit)statement.Record, statement => statement.Issuer)
            .Where(issuers => issuers.Distinct().Count() >= Witnesses(replicas))
            .Select(issuers => Unpack(issuers.Key))
            .ToLookup(commit => commit.Slot);
        for (var slot = applied + 1; slots.Contains(slot); slot++)
        {
            foreach (var request in slots[slot].MaxBy(commit => commit.View).Batch)
            {
                yield return request;
            }
        }
    }

    /// <summary>The view that a replica is in; null during a view change.</summary>
    protected abstract long? ActiveViewOf(INodeCore core);

    protected abstract (long View, long Slot, IEnumerable<LoggedRequest> Batch) Unpack(TCommit commit);
}
