namespace Mommie.Runtime.Nodes.Matching;

/// <summary>What a body does to others: it happens when the body has come to its end, in its order, or not at all.</summary>
/// <param name="host">What carries out the effects.</param>
internal sealed class Effects(INodeHost host)
{
    private readonly List<Action> actions = [];

    /// <summary>What was published, where somebody watches.</summary>
    internal List<Statement>? Published { get; private set; }

    /// <summary>What was emitted, where somebody watches.</summary>
    internal List<NodeCall>? Outputs { get; private set; }

    internal void Begin(bool isWatched)
    {
        actions.Clear();
        Published = isWatched ? [] : null;
        Outputs = isWatched ? [] : null;
    }

    internal void Add(Action action) => actions.Add(action);

    internal void Publish(
        StatementTable table,
        WireStatement statement,
        IRecord record,
        IReadOnlyList<WireStatement> citing
    )
    {
        Published?.Add(new(statement.Issuer, statement.Verifiers, statement.Auditors, record));
        actions.Add(() =>
        {
            // What a node says to itself it holds before anything else fires.
            table.TakeOwn(statement, record);
            host.Publish(statement, citing);
        });
    }

    internal void Emit(NodeCall output)
    {
        Outputs?.Add(output);
        actions.Add(() => host.Emit(output));
    }

    internal void Retire<TRecord>(List<Held<TRecord>> statements, Action<Held<TRecord>> remove)
        where TRecord : class, IRecord =>
        actions.Add(() =>
        {
            foreach (var statement in statements)
            {
                remove(statement);
                host.Retire(statement.Wire);
            }
        });

    /// <summary>Frees the evidence for a statement of another node, between firings.</summary>
    internal void Release(WireStatement statement) => host.Retire(statement);

    internal void Carry()
    {
        // A statement taken in only makes matches: no effect adds another.
        foreach (var action in actions)
        {
            action();
        }

        actions.Clear();
    }
}
