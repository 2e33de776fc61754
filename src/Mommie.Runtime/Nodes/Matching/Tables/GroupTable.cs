using System.ComponentModel;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The statements of one type, grouped by a part of their records.</summary>
/// <typeparam name="TRecord">The type of the records.</typeparam>
/// <typeparam name="TPart">The part.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class GroupTable<TRecord, TPart> : IIndex<Held<TRecord>>
    where TRecord : class, IRecord
    where TPart : notnull
{
    private readonly NodeCore core;
    private readonly Func<TRecord, TPart> part;

    // The first grouping of a table keeps each statement's group in the statement, and so rarely hashes a part.
    private readonly bool isFirst;
    private readonly Dictionary<TPart, Group<TRecord, TPart>> groups = [];
    private readonly ArrivalOrder<Group<TRecord, TPart>> ordered = new();
    private IIndex<Group<TRecord, TPart>>[] indices = [];

    internal GroupTable(NodeCore core, Func<TRecord, TPart> part, bool isFirst)
    {
        this.core = core;
        this.part = part;
        this.isFirst = isFirst;
    }

    /// <summary>Called when the first statement of a group has come.</summary>
    public Action<Group<TRecord, TPart>>? Opened { get; set; }

    /// <summary>Every group, ordered like <see cref="StatementTable{TRecord}.All"/>.</summary>
    public IReadOnlyCollection<Group<TRecord, TPart>> All => core.ReplaysFormat2 ? groups.Values : ordered;

    /// <summary>Groups by a value that a pattern asks for.</summary>
    /// <typeparam name="TKey">The type of the value.</typeparam>
    /// <param name="key">The value of a group.</param>
    /// <returns>The index.</returns>
    public Index<Group<TRecord, TPart>, TKey> IndexBy<TKey>(Func<Group<TRecord, TPart>, TKey> key)
        where TKey : notnull
    {
        var index = new Index<Group<TRecord, TPart>, TKey>(core, key);
        indices = [.. indices, index];
        return index;
    }

    void IIndex<Held<TRecord>>.Add(Held<TRecord> statement)
    {
        var group = KnownGroup(statement) ?? FindOrMake(part(statement.Record));
        if (isFirst)
        {
            statement.Group = group;
        }

        var isNew = group.IsEmpty;
        var isNewIssuer = group.Add(statement);
        if (isNew)
        {
            ordered.Add(group);
            foreach (var index in indices)
            {
                index.Add(group);
            }
        }

        // A new issuer may have room for the joins that the others could not pay for.
        if (isNew || (isNewIssuer && group.HasCutJoins))
        {
            group.HasCutJoins = false;
            Opened?.Invoke(group);
        }
    }

    void IIndex<Held<TRecord>>.Remove(Held<TRecord> statement)
    {
        if (
            (KnownGroup(statement) ?? groups.GetValueOrDefault(part(statement.Record))) is { } group
            && group.Remove(statement)
        )
        {
            groups.Remove(group.Part);
            ordered.Remove(group);
            core.JoinQuotas.Refund(group);
            foreach (var index in indices)
            {
                index.Remove(group);
            }
        }
    }

    void IIndex<Held<TRecord>>.Clear()
    {
        groups.Clear();
        ordered.Clear();
        Array.ForEach(indices, index => index.Clear());
    }

    private Group<TRecord, TPart>? KnownGroup(Held<TRecord> statement) =>
        isFirst ? Unsafe.As<Group<TRecord, TPart>>(statement.Group) : null;

    private Group<TRecord, TPart> FindOrMake(TPart key) =>
        CollectionsMarshal.GetValueRefOrAddDefault(groups, key, out _) ??= new(core, key);
}
