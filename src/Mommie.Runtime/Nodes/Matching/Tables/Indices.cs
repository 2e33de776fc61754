using System.ComponentModel;
using System.Runtime.CompilerServices;
using Mommie.Runtime.Sharing;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>An index or a grouping that is kept up to date with a table.</summary>
/// <typeparam name="TElement">A statement, or a group of them.</typeparam>
internal interface IIndex<TElement>
{
    void Add(TElement element);

    void Remove(TElement element);

    void Clear();
}

/// <summary>Elements of a trigger by a value that a pattern asks for.</summary>
/// <typeparam name="TElement">A statement, or a group of them.</typeparam>
/// <typeparam name="TKey">The type of the value.</typeparam>
/// <param name="core">The node.</param>
/// <param name="key">The value of an element; one for which it has none is not found.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Index<TElement, TKey>(NodeCore core, Func<TElement, TKey> key) : IIndex<TElement>
    where TElement : class
    where TKey : notnull
{
    private const int MinDeferred = 1024;

    // Keys are not stored: that of a bucket is read from its first element.
    private HashTable<Bucket<TElement>> buckets = new();

    // In a large index the newest element is entered at the next operation, by when its slot has been loaded.
    private (TElement? Element, TKey Value, int Hash) pending;

    /// <summary>Which of <see cref="MatchElement.IndexPositions"/> its elements reserve for it, if any.</summary>
    internal int Number { get; init; } = IndexPositions.Length;

    /// <summary>The elements with a value.</summary>
    /// <param name="value">The value.</param>
    /// <returns>The elements, in the order in which they came.</returns>
    public Bucket<TElement> Find(TKey value)
    {
        EnterPending();
        return buckets.Count > 0 && PositionOf(value, SetParts<TKey>.HashOf(value)) is var at and not HashTable.None
            ? buckets[at]
            : default;
    }

    void IIndex<TElement>.Clear() => (buckets, pending) = (new(), default);

    void IIndex<TElement>.Add(TElement element)
    {
        EnterPending();
        if (!TryKeyOf(element, out var value))
        {
            Reserve(element, HashTable.None);
            return;
        }

        var hash = SetParts<TKey>.HashOf(value);
        if (buckets.Count < MinDeferred)
        {
            Enter(element, value, hash);
        }
        else
        {
            buckets.PrefetchSlot(hash);
            pending = (element, value, hash);
        }
    }

    void IIndex<TElement>.Remove(TElement element)
    {
        EnterPending();
        var at =
            Number < IndexPositions.Length ? Unsafe.As<MatchElement>(element).IndexPositions[Number] : HashTable.None;
        if (at == HashTable.None && TryKeyOf(element, out var value))
        {
            at = PositionOf(value, SetParts<TKey>.HashOf(value));
        }

        if (at != HashTable.None && buckets[at].Remove(element))
        {
            buckets.RemoveAt(at);
        }
    }

    private bool TryKeyOf(TElement element, out TKey value)
    {
        try
        {
            value = key(element);
            return true;
        }
        catch (Exception e) when (core.IsMissing(e))
        {
            value = default!;
            return false;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void EnterPending()
    {
        if (pending.Element is not null)
        {
            Enter(pending.Element, pending.Value, pending.Hash);
            pending = default;
        }
    }

    private void Enter(TElement element, TKey value, int hash)
    {
        var at = PositionOf(value, hash) is var known and not HashTable.None ? known : buckets.Add(hash, default);
        buckets[at].Add(element);
        Reserve(element, at);
    }

    private void Reserve(TElement element, int position)
    {
        if (Number < IndexPositions.Length)
        {
            Unsafe.As<MatchElement>(element).IndexPositions[Number] = position;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int PositionOf(TKey value, int hash)
    {
        foreach (var at in buckets.Find(hash))
        {
            if (SetParts<TKey>.AreEqual(key(buckets[at][0]), value))
            {
                return at;
            }
        }

        return HashTable.None;
    }
}

/// <summary>Where an element is in the first indices of its table, so that it is removed without reading its record.</summary>
[InlineArray(Length)]
internal struct IndexPositions
{
    internal const int Length = 2;

    private int first;
}
