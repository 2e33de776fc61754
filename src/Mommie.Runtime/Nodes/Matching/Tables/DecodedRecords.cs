using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Decodes the records of one type, and interns them by their bytes. The issuers of a quorum send the same bytes at about the
/// same time, and a request recurs inside the records of each phase. The caches are direct-mapped: a collision costs a decoding.
/// </summary>
/// <typeparam name="TRecord">The type of the records.</typeparam>
/// <param name="format">How they are written.</param>
/// <param name="core">The node.</param>
internal sealed class DecodedRecords<TRecord>(Format<TRecord> format, NodeCore core)
    where TRecord : class, IRecord
{
    private const int MinSlots = 16;
    private const int MaxSlots = 4096;
    private const int SlotsPerStatement = 8;
    private const int LongestSmall = 1024;

    private readonly bool isNested = format is Wire.Kinds.InternedFormat<TRecord>;
    private Slot[] byBytes = new Slot[MinSlots];

    // For records that recur inside others. There the length is not known before decoding, so the first bytes are the key.
    private Slot[] byPrefix = new Slot[MinSlots];
    private Slot[] byValue = new Slot[MinSlots];

    /// <summary>Decodes a statement's record.</summary>
    /// <param name="statement">The statement.</param>
    /// <param name="isStored">Whether it comes from the node's own snapshot.</param>
    /// <param name="record">The record.</param>
    internal bool TryRead(WireStatement statement, bool isStored, [NotNullWhen(true)] out TRecord? record)
    {
        var bytes = statement.Record.Span;
        var known = SlotOf(byBytes, statement.RecordHash);
        if (known.Statement?.RecordHash == statement.RecordHash && known.Statement.Record.Span.SequenceEqual(bytes))
        {
            record = known.Record;
            return true;
        }

        var reader = new WireReader(bytes, core.Principals) { IsStored = isStored, Interned = core };
        return format.TryRead(ref reader, out record) && reader.Rest.IsEmpty;
    }

    /// <summary>The remembered record whose encoding the bytes begin with; null if there is none.</summary>
    internal TRecord? FindAtStart(ReadOnlySpan<byte> bytes, out int length)
    {
        var known = bytes.Length < sizeof(long) ? default : SlotOf(byPrefix, PrefixHash(bytes));
        length = known.Statement?.Record.Length ?? 0;
        return length > 0 && bytes.StartsWith(known.Statement!.Record.Span) ? known.Record : null;
    }

    /// <summary>The statement from which this very object was decoded; null if it is not remembered.</summary>
    internal WireStatement? FindSource(object record)
    {
        var known = SlotOf(byValue, record.GetHashCode());
        return ReferenceEquals(known.Record, record) ? known.Statement : null;
    }

    /// <summary>Remembers the decoded record of a statement that has arrived and is held.</summary>
    /// <param name="statement">The statement.</param>
    /// <param name="record">Its record.</param>
    /// <param name="held">How many statements the table holds.</param>
    internal void Remember(WireStatement statement, TRecord record, int held)
    {
        if (byBytes.Length < MaxSlots && held * SlotsPerStatement > byBytes.Length)
        {
            Grow();
        }

        Enter(new(statement, record));
    }

    /// <summary>Lets go of a large record when its statement leaves the node.</summary>
    internal void Forget(WireStatement statement)
    {
        ref var slot = ref SlotOf(byBytes, statement.RecordHash);
        if (ReferenceEquals(slot.Statement, statement) && !IsSmall(statement.Record.Span))
        {
            slot = default;
        }
    }

    private static bool IsSmall(ReadOnlySpan<byte> bytes) =>
        bytes.Length <= LongestSmall && !ChunkStore.MayContainRoot(bytes);

    private static int PrefixHash(ReadOnlySpan<byte> bytes) =>
        HashCode.Combine(
            BinaryPrimitives.ReadInt32LittleEndian(bytes),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[4..])
        );

    private static ref Slot SlotOf(Slot[] slots, int hash) => ref slots[hash & (slots.Length - 1)];

    private void Enter(Slot slot)
    {
        SlotOf(byBytes, slot.Statement!.RecordHash) = slot;
        if (isNested && slot.Statement.Record.Span is { Length: >= sizeof(long) } bytes && IsSmall(bytes))
        {
            SlotOf(byPrefix, PrefixHash(bytes)) = slot;
            SlotOf(byValue, slot.Record.GetHashCode()) = slot;
        }
    }

    private void Grow()
    {
        var old = byBytes;
        byBytes = new Slot[2 * old.Length];
        if (isNested)
        {
            (byPrefix, byValue) = (new Slot[byBytes.Length], new Slot[byBytes.Length]);
        }

        foreach (var slot in old)
        {
            if (slot.Statement is not null)
            {
                Enter(slot);
            }
        }
    }

    private readonly record struct Slot(WireStatement? Statement, TRecord Record);
}
