using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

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

    /// <summary>The first rank among its places in the backlog, if it has some.</summary>
    internal long? BacklogRank;

    internal readonly bool HasFirst => !First.IsEmpty;

    internal readonly bool IsEmpty => !HasFirst && BacklogRank is null && Rest is not { Count: > 0 };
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

    // Later places at any key. Most are never due, so they enter their queues only when one of them is.
    private readonly List<(int Queue, Place Place, Priority Priority)> backlog = [];
    private ThresholdQueue[] queues = [];
    private long added;

    internal bool IsEmpty(int queue) => queues[queue].IsEmpty;

    /// <summary>Makes an empty queue with a number that no other one has.</summary>
    internal void Open(int queue)
    {
        if (queue == queues.Length)
        {
            Array.Resize(ref queues, Math.Max(1, 2 * queue));
        }

        queues[queue] = default;
    }

    internal void Clear()
    {
        backlog.Clear();
        queues = [];
    }

    internal void Add(int at, Match match, long number)
    {
        ref var queue = ref queues[at];
        var isOld = !core.Rules.KeepsArrivalOrder;
        var priority = new Priority(isLargestFirst ? ~number : number, isOld ? 0 : ++added);
        var place = new Place(match);
        if (isOld || queue.IsEmpty)
        {
            Enqueue(ref queue, place, priority);
        }
        else
        {
            backlog.Add((at, place, priority));
            NoteInBacklog(ref queue, priority);
            if (backlog.Count > Place.DormantAfter + Place.Lookahead)
            {
                SleepOneOlder();
            }
        }
    }

    /// <summary>Drops the stale places of the backlog.</summary>
    /// <returns>How many are left.</returns>
    internal int SweepBacklog()
    {
        var places = CollectionsMarshal.AsSpan(backlog);
        foreach (ref readonly var entry in places)
        {
            queues[entry.Queue].BacklogRank = null;
        }

        var kept = 0;
        for (var i = 0; i < places.Length; i++)
        {
            if (i + Place.Lookahead < places.Length)
            {
                Place.PrefetchAhead(places[i + Place.Lookahead].Place, places[i + (Place.Lookahead / 2)].Place);
            }

            var (at, place, priority) = places[i];
            if (!place.IsStale(core))
            {
                NoteInBacklog(ref queues[at], priority);
                if (kept++ < i)
                {
                    places[kept - 1] = places[i];
                }
            }
        }

        backlog.RemoveRange(kept, places.Length - kept);
        return kept;
    }

    /// <summary>Drops the stale places of a queue.</summary>
    /// <returns>How many are left.</returns>
    internal int Sweep(int at)
    {
        ref var queue = ref queues[at];
        if (queue.HasFirst && queue.First.IsStale(core))
        {
            queue.First = default;
        }

        return (queue.HasFirst ? 1 : 0) + (queue.Rest is { } rest ? Sweep(rest) : 0);
    }

    /// <summary>Takes out the matches whose condition holds of a bound; all of them if the bound has no value.</summary>
    internal void TakeDue(int at, long? bound)
    {
        ref var queue = ref queues[at];
        if (queue.BacklogRank is { } rank && IsDue(new(rank, 0), bound))
        {
            EnqueueBacklog();
        }

        if (queue.HasFirst)
        {
            if (!IsDue(queue.FirstPriority, bound))
            {
                return;
            }

            queue.First.PrefetchSubject();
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
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void WakeTaken()
    {
        if (woken.Count > 0)
        {
            WakeInOrder();
        }
    }

    private void WakeInOrder()
    {
        if (woken.Count > 1 && core.Rules.KeepsArrivalOrder)
        {
            // The order of the keys depends on which have been swept.
            woken.Sort((a, b) => a.Priority.CompareTo(b.Priority));
        }

        foreach (ref readonly var entry in CollectionsMarshal.AsSpan(woken))
        {
            entry.Place.Wake(core);
        }

        woken.Clear();
    }

    private static void NoteInBacklog(ref ThresholdQueue queue, Priority priority) =>
        queue.BacklogRank = Math.Min(queue.BacklogRank ?? long.MaxValue, priority.Rank);

    private void SleepOneOlder()
    {
        var older = CollectionsMarshal.AsSpan(backlog)[^(Place.DormantAfter + Place.Lookahead)..];
        Place.PrefetchAhead(older[Place.Lookahead].Place, older[Place.Lookahead / 2].Place);
        if (older[0].Place.IsCurrent)
        {
            Place.Sleep(ref older[0].Place, core);
        }
    }

    private void EnqueueBacklog()
    {
        foreach (var (at, place, priority) in backlog)
        {
            queues[at].BacklogRank = null;
            Enqueue(ref queues[at], place, priority);
        }

        backlog.Clear();
    }

    private void Enqueue(ref ThresholdQueue queue, Place place, Priority priority)
    {
        var isOld = !core.Rules.KeepsArrivalOrder;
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
            (queue.First, queue.FirstPriority) = (place, priority);
            return;
        }

        // In old logs the heap's history orders equal numbers, so a replay sweeps when the original run did.
        var rest = queue.Rest ??= new();
        if (isOld && rest.Count >= MinSweep && rest.Count == rest.EnsureCapacity(0))
        {
            Sweep(rest);
        }

        rest.Enqueue(place, priority);
    }

    private static bool Precedes(Priority priority, PriorityQueue<Place, Priority>? heap) =>
        heap is null || !heap.TryPeek(out _, out var next) || priority.CompareTo(next) < 0;

    private bool IsDue(Priority priority, long? bound) =>
        bound is not { } now || holds(isLargestFirst ? ~priority.Rank : priority.Rank, now);

    private int Sweep(PriorityQueue<Place, Priority> heap)
    {
        foreach (var (place, priority) in heap.UnorderedItems)
        {
            if (!place.IsStale(core))
            {
                scratch.Add((place, priority));
            }
        }

        if (scratch.Count < heap.Count || !core.Rules.KeepsArrivalOrder)
        {
            heap.Clear();
            heap.EnsureCapacity(2 * scratch.Count);
            heap.EnqueueRange(scratch);
        }

        scratch.Clear();
        return heap.Count;
    }
}
