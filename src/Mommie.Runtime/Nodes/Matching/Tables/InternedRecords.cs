using System.Buffers.Binary;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// The recent records of a type that recurs inside other records, as a request does in each phase of a protocol. The caches
/// are direct-mapped, so a collision only costs a decoding or an encoding.
/// </summary>
/// <param name="principals">How many principals there are. About as many records are in flight.</param>
internal sealed class InternedRecords(int principals)
{
    private const int MinSlots = 8;
    private const int SlotsPerRecord = 8;

    // Inside another record the length is not known before decoding, so the first bytes are the key.
    private Slot[] byPrefix = new Slot[MinSlots];
    private Slot[] byValue = new Slot[MinSlots];

    /// <summary>The remembered record whose encoding the bytes begin with; null if there is none.</summary>
    internal object? FindAtStart(ReadOnlySpan<byte> bytes, out int length)
    {
        var known = bytes.Length < sizeof(long) ? default : Find(byPrefix, PrefixHash(bytes));
        length = known.Statement?.Record.Length ?? 0;
        return length > 0 && bytes.StartsWith(known.Statement!.Record.Span) ? known.Record : null;
    }

    /// <summary>A statement that encodes this very object; null if none is remembered.</summary>
    internal WireStatement? FindSource(object record)
    {
        var known = Find(byValue, record.GetHashCode());
        return ReferenceEquals(known.Record, record) ? known.Statement : null;
    }

    /// <summary>Remembers a small record. It stays in memory until another one takes its slots.</summary>
    /// <param name="statement">Its statement.</param>
    /// <param name="record">The record.</param>
    /// <param name="held">How many statements of its type the node holds.</param>
    internal void Remember(WireStatement statement, object record, int held)
    {
        var bytes = statement.Record.Span;
        if (bytes.Length < sizeof(long))
        {
            return;
        }

        if (Math.Min(held, principals) * SlotsPerRecord > byPrefix.Length)
        {
            (byPrefix, byValue) = (Doubled(byPrefix), Doubled(byValue));
        }

        Enter(byPrefix, new(PrefixHash(bytes), statement, record));
        Enter(byValue, new(record.GetHashCode(), statement, record));
    }

    private static int PrefixHash(ReadOnlySpan<byte> bytes) =>
        HashCode.Combine(
            BinaryPrimitives.ReadInt32LittleEndian(bytes),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[sizeof(int)..])
        );

    // Comparing the hash first avoids a cache miss on an old statement.
    private static Slot Find(Slot[] slots, int hash) =>
        slots[hash & (slots.Length - 1)] is var slot && slot.Hash == hash ? slot : default;

    private static void Enter(Slot[] slots, Slot slot) => slots[slot.Hash & (slots.Length - 1)] = slot;

    private static Slot[] Doubled(Slot[] slots)
    {
        var larger = new Slot[2 * slots.Length];
        foreach (var slot in slots)
        {
            if (slot.Record is not null)
            {
                Enter(larger, slot);
            }
        }

        return larger;
    }

    private readonly record struct Slot(int Hash, WireStatement? Statement, object? Record);
}
