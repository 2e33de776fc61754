using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>A list in order of insertion that allocates nothing for its first element. Most have no second.</summary>
/// <typeparam name="T">The type of the elements, which are compared by reference.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public struct Bucket<T>
    where T : class
{
    // Null, the one element, or an Overflow.
    private object? content;

    internal readonly int Count =>
        content is Overflow several ? several.Count
        : content is null ? 0
        : 1;

    /// <summary>Whether the next element would make it allocate.</summary>
    internal readonly bool IsFull => content is Overflow several ? several.IsFull : content is not null;

    internal readonly T this[int index] => Unsafe.As<T>(content is Overflow several ? several[index] : content!);

    /// <summary>Enumerates the elements.</summary>
    /// <returns>An enumerator, which the next change invalidates.</returns>
    public readonly BucketEnumerator<T> GetEnumerator() => new(this);

    internal void Add(T element)
    {
        if (content is null)
        {
            content = element;
            return;
        }

        if (content is not Overflow several)
        {
            content = several = new(content);
        }

        several.Add(element);
    }

    /// <returns>Whether it was the last element.</returns>
    internal bool Remove(T element)
    {
        var isLast =
            content == element || (content is Overflow several && several.Remove(element) && several.Count == 0);
        if (isLast)
        {
            content = null;
        }

        return isLast;
    }

    /// <summary>The elements that satisfy a condition. If there are several, there is room for as many again.</summary>
    internal readonly Bucket<T> Where(Func<T, bool> condition)
    {
        var kept = default(Bucket<T>);
        foreach (var element in this)
        {
            if (condition(element))
            {
                kept.Add(element);
            }
        }

        (kept.content as Overflow)?.Grow();
        return kept;
    }

    internal readonly T[] ToArray()
    {
        var elements = new T[Count];
        for (var i = 0; i < elements.Length; i++)
        {
            elements[i] = this[i];
        }

        return elements;
    }
}

/// <summary>Enumerates a bucket without allocating.</summary>
/// <typeparam name="T">The type of the elements.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public struct BucketEnumerator<T>
    where T : class
{
    private readonly Bucket<T> bucket;
    private int index;

    internal BucketEnumerator(Bucket<T> bucket) => (this.bucket, index) = (bucket, -1);

    /// <summary>The current element.</summary>
    public readonly T Current => bucket[index];

    /// <summary>Advances to the next element.</summary>
    /// <returns>Whether there is one.</returns>
    public bool MoveNext() => ++index < bucket.Count;
}

/// <summary>The elements of a bucket that has had several. Removal costs in proportion to the number of older elements.</summary>
internal sealed class Overflow(object first)
{
    private object?[] items = [first, null, null, null];
    private int start;

    internal int Count { get; private set; } = 1;

    internal bool IsFull => start + Count == items.Length;

    internal object this[int index] => items[start + index]!;

    internal void Add(object element)
    {
        if (IsFull)
        {
            Grow();
        }

        items[start + Count++] = element;
    }

    internal void Grow()
    {
        var moved = new object?[2 * (Count + 1)];
        Array.Copy(items, start, moved, 0, Count);
        (items, start) = (moved, 0);
    }

    internal bool Remove(object element)
    {
        for (var i = 0; i < Count; i++)
        {
            if (items[start + i] == element)
            {
                Array.Copy(items, start, items, start + 1, i);
                items[start++] = null;
                Count--;
                return true;
            }
        }

        return false;
    }
}
