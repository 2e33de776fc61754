namespace Mommie.Runtime;

/// <summary>
/// A node's own view of the pool: what it has come to hold. The host implements it over whatever it keeps its messages
/// in; only programs that ask KNOWN or say CITING in a body need one.
/// </summary>
public interface IKnowledge
{
    /// <summary>The base statements about one record type that the node holds.</summary>
    /// <param name="recordType">The emitted type of the record.</param>
    /// <returns>The statements, in any order.</returns>
    IEnumerable<Statement> Statements(Type recordType);
}

/// <summary>The simplest knowledge: a set of statements in memory. Assertions check each WHEN against it, so keep it complete.</summary>
public sealed class StatementPool : IKnowledge
{
    private readonly List<Statement> statements = [];
    private readonly HashSet<Statement> known = [];
    private readonly Dictionary<Type, List<Statement>> byType = [];
    private readonly Dictionary<(Type Records, (Type, int) Name), FieldIndex> indices = [];

    /// <summary>Makes a pool.</summary>
    /// <param name="statements">What it holds from the start.</param>
    public StatementPool(params Statement[] statements)
    {
        foreach (var statement in statements)
        {
            Add(statement);
        }
    }

    /// <summary>Takes a statement in.</summary>
    /// <param name="statement">The statement.</param>
    /// <returns>Whether it is new.</returns>
    public bool Add(Statement statement)
    {
        if (!known.Add(statement))
        {
            return false;
        }

        statements.Add(statement);
        byType.TryAdd(statement.Record.GetType(), []);
        byType[statement.Record.GetType()].Add(statement);
        return true;
    }

    /// <inheritdoc/>
    public IEnumerable<Statement> Statements(Type recordType) =>
        statements.Where(s => recordType.IsInstanceOfType(s.Record));

    /// <summary>The statements of exactly this type, oldest first.</summary>
    internal IReadOnlyList<Statement> OfType(Type recordType) => byType.GetValueOrDefault(recordType) ?? [];

    /// <summary>Those of them for whose records a function gives a value. Calls with the same name must pass the same function.</summary>
    internal IReadOnlyList<Statement> With(Type recordType, (Type, int) name, Func<IRecord, object> read, object value)
    {
        // Nodes on several threads may read one pool.
        lock (indices)
        {
            indices.TryAdd((recordType, name), new());
            var (index, all) = (indices[(recordType, name)], OfType(recordType));
            for (; index.Count < all.Count; index.Count++)
            {
                var key = read(all[index.Count].Record);
                index.Statements.TryAdd(key, []);
                index.Statements[key].Add(all[index.Count]);
            }

            return index.Statements.GetValueOrDefault(value) ?? [];
        }
    }

    private sealed class FieldIndex
    {
        internal Dictionary<object, List<Statement>> Statements { get; } = [];

        internal int Count { get; set; }
    }
}

/// <summary>The knowledge of a host that gave none.</summary>
internal sealed class NoKnowledge : IKnowledge
{
    internal static NoKnowledge Instance { get; } = new();

    public IEnumerable<Statement> Statements(Type recordType) => throw new KnowledgeMissingException(recordType.Name);
}

/// <summary>The program asks what the node knows, and the host gave no knowledge.</summary>
internal sealed class KnowledgeMissingException(string record)
    : SpecificationException(
        $"the program queries the node's known {record} statements: give the node an {nameof(IKnowledge)}"
    );
