namespace Mommie.Runtime.Nodes.Matching;

// Groups, indices and citations.
public sealed partial class StatementTable<TRecord>
{
    private const int MinUnused = 256;

    private long addsSinceLookup;

    // An index that was built for an old log has an order that a new one would not have.
    private bool keepsIndices;

    /// <summary>Groups the statements by a part of their records.</summary>
    /// <typeparam name="TPart">The part.</typeparam>
    /// <param name="part">The part of a record.</param>
    /// <returns>The groups.</returns>
    public GroupTable<TRecord, TPart> GroupBy<TPart>(Func<TRecord, TPart> part)
        where TPart : notnull
    {
        var groups = new GroupTable<TRecord, TPart>(core, part, isFirst: firstGrouping is null, ExpandTallies);
        firstGrouping ??= groups;
        Follow(groups);
        return groups;
    }

    /// <summary>Statements by a value that a pattern asks for.</summary>
    /// <typeparam name="TKey">The type of the value.</typeparam>
    /// <param name="key">The value of a statement.</param>
    /// <returns>The index.</returns>
    public Index<Held<TRecord>, TKey> IndexBy<TKey>(Func<Held<TRecord>, TKey> key)
        where TKey : notnull
    {
        var index = new Index<Held<TRecord>, TKey>(core, key) { Number = indexCount++ };
        Follow(index);
        return index;
    }

    /// <summary>The statements that say one value in a field; -1 is the whole record.</summary>
    /// <typeparam name="TKey">The type of the field.</typeparam>
    /// <param name="field">The number of the field.</param>
    /// <param name="read">Reads the field.</param>
    /// <param name="value">The value.</param>
    /// <returns>The statements.</returns>
    internal Bucket<Held<TRecord>> With<TKey>(int field, Func<TRecord, TKey> read, TKey value)
        where TKey : notnull
    {
        addsSinceLookup = 0;
        if (!indices.TryGetValue(field, out var index))
        {
            indices[field] = index = IndexByField(read);
        }

        return ((Index<Held<TRecord>, TKey>)index).Find(value);
    }

    /// <summary>The statements held that satisfy a CITING pattern.</summary>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <returns>The statements as they travel.</returns>
    public IEnumerable<WireStatement> Cited(Func<Said<TRecord>, bool> condition) =>
        IsView ? [] : All.Where(s => !s.IsRetired && core.Satisfies(condition, s)).Select(s => s.Wire);

    /// <summary>The statements held that satisfy a CITING pattern, looked for among those that say one value.</summary>
    /// <typeparam name="TKey">The type of the field.</typeparam>
    /// <param name="field">The number of the field; -1 for the whole record.</param>
    /// <param name="read">Reads the field.</param>
    /// <param name="value">The value.</param>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <returns>The statements as they travel.</returns>
    public IEnumerable<WireStatement> CitedWith<TKey>(
        int field,
        Func<TRecord, TKey> read,
        TKey value,
        Func<Said<TRecord>, bool> condition
    )
        where TKey : notnull
    {
        if (IsView)
        {
            return [];
        }

        var cited = default(Bucket<WireStatement>);
        foreach (var held in With(field, read, value))
        {
            if (!held.IsRetired && core.Satisfies(condition, held))
            {
                cited.Add(held.Wire);
            }
        }

        return cited.ToArray();
    }

    internal override WireStatement? Find(Statement statement)
    {
        var wire = Make(new Publication(statement.Verifiers, statement.Auditors, statement.Record), statement.Issuer);
        var entry = statements.EntryOf(wire);
        return (statements.TallyOf(entry)?.Contains(wire) ?? statements.Find(wire, entry) is not null) ? wire : null;
    }

    internal override bool IsRetired(WireStatement statement) =>
        KeepsRetired && statements.Find(statement, statements.EntryOf(statement)) is { IsRetired: true };

    private Index<Held<TRecord>, TKey> IndexByField<TKey>(Func<TRecord, TKey> read)
        where TKey : notnull
    {
        var index = new Index<Held<TRecord>, TKey>(core, said => read(said.Record));
        Follow(index);
        keepsIndices |= !core.Rules.DropsDeadState;
        return index;
    }

    // An index that a rare event has built, such as a view change, would slow the table down for good and rule out tallies.
    private void DropUnusedIndices()
    {
        if (indices.Count > 0 && ++addsSinceLookup > MinUnused + (2L * ordered.Count) && !keepsIndices)
        {
            followers = [.. followers.Where(follower => !indices.ContainsValue(follower))];
            indices.Clear();
        }
    }

    private void Follow(IIndex<Held<TRecord>> follower)
    {
        followers = [.. followers, follower];
        foreach (var statement in All)
        {
            follower.Add(statement);
        }
    }
}
