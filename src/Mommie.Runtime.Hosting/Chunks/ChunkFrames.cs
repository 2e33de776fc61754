using System.Buffers;
using System.Buffers.Binary;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>Encodes what nodes exchange about chunks.</summary>
internal static class ChunkFrames
{
    /// <summary>Requests chunks of the value with the given root.</summary>
    public static void WriteRequest(FrameBuffer output, ChunkId root, IEnumerable<ChunkId> wanted)
    {
        var start = output.Begin(FrameKind.ChunkRequest);
        output.Write(ChunkId.WriteAll([root, .. wanted]));
        output.End(start);
    }

    /// <summary>Answers the oldest open request; an empty frame says that the chunk is not here.</summary>
    public static void WriteChunk(FrameBuffer output, IChunk? chunk)
    {
        var start = output.Begin(FrameKind.Chunk);
        if (chunk is not null)
        {
            output.Write([(byte)chunk.Level]);
            output.Write(chunk.Bytes.Span);
        }

        output.End(start);
    }

    /// <summary>Writes a whole value: each page behind its length.</summary>
    public static void WritePages(IBufferWriter<byte> output, IChunk root)
    {
        foreach (var page in MerkleTree.PagesOf(root))
        {
            BinaryPrimitives.WriteInt32LittleEndian(output.GetSpan(sizeof(int)), page.Bytes.Length);
            output.Advance(sizeof(int));
            output.Write(page.Bytes.Span);
        }
    }

    /// <summary>Reads what <see cref="WritePages"/> wrote.</summary>
    /// <returns>The root; null if the bytes are malformed or the value is large.</returns>
    public static IChunk? ReadPages(ReadOnlySpan<byte> bytes)
    {
        var pages = new List<Page>();
        for (var cost = 0L; !bytes.IsEmpty; bytes = bytes[(sizeof(int) + pages[^1].Bytes.Length)..])
        {
            if (!BinaryPrimitives.TryReadUInt32LittleEndian(bytes, out var length))
            {
                return null;
            }

            cost += (long)length + ChunkSizes.Overhead;
            if (length > bytes.Length - sizeof(int) || cost > ChunkSizes.Large)
            {
                return null;
            }

            pages.Add(new(bytes.Slice(sizeof(int), (int)length).ToArray()));
        }

        return new PagedValue(pages).Tree;
    }
}
