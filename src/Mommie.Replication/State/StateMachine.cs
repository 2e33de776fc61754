using Mommie.Replication.Codecs;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;

namespace Mommie.Replication;

/// <summary>
/// A state machine with a small state, which each snapshot serialises whole as JSON. Keep a large state in a
/// <see cref="PagedDictionary{TKey, TValue}"/> instead.
/// </summary>
/// <typeparam name="TState">The state. Every field is stored, except those marked <c>[JsonIgnore]</c>.</typeparam>
/// <typeparam name="TCommand">What clients send.</typeparam>
/// <typeparam name="TResult">What they get back.</typeparam>
/// <param name="initial">The state of a new service.</param>
public abstract class StateMachine<TState, TCommand, TResult>(TState initial)
    : IStateMachine<TCommand, TResult>,
        ICheckedState
{
    private const int PageBytes = 64 << 10;

    private readonly JsonCodec<TState> codec = new(Usage.State);

    /// <inheritdoc/>
    public virtual int LatestVersion => 1;

    bool ICheckedState.NeedsCheck => JsonCodec<TState>.MayRefuse;

    /// <summary>The state.</summary>
    protected TState State { get; set; } = initial;

    /// <summary>The version whose behaviour <see cref="Apply"/> must show.</summary>
    protected int Version { get; private set; } = 1;

    /// <inheritdoc/>
    public abstract TResult Apply(TCommand command);

    /// <inheritdoc/>
    public virtual TResult Query(TCommand query) => throw CommandRejectedException.NoQuery(this);

    /// <inheritdoc/>
    public IReadOnlyList<Page> Snapshot() => [.. codec.Encode(State).Chunk(PageBytes).Select(part => new Page(part))];

    /// <inheritdoc/>
    public void Restore(IReadOnlyList<Page> pages) => State = codec.Decode(Pages.Concatenate(pages).Span);

    /// <inheritdoc/>
    public void UseVersion(int version) => Version = version;

    void ICheckedState.Check() => codec.Check(State);
}
