using Mommie.Runtime.Wire;

namespace Mommie.Replication.State;

/// <summary>A segment of the list of entries that a table's writes have replaced, in order.</summary>
/// <remarks>References lead only to newer segments, so one is collected once no snapshot begins in it or before it.</remarks>
internal sealed class UndoLog(int capacity)
{
    private const int MaxSegmentBytes = 32 << 10;

    private readonly byte[] bytes = GC.AllocateUninitializedArray<byte>(capacity);
    private UndoLog? next;

    public int Length { get; private set; }

    /// <summary>In the last segment of a log that has ended, the table's pages at that moment.</summary>
    public IReadOnlyList<Page>? End { get; set; }

    /// <summary>Notes the encoded entry that a key had before a write, and returns the segment that is now the last.</summary>
    public UndoLog Add(ReadOnlySpan<byte> old, bool existed)
    {
        var size = 1 + old.Length;
        if (size > bytes.Length - Length)
        {
            return (next = new(Math.Max(size, Math.Min(2 * bytes.Length, MaxSegmentBytes)))).Add(old, existed);
        }

        bytes[Length] = existed ? (byte)1 : (byte)0;
        old.CopyTo(bytes.AsSpan(Length + 1));
        Length += size;
        return this;
    }

    /// <summary>The writes after an offset of this segment, newest first, and the last segment.</summary>
    public (Stack<(PageEntry Old, bool Existed)> Writes, UndoLog Last) Since(int offset)
    {
        var writes = new Stack<(PageEntry, bool)>();
        for (var segment = this; ; (segment, offset) = (segment.next, 0))
        {
            while (offset < segment.Length)
            {
                var old = PageEntry.Read(segment.bytes.AsMemory(offset + 1));
                writes.Push((old, segment.bytes[offset] != 0));
                offset += 1 + old.Size;
            }

            if (segment.next is null)
            {
                return (writes, segment);
            }
        }
    }
}
