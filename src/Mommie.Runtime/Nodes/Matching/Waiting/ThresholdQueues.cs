namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The order in which a bound wakes matches: by their numbers, then by when they began to wait.</summary>
internal readonly record struct Priority(long Rank, long Order) : IComparable<Priority>
{
    public int CompareTo(Priority other) =>
        Rank != other.Rank ? Rank.CompareTo(other.Rank) : Order.CompareTo(other.Order);
}

/// <summary>The matches that wait at one key. Mostly there is one, which takes no heap.</summary>
internal struct ThresholdQueue
{
    /// <summary>Unless it has no match, it precedes everything in <see cref="Rest"/>.</summary>
    internal Place First;
    internal Priority FirstPriority;
    internal PriorityQueue<Place, Priority>? Rest;

    internal readonly bool HasFirst => First.Match is not null;

    internal readonly bool IsEmpty => !HasFirst && Rest is not { Count: > 0 };
}

/// <summary>The part of <see cref="Thresholds{TKey}"/> that does not depend on the key, and so is compiled only once.</summary>
/// <param name="core">The node.</param>
/// <param name="holds">The condition, on a match's number and the bound.</param>
/// <param name="isLargestFirst">Whether the condition holds of larger numbers first.</param>
internal sealed class ThresholdQueues(NodeCore core, Func<long, long, bool> holds, bool isLargestFirst)
{
    internal const int MinSweep = 16;

    private readonly List<(Place Place, Priority Priority)> scratch = [];
    private readonly List<(Place Place, Priority Priority)> woken = [];
    private long added;

    internal void Add(ref ThresholdQueue queue, Match match, long number)
    {
        var isOld = core.ReplaysFormat2;
        var priority = new Priority(isLargestFirst ? ~number : number, isOld ? 0 : ++added);
        if (queue.HasFirst && (isOld || !queue.First.IsCurrent || priority.CompareTo(queue.FirstPriority) < 0))
        {
            if (queue.First.IsCurrent)
            {
                (queue.Rest ??= new()).Enqueue(queue.First, queue.FirstPriority);
            }

            queue.First = default;
        }

        if (!isOld && !queue.HasFirst && Precedes(priority, queue.Rest))
        {
            (queue.First, queue.FirstPriority) = (new(match, match.Enlist()), priority);
            return;
        }

        // In old logs the heap's history orders equal numbers, so a replay sweeps when the original run did.
        var rest = queue.Rest ??= new();
        if (isOld && rest.Count >= MinSweep && rest.Count == rest.EnsureCapacity(0))
        {
            Sweep(rest);
        }

        rest.Enqueue(new(match, match.Enlist()), priority);
    }

    /// <summary>Drops the stale places.</summary>
    /// <returns>How many are left.</returns>
    internal int Sweep(ref ThresholdQueue queue)
    {
        if (queue.HasFirst && core.IsStale(queue.First.Match, queue.First.Ticket))
        {
            queue.First = default;
        }

        return (queue.HasFirst ? 1 : 0) + (queue.Rest is { } rest ? Sweep(rest) : 0);
    }

    /// <summary>Takes out the matches whose condition holds of a bound; all of them if the bound has no value.</summary>
    internal void TakeDue(ref ThresholdQueue queue, long? bound)
    {
        if (queue.HasFirst)
        {
            if (!IsDue(queue.FirstPriority, bound))
            {
                return;
            }

            woken.Add((queue.First, queue.FirstPriority));
            queue.First = default;
        }

        while (queue.Rest is { } rest && rest.TryPeek(out var next, out var priority) && IsDue(priority, bound))
        {
            rest.Dequeue();
            woken.Add((next, priority));
        }
    }

    /// <summary>Wakes the matches that were taken out.</summary>
    internal void WakeTaken()
    {
        if (woken.Count > 1 && !core.ReplaysFormat2)
        {
            // The order of the keys depends on which have been swept.
            woken.Sort((a, b) => a.Priority.CompareTo(b.Priority));
        }

        foreach (var (place, _) in woken)
        {
            core.Wake(place);
        }

        woken.Clear();
    }

    private static bool Precedes(Priority priority, PriorityQueue<Place, Priority>? heap) =>
        heap is null || !heap.TryPeek(out _, out var next) || priority.CompareTo(next) < 0;

    private bool IsDue(Priority priority, long? bound) =>
        bound is not { } now || holds(isLargestFirst ? ~priority.Rank : priority.Rank, now);

    private int Sweep(PriorityQueue<Place, Priority> heap)
    {
        foreach (var (place, priority) in heap.UnorderedItems)
        {
            if (!core.IsStale(place.Match, place.Ticket))
            {
                scratch.Add((place, priority));
            }
        }

        if (scratch.Count < heap.Count || core.ReplaysFormat2)
        {
            heap.Clear();
            heap.EnsureCapacity(2 * scratch.Count);
            heap.EnqueueRange(scratch);
        }

        scratch.Clear();
        return heap.Count;
    }
}
