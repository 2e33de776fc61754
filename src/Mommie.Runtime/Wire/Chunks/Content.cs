namespace Mommie.Runtime.Wire.Chunks;

/// <summary>A complete value in a <see cref="ChunkStore"/>. A reference to it pins the value and all its chunks.</summary>
internal sealed class Content(IChunk root)
{
    private HashSet<ChunkId>? chunks;

    public IChunk Root => root;

    public ChunkId Id => root.Id;

    /// <summary>The decoded value, which all statements with this root share.</summary>
    public object? Value { get; set; }

    /// <summary>The peers that were sent it, by this node or another, and need no push.</summary>
    public HashSet<Principal> Holders { get; } = [];

    /// <summary>The peers that may fetch it.</summary>
    public HashSet<Principal> Readers { get; } = [];

    /// <summary>Whether every peer may fetch it.</summary>
    public bool IsPublic { get; set; }

    /// <summary>Whether a chunk is part of it. The first question about a chunk below the root indexes the tree.</summary>
    public bool Contains(ChunkId id)
    {
        if (id == Id)
        {
            return true;
        }

        if (chunks is null)
        {
            chunks = [];
            Index(root, chunks);
        }

        return chunks.Contains(id);
    }

    private static void Index(IChunk parent, HashSet<ChunkId> ids)
    {
        foreach (var child in parent.Children)
        {
            if (ids.Add(child.Id))
            {
                Index(child, ids);
            }
        }
    }
}

/// <summary>A Merkle root in a record.</summary>
/// <param name="Id">The root.</param>
/// <param name="Type">The TYPE of the value.</param>
internal readonly record struct RootReference(ChunkId Id, string Type);
