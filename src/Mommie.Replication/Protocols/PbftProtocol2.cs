using Mommie.Replication.Execution;
using Mommie.Replication.Generated.Pbft2;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>The binding of PbftService2.mommie.</summary>
internal sealed class PbftProtocol2 : PbftFamily<Prepare, Commit>
{
    public override NodeProgram Program { get; } = new PbftService2Program();

    public override object Application(IReplicatedState? state, DivergenceDetector? replies) =>
        new Externs(state, replies);

    public override string? LeaderOf(INodeCore core, IReadOnlyList<string> replicas) =>
        core is ReplicaCore { Active: true, View: var view } ? replicas[(int)(view % replicas.Count)] : null;

    protected override IPaged AsOp(PagedValue value) => new PagedOp(value);

    protected override LoggedSlot Unpack(Prepare prepare) => new(prepare.N, prepare.V, Logged(prepare.Batch));

    protected override LoggedSlot Unpack(Commit commit) => new(commit.N, commit.V, Logged(commit.Batch));

    private static LoggedRequest[] Logged(ValueSeq<Request> batch) =>
        [.. batch.Select(r => new LoggedRequest(r.Client, r.Stamp, (IPaged)r.Op))];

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
            IPbftService2Externs,
            IPbftService2Formats;
}
