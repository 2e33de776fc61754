namespace Mommie.Runtime;

/// <summary>
/// The knowledge of a node that reports every receipt and every firing. Assertions then check that its statements satisfy each
/// WHEN, and that its variables do not change between firings. Use one for each node.
/// </summary>
/// <remarks>
/// A body that reads it sees what was passed to <see cref="Receive(Statement)"/>, whether or not its firing is checked. The
/// body spec also sees what the node has published. Under sampling, it is only a pool.
/// </remarks>
/// <param name="me">The node.</param>
public sealed class NodeHistory(Principal me) : IKnowledge
{
    private readonly Dictionary<Type, HashSet<Statement>> unretired = [];
    private readonly HashSet<IRecord> published = [];
    private StatementPool received = new();

    internal Principal Me => me;

    /// <summary>Guards everything else. A check holds it from beginning to end.</summary>
    internal Lock Gate { get; } = new();

    /// <summary>The statements received and published, retired ones included. Messages are in <see cref="Links"/>.</summary>
    internal StatementPool Held { get; private set; } = new();

    internal LinkQueues Links { get; private set; } = new();

    internal Continuity Continuity { get; } = new();

    /// <summary>Reports a statement that has arrived, by itself, cited or relayed. Call it before the firings that use it.</summary>
    /// <param name="statement">The statement.</param>
    /// <returns>Whether it is new. A message of a LINK always is.</returns>
    public bool Receive(Statement statement)
    {
        ArgumentNullException.ThrowIfNull(statement);
        lock (Gate)
        {
            if (statement.Record is not IMessage)
            {
                Hold(statement);
                return received.Add(statement);
            }

            // The node's own messages have been queued since it published them.
            if (statement.Issuer != me)
            {
                Enqueue(statement);
            }

            return true;
        }
    }

    /// <summary>The same for a statement that is addressed to this node and has no auditors.</summary>
    /// <param name="issuer">Who sent it.</param>
    /// <param name="record">What it says.</param>
    /// <returns>Whether it is new.</returns>
    public bool Receive(Principal issuer, IRecord record) => Receive(new(issuer, me.Singleton, Auditors.NoOne, record));

    /// <summary>Reports a restart: the node holds no statement any more, and only its STABLE variables must keep their values.</summary>
    public void Restart()
    {
        lock (Gate)
        {
            (received, Held, Links) = (new(), new(), new());
            unretired.Clear();
            published.Clear();
            Continuity.Restart();
        }
    }

    /// <inheritdoc/>
    public IEnumerable<Statement> Statements(Type recordType)
    {
        lock (Gate)
        {
            return [.. received.Statements(recordType)];
        }
    }

    internal IReadOnlyCollection<Statement> Unretired(Type recordType) => unretired.GetValueOrDefault(recordType) ?? [];

    internal bool IsRetired(Statement held) => !unretired[held.Record.GetType()].Contains(held);

    internal bool HasPublished(IRecord record) => published.Contains(record);

    /// <summary>Applies a firing. A RETIRE does not cover what the same body publishes, so it comes first.</summary>
    internal void Apply(IEnumerable<Statement> retired, IEnumerable<Statement> publications)
    {
        foreach (var statement in retired)
        {
            unretired[statement.Record.GetType()].Remove(statement);
        }

        foreach (var statement in publications)
        {
            if (statement.Record is IMessage)
            {
                Enqueue(statement);
            }
            else
            {
                published.Add(statement.Record);
                Hold(statement);
            }
        }
    }

    // A retired statement that arrives again counts again, as a cited one does in the program.
    private void Hold(Statement statement)
    {
        Held.Add(statement);
        var type = statement.Record.GetType();
        unretired.TryAdd(type, []);
        unretired[type].Add(statement);
    }

    private void Enqueue(Statement message)
    {
        if (message.Verifiers.Contains(me))
        {
            Links.Enqueue(message);
        }
    }
}
