using System.Buffers.Binary;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// The recent records of a type that recurs inside other records, as a request does in each phase of a protocol. They lie in a
/// ring, in the order in which later phases mostly ask for them. Its two indices are direct-mapped, so a collision only costs a
/// decoding or an encoding.
/// </summary>
/// <param name="principals">How many principals there are. About as many records are in flight.</param>
internal sealed class InternedRecords(int principals)
{
    private const int EntriesPerRecord = 2;
    private const int SlotsPerEntry = 8;
    private const int MaxEntries = 1 << 16;

    private Entry[] ring = new Entry[EntriesPerRecord];
    private Slot[] slots = new Slot[EntriesPerRecord * SlotsPerEntry];
    private int next;

    /// <summary>The remembered record whose encoding the bytes begin with; null if there is none.</summary>
    internal object? FindAtStart(ReadOnlySpan<byte> bytes, out int length)
    {
        length = 0;
        if (!BinaryPrimitives.TryReadInt64LittleEndian(bytes, out var prefix))
        {
            return null;
        }

        ref readonly var known = ref ring[SlotOf(Integers.Hash(prefix)).ByPrefix];
        length = known.Bytes.Length;
        return known.Prefix == prefix && bytes.StartsWith(known.Bytes.Span) ? known.Record : null;
    }

    /// <summary>The encoding of this very object; empty if none is remembered.</summary>
    internal ReadOnlySpan<byte> EncodingOf(object record)
    {
        ref readonly var known = ref ring[SlotOf(record.GetHashCode()).ByValue];
        return ReferenceEquals(known.Record, record) ? known.Bytes.Span : default;
    }

    /// <summary>Remembers a small record. It stays in memory until the ring has come round.</summary>
    /// <param name="bytes">Its encoding.</param>
    /// <param name="record">The record.</param>
    /// <param name="held">How many statements of its type the node holds.</param>
    internal void Remember(ReadOnlyMemory<byte> bytes, object record, int held)
    {
        // Inside another record the length is not known before decoding, so the first bytes are the key.
        if (!BinaryPrimitives.TryReadInt64LittleEndian(bytes.Span, out var prefix))
        {
            return;
        }

        if (Math.Min(held, principals) * EntriesPerRecord > ring.Length && ring.Length < MaxEntries)
        {
            Grow();
        }

        Enter(new(prefix, bytes, record));
    }

    private ref Slot SlotOf(int hash) => ref slots[HashTable.Mix(hash) & (slots.Length - 1)];

    private void Enter(in Entry entry)
    {
        ring[next] = entry;
        SlotOf(Integers.Hash(entry.Prefix)).ByPrefix = SlotOf(entry.Record!.GetHashCode()).ByValue = (ushort)next;
        next = (next + 1) & (ring.Length - 1);
    }

    private void Grow()
    {
        Entry[] oldestFirst = [.. ring.AsSpan(next), .. ring.AsSpan(0, next)];
        (ring, slots, next) = (new Entry[2 * ring.Length], new Slot[2 * slots.Length], 0);
        foreach (var entry in oldestFirst.Where(entry => entry.Record is not null))
        {
            Enter(entry);
        }
    }

    private readonly record struct Entry(long Prefix, ReadOnlyMemory<byte> Bytes, object? Record);

    // Indices of the ring.
    private record struct Slot(ushort ByPrefix, ushort ByValue);
}
