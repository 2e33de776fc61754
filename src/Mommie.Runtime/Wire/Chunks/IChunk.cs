namespace Mommie.Runtime.Wire.Chunks;

/// <summary>A node of a Merkle tree, with everything below it: a <see cref="Page"/> or a <see cref="Branch"/>.</summary>
internal interface IChunk
{
    ChunkId Id { get; }

    /// <summary>0 for a page; otherwise one more than that of the children.</summary>
    int Level { get; }

    /// <summary>What is hashed after the level, sent and stored.</summary>
    ReadOnlyMemory<byte> Bytes { get; }

    IChunk[] Children { get; }

    /// <summary>The last branch that began with this chunk. It is reused if its other children are unchanged too.</summary>
    WeakReference<Branch>? Parent { get; set; }
}
