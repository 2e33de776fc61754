using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Protocols;

/// <summary>What the bindings of the Raft programs share.</summary>
/// <typeparam name="TEntry">The program's RECORD Entry.</typeparam>
internal abstract class RaftFamily<TEntry> : ServiceProtocol
    where TEntry : class
{
    public sealed override ReplicationProtocol Family => ReplicationProtocol.Raft;

    public sealed override bool HasByzantineClients => false;

    public sealed override int MaxByzantine(int replicas) => 0;

    public sealed override int Witnesses(int replicas) => (replicas / 2) + 1;

    public sealed override long TermOf(NodeCore core) =>
        EntriesOf(core).LastOrDefault() is { } last ? Unpack(last).Term : (long)core.Value("baseTerm")!;

    // A follower learns of a commit only from the leader's next message.
    public sealed override IEnumerable<LoggedSlot> SlotsAfter(long applied, NodeCore core, int replicas) =>
        SlotsOf(core).Where(slot => slot.Number > applied);

    protected sealed override IEnumerable<LoggedSlot> SlotsOf(NodeCore core)
    {
        var number = (long)core.Value("base")!;
        foreach (var (term, request) in EntriesOf(core).Select(Unpack))
        {
            yield return new(++number, term, request is null ? [] : [request]);
        }
    }

    /// <summary>An entry's term, and its request if it has one.</summary>
    protected abstract (long Term, LoggedRequest? Request) Unpack(TEntry entry);

    private static ValueSeq<TEntry> EntriesOf(NodeCore core) => (ValueSeq<TEntry>)core.Value("log")!;
}
