using System.Buffers;
using System.Buffers.Binary;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>The state at a backup's position, kept while the operator reads it as a stream of length-prefixed pages.</summary>
internal sealed class PinnedSnapshot
{
    private const int PartBytes = 1 << 20;

    // Where each page begins in the stream, then the stream's length.
    private readonly long[] offsets;

    public PinnedSnapshot(long position, IReadOnlyList<Page> pages)
    {
        (Position, Pages) = (position, [.. pages]);
        offsets = new long[pages.Count + 1];
        for (var i = 0; i < pages.Count; i++)
        {
            offsets[i + 1] = offsets[i] + sizeof(int) + pages[i].Bytes.Length;
        }
    }

    public long Position { get; }

    public IReadOnlyList<Page> Pages { get; }

    public long Length => offsets[^1];

    /// <summary>The next part of the stream; empty at its end.</summary>
    public ReadOnlyMemory<byte> Read(long offset)
    {
        var part = new ArrayBufferWriter<byte>((int)Math.Clamp(Length - offset, 1, PartBytes));
        var found = Array.BinarySearch(offsets, offset);
        Span<byte> prefix = stackalloc byte[sizeof(int)];
        for (var i = found >= 0 ? found : ~found - 1; i < Pages.Count && part.WrittenCount < PartBytes; i++)
        {
            BinaryPrimitives.WriteInt32LittleEndian(prefix, Pages[i].Bytes.Length);
            Append(prefix, offsets[i]);
            Append(Pages[i].Bytes.Span, offsets[i] + sizeof(int));
        }

        return part.WrittenMemory;

        void Append(ReadOnlySpan<byte> bytes, long start)
        {
            var unread = bytes[(int)Math.Clamp(offset - start, 0, bytes.Length)..];
            part.Write(unread[..Math.Min(unread.Length, PartBytes - part.WrittenCount)]);
        }
    }
}
