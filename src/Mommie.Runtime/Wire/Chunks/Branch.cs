namespace Mommie.Runtime.Wire.Chunks;

/// <summary>An interior node of a Merkle tree. Its bytes are the ids of its children.</summary>
internal sealed class Branch : IChunk
{
    public const int MinChildren = 8;
    public const int MaxChildren = 64;

    /// <summary>Enough for <see cref="PagedValue.MaxPages"/> with <see cref="MinChildren"/> in every branch.</summary>
    public const int MaxLevel = 8;

    public Branch(int level, IChunk[] children)
    {
        (Level, Children) = (level, children);
        Id = IdOf(level, Bytes.Span, ChildIds());
    }

    public ChunkId Id { get; }

    public int Level { get; }

    public ReadOnlyMemory<byte> Bytes => ChunkId.WriteAll(ChildIds());

    public IChunk[] Children { get; }

    public WeakReference<Branch>? Parent { get; set; }

    /// <summary>Validates the bytes of a branch from an untrusted source.</summary>
    /// <returns>The ids of its children; null unless it is the branch that <paramref name="id"/> names.</returns>
    public static ChunkId[]? Verify(ChunkId id, int level, ReadOnlySpan<byte> bytes) =>
        level is > 0 and <= MaxLevel
        && bytes.Length <= MaxChildren * ChunkId.Size
        && ChunkId.ReadAll(bytes) is { } children
        && Array.TrueForAll(children, child => child.Pages > 0)
        && IdOf(level, bytes, children) == id
            ? children
            : null;

    private static ChunkId IdOf(int level, ReadOnlySpan<byte> bytes, ChunkId[] children) =>
        ChunkId.Of(level, bytes, children.Sum(c => c.Length), children.Sum(c => c.Pages));

    private ChunkId[] ChildIds() => Array.ConvertAll(Children, child => child.Id);
}
