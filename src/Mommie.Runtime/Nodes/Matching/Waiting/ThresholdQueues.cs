namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The order in which a bound wakes matches: by their numbers, then by when they began to wait.</summary>
internal readonly record struct Priority(long Rank, long Order) : IComparable<Priority>
{
    public int CompareTo(Priority other) =>
        Rank != other.Rank ? Rank.CompareTo(other.Rank) : Order.CompareTo(other.Order);
}

/// <summary>The part of <see cref="Thresholds{TKey}"/> that does not depend on the key, and so is compiled only once.</summary>
/// <param name="core">The node.</param>
/// <param name="holds">The condition, on a match's number and the bound.</param>
/// <param name="isLargestFirst">Whether the condition holds of larger numbers first.</param>
internal sealed class ThresholdQueues(NodeCore core, Func<long, long, bool> holds, bool isLargestFirst)
{
    internal const int MinSweep = 16;
    private const int MaxSpares = 1024;
    private const int MaxSpareCapacity = 64;

    private readonly Stack<PriorityQueue<Place, Priority>> spares = [];
    private readonly List<(Place Place, Priority Priority)> scratch = [];
    private readonly List<(Place Place, Priority Priority)> woken = [];
    private long added;

    // In old logs a queue's capacity decides when it is swept, so a replay reuses none.
    internal PriorityQueue<Place, Priority> Rent() =>
        !core.ReplaysFormat2 && spares.TryPop(out var spare) ? spare : new();

    internal void Return(PriorityQueue<Place, Priority> empty)
    {
        if (spares.Count < MaxSpares && empty.EnsureCapacity(0) <= MaxSpareCapacity)
        {
            spares.Push(empty);
        }
    }

    internal void Add(PriorityQueue<Place, Priority> queue, Match match, long number)
    {
        // In old logs the heap's history orders equal numbers, so a replay sweeps when the original run did.
        var isOld = core.ReplaysFormat2;
        if (isOld && queue.Count >= MinSweep && queue.Count == queue.EnsureCapacity(0))
        {
            Sweep(queue);
        }

        queue.Enqueue(new(match, match.Enlist()), new(isLargestFirst ? ~number : number, isOld ? 0 : ++added));
    }

    internal void Sweep(PriorityQueue<Place, Priority> queue)
    {
        foreach (var (place, priority) in queue.UnorderedItems)
        {
            if (!core.IsStale(place.Match, place.Ticket))
            {
                scratch.Add((place, priority));
            }
        }

        if (scratch.Count < queue.Count || core.ReplaysFormat2)
        {
            queue.Clear();
            queue.EnsureCapacity(2 * scratch.Count);
            queue.EnqueueRange(scratch);
        }

        scratch.Clear();
    }

    /// <summary>Takes out the matches whose condition holds of a bound; all of them if the bound has no value.</summary>
    internal void TakeDue(PriorityQueue<Place, Priority> queue, long? bound)
    {
        while (
            queue.TryPeek(out var next, out var priority)
            && (bound is not { } now || holds(isLargestFirst ? ~priority.Rank : priority.Rank, now))
        )
        {
            queue.Dequeue();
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
}
