using System.Collections;
using System.ComponentModel;
using System.Runtime.CompilerServices;
using Mommie.Runtime.Sharing;

namespace Mommie.Runtime;

/// <summary>An immutable finite map. Two maps are equal when they give the same values to the same keys.</summary>
/// <typeparam name="TKey">The type of the keys.</typeparam>
/// <typeparam name="TValue">The type of the values.</typeparam>
[CollectionBuilder(typeof(ValueMap), nameof(ValueMap.Create))]
public sealed class ValueMap<TKey, TValue>
    : IReadOnlyCollection<KeyValuePair<TKey, TValue>>,
        IEquatable<ValueMap<TKey, TValue>>,
        IValueMap
    where TKey : notnull
    where TValue : notnull
{
    // The value of a key is at the key's position; it is NIL where the key was removed.
    private readonly ValueSet<TKey> keys;
    private readonly Trie<Option<TValue>> values;
    private int hash;

    internal ValueMap(ValueSet<TKey> keys, ReadOnlySpan<Option<TValue>> values)
        : this(keys, Trie<Option<TValue>>.Of(values), keys.Count) { }

    private ValueMap(ValueSet<TKey> keys, Trie<Option<TValue>> values, int count) =>
        (this.keys, this.values, Count) = (keys, values, count);

    /// <summary>The empty map.</summary>
    public static ValueMap<TKey, TValue> Empty { get; } = new(ValueSet<TKey>.Empty, []);

    /// <summary>The number of keys.</summary>
    public int Count { get; }

    /// <summary>The number of keys as an Int.</summary>
    public long Size => Count;

    /// <summary><c>DOMAIN(m)</c>: the keys.</summary>
    public ValueSet<TKey> Domain => Count == keys.Count ? keys : this.Select(e => e.Key).ToValueSet();

    IEnumerable<(object? Key, object? Value)> IValueMap.Boxed => this.Select(e => ((object?)e.Key, (object?)e.Value));

    /// <summary><c>m[k]</c>.</summary>
    /// <param name="key">The key.</param>
    /// <returns>Its value.</returns>
    /// <exception cref="SpecificationException">The key is not in the map.</exception>
    public TValue this[TKey key] =>
        Find(key) is { IsSome: true } found
            ? found.Value
            : throw new SpecificationException($"{Show.Text(key)} is not a key of the map {Show.Text(this)}");

    /// <summary>Whether two maps give the same values to the same keys.</summary>
    /// <param name="left">A map.</param>
    /// <param name="right">A map.</param>
    /// <returns>Whether they are equal.</returns>
    public static bool operator ==(ValueMap<TKey, TValue>? left, ValueMap<TKey, TValue>? right) =>
        left is null ? right is null : left.Equals(right);

    /// <summary>Whether two maps differ.</summary>
    /// <param name="left">A map.</param>
    /// <param name="right">A map.</param>
    /// <returns>Whether they differ.</returns>
    public static bool operator !=(ValueMap<TKey, TValue>? left, ValueMap<TKey, TValue>? right) => !(left == right);

    /// <summary>Whether the key has a value.</summary>
    /// <param name="key">The key.</param>
    /// <returns>Whether it is in the map.</returns>
    public bool ContainsKey(TKey key) => Find(key).IsSome;

    /// <summary><c>GET(m, k, default)</c>.</summary>
    /// <param name="key">The key.</param>
    /// <param name="defaultValue">The result if the key is not in the map.</param>
    /// <returns>The key's value, or the default.</returns>
    public TValue GetValueOrDefault(TKey key, TValue defaultValue) =>
        Find(key) is { IsSome: true } found ? found.Value : defaultValue;

    /// <summary><c>EXISTS k IN DOMAIN(m) : c</c>, where the condition is also given <c>m[k]</c>.</summary>
    /// <param name="condition">The condition, on a key and its value.</param>
    /// <returns>Whether some entry satisfies it.</returns>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool AnyEntry(Func<TKey, TValue, bool> condition) => Finds(condition, true);

    /// <summary><c>FORALL k IN DOMAIN(m) : c</c>, where the condition is also given <c>m[k]</c>.</summary>
    /// <param name="condition">The condition, on a key and its value.</param>
    /// <returns>Whether every entry satisfies it.</returns>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool AllEntries(Func<TKey, TValue, bool> condition) => !Finds(condition, false);

    /// <summary>The map after <c>m[k] &lt;- v</c>.</summary>
    /// <param name="key">The key, new or not.</param>
    /// <param name="value">Its new value.</param>
    /// <returns>The changed map.</returns>
    public ValueMap<TKey, TValue> Set(TKey key, TValue value)
    {
        var position = keys.IndexOf(key);
        var extended = position < 0 ? keys.With(key, out position) : keys;
        var isNew = position == values.Count || !values[position].IsSome;
        return new(extended, values.Set(position, Option.Some(value)), isNew ? Count + 1 : Count);
    }

    /// <summary>The map without one key.</summary>
    /// <param name="key">The key to leave out.</param>
    /// <returns>The changed map.</returns>
    public ValueMap<TKey, TValue> Remove(TKey key)
    {
        var position = keys.IndexOf(key);
        if (position < 0 || !values[position].IsSome)
        {
            return this;
        }

        // A map of which less than half is left is made anew.
        var left = new ValueMap<TKey, TValue>(keys, values.Set(position, default), Count - 1);
        return left.Count < keys.Count / 2 || left.Count == 0 ? From(left.Select(e => (e.Key, e.Value))) : left;
    }

    /// <summary>Whether the maps give the same values to the same keys.</summary>
    /// <param name="other">The other map.</param>
    /// <returns>Whether they are equal.</returns>
    public bool Equals(ValueMap<TKey, TValue>? other)
    {
        if (ReferenceEquals(this, other))
        {
            return true;
        }

        if (other is null || Count != other.Count)
        {
            return false;
        }

        // Versions of one map have their keys at the same positions, and share all but the changed values.
        if (keys.Parts.Index is not null && keys.Parts == other.keys.Parts && Length == other.Length)
        {
            return values.HasSameItems(other.values);
        }

        foreach (var (key, value) in this)
        {
            var there = other.Find(key);
            if (!there.IsSome || !EqualityComparer<TValue>.Default.Equals(value, there.Value))
            {
                return false;
            }
        }

        return true;
    }

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as ValueMap<TKey, TValue>);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        if (hash == 0)
        {
            var sum = 31 + Count;
            foreach (var (key, value) in this)
            {
                sum = unchecked(sum + HashCode.Combine(key, value));
            }

            hash = sum == 0 ? 1 : sum;
        }

        return hash;
    }

    /// <summary>The map as the language writes it, entries in the order of the texts of their keys.</summary>
    /// <returns><c>MAP{k: v}</c>.</returns>
    public override string ToString() => Show.Text(this);

    /// <inheritdoc/>
    public IEnumerator<KeyValuePair<TKey, TValue>> GetEnumerator()
    {
        var position = 0;
        foreach (var key in keys)
        {
            var value = values[position++];
            if (value.IsSome)
            {
                yield return new(key, value.Value);
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    internal static ValueMap<TKey, TValue> From(IEnumerable<(TKey Key, TValue Value)> pairs)
    {
        var builder = new MapBuilder<TKey, TValue>((pairs as IReadOnlyCollection<(TKey, TValue)>)?.Count ?? 0);
        foreach (var (key, value) in pairs)
        {
            if (!builder.TryAdd(key, value, out var there) && !EqualityComparer<TValue>.Default.Equals(there, value))
            {
                throw new SpecificationException(
                    $"a map gives two values to {Show.Text(key)}: {Show.Text(there)} and {Show.Text(value)}"
                );
            }
        }

        return builder.ToMap();
    }

    /// <summary>Adds the positions whose values differ in an earlier version of the map.</summary>
    /// <returns>False if that is not known, because the map has gained keys or was built anew.</returns>
    internal bool TryAddChanges(ValueMap<TKey, TValue> earlier, List<int> positions)
    {
        if (!ReferenceEquals(keys, earlier.keys))
        {
            return false;
        }

        values.AddDifferences(earlier.values, positions);
        return true;
    }

    /// <summary>The position of a key, also of one that was removed; -1 if it has none.</summary>
    internal int PositionOf(TKey key) => keys.IndexOf(key);

    /// <summary>How many positions there are.</summary>
    internal int Length => values.Count;

    internal Option<TValue> At(int position) => position < values.Count ? values[position] : default;

    /// <summary>As <see cref="Set"/>, for a <see cref="Nodes.Matching.MapVariable{TKey, TValue}"/>.</summary>
    /// <param name="position">That of the key; <see cref="Length"/> for a new key.</param>
    /// <param name="key">The key.</param>
    /// <param name="value">Its new value.</param>
    /// <param name="ownsLeaf">Whether the caller owns the position's leaf, and so this map. Afterwards it does.</param>
    internal ValueMap<TKey, TValue> Update(int position, TKey key, TValue value, bool ownsLeaf)
    {
        var count = At(position).IsSome ? Count : Count + 1;
        var entry = Option.Some(value);
        var extended = position == values.Count ? keys.With(key, out _) : keys;
        var updated = ownsLeaf ? values.SetInPlace(position, entry) : values.Set(position, entry, hasRoom: true);
        return new(extended, updated, count);
    }

    /// <summary>Changes the value of a key in place. The caller owns its leaf.</summary>
    internal void Overwrite(int position, TValue value) => values.SetInPlace(position, Option.Some(value));

    /// <summary>A copy with the value that a position had before it was updated in place.</summary>
    internal ValueMap<TKey, TValue> Restore(int position, Option<TValue> value) =>
        new(keys, values.Set(position, value), Count);

    internal TKey KeyAt(int position) => keys.MemberAt(position);

    private bool Finds(Func<TKey, TValue, bool> condition, bool outcome)
    {
        ArgumentNullException.ThrowIfNull(condition);
        var all = keys.Members;
        for (var position = 0; position < all.Length; )
        {
            foreach (var value in values.RunAt(position))
            {
                var key = all[position++];
                if (value.IsSome && condition(key, value.Value) == outcome)
                {
                    return true;
                }
            }
        }

        return false;
    }

    private Option<TValue> Find(TKey key)
    {
        var position = keys.IndexOf(key);
        return position < 0 ? default : values[position];
    }
}

/// <summary>Makes maps.</summary>
public static class ValueMap
{
    /// <summary>The map of the given entries.</summary>
    /// <typeparam name="TKey">The type of the keys.</typeparam>
    /// <typeparam name="TValue">The type of the values.</typeparam>
    /// <param name="entries">The entries.</param>
    /// <returns>The map.</returns>
    /// <exception cref="SpecificationException">A key is given two different values.</exception>
    public static ValueMap<TKey, TValue> Of<TKey, TValue>(params (TKey Key, TValue Value)[] entries)
        where TKey : notnull
        where TValue : notnull => ValueMap<TKey, TValue>.From(entries);

    /// <summary>The map of a collection expression.</summary>
    /// <typeparam name="TKey">The type of the keys.</typeparam>
    /// <typeparam name="TValue">The type of the values.</typeparam>
    /// <param name="entries">The entries.</param>
    /// <returns>The map.</returns>
    /// <exception cref="SpecificationException">A key is given two different values.</exception>
    public static ValueMap<TKey, TValue> Create<TKey, TValue>(ReadOnlySpan<KeyValuePair<TKey, TValue>> entries)
        where TKey : notnull
        where TValue : notnull => entries.IsEmpty ? ValueMap<TKey, TValue>.Empty : entries.ToArray().ToValueMap();

    /// <summary>The map of the entries of a collection.</summary>
    /// <typeparam name="TKey">The type of the keys.</typeparam>
    /// <typeparam name="TValue">The type of the values.</typeparam>
    /// <param name="entries">The entries.</param>
    /// <returns>The map.</returns>
    /// <exception cref="SpecificationException">A key is given two different values.</exception>
    public static ValueMap<TKey, TValue> ToValueMap<TKey, TValue>(this IEnumerable<(TKey Key, TValue Value)> entries)
        where TKey : notnull
        where TValue : notnull => ValueMap<TKey, TValue>.From(entries);

    /// <summary>The map of the entries of a dictionary of any kind.</summary>
    /// <typeparam name="TKey">The type of the keys.</typeparam>
    /// <typeparam name="TValue">The type of the values.</typeparam>
    /// <param name="entries">The entries.</param>
    /// <returns>The map.</returns>
    public static ValueMap<TKey, TValue> ToValueMap<TKey, TValue>(this IEnumerable<KeyValuePair<TKey, TValue>> entries)
        where TKey : notnull
        where TValue : notnull =>
        entries as ValueMap<TKey, TValue> ?? ValueMap<TKey, TValue>.From(entries.Select(e => (e.Key, e.Value)));
}

/// <summary>A map of any type, for printing.</summary>
internal interface IValueMap
{
    IEnumerable<(object? Key, object? Value)> Boxed { get; }
}
