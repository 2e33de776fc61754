using Mommie.Replication.Generated.Raft;
using Mommie.Replication.Replicas;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>The binding of RaftService.mommie.</summary>
internal sealed class RaftProtocol : ServiceProtocol
{
    public override NodeProgram Program { get; } = new RaftServiceProgram();

    public override object Application(ReplicatedState? state, DivergenceDetector? replies) =>
        new Externs(state, replies);

    public override NodeCall Submit(PagedValue op) => new("submit", [new PagedOp(op)]);

    public override (PagedValue Op, PagedValue Result) Done(NodeCall output) =>
        (((PagedOp)output.Arguments[0]).Value, ((PagedResult)output.Arguments[1]).Value);

    private sealed record PagedOp(PagedValue Value) : Op;

    private sealed record PagedResult(PagedValue Value) : Result;

    private sealed record PagedState(PagedValue Value) : AppState;

    private sealed class Externs(ReplicatedState? state, DivergenceDetector? replies)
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
