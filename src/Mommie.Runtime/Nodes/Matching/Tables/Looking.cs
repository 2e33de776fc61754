using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// KNOWN with an index: what a node holds that says a given value. Where the knowledge is no generated node's, everything is
/// looked at; conditions are the same either way.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Looking
{
    /// <summary>The statements that say one value in a field.</summary>
    /// <typeparam name="TRecord">The type of the records.</typeparam>
    /// <typeparam name="TField">The type of the field.</typeparam>
    /// <param name="knowledge">What the node knows.</param>
    /// <param name="field">The number of the field; -1 for the whole record.</param>
    /// <param name="read">Reads the field.</param>
    /// <param name="value">The value.</param>
    /// <returns>Knowledge of these statements.</returns>
    public static IKnowledge? With<TRecord, TField>(
        this IKnowledge? knowledge,
        int field,
        Func<TRecord, TField> read,
        TField value
    )
        where TRecord : class, IRecord
        where TField : notnull =>
        knowledge is NodeCore core && core.Table<TRecord>() is { } table
            ? new Part<TRecord>(core, table.With(field, read, value))
            : knowledge;
}

/// <summary>Statements of one type that a node holds, as patterns read them.</summary>
internal interface IHeld<TRecord>
    where TRecord : IRecord
{
    IEnumerable<Said<TRecord>> Matching(Func<Said<TRecord>, bool> condition);
}

/// <summary>Some statements of a node.</summary>
internal sealed class Part<TRecord>(NodeCore core, Bucket<Held<TRecord>> statements) : IKnowledge, IHeld<TRecord>
    where TRecord : class, IRecord
{
    public IEnumerable<Statement> Statements(Type recordType) =>
        statements.ToArray().Select(s => new Statement(s.Issuer, s.Said.Verifiers, s.Said.Auditors, s.Record));

    public bool Any(Func<Said<TRecord>, bool> condition)
    {
        foreach (var statement in statements)
        {
            if (core.Satisfies(condition, statement))
            {
                return true;
            }
        }

        return false;
    }

    public IEnumerable<Said<TRecord>> Matching(Func<Said<TRecord>, bool> condition)
    {
        foreach (var statement in statements)
        {
            if (core.Satisfies(condition, statement))
            {
                yield return statement.Said;
            }
        }
    }
}
