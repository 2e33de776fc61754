using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Protocols;

/// <summary>What the bindings of the PBFT programs share.</summary>
/// <typeparam name="TPrepare">The program's RECORD Prepare.</typeparam>
/// <typeparam name="TCommit">Its RECORD Commit.</typeparam>
internal abstract class PbftFamily<TPrepare, TCommit> : ServiceProtocol
    where TPrepare : class
    where TCommit : class
{
    public sealed override ReplicationProtocol Family => ReplicationProtocol.Pbft;

    public sealed override bool HasByzantineClients => true;

    public sealed override int MaxByzantine(int replicas) => (replicas - 1) / 3;

    public sealed override int Witnesses(int replicas) => MaxByzantine(replicas) + 1;

    // One of f + 1 Commits is honest, so its batch was prepared, and only a later view can have replaced it.
    public sealed override IEnumerable<LoggedSlot> SlotsAfter(long applied, NodeCore core, int replicas)
    {
        var slots = core.Statements(typeof(TCommit))
            .GroupBy(statement => (TCommit)statement.Record, statement => statement.Issuer)
            .Where(issuers => issuers.Distinct().Count() >= Witnesses(replicas))
            .Select(issuers => Unpack(issuers.Key))
            .ToLookup(slot => slot.Number);
        for (var number = applied + 1; slots.Contains(number); number++)
        {
            yield return slots[number].MaxBy(slot => slot.Term)!;
        }
    }

    protected sealed override IEnumerable<LoggedSlot> SlotsOf(NodeCore core) =>
        ((ValueMap<long, TPrepare>)core.Value("prepared")!).Select(entry => Unpack(entry.Value));

    protected abstract LoggedSlot Unpack(TPrepare prepare);

    protected abstract LoggedSlot Unpack(TCommit commit);
}
