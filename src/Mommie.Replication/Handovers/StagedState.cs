using System.Collections.Concurrent;
using Mommie.Runtime.Hosting.Chunks;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Handovers;

/// <summary>The chunks that a new epoch has imported. It accepts only those below a certified root, from the top down.</summary>
internal sealed class StagedState
{
    private readonly ConcurrentDictionary<TreeId, StateChunk> held = new();
    private readonly HashSet<TreeId> wanted = [];

    // In the order of their import, so that a snapshot differs little from the one before.
    private List<StateChunk> imported = [];
    private TreeId? root;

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

    /// <summary>Any thread may ask.</summary>
    public StateChunk? Find(TreeId id) => held.GetValueOrDefault(id);

    public void Target(TreeId id)
    {
        root = id;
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
        Array.ForEach(chunk.Children ?? [], Want);
        return chunk.Page.Bytes.Length;
    }

    /// <summary>Once it is complete: the pages of the state.</summary>
    public List<Page> Assemble() => [.. Tree().Where(chunk => chunk.Children is null).Select(chunk => chunk.Page)];

    /// <summary>Once it is complete: drops what only earlier states had.</summary>
    public void Prune()
    {
        var live = Tree().ToHashSet(ReferenceEqualityComparer.Instance);
        foreach (var chunk in imported.Where(chunk => !live.Contains(chunk)))
        {
            held.TryRemove(chunk.Id, out _);
        }

        imported = imported.FindAll(live.Contains);
    }

    public IReadOnlyList<Page> PagesOf(bool areBranches) =>
        [.. imported.Where(chunk => chunk.Children is not null == areBranches).Select(chunk => chunk.Page)];

    private List<StateChunk> Tree()
    {
        var chunks = new List<StateChunk>(held.Count);
        Visit(root!.Value);
        return chunks;

        void Visit(TreeId id)
        {
            chunks.Add(held[id]);
            Array.ForEach(chunks[^1].Children ?? [], Visit);
        }
    }

    private void Add(StateChunk chunk)
    {
        held[chunk.Id] = chunk;
        imported.Add(chunk);
    }

    private void Want(TreeId id)
    {
        if (Find(id) is not { } chunk)
        {
            wanted.Add(id);
        }
        else if (chunk.Children is { } children)
        {
            Array.ForEach(children, Want);
        }
    }
}
