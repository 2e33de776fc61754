using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Handovers;

/// <summary>A node of the Merkle tree of a state that is being handed over. Its id is computed, never taken on trust.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Page">A page of the state; for a branch, its level and then the ids of its children.</param>
/// <param name="Children">Null for a page of the state.</param>
internal sealed record StateChunk(TreeId Id, Page Page, TreeId[]? Children)
{
    public static StateChunk Leaf(Page page) => new(TreeId.Of(page), page, null);

    /// <summary>Null if the page is malformed.</summary>
    public static StateChunk? Branch(Page page) =>
        page.Bytes.Span is [> 0 and var level, .. var bytes]
        && bytes.Length <= TreeId.MaxChildren * TreeId.Size
        && TreeId.ReadAll(bytes) is { } children
            ? new(TreeId.OfBranch(level, bytes, children), page, children)
            : null;

    public static StateChunk Of(TreeNode chunk) =>
        chunk.Page is { } page
            ? Leaf(page)
            : new(
                chunk.Id,
                new((byte[])[(byte)chunk.Level, .. chunk.Bytes.Span]),
                Array.ConvertAll(chunk.Children, c => c.Id)
            );

    /// <summary>A root as facts name it.</summary>
    public static string Name(TreeId root) => Convert.ToHexStringLower(TreeId.WriteAll([root]));

    public static TreeId Parse(string name) => TreeId.ReadAll(Convert.FromHexString(name))![0];
}
