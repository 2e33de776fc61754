using Mommie.Replication.Codecs;
using Mommie.Replication.State;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication;

/// <summary>
/// A state machine with a small state, which each snapshot serialises whole as JSON. Keep a large state in a
/// <see cref="PagedDictionary{TKey, TValue}"/> instead.
/// </summary>
/// <typeparam name="TState">The state. Every field is stored, except those marked <c>[JsonIgnore]</c>.</typeparam>
/// <typeparam name="TCommand">What clients send.</typeparam>
/// <typeparam name="TResult">What they get back.</typeparam>
public abstract class StateMachine<TState, TCommand, TResult> : IStateMachine<TCommand, TResult>, ICheckedState
{
    private static int PageBytes => (int)Simulated.Limit("page", 64 << 10, 64);

    private readonly StateCodec<TState> codec;
    private TState state;

    /// <summary>Makes the state machine of a new service.</summary>
    /// <param name="initial">Its state.</param>
    protected StateMachine(TState initial) => (codec, state) = (new(this), StateCodec<TState>.Detached(initial));

    /// <inheritdoc/>
    public virtual int LatestVersion => 1;

    bool ICheckedState.NeedsCheck => StateCodec<TState>.NeedsCheck;

    /// <summary>The state.</summary>
    protected TState State
    {
        get => state;
        set => state = value;
    }

    /// <summary>The version whose behaviour <see cref="Apply"/> must show.</summary>
    protected int Version { get; private set; } = 1;

    /// <inheritdoc/>
    public abstract TResult Apply(TCommand command);

    /// <inheritdoc/>
    public virtual TResult Query(TCommand query) => throw CommandRejectedException.NoQuery(this);

    /// <inheritdoc/>
    public IReadOnlyList<Page> Snapshot() =>
        StateCodec<TState>.MayDefer ? new ImmutablePages<TState>(State, Encode) : Encode(State);

    /// <inheritdoc/>
    public void Restore(IReadOnlyList<Page> pages) =>
        State =
            pages is ImmutablePages<TState> kept && CodecContext.Current is { IsCheckpoint: true }
                ? kept.State
                : codec.Decode(Pages.Concatenate(pages).Span, State);

    /// <inheritdoc/>
    public void UseVersion(int version) => Version = version;

    IReadOnlyList<Page>? ICheckedState.Check() => codec.Check(ref state) is { } bytes ? PagesOf(bytes) : null;

    private Page[] Encode(TState value) => PagesOf(codec.Encode(value));

    private static Page[] PagesOf(byte[] bytes) => [.. bytes.Chunk(PageBytes).Select(part => new Page(part))];
}
