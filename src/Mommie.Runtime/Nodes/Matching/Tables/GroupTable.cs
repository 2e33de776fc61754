using System.ComponentModel;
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
    private readonly Dictionary<TPart, Group<TRecord, TPart>> groups = [];
    private readonly ArrivalOrder<Group<TRecord, TPart>> ordered = new();
    private IIndex<Group<TRecord, TPart>>[] indices = [];

    internal GroupTable(NodeCore core, Func<TRecord, TPart> part)
    {
        this.core = core;
        this.part = part;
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
        var key = part(statement.Record);
        ref var entry = ref CollectionsMarshal.GetValueRefOrAddDefault(groups, key, out _);
        if (entry is { } known)
        {
            var isNewIssuer = known.Add(statement);
            if (isNewIssuer && known.HasCutJoins)
            {
                // The new issuer may have room for the joins that the others could not pay for.
                known.HasCutJoins = false;
                Opened?.Invoke(known);
            }

            return;
        }

        var group = entry = new(core, key);
        ordered.Add(group);
        group.Add(statement);
        foreach (var index in indices)
        {
            index.Add(group);
        }

        Opened?.Invoke(group);
    }

    void IIndex<Held<TRecord>>.Remove(Held<TRecord> statement)
    {
        var key = part(statement.Record);
        if (groups.TryGetValue(key, out var group) && group.Remove(statement))
        {
            groups.Remove(key);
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
}
