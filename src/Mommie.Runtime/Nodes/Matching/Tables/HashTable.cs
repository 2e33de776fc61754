using System.Numerics;
using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Values by a hash, at positions that never change. The caller compares keys. A failed lookup reads one cache line, and removal
/// by position needs no key. Positions are reused last in, first out, so their order is that of a <c>Dictionary</c>.
/// </summary>
/// <typeparam name="TValue">The type of the values.</typeparam>
internal struct HashTable<TValue>()
{
    private const int InUse = -1;

    // Up to this size a table is at most a quarter full: a second probe is a mispredicted branch.
    private const int MaxSparse = 1024;

    // Linear probing, at least half empty. A slot is 0, or the upper bits of a hash above a position + 1.
    private int[] slots = HashTable.NoSlots;
    private Entry[] entries = [];

    // The number of slots less one. Reading it from the array would be a cache miss before that of the slot.
    private int mask;

    // The first free position + 1.
    private int free;

    internal int Count { get; private set; }

    /// <summary>An upper bound of the positions in use.</summary>
    internal int Length { get; private set; }

    internal readonly ref TValue this[int position] => ref entries[position].Value;

    internal readonly bool IsInUse(int position) => entries[position].NextFree == InUse;

    /// <summary>The positions of the values with a hash, and rarely of others.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly HashTable.Candidates Find(int hash) => new(slots, mask, HashTable.Mix(hash));

    /// <summary>Starts loading what <see cref="Find"/> reads.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly void PrefetchSlot(int hash) => Prefetch.At(ref slots[HashTable.Mix(hash) & mask]);

    /// <returns>The position of the value.</returns>
    internal int Add(int hash, TValue value)
    {
        if (Count == entries.Length)
        {
            Grow();
        }

        var position = free == 0 ? Length++ : free - 1;
        ref var entry = ref entries[position];
        free = entry.NextFree;
        (entry.Hash, entry.NextFree, entry.Value) = (HashTable.Mix(hash), InUse, value);
        Count++;
        Enter(entry.Hash, position);
        return position;
    }

    internal void RemoveAt(int position)
    {
        ref var entry = ref entries[position];
        var gap = entry.Hash & mask;
        while ((slots[gap] & mask) != position + 1)
        {
            gap = (gap + 1) & mask;
        }

        // Later slots of the run move back, unless that would put them before their home.
        for (var at = (gap + 1) & mask; slots[at] is var slot and not 0; at = (at + 1) & mask)
        {
            if (((at - entries[(slot & mask) - 1].Hash) & mask) >= ((at - gap) & mask))
            {
                (slots[gap], gap) = (slot, at);
            }
        }

        slots[gap] = 0;
        (entry.NextFree, entry.Value, free) = (free, default!, position + 1);
        Count--;
    }

    /// <summary>A table with the same values, at other positions, and no more room than they need.</summary>
    internal readonly HashTable<TValue> Trimmed()
    {
        var trimmed = new HashTable<TValue> { entries = new Entry[BitOperations.RoundUpToPowerOf2((uint)Count + 1)] };
        foreach (var entry in entries.AsSpan(0, Length))
        {
            if (entry.NextFree == InUse)
            {
                trimmed.entries[trimmed.Length++] = entry;
            }
        }

        trimmed.Count = Count;
        trimmed.Rehash();
        return trimmed;
    }

    private readonly void Enter(int mixed, int position)
    {
        var at = mixed & mask;
        while (slots[at] != 0)
        {
            at = (at + 1) & mask;
        }

        slots[at] = (mixed & ~mask) | (position + 1);
    }

    private void Grow()
    {
        Array.Resize(ref entries, Math.Max(4, 2 * entries.Length));
        Rehash();
    }

    // No position is free.
    private void Rehash()
    {
        slots = new int[(entries.Length <= MaxSparse ? 4 : 2) * entries.Length];
        mask = slots.Length - 1;
        for (var position = 0; position < Length; position++)
        {
            Enter(entries[position].Hash, position);
        }
    }

    private struct Entry
    {
        internal int Hash;
        internal int NextFree;
        internal TValue Value;
    }
}

/// <summary>The part of <see cref="HashTable{TValue}"/> that does not depend on the values.</summary>
internal static class HashTable
{
    /// <summary>No position.</summary>
    internal const int None = -1;

    internal static readonly int[] NoSlots = [0];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static int Mix(int hash) => (int)(((uint)hash * 0x9E3779B97F4A7C15UL) >> 32);

    /// <summary>Enumerates the positions whose slots agree with a hash.</summary>
    internal struct Candidates(int[] slots, int mask, int mixed)
    {
        private readonly int tag = mixed;
        private int at = mixed;

        public int Current { get; private set; }

        public readonly Candidates GetEnumerator() => this;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public bool MoveNext()
        {
            while (slots[at++ & mask] is var slot and not 0)
            {
                if (((slot ^ tag) & ~mask) == 0)
                {
                    Current = (slot & mask) - 1;
                    return true;
                }
            }

            return false;
        }
    }
}

/// <summary>A reference as a struct. Generic code is specialised for it, and a store into an array needs no covariance check.</summary>
internal readonly record struct Reference(object Target);
