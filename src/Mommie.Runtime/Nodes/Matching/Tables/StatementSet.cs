using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// The statements of a table, by the bytes of their records. The statements that say the same record form a chain or a
/// <see cref="Tally"/>, so one lookup finds a duplicate, the decoded record and its group, and removal needs no lookup.
/// </summary>
/// <typeparam name="TRecord">The type of the records.</typeparam>
internal struct StatementSet<TRecord>()
    where TRecord : class, IRecord
{
    /// <summary>No statement says the record.</summary>
    internal const int NoEntry = HashTable.None;

    private const int InDictionary = -2;

    // Any number of clients, or of one liar's envelopes, may say one record. The rest of them is in the dictionary.
    private const int MaxChain = Tally.MaxIssuers;

    private Dictionary<StatementKey, Held<TRecord>>? unchained;
    private HashTable<Reference> entries = new();

    /// <summary>The statements in the order of a dictionary, which old logs depend on; null if some are chained.</summary>
    internal readonly IReadOnlyCollection<Held<TRecord>>? InDictionaryOrder =>
        entries.Count == 0 ? unchained?.Values : null;

    /// <summary>The entry of the statement's record, which is valid as long as some statement says the record.</summary>
    internal readonly int EntryOf(WireStatement statement)
    {
        var wanted = statement.Record.Span;
        foreach (var entry in entries.Find(statement.RecordHash))
        {
            var bytes = TallyOf(entry)?.Bytes ?? FirstOf(entry)!.Bytes;
            if (bytes.Span.SequenceEqual(wanted))
            {
                return entry;
            }
        }

        return NoEntry;
    }

    /// <summary>The tally of an entry; null if it has a chain, and for <see cref="NoEntry"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly Tally? TallyOf(int entry) => entry == NoEntry ? null : Tally.Of(entries[entry].Target);

    /// <summary>The start of an entry's chain; null if it has a tally, and for <see cref="NoEntry"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly Held<TRecord>? FirstOf(int entry) =>
        entry == NoEntry || Tally.Of(entries[entry].Target) is not null
            ? null
            : Unsafe.As<Held<TRecord>>(entries[entry].Target);

    /// <summary>The equal statement; null if there is none, or if it is in a tally.</summary>
    internal readonly Held<TRecord>? Find(WireStatement statement, int entry)
    {
        for (var held = FirstOf(entry); held is not null; held = held.Sibling)
        {
            if (held.Envelope.Fits(statement))
            {
                return held;
            }
        }

        return unchained is { Count: > 0 } && unchained.TryGetValue(statement, out var other) ? other : null;
    }

    /// <summary>Adds a statement that is not in the set. The first statement of an expanded tally takes over its entry.</summary>
    /// <param name="held">The statement.</param>
    /// <param name="entry">The entry of its record.</param>
    /// <param name="mayChain">False puts it into the dictionary.</param>
    internal void Add(Held<TRecord> held, int entry, bool mayChain)
    {
        held.Sibling = null;
        if (mayChain && entry == NoEntry)
        {
            held.Entry = entries.Add(held.Hash, new(held));
        }
        else if (mayChain && TallyOf(entry) is not null)
        {
            (entries[entry], held.Entry) = (new(held), entry);
        }
        else if (mayChain && LastIfRoom(entry) is { } last)
        {
            (last.Sibling, held.Entry) = (held, entry);
        }
        else
        {
            (unchained ??= []).Add(held.Wire, held);
            held.Entry = InDictionary;
        }
    }

    internal void Add(Tally tally) => tally.RecordEntry = entries.Add(tally.Hash, new(tally));

    internal void Remove(Tally tally) => entries.RemoveAt(tally.RecordEntry);

    /// <summary>Removes a statement.</summary>
    /// <returns>Whether it was in the set.</returns>
    internal bool Remove(Held<TRecord> held)
    {
        switch (held.Entry)
        {
            case NoEntry:
                return false;
            case InDictionary:
                unchained!.Remove(held.Wire);
                break;
            default:
                Unlink(held);
                break;
        }

        (held.Entry, held.Sibling) = (NoEntry, null);
        return true;
    }

    private readonly Held<TRecord>? LastIfRoom(int entry)
    {
        var (last, length) = (FirstOf(entry)!, 1);
        for (; last.Sibling is { } next; length++)
        {
            last = next;
        }

        return length < MaxChain ? last : null;
    }

    private void Unlink(Held<TRecord> held)
    {
        var before = FirstOf(held.Entry)!;
        if (before != held)
        {
            while (before.Sibling != held)
            {
                before = before.Sibling!;
            }

            before.Sibling = held.Sibling;
        }
        else if (held.Sibling is { } next)
        {
            entries[held.Entry] = new(next);
        }
        else
        {
            entries.RemoveAt(held.Entry);
        }
    }
}
