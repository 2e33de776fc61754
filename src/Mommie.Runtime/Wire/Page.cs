using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Wire;

/// <summary>
/// An immutable part of a <see cref="PagedValue"/>. It is hashed once, so use the same object again while its bytes are
/// unchanged.
/// </summary>
public sealed class Page : IChunk
{
    /// <summary>The largest page, in bytes.</summary>
    public const int MaxLength = 4 << 20;

    private ChunkId id;
    private volatile bool isHashed;

    /// <summary>Makes a page without copying.</summary>
    /// <param name="bytes">Its bytes, possibly none. They must never change.</param>
    /// <exception cref="ArgumentOutOfRangeException">There are more than <see cref="MaxLength"/>.</exception>
    public Page(ReadOnlyMemory<byte> bytes)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bytes.Length, MaxLength);
        Bytes = bytes;
    }

    /// <summary>The bytes.</summary>
    public ReadOnlyMemory<byte> Bytes { get; }

    ChunkId IChunk.Id
    {
        get
        {
            // Threads that race here write the same value.
            if (!isHashed)
            {
                id = ChunkId.Of(0, Bytes.Span, Bytes.Length, 1);
                isHashed = true;
            }

            return id;
        }
    }

    int IChunk.Level => 0;

    IChunk[] IChunk.Children => [];

    WeakReference<Branch>? IChunk.Parent { get; set; }
}
