namespace Mommie.Runtime.Wire.Chunks;

/// <summary>A complete value in a <see cref="ChunkStore"/>. A reference to it pins the value and all its chunks.</summary>
internal sealed class Content(IChunk root)
{
    public IChunk Root => root;

    public ChunkId Id => root.Id;

    /// <summary>The decoded value, which all statements with this root share.</summary>
    public object? Value { get; set; }

    /// <summary>The peers that were sent it, by this node or another, and need no push.</summary>
    public HashSet<Principal> Holders { get; } = [];
}

/// <summary>A Merkle root in a record.</summary>
/// <param name="Id">The root.</param>
/// <param name="Type">The TYPE of the value.</param>
internal readonly record struct RootReference(ChunkId Id, string Type);
