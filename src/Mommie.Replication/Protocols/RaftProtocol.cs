using Mommie.Replication.Execution;
using Mommie.Replication.Generated.Raft;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>The binding of RaftService.mommie.</summary>
internal sealed class RaftProtocol : RaftFamily<Entry>
{
    private static readonly int AliveType = new RaftServiceProgram().RecordTypes.ToList().IndexOf(nameof(Alive));

    public override NodeProgram Program { get; } = new RaftServiceProgram();

    public override string DeploymentFile => "raft.deploy";

    public override object Application(IReplicatedState? state, DivergenceDetector? replies) =>
        new Externs(state, replies);

    public override Principal? FollowedBy(WireStatement statement) =>
        statement.RecordType == AliveType ? statement.Verifiers.First() : null;

    public override string? LeaderOf(INodeCore core, IReadOnlyList<string> replicas, Principal? followed) =>
        ((ReplicaCore)core).Status switch
        {
            Status.Leader => core.Me.Name,
            Status.Follower => followed?.Name,
            _ => null,
        };

    protected override IPaged AsOp(PagedValue value) => new PagedOp(value);

    protected override (long, LoggedRequest?) Unpack(Entry entry) =>
        (entry.Term, entry.Request.IsSome ? Logged(entry.Request.Value) : null);

    private static LoggedRequest Logged(Request request) => new(request.Client, request.Stamp, (IPaged)request.Op);

    private sealed record PagedOp(PagedValue Value) : Op, IPaged;

    private sealed record PagedResult(PagedValue Value) : Result, IPaged;

    private sealed record PagedState(PagedValue Value) : AppState, IPaged;

    private sealed class Externs(IReplicatedState? state, DivergenceDetector? replies)
        : PagedExterns<Op, Result, AppState>(
            state,
            replies,
            v => new PagedOp(v),
            v => new PagedResult(v),
            v => new PagedState(v)
        ),
            IRaftServiceExterns,
            IRaftServiceFormats;
}
