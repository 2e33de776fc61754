using Mommie.Runtime.Wire;

namespace Mommie.Replication.State;

/// <summary>The encoded entries of a <see cref="PagedDictionary{TKey, TValue}"/>. Its users hold <see cref="Gate"/>.</summary>
internal sealed class EntryTable
{
    // An undo list may exceed the table by this much before its checkpoint is given real pages instead.
    private const long SpareUndoBytes = 1 << 20;
    private const int UndoEntryBytes = 64;

    // One trie per size class, so that a small write never rewrites a large value. These sizes are part of the page format.
    private readonly PageTrie[] tries =
    [
        new(maxEntryBytes: 256, maxPageBytes: 8 << 10),
        new(maxEntryBytes: 4 << 10, maxPageBytes: 16 << 10),
        new(maxEntryBytes: Page.MaxLength, maxPageBytes: 32 << 10),
    ];

    private readonly HashHints hints = new();

    // The newest checkpoint, which records what each write replaces.
    private Checkpoint? latest;

    /// <summary>Reads change the tries too: they index pages and freeze them. So a reader outside the event loop needs it as well.</summary>
    public Lock Gate { get; } = new();

    public int Count => tries[0].Count + tries[1].Count + tries[2].Count;

    public long ByteCount => tries[0].ByteCount + tries[1].ByteCount + tries[2].ByteCount;

    /// <summary>The entry of a key. The next write may overwrite its bytes.</summary>
    public PageEntry? Find(ReadOnlySpan<byte> key)
    {
        if (hints.Guess(key) is { } guess && Find(guess, key) is { } known)
        {
            return known;
        }

        var hash = PageTrie.Hash(key);
        var found = Find(hash, key);
        if (found is not null)
        {
            hints.Note(key, hash, Count);
        }

        return found;
    }

    /// <exception cref="ArgumentException">The entry does not fit a page. Nothing was changed.</exception>
    public void Set(PageEntry entry)
    {
        var home = TrieOf(entry);
        Record(entry.Key);
        Set(home, entry);
    }

    public bool Remove(ReadOnlyMemory<byte> key)
    {
        Record(key);
        return Delete(key.Span);
    }

    public List<Page> Snapshot()
    {
        var pages = new List<Page>();
        foreach (var trie in tries)
        {
            trie.AddPagesTo(pages);
        }

        return pages;
    }

    /// <summary>A snapshot that takes constant time, and costs each later write a copy of what it replaces.</summary>
    public DeferredPages Defer()
    {
        if (latest is not { Undo.Count: 0 })
        {
            var next = new Checkpoint(this);
            latest?.Next = next;
            latest = next;
        }

        return latest;
    }

    /// <summary>Undoes the writes since a snapshot, if that is the latest result of <see cref="Defer"/>.</summary>
    public bool TryReturnTo(IReadOnlyList<Page> pages)
    {
        if (!ReferenceEquals(pages, latest))
        {
            return false;
        }

        Revert(latest);
        latest.Clear();
        return true;
    }

    public void Restore(IReadOnlyList<Page> pages)
    {
        var byClass = pages.ToLookup(page => TrieOf(PageEntry.First(page)));
        Detach();
        foreach (var trie in tries)
        {
            trie.Restore(byClass[trie]);
        }
    }

    private void Record(ReadOnlyMemory<byte> key)
    {
        if (latest?.UndoBytes > ByteCount + SpareUndoBytes)
        {
            Detach();
        }

        latest?.Add(key, Find(key.Span)?.Value.ToArray());
    }

    private void Detach()
    {
        latest?.Pin();
        latest = null;
    }

    private void Revert(Checkpoint checkpoint)
    {
        for (var i = checkpoint.Undo.Count - 1; i >= 0; i--)
        {
            if (checkpoint.Undo[i] is (var key, { } value))
            {
                var entry = new PageEntry(key, value);
                Set(TrieOf(entry), entry);
            }
            else
            {
                Delete(checkpoint.Undo[i].Key.Span);
            }
        }
    }

    private void Set(PageTrie home, PageEntry entry)
    {
        // A key is in one trie at most, so if its home has it, the others need no change.
        if (hints.Guess(entry.Key.Span) is { } guess && home.TryReplace(guess, entry))
        {
            return;
        }

        var hash = PageTrie.Hash(entry.Key.Span);
        foreach (var trie in tries)
        {
            if (trie == home)
            {
                trie.Set(hash, entry);
            }
            else if (trie.Count > 0)
            {
                trie.Remove(hash, entry.Key.Span);
            }
        }

        hints.Note(entry.Key.Span, hash, Count);
    }

    private bool Delete(ReadOnlySpan<byte> key)
    {
        var hash = PageTrie.Hash(key);
        return tries[0].Remove(hash, key) || tries[1].Remove(hash, key) || tries[2].Remove(hash, key);
    }

    private PageTrie TrieOf(PageEntry entry)
    {
        foreach (var trie in tries)
        {
            if (entry.Size <= trie.MaxEntryBytes)
            {
                return trie;
            }
        }

        throw new ArgumentException($"a key and its value take {entry.Size} bytes, and the limit is {Page.MaxLength}");
    }

    private PageEntry? Find(ulong path, ReadOnlySpan<byte> key)
    {
        foreach (var trie in tries)
        {
            if (trie.Find(path, key) is { } entry)
            {
                return entry;
            }
        }

        return null;
    }

    /// <summary>
    /// The contents at some moment, as the difference to the next checkpoint, or to the table if there is none. References lead only
    /// to newer checkpoints, so an undo list is collected once nobody holds a snapshot that needs it.
    /// </summary>
    private sealed class Checkpoint(EntryTable table) : DeferredPages
    {
        private IReadOnlyList<Page>? pinned;

        public Checkpoint? Next { get; set; }

        /// <summary>The key of each later write, and the value that it had, if any.</summary>
        public List<(ReadOnlyMemory<byte> Key, byte[]? Value)> Undo { get; } = [];

        public long UndoBytes { get; private set; }

        public void Add(ReadOnlyMemory<byte> key, byte[]? value)
        {
            Undo.Add((key, value));
            UndoBytes += UndoEntryBytes + key.Length + (value?.Length ?? 0);
        }

        public void Clear()
        {
            Undo.Clear();
            UndoBytes = 0;
        }

        /// <summary>Makes it, and so all older ones, independent of the table.</summary>
        public void Pin()
        {
            pinned = Compute();
            Clear();
        }

        // The pages of a table depend on its contents alone, so these are the ones that a snapshot at that moment would have had.
        protected override IReadOnlyList<Page> Compute()
        {
            lock (table.Gate)
            {
                var (newer, last) = (new Stack<Checkpoint>([this]), this);
                while (last.Next is { } next)
                {
                    newer.Push(last = next);
                }

                var pages = last.pinned ?? table.Snapshot();
                if (newer.All(checkpoint => checkpoint.Undo.Count == 0))
                {
                    return pages;
                }

                var copy = new EntryTable();
                copy.Restore(pages);
                foreach (var checkpoint in newer)
                {
                    copy.Revert(checkpoint);
                }

                return copy.Snapshot();
            }
        }
    }
}
