using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Sharing;

/// <summary>
/// An immutable array. A changed copy shares all but the few nodes above the changed item. Only the owner of a leaf, who has
/// copied it and shown it to nobody, writes to it in place.
/// </summary>
internal readonly struct Trie<T>
{
    internal const int Bits = 3;
    private const int Width = 1 << Bits;

    // A T[] where `height` is 0, otherwise a Child[] of nodes that are lower by `Bits`. A leaf may have room to spare.
    private readonly object root;
    private readonly int height;

    private Trie(object root, int height, int count) => (this.root, this.height, Count) = (root, height, count);

    internal int Count { get; }

    internal T this[int index] => LeafOf(index)[index & (Width - 1)];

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
            nodes = [.. nodes.Select(node => new Child(node)).Chunk(Width)];
        }

        return new(nodes.Count == 0 ? Array.Empty<T>() : nodes[0], height, items.Length);
    }

    /// <summary>The items from an index on, as far as they are adjacent in memory.</summary>
    internal ReadOnlySpan<T> RunAt(int index) =>
        LeafOf(index).AsSpan((index & (Width - 1))..Math.Min(Width, Count - (index & -Width)));

    /// <summary>A copy with another item at one place, which may be the one behind the last.</summary>
    /// <param name="index">The place.</param>
    /// <param name="item">The item.</param>
    /// <param name="hasRoom">Whether the copied leaf gets its full width, for <see cref="SetInPlace"/>.</param>
    internal Trie<T> Set(int index, T item, bool hasRoom = false)
    {
        var isFull = index == Width << height;
        var (top, level) = isFull ? (new Child[] { new(root) }, height + Bits) : (root, height);
        return new(Changed(top, level, index, item, hasRoom), level, Math.Max(Count, index + 1));
    }

    /// <summary>Writes to a leaf that the caller owns. The place may be the one behind the last.</summary>
    internal Trie<T> SetInPlace(int index, T item)
    {
        LeafOf(index)[index & (Width - 1)] = item;
        return new(root, height, Math.Max(Count, index + 1));
    }

    /// <summary>Adds the places at which another array of the same length differs. Shared nodes are skipped.</summary>
    internal void AddDifferences(Trie<T> other, List<int> places) =>
        AddDifferences(root, other.root, height, 0, places);

    /// <summary>Whether another array of the same length has equal items. Shared nodes are skipped.</summary>
    internal bool HasSameItems(Trie<T> other) => AddDifferences(root, other.root, height, 0, null);

    // Without a list, it stops at the first difference and returns false.
    private bool AddDifferences(object mine, object theirs, int level, int first, List<int>? places)
    {
        if (level == 0)
        {
            var (items, others) = (Unsafe.As<T[]>(mine), Unsafe.As<T[]>(theirs));
            for (var at = 0; at < Math.Min(Width, Count - first); at++)
            {
                if (!EqualityComparer<T>.Default.Equals(items[at], others[at]))
                {
                    if (places is null)
                    {
                        return false;
                    }

                    places.Add(first | at);
                }
            }

            return true;
        }

        var (nodes, otherNodes) = (Unsafe.As<Child[]>(mine), Unsafe.As<Child[]>(theirs));
        for (var at = 0; at < nodes.Length; at++)
        {
            var (node, otherNode) = (nodes[at].Node, otherNodes[at].Node);
            if (node != otherNode && !AddDifferences(node, otherNode, level - Bits, first | (at << level), places))
            {
                return false;
            }
        }

        return true;
    }

    private static object Changed(object? node, int level, int index, T item, bool hasRoom)
    {
        var at = (index >> level) & (Width - 1);
        if (level == 0)
        {
            var items = Copy(Unsafe.As<T[]>(node), hasRoom ? Width - 1 : at);
            items[at] = item;
            return items;
        }

        var nodes = Copy(Unsafe.As<Child[]>(node), at);
        nodes[at] = new(Changed(nodes[at].Node, level - Bits, index, item, hasRoom));
        return nodes;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static TItem[] Copy<TItem>(TItem[]? items, int at)
    {
        var copy = new TItem[Math.Max(items?.Length ?? 0, at + 1)];
        new ReadOnlySpan<TItem>(items).CopyTo(copy);
        return copy;
    }

    private T[] LeafOf(int index)
    {
        var node = root;
        for (var level = height; level > 0; level -= Bits)
        {
            node = Unsafe.As<Child[]>(node)[(index >> level) & (Width - 1)].Node;
        }

        return Unsafe.As<T[]>(node);
    }
}

/// <summary>A node of a trie. A store into an array of structs needs no covariance check.</summary>
internal readonly record struct Child(object Node);
