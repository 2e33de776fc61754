using Mommie.Replication.Execution;
using Mommie.Replication.Generated.Pbft;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>The binding of PbftService.mommie.</summary>
internal sealed class PbftProtocol : PbftFamily<Commit>
{
    public override NodeProgram Program { get; } = new PbftServiceProgram();

    public override string DeploymentFile => "pbft.deploy";

    public override object Application(IReplicatedState? state, DivergenceDetector? replies) =>
        new Externs(state, replies);

    protected override IPaged AsOp(PagedValue value) => new PagedOp(value);

    protected override long? ActiveViewOf(INodeCore core) =>
        core is ReplicaCore { Active: true, View: var view } ? view : null;

    protected override (long, long, IEnumerable<LoggedRequest>) Unpack(Commit commit) =>
        (commit.V, commit.N, commit.Batch.Select(r => new LoggedRequest(r.Client, r.Stamp, (IPaged)r.Op)));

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
            IPbftServiceExterns,
            IPbftServiceFormats;
}
