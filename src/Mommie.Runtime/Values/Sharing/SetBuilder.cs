using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Sharing;

/// <summary>What a set consists of. Where there are many members, versions that grew from one another share most of it.</summary>
/// <param name="Items">The members in the order in which they were added, and more behind them.</param>
/// <param name="Length">How many of the items concern this version.</param>
/// <param name="Count">How many of these are members.</param>
/// <param name="Removed">The positions of the others; none where there is no index.</param>
/// <param name="Index">Finds members; null where there are few.</param>
/// <param name="HashSum">The sum of the members' mixed hashes; not known yet where there is no index.</param>
internal readonly record struct SetParts<T>(
    T[] Items,
    int Length,
    int Count,
    ulong[]? Removed,
    MemberIndex<T>? Index,
    int HashSum
)
    where T : notnull
{
    internal static SetParts<T> Empty => new([], 0, 0, null, null, 0);

    /// <summary>An empty set that grows to a size without copying.</summary>
    internal static SetParts<T> WithRoom(int size)
    {
        const int MinRoom = 32;
        var index = size < MinRoom ? null : new MemberIndex<T>(size + (size / 4));
        return Empty with { Items = index?.Items ?? [], Index = index };
    }

    /// <summary>The hash by which a member is found.</summary>
    internal static int HashOf(T item) =>
        typeof(T) == typeof(long) ? Integers.Hash((long)(object)item) : item.GetHashCode();

    /// <summary>Equality of values. Records are mostly interned, which spares the comparer.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static bool AreEqual(T left, T right) =>
        (!typeof(T).IsValueType && ReferenceEquals(left, right)) || EqualityComparer<T>.Default.Equals(left, right);

    /// <summary>What a member adds to the hash of a set. It is a sum: the order of the members must not show.</summary>
    internal static int Mix(int hash) => unchecked(hash * -1640531535);

    /// <summary>The version that also has the next member of the index.</summary>
    internal SetParts<T> WithNext(int hash) =>
        new(Items, Length + 1, Count + 1, Removed, Index, unchecked(HashSum + Mix(hash)));

    /// <summary>The position of a member; -1 where the value is none.</summary>
    internal int IndexOf(T item)
    {
        if (Index is not null)
        {
            return Index.IndexOf(item, HashOf(item), Length, Removed);
        }

        var items = Items;
        if (typeof(T) == typeof(Principal))
        {
            return ((Principal)(object)item).IndexIn(new(Unsafe.As<Principal[]>(items), 0, Length));
        }

        for (var i = 0; i < Length; i++)
        {
            if (AreEqual(items[i], item))
            {
                return i;
            }
        }

        return -1;
    }
}

/// <summary>Adds members to a set, which stays as it is.</summary>
/// <param name="parts">The set.</param>
/// <param name="expected">How many members may come.</param>
internal struct SetBuilder<T>(SetParts<T> parts, int expected)
    where T : notnull
{
    // Below this size a scan is faster than hashing, and most sets of a protocol are small.
    private const int ScanLimit = 8;

    private bool ownsItems;

    internal SetParts<T> Parts { get; private set; } = parts;

    /// <summary>Adds a value where it is no member yet.</summary>
    /// <returns>Its position.</returns>
    internal int Add(T item)
    {
        var expectedWithThis = expected--;
        if (Parts.Index is null)
        {
            var known = Parts.IndexOf(item);
            if (known >= 0)
            {
                return known;
            }

            if (Parts.Length < ScanLimit)
            {
                return AddToFew(item, expectedWithThis);
            }

            BeginIndex(expectedWithThis);
        }

        var (length, index, hash) = (Parts.Length, Parts.Index!, SetParts<T>.HashOf(item));
        var position = index.IndexOf(item, hash, length, Parts.Removed);
        if (position >= 0)
        {
            return position;
        }

        if (!index.TryAppend(item, hash, length))
        {
            index = index.Copy(length, expectedWithThis);
            index.TryAppend(item, hash, length);
            Parts = Parts with { Items = index.Items, Index = index };
        }

        Parts = Parts.WithNext(hash);
        return length;
    }

    private int AddToFew(T item, int more)
    {
        var (items, length) = (Parts.Items, Parts.Length);
        if (!ownsItems || length == items.Length)
        {
            var room = ownsItems ? 2 * length : length + Math.Max(more, 1);
            items = new T[Math.Min(room, ScanLimit)];
            Parts.Items.AsSpan(0, length).CopyTo(items);
            ownsItems = true;
        }

        items[length] = item;
        Parts = new(items, length + 1, length + 1, null, null, 0);
        return length;
    }

    private void BeginIndex(int more)
    {
        var index = new MemberIndex<T>(Parts.Length + Math.Max(Parts.Length, more));
        var sum = 0;
        for (var i = 0; i < Parts.Length; i++)
        {
            var hash = SetParts<T>.HashOf(Parts.Items[i]);
            index.TryAppend(Parts.Items[i], hash, i);
            sum = unchecked(sum + SetParts<T>.Mix(hash));
        }

        Parts = Parts with { Items = index.Items, Index = index, HashSum = sum };
    }
}
