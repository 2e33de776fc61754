using Mommie.Replication.Execution;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>Reads the logs of RaftService.mommie. <c>SupersededPrograms</c> compiles it with that program's C#.</summary>
internal sealed class RaftProtocol : RaftFamily<Entry>
{
    public override NodeProgram Program { get; } = new RaftServiceProgram();

    public override object Application(IReplicatedState? state, DivergenceDetector? replies) => new Externs(state);

    protected override IPaged AsOp(PagedValue value) => new PagedOp(value);

    protected override (long, LoggedRequest?) Unpack(Entry entry) =>
        (entry.Term, entry.Request.IsSome ? Logged(entry.Request.Value) : null);

    private static LoggedRequest Logged(Request request) => new(request.Client, request.Stamp, (IPaged)request.Op);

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
            IRaftServiceExterns,
            IRaftServiceFormats;
}
