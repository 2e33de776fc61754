using Mommie.Replication.Replicas;
using Mommie.Runtime.Hosting.Chunks;

namespace Mommie.Replication.Hosting;

/// <summary>The chunks of the states that a replica has pinned for its successor, by id. Thread-safe.</summary>
internal sealed class PinnedIndex(ReplicaView view)
{
    private readonly Lock gate = new();
    private Dictionary<TreeId, TreeNode> chunks = [];
    private long serial;

    public TreeNode? Find(TreeId id)
    {
        lock (gate)
        {
            Refresh();
            if (view.Current.Pinned is { } pinned)
            {
                Add(TreeNode.RootOf(pinned));
            }

            return chunks.TryGetValue(id, out var chunk) ? chunk : null;
        }
    }

    /// <summary>Lets go of the chunks of an abandoned proposal.</summary>
    public void Refresh()
    {
        lock (gate)
        {
            var current = view.Current is { Pinned: not null, Record: var record } ? record.Serial : 0;
            (chunks, serial) = (current == serial ? chunks : [], current);
        }
    }

    private void Add(TreeNode chunk)
    {
        if (chunks.TryAdd(chunk.Id, chunk))
        {
            foreach (var child in chunk.Children)
            {
                Add(child);
            }
        }
    }
}
