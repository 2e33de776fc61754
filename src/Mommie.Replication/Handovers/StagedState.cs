using System.Collections.Concurrent;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Handovers;

/// <summary>The chunks that a new epoch has imported. It accepts only those below a certified root, from the top down.</summary>
internal sealed class StagedState
{
    private readonly ConcurrentDictionary<TreeId, Held> held = new();
    private readonly HashSet<TreeId> wanted = [];

    // In the order of their import, so that a snapshot differs little from the one before.
    private readonly List<Held> imported = [];
    private TreeId? root;
    private PagedValue? assembled;
    private int walks;

    public bool IsComplete => root is not null && wanted.Count == 0;

    public static StagedState Restore(IReadOnlyList<Page> branches, IReadOnlyList<Page> leaves, TreeId? root)
    {
        var staged = new StagedState();
        foreach (var chunk in branches.Select(page => StateChunk.Branch(page)!).Concat(leaves.Select(StateChunk.Leaf)))
        {
            staged.Add(chunk);
        }

        if (root is { } target)
        {
            staged.Target(target);
        }

        return staged;
    }

    /// <summary>The chunks below one that may still be missing; null if it is missing itself. Any thread may ask.</summary>
    public TreeId[]? Below(TreeId id) =>
        !held.TryGetValue(id, out var known) ? null
        : known.Children is null ? known.Chunk.Children ?? []
        : [];

    public void Target(TreeId id)
    {
        (root, assembled) = (id, null);
        wanted.Clear();
        Want(id);
    }

    /// <summary>Returns the number of bytes that were accepted.</summary>
    public int Import(StateChunk chunk)
    {
        if (!wanted.Remove(chunk.Id))
        {
            return 0;
        }

        Add(chunk);
        Want(chunk.Id);
        return chunk.Page.Bytes.Length;
    }

    /// <summary>Once it is complete: the state, as the same object each time.</summary>
    public PagedValue Assemble()
    {
        if (assembled is null)
        {
            var pages = new List<Page>(root!.Value.Pages);
            walks++;
            Collect(held[root.Value], pages);
            assembled = new(pages);
        }

        return assembled;
    }

    /// <summary>Once it is complete: drops what only earlier states had.</summary>
    public void Prune()
    {
        Assemble();
        imported.RemoveAll(node => node.Walk != walks && held.TryRemove(node.Chunk.Id, out _));
    }

    public IReadOnlyList<Page> PagesOf(bool areBranches) =>
        [.. imported.Where(node => node.Chunk.Children is not null == areBranches).Select(node => node.Chunk.Page)];

    private void Collect(Held node, List<Page> pages)
    {
        node.Walk = walks;
        if (node.Chunk.Children is not { } ids)
        {
            pages.Add(node.Chunk.Page);
            return;
        }

        foreach (var child in node.Children ??= Array.ConvertAll(ids, id => held[id]))
        {
            Collect(child, pages);
        }
    }

    private void Add(StateChunk chunk) => imported.Add(held[chunk.Id] = new(chunk));

    private void Want(TreeId id)
    {
        if (Below(id) is { } children)
        {
            Array.ForEach(children, Want);
        }
        else
        {
            wanted.Add(id);
        }
    }

    private sealed class Held(StateChunk chunk)
    {
        public StateChunk Chunk => chunk;

        /// <summary>Set once the whole subtree is known to be held, which later rounds then skip.</summary>
        public Held[]? Children { get; set; }

        /// <summary>The last assembly that included it.</summary>
        public int Walk { get; set; }
    }
}
