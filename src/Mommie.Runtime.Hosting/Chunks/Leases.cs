using Mommie.Runtime.Hosting.Loops;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Hosting.Chunks;

/// <summary>Pins values that no statement may name at the moment: for a limited time, and a limited amount for each principal.</summary>
internal sealed class Leases(ILoop loop)
{
    public static readonly TimeSpan Duration = TimeSpan.FromSeconds(30);

    private const int LargeValues = 2;
    private const long SmallBytes = 4L * ChunkSizes.Large;

    private readonly Dictionary<(Principal Owner, ChunkId Id), LinkedListNode<Lease>> leases = [];
    private readonly Dictionary<(Principal Owner, bool IsLarge), Group> groups = [];
    private bool isTimed;

    /// <summary>Begins or renews a lease, and ends the owner's oldest if it has too many.</summary>
    public void Grant(Principal owner, Content content)
    {
        Release(owner, content.Id);
        var key = (owner, IsLarge: content.Id.IsLarge());
        var group = groups.TryGetValue(key, out var known) ? known : groups[key] = new();
        leases[(owner, content.Id)] = group.Order.AddLast(new Lease(content, loop.Now + Duration));
        group.Bytes += CostOf(content.Id);
        while (key.IsLarge ? group.Order.Count > LargeValues : group.Bytes > SmallBytes)
        {
            Release(owner, group.Order.First!.Value.Content.Id);
        }

        ScheduleExpiry();
    }

    public void Release(Principal owner, ChunkId id)
    {
        if (leases.Remove((owner, id), out var lease))
        {
            var group = groups[(owner, id.IsLarge())];
            group.Order.Remove(lease);
            group.Bytes -= CostOf(id);
        }
    }

    private static long CostOf(ChunkId id) => id.Cost() + ChunkSizes.Overhead;

    private void ScheduleExpiry()
    {
        if (!isTimed && leases.Count > 0)
        {
            isTimed = true;
            loop.After(Duration / 4, Expire);
        }
    }

    private void Expire()
    {
        foreach (var (owner, id) in leases.Where(l => l.Value.Value.Until <= loop.Now).Select(l => l.Key).ToList())
        {
            Release(owner, id);
        }

        isTimed = false;
        ScheduleExpiry();
    }

    private readonly record struct Lease(Content Content, TimeSpan Until);

    private sealed class Group
    {
        public LinkedList<Lease> Order { get; } = [];

        public long Bytes { get; set; }
    }
}
