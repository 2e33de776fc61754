namespace Mommie.Runtime.Sharing;

/// <summary>An immutable array. A changed copy shares all but the few nodes above the changed item.</summary>
internal readonly struct Trie<T>
{
    private const int Bits = 3;
    private const int Width = 1 << Bits;

    // A T[] where `height` is 0, otherwise an object[] of nodes that are lower by `Bits`. Nodes are as long as they are full.
    private readonly object root;
    private readonly int height;

    private Trie(object root, int height, int count) => (this.root, this.height, Count) = (root, height, count);

    internal int Count { get; }

    internal T this[int index]
    {
        get
        {
            var node = root;
            for (var level = height; level > 0; level -= Bits)
            {
                node = ((object[])node)[(index >> level) & (Width - 1)];
            }

            return ((T[])node)[index & (Width - 1)];
        }
    }

    internal static Trie<T> Of(ReadOnlySpan<T> items)
    {
        var nodes = new List<object>();
        for (var i = 0; i < items.Length; i += Width)
        {
            nodes.Add(items.Slice(i, Math.Min(Width, items.Length - i)).ToArray());
        }

        var height = 0;
        for (; nodes.Count > 1; height += Bits)
        {
            nodes = [.. nodes.Chunk(Width)];
        }

        return new(nodes.Count == 0 ? Array.Empty<T>() : nodes[0], height, items.Length);
    }

    /// <summary>A copy with another item at one place, which may be the one behind the last.</summary>
    internal Trie<T> Set(int index, T item)
    {
        var isFull = index == Width << height;
        var (top, level) = isFull ? (new object[] { root }, height + Bits) : (root, height);
        return new(Changed(top, level, index, item), level, Math.Max(Count, index + 1));
    }

    /// <summary>Adds the places at which another array of the same length differs. Shared nodes are skipped.</summary>
    internal void AddDifferences(Trie<T> other, List<int> places) =>
        AddDifferences(root, other.root, height, 0, places);

    private static void AddDifferences(object mine, object theirs, int level, int first, List<int> places)
    {
        if (ReferenceEquals(mine, theirs))
        {
            return;
        }

        for (var at = 0; at < ((Array)mine).Length; at++)
        {
            if (level > 0)
            {
                AddDifferences(
                    ((object[])mine)[at],
                    ((object[])theirs)[at],
                    level - Bits,
                    first | (at << level),
                    places
                );
            }
            else if (!EqualityComparer<T>.Default.Equals(((T[])mine)[at], ((T[])theirs)[at]))
            {
                places.Add(first | at);
            }
        }
    }

    private static object Changed(object? node, int level, int index, T item)
    {
        var at = (index >> level) & (Width - 1);
        if (level == 0)
        {
            var items = Copy((T[]?)node, at);
            items[at] = item;
            return items;
        }

        var nodes = Copy((object?[]?)node, at);
        nodes[at] = Changed(nodes[at], level - Bits, index, item);
        return nodes;
    }

    private static TItem[] Copy<TItem>(TItem[]? items, int at)
    {
        var copy = new TItem[Math.Max(items?.Length ?? 0, at + 1)];
        items?.CopyTo(copy, 0);
        return copy;
    }
}
