using System.Numerics;

namespace Mommie.Runtime.Sharing;

/// <summary>
/// Finds the members of all versions of a set that grew from one another. Only the version that claimed a place writes, one after
/// the other; any number may read meanwhile, and pass over what lies behind their own end.
/// </summary>
internal sealed class MemberIndex<T>
    where T : notnull
{
    private readonly Growth<T> growth;

    // Open addressing, a third empty at least. An entry is 0 or a hash above a position + 1, and is written once.
    private readonly long[] entries;
    private readonly int shift;

    internal MemberIndex(int capacity)
        : this([], capacity) { }

    private MemberIndex(ReadOnlySpan<T> beginning, int capacity)
    {
        growth = new(beginning, capacity);
        entries = new long[BitOperations.RoundUpToPowerOf2((uint)(capacity + (capacity / 2) + 1))];
        shift = 32 - BitOperations.Log2((uint)entries.Length);
    }

    internal T[] Items => growth.Items;

    /// <summary>For integers, the extremes of some prefix of the items. Threads may overwrite each other's: each is valid.</summary>
    internal Extremes? Extremes { get; set; }

    /// <summary>The position of a member of the version that is so long and has left out some positions; -1 where it is none.</summary>
    internal int IndexOf(T item, int hash, int length, ulong[]? removed)
    {
        for (var at = First(hash); ; at = (at + 1) & (entries.Length - 1))
        {
            var entry = Volatile.Read(ref entries[at]);
            if (entry == 0)
            {
                return -1;
            }

            var position = (int)entry - 1;
            if (
                (int)(entry >> 32) == hash
                && position < length
                && !Positions.Contains(removed, position)
                && SetParts<T>.AreEqual(Items[position], item)
            )
            {
                return position;
            }
        }
    }

    /// <summary>Adds a member behind a version's last one; false where another version added another one, or no room is left.</summary>
    internal bool TryAppend(T item, int hash, int length)
    {
        if (!growth.TryClaim(length, item))
        {
            return growth.HasNext(length, item);
        }

        Enter(hash, length);
        growth.Publish(length);
        return true;
    }

    /// <summary>An index for the versions that grow from one that is so long, with room for some members more.</summary>
    internal MemberIndex<T> Copy(int length, int more)
    {
        // The version is the newest one and needs twice the room, or a branch, and few of these grow.
        var capacity = length + Math.Max(more, length == Items.Length ? length : length / 8);
        var copy = new MemberIndex<T>(Items.AsSpan(0, length), capacity);
        for (var i = 0; i < entries.Length; i++)
        {
            var entry = Volatile.Read(ref entries[i]);
            if (entry != 0 && (int)entry <= length)
            {
                copy.Enter((int)(entry >> 32), (int)entry - 1);
            }
        }

        return copy;
    }

    private void Enter(int hash, int position)
    {
        var at = First(hash);
        while (entries[at] != 0)
        {
            at = (at + 1) & (entries.Length - 1);
        }

        Volatile.Write(ref entries[at], ((long)hash << 32) | (uint)(position + 1));
    }

    // The upper bits of a product depend on all bits of the hash; the hash of an integer is the integer.
    private int First(int hash) => (int)(((uint)hash * 2654435769u) >> shift);
}
