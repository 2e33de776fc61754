namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// The statements of a table, by the bytes of their records. The statements that say the same record form a chain, so one
/// lookup finds a duplicate, the decoded record and its group, and removal needs no lookup.
/// </summary>
/// <typeparam name="TRecord">The type of the records.</typeparam>
internal sealed class StatementSet<TRecord>
    where TRecord : class, IRecord
{
    /// <summary>No statement says the record.</summary>
    internal const int NoEntry = -1;

    private const int InDictionary = -2;

    // Any number of clients, or of one liar's envelopes, may say one record. The rest of them is in the dictionary.
    private const int MaxChain = 16;

    private readonly Dictionary<StatementKey, Held<TRecord>> unchained = [];

    // A bucket, like Entry.Next and `free`, is an index of `entries` plus one. There are two buckets for each entry.
    private int[] buckets = new int[2];
    private Entry[] entries = new Entry[1];
    private int used;
    private int free;

    internal int Count { get; private set; }

    /// <summary>The statements in the order of a dictionary, which old logs depend on; null if some are chained.</summary>
    internal IReadOnlyCollection<Held<TRecord>>? InDictionaryOrder =>
        unchained.Count == Count ? unchained.Values : null;

    /// <summary>The entry of the statement's record, which is valid until the set changes.</summary>
    internal int EntryOf(WireStatement statement)
    {
        var hash = statement.RecordHash;
        var at = BucketOf(hash) - 1;
        while (at != NoEntry && !(entries[at].Hash == hash && entries[at].First!.Wire.HasRecordOf(statement)))
        {
            at = entries[at].Next - 1;
        }

        return at;
    }

    /// <summary>The start of an entry's chain; null for <see cref="NoEntry"/>.</summary>
    internal Held<TRecord>? FirstOf(int entry) => entry == NoEntry ? null : entries[entry].First;

    internal Held<TRecord>? Find(WireStatement statement, int entry)
    {
        for (var held = FirstOf(entry); held is not null; held = held.Sibling)
        {
            if (held.Envelope.Fits(statement))
            {
                return held;
            }
        }

        return unchained.Count > 0 && unchained.TryGetValue(statement, out var other) ? other : null;
    }

    /// <summary>Adds a statement that is not in the set.</summary>
    /// <param name="held">The statement.</param>
    /// <param name="entry">The entry of its record.</param>
    /// <param name="mayChain">False puts it into the dictionary.</param>
    internal void Add(Held<TRecord> held, int entry, bool mayChain)
    {
        Count++;
        held.Sibling = null;
        if (mayChain && entry == NoEntry)
        {
            held.Entry = AddEntry(held);
        }
        else if (mayChain && LastIfRoom(entry) is { } last)
        {
            (last.Sibling, held.Entry) = (held, entry);
        }
        else
        {
            unchained.Add(held.Wire, held);
            held.Entry = InDictionary;
        }
    }

    /// <summary>Removes a statement.</summary>
    /// <returns>Whether it was in the set.</returns>
    internal bool Remove(Held<TRecord> held)
    {
        switch (held.Entry)
        {
            case NoEntry:
                return false;
            case InDictionary:
                unchained.Remove(held.Wire);
                break;
            default:
                Unlink(held);
                break;
        }

        (held.Entry, held.Sibling) = (NoEntry, null);
        Count--;
        return true;
    }

    internal void Clear()
    {
        unchained.Clear();
        Array.Clear(buckets);
        Array.Clear(entries);
        (used, free, Count) = (0, 0, 0);
    }

    private ref int BucketOf(int hash) => ref buckets[hash & (buckets.Length - 1)];

    private Held<TRecord>? LastIfRoom(int entry)
    {
        var (last, length) = (entries[entry].First!, 1);
        for (; last.Sibling is { } next; length++)
        {
            last = next;
        }

        return length < MaxChain ? last : null;
    }

    private int AddEntry(Held<TRecord> first)
    {
        if (free == 0 && used == entries.Length)
        {
            Grow();
        }

        var at = free == 0 ? used++ : free - 1;
        ref var entry = ref entries[at];
        free = entry.Next;
        (entry.Hash, entry.First) = (first.Wire.RecordHash, first);
        Link(at);
        return at;
    }

    private void Link(int at)
    {
        ref var bucket = ref BucketOf(entries[at].Hash);
        (entries[at].Next, bucket) = (bucket, at + 1);
    }

    private void Grow()
    {
        Array.Resize(ref entries, 2 * used);
        buckets = new int[2 * entries.Length];
        for (var at = 0; at < used; at++)
        {
            Link(at);
        }
    }

    private void Unlink(Held<TRecord> held)
    {
        ref var entry = ref entries[held.Entry];
        if (entry.First != held)
        {
            var before = entry.First!;
            while (before.Sibling != held)
            {
                before = before.Sibling!;
            }

            before.Sibling = held.Sibling;
        }
        else if ((entry.First = held.Sibling) is null)
        {
            ref var link = ref BucketOf(entry.Hash);
            while (link != held.Entry + 1)
            {
                link = ref entries[link - 1].Next;
            }

            (link, entry.Next, free) = (entry.Next, free, held.Entry + 1);
        }
    }

    private struct Entry
    {
        internal Held<TRecord>? First;
        internal int Hash;
        internal int Next;
    }
}
