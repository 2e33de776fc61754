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
/// Keys are equal if their encodings are. Values are held encoded, so to change one, assign it again: a command that does not, fails.
/// Other threads may read it while one writes, but then see the effects of a command one by one, even if they are undone.
/// </remarks>
/// <typeparam name="TKey">The keys.</typeparam>
/// <typeparam name="TValue">The values.</typeparam>
/// <param name="keyCodec">Encodes keys; JSON by default.</param>
/// <param name="valueCodec">Encodes values; JSON by default.</param>
public sealed class PagedDictionary<TKey, TValue>(ICodec<TKey>? keyCodec = null, ICodec<TValue>? valueCodec = null)
    : IReadOnlyDictionary<TKey, TValue>,
        ICopySource,
        IResettable
    where TKey : notnull
{
    private readonly ICodec<TKey> keys = JsonCodec<TKey>.For(Usage.Key, keyCodec);
    private readonly ICodec<TValue> values = JsonCodec<TValue>.For(Usage.Value, valueCodec);

    private readonly EntryTable table = new();

    // That of its pages. It is remembered for readers outside the replica's event loop.
    private CodecContext context = CodecContext.Current?.Settled ?? CodecContext.Latest;

    // False after a restore that failed, which may have left keys of an old type.
    private bool hasCurrentKeys = true;
    private bool? hasMutableValues;
    private bool isInSnapshots;

    /// <inheritdoc/>
    public int Count
    {
        get
        {
            lock (table.Gate)
            {
                return table.Count;
            }
        }
    }

    /// <summary>The size of all pages.</summary>
    public long ByteCount => table.ByteCount;

    /// <inheritdoc/>
    public IEnumerable<TKey> Keys => Entries().Select(entry => Decode(keys, entry.Key));

    /// <inheritdoc/>
    public IEnumerable<TValue> Values => Entries().Select(entry => Read(entry, entry.Key));

    int IResettable.DerivedCount => isInSnapshots ? 0 : Count;

    // Null outside a command, and if no value can change. One that is not plain may change when it is read, as through a lazy getter.
    private CopyWatch? Watch =>
        CodecContext.Current?.Copies is { } watch
        && (
            hasMutableValues ??=
                HeldObjects.ValueOf(() =>
                    !VerifyingJson<TValue>.Shape.IsImmutable
                    && PlainData.ObjectionsTo([new(typeof(TValue), Usage.Value)], Exemptions.None) is []
                )
                    is true
        )
            ? watch
            : null;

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
            lock (table.Gate)
            {
                table.Set(entry);
            }

            Watch?.Wrote(this, entry.Key, value, entry.Value);
            CodecContext.Current?.Observer?.Seeded?.TryAdd(this, table.Snapshot);
        }
    }

    /// <inheritdoc/>
    public bool ContainsKey(TKey key)
    {
        lock (table.Gate)
        {
            var encoded = Encode(keys, key);
            Watch?.Sought(this, encoded);
            return table.Find(encoded) is not null;
        }
    }

    /// <inheritdoc/>
    public bool TryGetValue(TKey key, [MaybeNullWhen(false)] out TValue value)
    {
        // The next write may overwrite the entry's bytes.
        lock (table.Gate)
        {
            var encoded = Encode(keys, key);
            var found = table.Find(encoded);
            (found is null ? Watch : null)?.Sought(this, encoded);
            value = found is { } entry ? Read(entry, encoded) : default;
            return found is not null;
        }
    }

    /// <summary>Removes a key.</summary>
    /// <param name="key">The key.</param>
    /// <returns>Whether it had a value.</returns>
    public bool Remove(TKey key)
    {
        var encoded = Encode(keys, key);
        Watch?.Wrote(this, encoded, null, default);
        lock (table.Gate)
        {
            return table.Remove(encoded);
        }
    }

    /// <summary>Captures the contents; later writes do not affect the result.</summary>
    /// <returns>The pages. Those that have not changed are the same objects as in the last snapshot.</returns>
    public IReadOnlyList<Page> Snapshot()
    {
        isInSnapshots = true;
        return Capture();
    }

    private IReadOnlyList<Page> Capture()
    {
        DictionaryClaim.Note(this);
        CodecContext.Current?.Observer?.NoteSnapshot(this);
        lock (table.Gate)
        {
            Adopt();
            if (CodecContext.Current is { IsCheckpoint: true })
            {
                return table.Defer();
            }

            var pages = table.Snapshot();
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
        CodecContext.Current?.Copies?.Replaced(this);
        lock (table.Gate)
        {
            if (CodecContext.Current is not { IsCheckpoint: true } || !table.TryReturnTo(pages))
            {
                Replace(pages);
            }
        }
    }

    /// <inheritdoc/>
    public IEnumerator<KeyValuePair<TKey, TValue>> GetEnumerator() =>
        Entries().Select(entry => KeyValuePair.Create(Decode(keys, entry.Key), Read(entry, entry.Key))).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    void IResettable.ResetIfDerived()
    {
        if (!isInSnapshots && Count > 0)
        {
            Restore([]);
        }
    }

    byte[] ICopySource.Encode(object value) => Encode(values, (TValue)value);

    ReadOnlySpan<byte> ICopySource.View(object value) =>
        ReferenceEquals(values, Codec.Bytes) ? (byte[])value : Encode(values, (TValue)value);

    object ICopySource.Decode(ReadOnlyMemory<byte> bytes) => Decode(values, bytes)!;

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
        HashSet<Page> adapted = adaptsKeys && hasCurrentKeys && next.StoresLike(context) ? [.. table.Snapshot()] : [];
        hasCurrentKeys = false;
        Use(next);
        table.Restore(pages);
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

        changed.ForEach(one => table.Remove(one.Old.Key));
        changed.ForEach(one => table.Set(one.New));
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

    private void Use(CodecContext next)
    {
        (context, hasMutableValues) = (next, null);
        (keys as JsonCodec<TKey>)?.Observe(next);
        (values as JsonCodec<TValue>)?.Observe(next);
    }

    // A dictionary that was filled outside its replica, or that no Restore covers, still has the encoding of that time.
    private void Adopt()
    {
        if (CodecContext.Current is { } current && current != context && current == current.Settled)
        {
            lock (table.Gate)
            {
                if (ByteCount > 0 && !current.StoresLike(context))
                {
                    Migrate(table.Snapshot(), current.MigratingFrom(context));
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

    private TValue Read(PageEntry entry, ReadOnlyMemory<byte> key)
    {
        var value = Decode(values, entry.Value);
        if (value is not null)
        {
            Watch?.Read(this, key, value, entry.Value.ToArray());
        }

        return value;
    }

    private IEnumerable<PageEntry> Entries() => Capture().SelectMany(page => PageEntry.All(page.Bytes));
}
