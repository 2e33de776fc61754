using System.Collections;
using System.Diagnostics.CodeAnalysis;
using Mommie.Replication.State;
using Mommie.Runtime.Wire;

namespace Mommie.Replication;

/// <summary>
/// A dictionary for large states, stored as immutable pages. It is history-independent: equal contents give equal pages and
/// the same order of enumeration. A write changes one page, and a snapshot copies none.
/// </summary>
/// <remarks>
/// Keys are equal if their encodings are. Values are held encoded, so to change one, assign it again. Not thread-safe.
/// </remarks>
/// <typeparam name="TKey">The keys.</typeparam>
/// <typeparam name="TValue">The values.</typeparam>
/// <param name="keyCodec">Encodes keys; JSON by default.</param>
/// <param name="valueCodec">Encodes values; JSON by default.</param>
public sealed class PagedDictionary<TKey, TValue>(ICodec<TKey>? keyCodec = null, ICodec<TValue>? valueCodec = null)
    : IReadOnlyDictionary<TKey, TValue>
    where TKey : notnull
{
    private readonly ICodec<TKey> keys = keyCodec ?? Codec.Json<TKey>();
    private readonly ICodec<TValue> values = valueCodec ?? Codec.Json<TValue>();

    // One trie per size class, so that a small write never rewrites a large value. These sizes are part of the page format.
    private readonly PageTrie[] tries =
    [
        new(maxEntryBytes: 256, maxPageBytes: 8 << 10),
        new(maxEntryBytes: 4 << 10, maxPageBytes: 16 << 10),
        new(maxEntryBytes: Page.MaxLength, maxPageBytes: 32 << 10),
    ];

    /// <inheritdoc/>
    public int Count => tries.Sum(trie => trie.Count);

    /// <summary>The size of all pages.</summary>
    public long ByteCount => tries[0].ByteCount + tries[1].ByteCount + tries[2].ByteCount;

    /// <inheritdoc/>
    public IEnumerable<TKey> Keys => Entries().Select(entry => keys.Decode(entry.Key.Span));

    /// <inheritdoc/>
    public IEnumerable<TValue> Values => Entries().Select(entry => values.Decode(entry.Value.Span));

    /// <summary>Gets or sets the value of a key.</summary>
    /// <param name="key">The key.</param>
    /// <exception cref="KeyNotFoundException">The key that is read has no value.</exception>
    /// <exception cref="ArgumentException">The key and value do not fit <see cref="Page.MaxLength"/>.</exception>
    public TValue this[TKey key]
    {
        get => TryGetValue(key, out var value) ? value : throw new KeyNotFoundException($"there is no key '{key}'");
        set
        {
            var entry = new PageEntry(keys.Encode(key), values.Encode(value));
            var (hash, home) = (PageTrie.Hash(entry.Key.Span), TrieOf(entry));
            foreach (var trie in tries)
            {
                if (trie == home)
                {
                    trie.Set(hash, entry);
                }
                else
                {
                    trie.Remove(hash, entry.Key.Span);
                }
            }
        }
    }

    /// <inheritdoc/>
    public bool ContainsKey(TKey key) => Find(key) is not null;

    /// <inheritdoc/>
    public bool TryGetValue(TKey key, [MaybeNullWhen(false)] out TValue value)
    {
        var found = Find(key);
        value = found is { } entry ? values.Decode(entry.Value.Span) : default;
        return found is not null;
    }

    /// <summary>Removes a key.</summary>
    /// <param name="key">The key.</param>
    /// <returns>Whether it had a value.</returns>
    public bool Remove(TKey key)
    {
        var encoded = keys.Encode(key);
        var hash = PageTrie.Hash(encoded);
        return tries.Any(trie => trie.Remove(hash, encoded));
    }

    /// <summary>Captures the contents; later writes do not affect the result.</summary>
    /// <returns>The pages. Those that have not changed are the same objects as in the last snapshot.</returns>
    public IReadOnlyList<Page> Snapshot()
    {
        var pages = new List<Page>();
        foreach (var trie in tries)
        {
            trie.AddPagesTo(pages);
        }

        return pages;
    }

    /// <summary>Replaces the contents.</summary>
    /// <param name="pages">A snapshot of a dictionary with the same codecs.</param>
    /// <exception cref="InvalidDataException">A page is malformed.</exception>
    public void Restore(IReadOnlyList<Page> pages)
    {
        var byClass = pages.ToLookup(page => TrieOf(PageEntry.First(page)));
        foreach (var trie in tries)
        {
            trie.Restore(byClass[trie]);
        }
    }

    /// <inheritdoc/>
    public IEnumerator<KeyValuePair<TKey, TValue>> GetEnumerator() =>
        Entries()
            .Select(entry => KeyValuePair.Create(keys.Decode(entry.Key.Span), values.Decode(entry.Value.Span)))
            .GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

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
        var encoded = keys.Encode(key);
        var hash = PageTrie.Hash(encoded);
        foreach (var trie in tries)
        {
            if (trie.Find(hash, encoded) is { } entry)
            {
                return entry;
            }
        }

        return null;
    }
}
