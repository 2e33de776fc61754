using Mommie.Replication.Execution;
using Mommie.Replication.Generated.Raft;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>The binding of RaftService.mommie.</summary>
internal sealed class RaftProtocol : ServiceProtocol
{
    private static readonly int AliveType = new RaftServiceProgram().RecordTypes.ToList().IndexOf(nameof(Alive));

    public override NodeProgram Program { get; } = new RaftServiceProgram();

    public override ReplicationProtocol Family => ReplicationProtocol.Raft;

    public override string DeploymentFile => "raft.deploy";

    public override bool HasByzantineClients => false;

    public override object Application(IReplicatedState? state, DivergenceDetector? replies) =>
        new Externs(state, replies);

    public override NodeCall Submit(PagedValue op) => new("submit", [new PagedOp(op)]);

    public override (PagedValue Op, PagedValue Result) Done(NodeCall output) =>
        (((PagedOp)output.Arguments[0]).Value, ((PagedResult)output.Arguments[1]).Value);

    public override int MaxByzantine(int replicas) => 0;

    public override int Witnesses(int replicas) => (replicas / 2) + 1;

    public override Principal? FollowedBy(WireStatement statement) =>
        statement.RecordType == AliveType ? statement.Verifiers.First() : null;

    public override long TermOf(NodeCore core) =>
        ((ValueSeq<Entry>)core.Value("log")!).LastOrDefault()?.Term ?? (long)core.Value("baseTerm")!;

    public override string? LeaderOf(INodeCore core, IReadOnlyList<string> replicas, Principal? followed) =>
        ((ReplicaCore)core).Status switch
        {
            Status.Leader => core.Me.Name,
            Status.Follower => followed?.Name,
            _ => null,
        };

    // A follower learns of a commit only from the leader's next message.
    protected override IEnumerable<(Principal, long, PagedValue)> RequestsAfter(
        long applied,
        NodeCore core,
        int replicas
    ) =>
        from entry in ((ValueSeq<Entry>)core.Value("log")!).Skip((int)(applied - (long)core.Value("base")!))
        where entry.Request.IsSome
        let request = entry.Request.Value
        select (request.Client, request.Stamp, ((PagedOp)request.Op).Value);

    private sealed record PagedOp(PagedValue Value) : Op;

    private sealed record PagedResult(PagedValue Value) : Result;

    private sealed record PagedState(PagedValue Value) : AppState;

    private sealed class Externs(IReplicatedState? state, DivergenceDetector? replies)
        : IRaftServiceExterns,
            IRaftServiceFormats
    {
        public Format<Op> Op { get; } = Format<Op>(op => ((PagedOp)op).Value, value => new PagedOp(value));

        public Format<Result> Result { get; } =
            Format<Result>(result => ((PagedResult)result).Value, value => new PagedResult(value), replies);

        public Format<AppState> AppState { get; } =
            Format<AppState>(s => ((PagedState)s).Value, value => new PagedState(value));

        public Result Execute(Principal c, Op op) => new PagedResult(state!.Execute(c.Name, ((PagedOp)op).Value));

        public AppState Snapshot() => new PagedState(state?.Snapshot() ?? new([]));

        public void Restore(AppState s) => state?.Restore(((PagedState)s).Value);
    }
}
