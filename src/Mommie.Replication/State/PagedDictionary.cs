using System.Collections;
using System.Diagnostics.CodeAnalysis;
using Mommie.Replication.Codecs;
using Mommie.Replication.Codecs.Shapes;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;

namespace Mommie.Replication;

/// <summary>
/// A dictionary for large states, stored as immutable pages. It is history-independent: equal contents give equal pages and
/// the same order of enumeration. A write changes one page, and a snapshot copies none.
/// </summary>
/// <remarks>
/// Keys are equal if their encodings are. Values are held encoded, so to change one, assign it again. Other threads may read it
/// while one writes, but then see the effects of a command one by one.
/// </remarks>
/// <typeparam name="TKey">The keys.</typeparam>
/// <typeparam name="TValue">The values.</typeparam>
/// <param name="keyCodec">Encodes keys; JSON by default.</param>
/// <param name="valueCodec">Encodes values; JSON by default.</param>
public sealed class PagedDictionary<TKey, TValue>(ICodec<TKey>? keyCodec = null, ICodec<TValue>? valueCodec = null)
    : IReadOnlyDictionary<TKey, TValue>
    where TKey : notnull
{
    private readonly ICodec<TKey> keys = JsonCodec<TKey>.For(Usage.Key, keyCodec);
    private readonly ICodec<TValue> values = JsonCodec<TValue>.For(Usage.Value, valueCodec);

    // One trie per size class, so that a small write never rewrites a large value. These sizes are part of the page format.
    private readonly PageTrie[] tries =
    [
        new(maxEntryBytes: 256, maxPageBytes: 8 << 10),
        new(maxEntryBytes: 4 << 10, maxPageBytes: 16 << 10),
        new(maxEntryBytes: Page.MaxLength, maxPageBytes: 32 << 10),
    ];

    private readonly HashHints hints = new();

    // Reads change the tries too: they index pages and freeze them. Without this, a reader outside the event loop could corrupt them.
    private readonly Lock gate = new();

    // That of its pages. It is remembered for readers outside the replica's event loop.
    private CodecContext context = CodecContext.Current?.Settled ?? CodecContext.Latest;

    // False after a restore that failed, which may have left keys of an old type.
    private bool hasCurrentKeys = true;

    /// <inheritdoc/>
    public int Count
    {
        get
        {
            lock (gate)
            {
                return tries[0].Count + tries[1].Count + tries[2].Count;
            }
        }
    }

    /// <summary>The size of all pages.</summary>
    public long ByteCount => tries[0].ByteCount + tries[1].ByteCount + tries[2].ByteCount;

    /// <inheritdoc/>
    public IEnumerable<TKey> Keys => Entries().Select(entry => Decode(keys, entry.Key));

    /// <inheritdoc/>
    public IEnumerable<TValue> Values => Entries().Select(entry => Decode(values, entry.Value));

    /// <summary>Gets or sets the value of a key.</summary>
    /// <param name="key">The key.</param>
    /// <exception cref="KeyNotFoundException">The key that is read has no value.</exception>
    /// <exception cref="ArgumentException">The key and value do not fit <see cref="Page.MaxLength"/>.</exception>
    /// <exception cref="NotSupportedException">The key or value would not come back as it is. Nothing was changed.</exception>
    public TValue this[TKey key]
    {
        get => TryGetValue(key, out var value) ? value : throw new KeyNotFoundException($"there is no key '{key}'");
        set
        {
            var entry = new PageEntry(Encode(keys, key), Encode(values, value));
            lock (gate)
            {
                Set(entry);
            }
        }
    }

    /// <inheritdoc/>
    public bool ContainsKey(TKey key)
    {
        lock (gate)
        {
            return Find(key) is not null;
        }
    }

    /// <inheritdoc/>
    public bool TryGetValue(TKey key, [MaybeNullWhen(false)] out TValue value)
    {
        // The next write may overwrite the entry's bytes.
        lock (gate)
        {
            var found = Find(key);
            value = found is { } entry ? Decode(values, entry.Value) : default;
            return found is not null;
        }
    }

    /// <summary>Removes a key.</summary>
    /// <param name="key">The key.</param>
    /// <returns>Whether it had a value.</returns>
    public bool Remove(TKey key)
    {
        var encoded = Encode(keys, key);
        var hash = PageTrie.Hash(encoded);
        lock (gate)
        {
            return tries.Any(trie => trie.Remove(hash, encoded));
        }
    }

    /// <summary>Captures the contents; later writes do not affect the result.</summary>
    /// <returns>The pages. Those that have not changed are the same objects as in the last snapshot.</returns>
    public IReadOnlyList<Page> Snapshot()
    {
        DictionaryClaim.Note(this);
        CodecContext.Current?.Observer?.NoteSnapshot(this);
        lock (gate)
        {
            Adopt();
            var pages = OwnPages();
            if (CodecContext.Current?.Unreadable is { } failures && values is JsonCodec<TValue>)
            {
                ReadAll(pages, failures);
            }

            return pages;
        }
    }

    /// <summary>Replaces the contents.</summary>
    /// <param name="pages">A snapshot of a dictionary with the same codecs.</param>
    /// <exception cref="InvalidDataException">A page is malformed.</exception>
    /// <exception cref="NotSupportedException">The stored keys do not fit <typeparamref name="TKey"/>.</exception>
    public void Restore(IReadOnlyList<Page> pages)
    {
        lock (gate)
        {
            Replace(pages);
        }
    }

    /// <inheritdoc/>
    public IEnumerator<KeyValuePair<TKey, TValue>> GetEnumerator() =>
        Entries()
            .Select(entry => KeyValuePair.Create(Decode(keys, entry.Key), Decode(values, entry.Value)))
            .GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    // A codec of the application's own keeps its bytes, unless it is built on the JSON codec.
    private static ReadOnlyMemory<byte> Reencode<T>(ICodec<T> codec, ReadOnlyMemory<byte> bytes, CodecContext migration)
    {
        var before = migration.Migrated;
        try
        {
            var value = codec.Decode(bytes.Span);
            return migration.Migrated == before ? bytes : Readable(codec, codec.Encode(value), migration);
        }
        catch (Exception e) when (migration.Migrated == before && LegacyJson.IsRefusal(e))
        {
            return bytes;
        }
    }

    // Removing a member can make two items of a set equal. That must refuse the switch, while the old pages are still at hand.
    private static byte[] Readable<T>(ICodec<T> codec, byte[] bytes, CodecContext migration)
    {
        try
        {
            using var scope = migration.Settled.Enter();
            _ = migration.Source!.NextVersion is null ? default : codec.Decode(bytes);
            return bytes;
        }
        catch (Exception e) when (e is not UnsupportedValueException && !LocalFaults.Includes(e))
        {
            throw new UnsupportedValueException(
                $"a stored {typeof(T).Name} could not be read afterwards, perhaps because two of its keys become equal: remove one of them first",
                e
            );
        }
    }

    // A new application version changes only the application's own types, and a dictionary of strings may be large.
    private static bool MayChange<T>(ICodec<T> codec, CodecContext migration) =>
        codec is not JsonCodec<T> || JsonCodec<T>.MayChangeIn(migration);

    private void Replace(IReadOnlyList<Page> pages)
    {
        var next = CodecContext.Current?.Settled ?? context;
        var adaptsKeys = keys is JsonCodec<TKey> && !next.IsLegacy;
        HashSet<Page> adapted = adaptsKeys && hasCurrentKeys && next.StoresLike(context) ? [.. OwnPages()] : [];
        hasCurrentKeys = false;
        Use(next);
        var byClass = pages.ToLookup(page => TrieOf(PageEntry.First(page)));
        foreach (var trie in tries)
        {
            trie.Restore(byClass[trie]);
        }

        if (CodecContext.Current is { IsMigrating: true } migration)
        {
            Migrate(pages, migration);
        }
        else if (adaptsKeys)
        {
            AdaptKeys([.. pages.Where(page => !adapted.Contains(page))]);
        }

        hasCurrentKeys = true;
    }

    private void Migrate(IReadOnlyList<Page> pages, CodecContext migration)
    {
        if (MayChange(keys, migration) || MayChange(values, migration))
        {
            using var scope = migration.Enter();
            Rewrite(pages, entry =>
                new(Reencode(keys, entry.Key, migration), Reencode(values, entry.Value, migration))
            );
        }
    }

    // Keys are found by their bytes, so after a change of their type every lookup would miss. All scalars change alike.
    private void AdaptKeys(IReadOnlyList<Page> pages)
    {
        var areAlike = !context.IsVerifying || Scalars.Contains(typeof(TKey));
        try
        {
            if (
                areAlike
                && pages.Select(PageEntry.First).All(entry => entry.Key.Span.SequenceEqual(Rekeyed(entry).Key.Span))
            )
            {
                return;
            }

            if (context.IsVerifying)
            {
                Rewrite(pages, Rekeyed);
                return;
            }
        }
        catch (UnsupportedValueException) when (!context.IsVerifying) { }

        context.Warn?.Invoke($"the stored keys of a PagedDictionary, whose type {typeof(TKey).Name} has changed");
    }

    private PageEntry Rekeyed(PageEntry entry)
    {
        try
        {
            return entry with { Key = Encode(keys, Decode(keys, entry.Key)) };
        }
        catch (Exception e) when (e is not UnsupportedValueException && !LocalFaults.Includes(e))
        {
            throw new UnsupportedValueException(
                $"a stored key is not a {typeof(TKey).Name}: keep the old key type, and move the entries in a command",
                e
            );
        }
    }

    // Only the entries that change are touched, so an upgrade of plain values keeps every page.
    private void Rewrite(IReadOnlyList<Page> pages, Func<PageEntry, PageEntry> rewrite)
    {
        var (count, changed) = (Count, new List<(PageEntry Old, PageEntry New)>());
        foreach (var entry in pages.SelectMany(page => PageEntry.All(page.Bytes)))
        {
            var next = rewrite(entry);
            if (!next.Key.Span.SequenceEqual(entry.Key.Span) || !next.Value.Span.SequenceEqual(entry.Value.Span))
            {
                changed.Add((entry, next));
            }
        }

        changed.ForEach(one => TrieOf(one.Old).Remove(PageTrie.Hash(one.Old.Key.Span), one.Old.Key.Span));
        changed.ForEach(one => Set(one.New));
        if (Count != count)
        {
            throw new UnsupportedValueException(
                $"two stored keys of type {typeof(TKey).Name} decode to the same value: remove one of them"
            );
        }
    }

    private void ReadAll(List<Page> pages, List<string> failures)
    {
        try
        {
            foreach (var entry in pages.SelectMany(page => PageEntry.All(page.Bytes)))
            {
                Decode(values, entry.Value);
            }
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            failures.Add(
                $"a stored {TypeNames.Short(typeof(TValue))} cannot be read ({Cautions.Corrected(e.Message)})"
            );
        }
    }

    private List<Page> OwnPages()
    {
        var pages = new List<Page>();
        foreach (var trie in tries)
        {
            trie.AddPagesTo(pages);
        }

        return pages;
    }

    private void Use(CodecContext next)
    {
        context = next;
        (keys as JsonCodec<TKey>)?.Observe(next);
        (values as JsonCodec<TValue>)?.Observe(next);
    }

    // A dictionary that was filled outside its replica, or that no Restore covers, still has the encoding of that time.
    private void Adopt()
    {
        if (CodecContext.Current is { } current && current != context && current == current.Settled)
        {
            lock (gate)
            {
                if (ByteCount > 0 && !current.StoresLike(context))
                {
                    Migrate(OwnPages(), current.MigratingFrom(context));
                }

                Use(current);
            }
        }
    }

    private CodecContext.Scope Enter()
    {
        Adopt();

        // A result may enumerate the dictionary. Formats 2 and 3 then read it in the format of an older caller, and their answers stay.
        return (
            CodecContext.Current is { IsForCall: true, IsLegacy: true } call && !context.IsVerifying ? call : context
        ).Enter();
    }

    private byte[] Encode<T>(ICodec<T> codec, T value)
    {
        using var scope = Enter();
        return codec.Encode(value);
    }

    private T Decode<T>(ICodec<T> codec, ReadOnlyMemory<byte> bytes)
    {
        using var scope = Enter();
        return codec.Decode(bytes.Span);
    }

    private void Set(PageEntry entry)
    {
        // A key is in one trie at most, so if its home has it, the others need no change.
        var home = TrieOf(entry);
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

    private IEnumerable<PageEntry> Entries() => Snapshot().SelectMany(page => PageEntry.All(page.Bytes));

    private PageEntry? Find(TKey key)
    {
        var encoded = Encode(keys, key);
        if (hints.Guess(encoded) is { } guess && Find(guess, encoded) is { } known)
        {
            return known;
        }

        var hash = PageTrie.Hash(encoded);
        var found = Find(hash, encoded);
        if (found is not null)
        {
            hints.Note(encoded, hash, Count);
        }

        return found;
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
}
