using System.Buffers;
using System.Buffers.Binary;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks.Storage;

/// <summary>Where a chunk is on disk.</summary>
/// <param name="Pack">The file.</param>
/// <param name="Offset">The start of its record.</param>
/// <param name="Size">The bytes of the record, with its header.</param>
internal readonly record struct Extent(Pack Pack, long Offset, int Size);

/// <summary>An append-only file of chunks. A record is the chunk's id, its length (4 bytes), its level (1) and its bytes.</summary>
internal sealed class Pack(long number, ILogStorage file) : IDisposable
{
    private const int HeaderSize = ChunkId.Size + sizeof(int) + 1;
    private const int BufferSize = 1 << 18;

    private ArrayBufferWriter<byte>? buffer;
    private bool isDirty;

    public long Number => number;

    public long Length { get; private set; } = file.Length;

    /// <summary>The chunks in it that are still needed.</summary>
    public HashSet<StoredChunk> Live { get; } = [];

    public long LiveBytes { get; set; }

    /// <summary>The records, up to the first that is torn. They are not verified.</summary>
    public IEnumerable<(ChunkId Id, Extent Extent)> Scan()
    {
        var header = new byte[HeaderSize];
        for (var at = 0L; file.Read(at, header) == HeaderSize; )
        {
            var length = BinaryPrimitives.ReadUInt32LittleEndian(header.AsSpan(ChunkId.Size));
            if (length > Page.MaxLength || at + HeaderSize + length > Length)
            {
                break;
            }

            var extent = new Extent(this, at, HeaderSize + (int)length);
            yield return (ChunkId.Read(header), extent);
            at += extent.Size;
        }
    }

    public (int Level, ReadOnlyMemory<byte> Bytes) Read(Extent extent)
    {
        var record = new byte[extent.Size];
        return file.Read(extent.Offset, record) == record.Length
            ? (record[HeaderSize - 1], record.AsMemory(HeaderSize))
            : throw new IOException($"{file.Name} is truncated");
    }

    /// <summary>Appends a chunk, which is durable after <see cref="Flush"/>.</summary>
    public Extent Append(ChunkId id, int level, ReadOnlySpan<byte> bytes)
    {
        buffer ??= new();
        var header = buffer.GetSpan(HeaderSize);
        id.Write(header);
        BinaryPrimitives.WriteInt32LittleEndian(header[ChunkId.Size..], bytes.Length);
        header[HeaderSize - 1] = (byte)level;
        buffer.Advance(HeaderSize);

        var extent = new Extent(this, Length, HeaderSize + bytes.Length);
        Length += HeaderSize;
        if (buffer.WrittenCount + bytes.Length > BufferSize)
        {
            WriteBuffer();
            file.Write(Length, bytes);
        }
        else
        {
            buffer.Write(bytes);
        }

        Length += bytes.Length;
        isDirty = true;
        return extent;
    }

    public void Flush()
    {
        if (isDirty)
        {
            WriteBuffer();
            file.Flush();
            isDirty = false;
        }
    }

    /// <summary>Flushes for the last time.</summary>
    public void Seal()
    {
        Flush();
        buffer = null;
    }

    public void Dispose() => file.Dispose();

    private void WriteBuffer()
    {
        file.Write(Length - buffer!.WrittenCount, buffer.WrittenSpan);
        buffer.ResetWrittenCount();
    }
}

/// <summary>A chunk on disk, whose whole subtree is there too.</summary>
internal sealed class StoredChunk(ChunkId id, StoredChunk[] children)
{
    public ChunkId Id => id;

    public StoredChunk[] Children => children;

    public Extent Extent { get; private set; }

    /// <summary>How many parents and holds refer to it.</summary>
    public int References { get; set; }

    public void MoveTo(Extent extent)
    {
        Discard();
        Extent = extent;
        extent.Pack.Live.Add(this);
        extent.Pack.LiveBytes += extent.Size;
    }

    /// <summary>Turns its record into garbage.</summary>
    public void Discard()
    {
        if (Extent.Pack?.Live.Remove(this) == true)
        {
            Extent.Pack.LiveBytes -= Extent.Size;
        }
    }
}
