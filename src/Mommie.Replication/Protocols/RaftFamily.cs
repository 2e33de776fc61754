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
        LogOf(core).LastOrDefault() is { } last ? Unpack(last).Term : (long)core.Value("baseTerm")!;

    // A follower learns of a commit only from the leader's next message.
    protected sealed override IEnumerable<LoggedRequest> RequestsAfter(long applied, NodeCore core, int replicas) =>
        LogOf(core)
            .Skip((int)(applied - (long)core.Value("base")!))
            .Select(entry => Unpack(entry).Request)
            .OfType<LoggedRequest>();

    /// <summary>An entry's term, and its request if it has one.</summary>
    protected abstract (long Term, LoggedRequest? Request) Unpack(TEntry entry);

    private static ValueSeq<TEntry> LogOf(NodeCore core) => (ValueSeq<TEntry>)core.Value("log")!;
}
