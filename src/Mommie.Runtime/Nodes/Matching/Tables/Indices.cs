using System.ComponentModel;
using System.Runtime.InteropServices;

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
    private readonly Dictionary<TKey, Bucket<TElement>> elements = [];

    /// <summary>A copy of <see cref="Find"/>, for C# that an older version generated.</summary>
    /// <param name="value">The value.</param>
    /// <returns>The elements, in the order in which they came.</returns>
    public IReadOnlyList<TElement> this[TKey value] => Find(value).ToArray();

    /// <summary>The elements with a value.</summary>
    /// <param name="value">The value.</param>
    /// <returns>The elements, in the order in which they came.</returns>
    public Bucket<TElement> Find(TKey value) => elements.TryGetValue(value, out var found) ? found : default;

    void IIndex<TElement>.Clear() => elements.Clear();

    void IIndex<TElement>.Add(TElement element)
    {
        if (core.TryValue(key, element, out var value))
        {
            CollectionsMarshal.GetValueRefOrAddDefault(elements, value, out _).Add(element);
        }
    }

    // Most values have one element, so the entry is taken out at once and put back if others remain.
    void IIndex<TElement>.Remove(TElement element)
    {
        if (core.TryValue(key, element, out var value) && elements.Remove(value, out var bucket))
        {
            bucket.Remove(element);
            if (bucket.Count > 0)
            {
                elements.Add(value, bucket);
            }
        }
    }
}
