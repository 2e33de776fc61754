using System.Linq;
using Mommie.Replication.Execution;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>Reads the logs of PbftService.mommie. <c>SupersededPrograms</c> compiles it with that program's C#.</summary>
internal sealed class PbftProtocol : PbftFamily<Prepare, Commit>
{
    public override NodeProgram Program { get; } = new PbftServiceProgram();

    public override object Application(IReplicatedState? state, DivergenceDetector? replies) => new Externs(state);

    protected override IPaged AsOp(PagedValue value) => new PagedOp(value);

    protected override LoggedSlot Unpack(Prepare prepare) => new(prepare.N, prepare.V, Logged(prepare.Batch));

    protected override LoggedSlot Unpack(Commit commit) => new(commit.N, commit.V, Logged(commit.Batch));

    private static LoggedRequest[] Logged(ValueSeq<Request> batch) =>
        [.. batch.Select(r => new LoggedRequest(r.Client, r.Stamp, (IPaged)r.Op))];

    private sealed record PagedOp(PagedValue Value) : Op, IPaged;

    private sealed record PagedResult(PagedValue Value) : Result, IPaged;

    private sealed record PagedState(PagedValue Value) : AppState, IPaged;

    private sealed class Externs(IReplicatedState? state)
        : PagedExterns<Op, Result, AppState>(
            state,
            null,
            v => new PagedOp(v),
            v => new PagedResult(v),
            v => new PagedState(v)
        ),
            IPbftServiceExterns,
            IPbftServiceFormats;
}
