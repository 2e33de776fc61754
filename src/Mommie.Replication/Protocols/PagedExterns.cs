using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Protocols;

/// <summary>A value of an opaque TYPE of a service program.</summary>
internal interface IPaged
{
    PagedValue Value { get; }
}

/// <summary>
/// The EXTERNs and formats that all service programs declare. Each program's generated code has its own three opaque types and its
/// own interfaces, so a binding derives a class that names them, and inherits every member.
/// </summary>
/// <param name="state">A replica's state; null at a client.</param>
/// <param name="replies">At a client, what is shown the outcome in every reply.</param>
/// <param name="asOp">Makes the program's Op, which must be <see cref="IPaged"/>.</param>
/// <param name="asResult">The same for its Result.</param>
/// <param name="asState">The same for its AppState.</param>
internal abstract class PagedExterns<TOp, TResult, TState>(
    IReplicatedState? state,
    DivergenceDetector? replies,
    Func<PagedValue, TOp> asOp,
    Func<PagedValue, TResult> asResult,
    Func<PagedValue, TState> asState
)
    where TOp : class
    where TResult : class
    where TState : class
{
    public Format<TOp> Op { get; } = FormatOf(asOp);

    public Format<TResult> Result { get; } = FormatOf(asResult, replies);

    public Format<TState> AppState { get; } = FormatOf(asState);

    public TResult Execute(Principal c, TOp op) => asResult(state!.Execute(c.Name, ((IPaged)op).Value));

    public TState Snapshot() => asState(state?.Snapshot() ?? new([]));

    public void Restore(TState s) => state?.Restore(((IPaged)s).Value);

    private static Format<T> FormatOf<T>(Func<PagedValue, T> wrap, DivergenceDetector? replies = null)
        where T : class =>
        Formats.Paged(
            paged => ((IPaged)paged).Value,
            value =>
            {
                if (replies is not null && AnswerBatch.OutcomeOf(value) is { } outcome)
                {
                    replies.Observe(outcome);
                }

                return wrap(value);
            },
            _ => null
        );
}
