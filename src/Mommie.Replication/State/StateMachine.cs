using Mommie.Runtime.Wire;

namespace Mommie.Replication;

/// <summary>
/// A state machine with a small state, which each snapshot serialises whole as JSON. Keep a large state in a
/// <see cref="PagedDictionary{TKey, TValue}"/> instead.
/// </summary>
/// <typeparam name="TState">The state. All of it must be in public, settable properties or fields.</typeparam>
/// <typeparam name="TCommand">What clients send.</typeparam>
/// <typeparam name="TResult">What they get back.</typeparam>
/// <param name="initial">The state of a new service.</param>
public abstract class StateMachine<TState, TCommand, TResult>(TState initial) : IStateMachine<TCommand, TResult>
{
    private const int PageBytes = 64 << 10;

    private readonly ICodec<TState> codec = Codec.Json<TState>();

    /// <inheritdoc/>
    public virtual int LatestVersion => 1;

    /// <summary>The state.</summary>
    protected TState State { get; set; } = initial;

    /// <summary>The version whose behaviour <see cref="Apply"/> must show.</summary>
    protected int Version { get; private set; } = 1;

    /// <inheritdoc/>
    public abstract TResult Apply(TCommand command);

    /// <inheritdoc/>
    public IReadOnlyList<Page> Snapshot()
    {
        var bytes = codec.Encode(State);
        if (!codec.Encode(codec.Decode(bytes)).AsSpan().SequenceEqual(bytes))
        {
            throw new InvalidOperationException(
                $"{typeof(TState).Name} does not read back from its JSON, so a restart would lose data: give each property a setter"
            );
        }

        return [.. bytes.Chunk(PageBytes).Select(part => new Page(part))];
    }

    /// <inheritdoc/>
    public void Restore(IReadOnlyList<Page> pages) => State = codec.Decode(Pages.Concatenate(pages).Span);

    /// <inheritdoc/>
    public void UseVersion(int version) => Version = version;
}
