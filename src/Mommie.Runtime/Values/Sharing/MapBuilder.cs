using System.Runtime.InteropServices;

namespace Mommie.Runtime.Sharing;

/// <summary>Collects the entries of a new map.</summary>
/// <param name="noKeys">An empty set, to which the keys are added.</param>
/// <param name="expected">How many may come.</param>
internal sealed class MapBuilder<TKey, TValue>(SetParts<TKey> noKeys, int expected)
    where TKey : notnull
    where TValue : notnull
{
    private readonly List<Option<TValue>> values = new(expected);
    private SetBuilder<TKey> keys = new(noKeys, expected);

    internal MapBuilder(int expected)
        : this(SetParts<TKey>.Empty, expected) { }

    internal int Count => values.Count;

    /// <summary>Adds an entry; false where the key has a value, which then stays.</summary>
    internal bool TryAdd(TKey key, TValue value, out TValue there)
    {
        var position = keys.Add(key);
        var isNew = position == values.Count;
        if (isNew)
        {
            values.Add(Option.Some(value));
        }

        there = values[position].Value;
        return isNew;
    }

    internal ValueMap<TKey, TValue> ToMap(bool keepsRoom = false) =>
        Count == 0 && !keepsRoom
            ? ValueMap<TKey, TValue>.Empty
            : new(new(keys.Parts), CollectionsMarshal.AsSpan(values));
}
