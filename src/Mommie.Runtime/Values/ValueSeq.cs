using System.Collections;
using System.ComponentModel;
using System.Globalization;
using System.Runtime.CompilerServices;
using Mommie.Runtime.Sharing;

namespace Mommie.Runtime;

/// <summary>An immutable finite sequence, indexed from 0. Equality is by content and order.</summary>
/// <typeparam name="T">The type of the items.</typeparam>
[CollectionBuilder(typeof(ValueSeq), nameof(ValueSeq.Create))]
public sealed class ValueSeq<T> : IReadOnlyCollection<T>, IEquatable<ValueSeq<T>>, IValueCollection
    where T : notnull
{
    // Below this length a copy costs no more than sharing.
    private const int CopyLimit = 8;

    private readonly T[] items;
    private readonly Growth<T>? growth;

    private ValueSeq(T[] items)
        : this(items, items.Length, null) { }

    // Where there is a growth, `items` is its array, and longer sequences may share it.
    private ValueSeq(T[] items, int count, Growth<T>? growth) =>
        (this.items, Count, this.growth) = (items, count, growth);

    /// <summary>The empty sequence.</summary>
    public static ValueSeq<T> Empty { get; } = new([]);

    /// <summary>The number of items.</summary>
    public int Count { get; }

    /// <summary><c>LEN(s)</c>: the number of items as an Int.</summary>
    public long Size => Count;

    /// <summary><c>DOMAIN(s)</c>: the indices, <c>0 .. LEN(s) - 1</c>.</summary>
    public ValueSet<long> Domain => Integers.Range(0, Size - 1);

    /// <summary>The members of <see cref="Domain"/> in their order, without building the set.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IEnumerable<long> Indices
    {
        get
        {
            for (var i = 0L; i < Count; i++)
            {
                yield return i;
            }
        }
    }

    /// <summary>The items, without an enumerator.</summary>
    internal ReadOnlySpan<T> Items => items.AsSpan(0, Count);

    IEnumerable<object?> IValueCollection.Boxed => this.Cast<object?>();

    bool IValueCollection.IsSequence => true;

    /// <summary><c>s[i]</c>.</summary>
    /// <param name="index">The place, from 0.</param>
    /// <returns>The item there.</returns>
    /// <exception cref="SpecificationException">There is no such place.</exception>
    public T this[long index] =>
        index >= 0 && index < Count
            ? items[index]
            : throw new SpecificationException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"index {index} is out of range for a sequence of length {Count}"
                )
            );

    /// <summary>Whether two sequences have the same items in the same order.</summary>
    /// <param name="left">A sequence.</param>
    /// <param name="right">A sequence.</param>
    /// <returns>Whether they are equal.</returns>
    public static bool operator ==(ValueSeq<T>? left, ValueSeq<T>? right) =>
        left is null ? right is null : left.Equals(right);

    /// <summary>Whether two sequences differ.</summary>
    /// <param name="left">A sequence.</param>
    /// <param name="right">A sequence.</param>
    /// <returns>Whether they differ.</returns>
    public static bool operator !=(ValueSeq<T>? left, ValueSeq<T>? right) => !(left == right);

    /// <summary>The first index of an element, by which <c>p &lt; q</c> compares the principals of an ORDER.</summary>
    /// <param name="item">The element.</param>
    /// <returns>Its index, or -1 if it does not occur.</returns>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public long PositionOf(T item)
    {
        for (var index = 0; index < Count; index++)
        {
            if (EqualityComparer<T>.Default.Equals(this[index], item))
            {
                return index;
            }
        }

        return -1;
    }

    /// <summary><c>APPEND(s, x)</c>.</summary>
    /// <param name="item">The new last item.</param>
    /// <returns>The longer sequence.</returns>
    public ValueSeq<T> Append(T item)
    {
        if (growth?.TryAppend(Count, item) == true)
        {
            return new(items, Count + 1, growth);
        }

        if (Count < CopyLimit)
        {
            return new([.. Items, item]);
        }

        var larger = new Growth<T>(Items, 2 * Count);
        larger.TryAppend(Count, item);
        return new(larger.Items, Count + 1, larger);
    }

    /// <summary>The sequence with another item at one place.</summary>
    /// <param name="index">The place, from 0.</param>
    /// <param name="item">The new item.</param>
    /// <returns>The changed sequence.</returns>
    /// <exception cref="SpecificationException">There is no such place.</exception>
    public ValueSeq<T> Set(long index, T item)
    {
        _ = this[index];
        var copy = Items.ToArray();
        copy[index] = item;
        return new(copy);
    }

    /// <summary>Whether the sequences have the same items in the same order.</summary>
    /// <param name="other">The other sequence.</param>
    /// <returns>Whether they are equal.</returns>
    public bool Equals(ValueSeq<T>? other) =>
        ReferenceEquals(this, other)
        || (other is not null && Count == other.Count && (items == other.items || Items.SequenceEqual(other.Items)));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as ValueSeq<T>);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var hash = default(HashCode);
        foreach (var item in Items)
        {
            hash.Add(item);
        }

        return hash.ToHashCode();
    }

    /// <summary>The sequence as the language writes it.</summary>
    /// <returns><c>SEQ{a, b}</c>.</returns>
    public override string ToString() => Show.Text(this);

    /// <inheritdoc/>
    public IEnumerator<T> GetEnumerator()
    {
        for (var i = 0; i < Count; i++)
        {
            yield return items[i];
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    internal static ValueSeq<T> From(IEnumerable<T> items) => new([.. items]);

    /// <summary>The sequence of the beginning of an array, which nobody changes.</summary>
    internal static ValueSeq<T> Sharing(T[] items, int count) => new(items, count, null);

    /// <summary>The sequence of an array that nobody else has.</summary>
    internal static ValueSeq<T> Owning(T[] items) => items.Length == 0 ? Empty : new(items);
}

/// <summary>Makes sequences.</summary>
public static class ValueSeq
{
    /// <summary>The sequence of the given items.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="items">The items in order.</param>
    /// <returns>The sequence.</returns>
    public static ValueSeq<T> Of<T>(params T[] items)
        where T : notnull => ValueSeq<T>.From(items);

    /// <summary>The sequence of the given items, for collection expressions.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="items">The items in order.</param>
    /// <returns>The sequence.</returns>
    public static ValueSeq<T> Create<T>(ReadOnlySpan<T> items)
        where T : notnull => ValueSeq<T>.From(items.ToArray());

    /// <summary><c>CONCAT(s, t)</c>. Extending the latest version of a sequence takes amortised time in the added items.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="first">The items that come first.</param>
    /// <param name="second">The items that follow.</param>
    /// <returns>The joined sequence.</returns>
    public static ValueSeq<T> Concat<T>(ValueSeq<T> first, ValueSeq<T> second)
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(first);
        ArgumentNullException.ThrowIfNull(second);
        if (first.Count <= second.Count)
        {
            return first.Count == 0 ? second : ValueSeq<T>.Owning([.. first.Items, .. second.Items]);
        }

        foreach (var item in second.Items)
        {
            first = first.Append(item);
        }

        return first;
    }

    /// <summary><c>SLICE(s, from, to)</c>. The result is a copy, so it keeps no dropped item alive.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="items">The sequence.</param>
    /// <param name="from">The first index, which may be outside the sequence.</param>
    /// <param name="to">The index after the last, which may be outside the sequence.</param>
    /// <returns>The items at the indices that exist.</returns>
    public static ValueSeq<T> Slice<T>(ValueSeq<T> items, long from, long to)
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(items);
        var start = (int)Math.Clamp(from, 0, items.Count);
        var end = (int)Math.Clamp(to, start, items.Count);
        return end - start == items.Count ? items : ValueSeq<T>.Owning(items.Items[start..end].ToArray());
    }

    /// <summary><c>TAIL(s)</c>.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="items">The sequence, which may be empty.</param>
    /// <returns>A copy of the items after the first.</returns>
    public static ValueSeq<T> Tail<T>(ValueSeq<T> items)
        where T : notnull => Slice(items, 1, long.MaxValue);

    /// <summary>The sequence of the values of a collection, in the order in which it gives them.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="items">The items in order.</param>
    /// <returns>The sequence.</returns>
    public static ValueSeq<T> ToValueSeq<T>(this IEnumerable<T> items)
        where T : notnull => items as ValueSeq<T> ?? (items as ValueSet<T>)?.InOrder() ?? ValueSeq<T>.From(items);
}
