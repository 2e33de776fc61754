using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

// Mommie.Replication reads Merkle trees through these. It contains generated code, and so cannot be a friend of Mommie.Runtime.

/// <inheritdoc cref="ChunkId"/>
internal readonly record struct TreeId
{
    public const int Size = ChunkId.Size;
    public const int MaxChildren = Branch.MaxChildren;

    private readonly ChunkId id;

    internal TreeId(ChunkId id) => this.id = id;

    public long Length => id.Length;

    public int Pages => id.Pages;

    public static TreeId Of(Page page) => new(((IChunk)page).Id);

    public static TreeId OfBranch(int level, ReadOnlySpan<byte> bytes, TreeId[] children) =>
        new(ChunkId.Of(level, bytes, children.Sum(child => child.Length), children.Sum(child => child.Pages)));

    /// <inheritdoc cref="ChunkId.ReadAll"/>
    public static TreeId[]? ReadAll(ReadOnlySpan<byte> bytes) =>
        ChunkId.ReadAll(bytes) is { } ids ? Array.ConvertAll(ids, id => new TreeId(id)) : null;

    /// <inheritdoc cref="ChunkId.WriteAll"/>
    public static byte[] WriteAll(IEnumerable<TreeId> ids) => ChunkId.WriteAll([.. ids.Select(each => each.id)]);
}

/// <inheritdoc cref="IChunk"/>
internal readonly struct TreeNode
{
    private readonly IChunk chunk;

    private TreeNode(IChunk chunk) => this.chunk = chunk;

    public TreeId Id => new(chunk.Id);

    public int Level => chunk.Level;

    public ReadOnlyMemory<byte> Bytes => chunk.Bytes;

    /// <summary>Null for a branch.</summary>
    public Page? Page => chunk as Page;

    public TreeNode[] Children =>
        chunk.Level == 0 ? [] : Array.ConvertAll(chunk.Children, child => new TreeNode(child));

    public static TreeNode RootOf(PagedValue value) => new(value.Tree);
}
