using Mommie.Replication.Execution;
using Mommie.Replication.Generated.Raft2;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>The binding of RaftService2.mommie.</summary>
internal sealed class RaftProtocol2 : RaftFamily<Entry>
{
    public override NodeProgram Program { get; } = new RaftService2Program();

    public override NodeCall Checkpoint { get; } = new("checkpoint", []);

    public override NodeCall Read { get; } = new("read", []);

    public override object Application(IReplicatedState? state, DivergenceDetector? replies) =>
        new Externs(state, replies);

    public override long LastRoundOf(INodeCore core) => ((ReplicaCore)core).Asking;

    public override string? LeaderOf(INodeCore core, IReadOnlyList<string> replicas) =>
        ((ReplicaCore)core) switch
        {
            { Status: Status.Leader } => core.Me.Name,
            { Followed: { IsSome: true } leader } => leader.Value.Name,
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
            IRaftService2Externs,
            IRaftService2Formats;
}
