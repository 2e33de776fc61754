using Mommie.Runtime.Wire;

namespace Mommie.Replication.State;

/// <summary>The encoded entries of a <see cref="PagedDictionary{TKey, TValue}"/>. Its users hold <see cref="Gate"/>.</summary>
internal sealed class EntryTable
{
    // The undo log of the latest checkpoint may exceed the table by this much before it ends in real pages.
    private const long SpareUndoBytes = 1 << 20;
    private const int FirstUndoBytes = 256;

    // One trie per size class, so that a small write never rewrites a large value. These sizes are part of the page format.
    private readonly PageTrie[] tries =
    [
        new(maxEntryBytes: 256, maxPageBytes: 8 << 10),
        new(maxEntryBytes: 4 << 10, maxPageBytes: 16 << 10),
        new(maxEntryBytes: Page.MaxLength, maxPageBytes: 32 << 10),
    ];

    private readonly HashHints hints = new();

    // Null while no checkpoint depends on the table.
    private UndoLog? log;

    // The latest checkpoint, and what has been logged since.
    private Checkpoint? latest;
    private long loggedBytes;
    private Action<ReadOnlySpan<byte>>? logReplaced;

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
        // A key is in one trie at most, so if its home has it, the others need no change.
        var home = TrieOf(entry);
        logReplaced ??= old => Log(old, existed: true);
        if (hints.Guess(entry.Key.Span) is { } guess && home.TryReplace(guess, entry, logReplaced))
        {
            return;
        }

        Record(entry.Key);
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
        if (latest is null || loggedBytes > 0)
        {
            log ??= new(FirstUndoBytes);
            (latest, loggedBytes) = (new(this) { Start = (log, log.Length) }, 0);
        }

        return latest;
    }

    /// <summary>Undoes the writes since a snapshot, if that is the latest result of <see cref="Defer"/>.</summary>
    public bool TryReturnTo(IReadOnlyList<Page> pages)
    {
        if (latest is not { Start: var (segment, offset) } checkpoint || !ReferenceEquals(pages, checkpoint))
        {
            return false;
        }

        // These writes are logged like any others, for the sake of older checkpoints.
        Revert(segment.Since(offset).Writes);
        log ??= new(FirstUndoBytes);
        (checkpoint.Start, latest, loggedBytes) = ((log, log.Length), checkpoint, 0);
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
        if (log is not null)
        {
            var found = Find(key.Span);
            Log(PageEntry.Join([found ?? new(key, default)]), existed: found is not null);
        }
    }

    private void Log(ReadOnlySpan<byte> old, bool existed)
    {
        if (loggedBytes > ByteCount + SpareUndoBytes)
        {
            Detach();
        }

        (log, loggedBytes) = (log?.Add(old, existed), log is null ? 0 : loggedBytes + old.Length);
    }

    private void Detach()
    {
        log?.End = Snapshot();
        (log, latest, loggedBytes) = (null, null, 0);
    }

    private void Revert(Stack<(PageEntry Old, bool Existed)> writes)
    {
        foreach (var (old, existed) in writes)
        {
            if (existed)
            {
                Set(old);
            }
            else
            {
                Remove(old.Key);
            }
        }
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

    /// <summary>The contents at some moment, as a position in the undo log.</summary>
    private sealed class Checkpoint(EntryTable table) : DeferredPages
    {
        public (UndoLog Segment, int Offset) Start { get; set; }

        // The pages of a table depend on its contents alone, so these are the ones that a snapshot at that moment would have had.
        protected override IReadOnlyList<Page> Compute()
        {
            lock (table.Gate)
            {
                var (writes, last) = Start.Segment.Since(Start.Offset);
                var pages = last.End ?? table.Snapshot();
                if (writes.Count == 0)
                {
                    return pages;
                }

                var copy = new EntryTable();
                copy.Restore(pages);
                copy.Revert(writes);
                return copy.Snapshot();
            }
        }
    }
}
