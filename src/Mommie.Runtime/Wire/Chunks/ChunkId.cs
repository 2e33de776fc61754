using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Mommie.Runtime.Wire.Chunks;

/// <summary>Names a chunk by its hash, and states the size of its subtree, so that a receiver knows the cost before it fetches.</summary>
/// <param name="High">The first half of the hash.</param>
/// <param name="Low">The second half.</param>
/// <param name="Length">The bytes in the pages of the subtree.</param>
/// <param name="Pages">The number of those pages.</param>
internal readonly record struct ChunkId(UInt128 High, UInt128 Low, long Length, int Pages)
{
    /// <summary>The bytes of an encoded id.</summary>
    public const int Size = HashSize + sizeof(long) + sizeof(int);

    private const int HashSize = SHA256.HashSizeInBytes;

    [ThreadStatic]
    private static IncrementalHash? sha256;

    /// <summary>Whether some value can have these sizes.</summary>
    public bool IsPlausible =>
        Pages is >= 0 and <= PagedValue.MaxPages && Length >= 0 && Length <= (long)Pages * Page.MaxLength;

    /// <summary>Hashes a chunk. The level separates the domains: no page has the hash of a branch.</summary>
    public static ChunkId Of(int level, ReadOnlySpan<byte> bytes, long length, int pages)
    {
        Span<byte> hash = stackalloc byte[HashSize];
        sha256 ??= IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        sha256.AppendData([(byte)level]);
        sha256.AppendData(bytes);
        sha256.GetHashAndReset(hash);
        return Of(hash, length, pages);
    }

    /// <summary>Reads the first <see cref="Size"/> bytes.</summary>
    public static ChunkId Read(ReadOnlySpan<byte> bytes) =>
        Of(
            bytes,
            BinaryPrimitives.ReadInt64LittleEndian(bytes[HashSize..]),
            BinaryPrimitives.ReadInt32LittleEndian(bytes[(HashSize + sizeof(long))..])
        );

    /// <summary>Reads ids that stand side by side.</summary>
    /// <returns>Null if the bytes are no whole number of plausible ids.</returns>
    public static ChunkId[]? ReadAll(ReadOnlySpan<byte> bytes)
    {
        var ids = new ChunkId[bytes.Length / Size];
        for (var i = 0; i < ids.Length; i++)
        {
            ids[i] = Read(bytes[(i * Size)..]);
        }

        return bytes.Length % Size == 0 && Array.TrueForAll(ids, id => id.IsPlausible) ? ids : null;
    }

    /// <summary>Writes ids side by side.</summary>
    public static byte[] WriteAll(IReadOnlyList<ChunkId> ids)
    {
        var bytes = new byte[ids.Count * Size];
        for (var i = 0; i < ids.Count; i++)
        {
            ids[i].Write(bytes.AsSpan(i * Size));
        }

        return bytes;
    }

    /// <summary>Writes <see cref="Size"/> bytes.</summary>
    public void Write(Span<byte> bytes)
    {
        WriteHash(bytes);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[HashSize..], Length);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[(HashSize + sizeof(long))..], Pages);
    }

    public byte[] Hash()
    {
        var hash = new byte[HashSize];
        WriteHash(hash);
        return hash;
    }

    /// <inheritdoc/>
    public override string ToString() => $"{High:x32}{Low:x32}";

    private static ChunkId Of(ReadOnlySpan<byte> hash, long length, int pages) =>
        new(
            BinaryPrimitives.ReadUInt128BigEndian(hash),
            BinaryPrimitives.ReadUInt128BigEndian(hash[(HashSize / 2)..]),
            length,
            pages
        );

    private void WriteHash(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt128BigEndian(bytes, High);
        BinaryPrimitives.WriteUInt128BigEndian(bytes[(HashSize / 2)..], Low);
    }
}
