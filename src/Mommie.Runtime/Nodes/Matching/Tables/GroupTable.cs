using System.ComponentModel;
using System.Runtime.CompilerServices;
using Mommie.Runtime.Sharing;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>A grouping whose groups can be tallies.</summary>
internal interface ITallyGroups
{
    /// <summary>Makes the empty group of a record; null if it has a group already.</summary>
    Tally? TryOpen(IRecord record);

    /// <summary>The tally has another issuer.</summary>
    void Added(Tally tally);

    /// <summary>The tally has lost its last issuer.</summary>
    void Emptied(Tally tally);

    /// <summary>Moves a statement from its tally into its group.</summary>
    void Expand(Tally tally, MatchElement statement);
}

/// <summary>The statements of one type, grouped by a part of their records.</summary>
/// <typeparam name="TRecord">The type of the records.</typeparam>
/// <typeparam name="TPart">The part.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class GroupTable<TRecord, TPart> : IIndex<Held<TRecord>>, ITallyGroups
    where TRecord : class, IRecord
    where TPart : notnull
{
    private readonly NodeCore core;
    private readonly Func<TRecord, TPart> part;

    // The first grouping of a table keeps each statement's group in the statement, and so rarely hashes a part.
    private readonly bool isFirst;
    private readonly Action expandTallies;
    private readonly ArrivalOrder ordered = new();
    private HashTable<Reference> groups = new();

    // If the first grouping is by the whole record, a statement finds its group by its bytes, and no group needs a hash.
    // That ends once a statement is outside the chains of its table.
    private bool isHashed;
    private IIndex<Group<TRecord, TPart>>[] indices = [];

    internal GroupTable(NodeCore core, Func<TRecord, TPart> part, bool isFirst, Action expandTallies)
    {
        this.core = core;
        this.part = part;
        this.isFirst = isFirst;
        this.expandTallies = expandTallies;
        isHashed = !isFirst || typeof(TPart) != typeof(TRecord);
    }

    /// <summary>Called when the first statement of a group has come.</summary>
    public Action<Group<TRecord, TPart>>? Opened { get; set; }

    /// <summary>Every group, ordered like <see cref="StatementTable{TRecord}.All"/>.</summary>
    public IReadOnlyCollection<Group<TRecord, TPart>> All =>
        !core.Rules.KeepsArrivalOrder && isHashed
            ? [.. Enumerable.Range(0, groups.Length).Where(at => groups.IsInUse(at)).Select(GroupAt)]
            : ordered.As<Group<TRecord, TPart>>();

    /// <summary>Groups by a value that a pattern asks for.</summary>
    /// <typeparam name="TKey">The type of the value.</typeparam>
    /// <param name="key">The value of a group.</param>
    /// <returns>The index.</returns>
    public Index<Group<TRecord, TPart>, TKey> IndexBy<TKey>(Func<Group<TRecord, TPart>, TKey> key)
        where TKey : notnull
    {
        var index = new Index<Group<TRecord, TPart>, TKey>(core, key) { Number = indices.Length };
        indices = [.. indices, index];
        return index;
    }

    void IIndex<Held<TRecord>>.Add(Held<TRecord> statement)
    {
        if (!isHashed && !statement.IsChained)
        {
            HashAll();
        }

        var group = KnownGroup(statement) ?? FindOrMake(statement.Record);
        if (isFirst)
        {
            statement.Group = group;
        }

        if (group.IsTallied)
        {
            expandTallies();
        }

        var isNew = group.IssuerCount == 0;
        Announce(group, isNew, isNewIssuer: group.Add(statement));
    }

    void IIndex<Held<TRecord>>.Remove(Held<TRecord> statement)
    {
        if ((KnownGroup(statement) ?? Find(part(statement.Record), out _)) is { } group)
        {
            group.Remove(statement);
            if (group.IssuerCount == 0)
            {
                Close(group);
            }
        }
    }

    void IIndex<Held<TRecord>>.Clear()
    {
        groups = new();
        ordered.Clear();
        Array.ForEach(indices, index => index.Clear());
    }

    Tally? ITallyGroups.TryOpen(IRecord record)
    {
        var group = FindOrMake(Unsafe.As<TRecord>(record));
        return group.IssuerCount == 0 ? group : null;
    }

    void ITallyGroups.Added(Tally tally) => Announce(GroupOf(tally), isNew: tally.Votes == 1, isNewIssuer: true);

    void ITallyGroups.Emptied(Tally tally) => Close(GroupOf(tally));

    void ITallyGroups.Expand(Tally tally, MatchElement statement)
    {
        tally.IsTallied = false;
        GroupOf(tally).Add((Held<TRecord>)statement);
    }

    private static Group<TRecord, TPart> GroupOf(Tally tally) => Unsafe.As<Group<TRecord, TPart>>(tally);

    private Group<TRecord, TPart> GroupAt(int position) => Unsafe.As<Group<TRecord, TPart>>(groups[position].Target);

    private void Announce(Group<TRecord, TPart> group, bool isNew, bool isNewIssuer)
    {
        group.NoteArrival();
        if (isNew)
        {
            ordered.Add(group, group.Arrival = core.NextArrival());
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

    private void Close(Group<TRecord, TPart> group)
    {
        group.Retire();
        if (isHashed)
        {
            groups.RemoveAt(group.Entry);
        }

        ordered.Remove(group.Arrival);
        core.JoinQuotas.Refund(group);
        foreach (var index in indices)
        {
            index.Remove(group);
        }
    }

    private Group<TRecord, TPart>? KnownGroup(Held<TRecord> statement) =>
        isFirst ? Unsafe.As<Group<TRecord, TPart>>(statement.Group) : null;

    private Group<TRecord, TPart>? Find(TPart key, out int hash)
    {
        hash = SetParts<TPart>.HashOf(key);
        foreach (var at in groups.Find(hash))
        {
            if (SetParts<TPart>.AreEqual(GroupAt(at).Part, key))
            {
                return GroupAt(at);
            }
        }

        return null;
    }

    private void HashAll()
    {
        isHashed = true;
        foreach (var group in ordered.As<Group<TRecord, TPart>>())
        {
            group.Entry = groups.Add(SetParts<TPart>.HashOf(group.Part), new(group));
        }
    }

    private Group<TRecord, TPart> FindOrMake(TRecord record)
    {
        var key = part(record);
        if (!isHashed)
        {
            return new(core, key);
        }

        if (Find(key, out var hash) is not { } group)
        {
            group = new(core, key);
            group.Entry = groups.Add(hash, new(group));
        }

        return group;
    }
}
