using Mommie.Replication.Execution;
using Mommie.Replication.Generated.Pbft2;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>The binding of PbftService2.mommie.</summary>
internal sealed class PbftProtocol2 : ServiceProtocol
{
    public override NodeProgram Program { get; } = new PbftService2Program();

    public override ReplicationProtocol Family => ReplicationProtocol.Pbft;

    public override string DeploymentFile => "pbft2.deploy";

    public override bool HasByzantineClients => true;

    public override NodeCall Transfer { get; } = new("transfer", []);

    public override object Application(IReplicatedState? state, DivergenceDetector? replies) =>
        new Externs(state, replies);

    public override NodeCall Submit(PagedValue op) => new("submit", [new PagedOp(op)]);

    public override (PagedValue Op, PagedValue Result) Done(NodeCall output) =>
        (((PagedOp)output.Arguments[0]).Value, ((PagedResult)output.Arguments[1]).Value);

    public override int MaxByzantine(int replicas) => (replicas - 1) / 3;

    public override int Witnesses(int replicas) => MaxByzantine(replicas) + 1;

    public override string? LeaderOf(INodeCore core, IReadOnlyList<string> replicas, Principal? followed) =>
        core is ReplicaCore { Active: true, View: var view } ? replicas[(int)(view % replicas.Count)] : null;

    // One of f + 1 Commits is honest, so its batch was prepared, and only a later view can have replaced it.
    protected override IEnumerable<(Principal, long, PagedValue)> RequestsAfter(
        long applied,
        NodeCore core,
        int replicas
    )
    {
        var slots = core.Statements(typeof(Commit))
            .GroupBy(statement => (Commit)statement.Record, statement => statement.Issuer)
            .Where(issuers => issuers.Distinct().Count() >= Witnesses(replicas))
            .ToLookup(issuers => issuers.Key.N, issuers => issuers.Key);
        for (var slot = applied + 1; slots[slot].MaxBy(commit => commit.V) is { } latest; slot++)
        {
            foreach (var request in latest.Batch)
            {
                yield return (request.Client, request.Stamp, ((PagedOp)request.Op).Value);
            }
        }
    }

    private sealed record PagedOp(PagedValue Value) : Op;

    private sealed record PagedResult(PagedValue Value) : Result;

    private sealed record PagedState(PagedValue Value) : AppState;

    private sealed class Externs(IReplicatedState? state, DivergenceDetector? replies)
        : IPbftService2Externs,
            IPbftService2Formats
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
