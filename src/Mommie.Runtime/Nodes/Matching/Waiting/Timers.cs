using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// The armed timers of a node, by deadline and then by age. Most have the same duration, so they are armed in the order in
/// which they expire and need no heap.
/// </summary>
internal sealed class Timers
{
    private readonly Queue<Timer> ascending = new();
    private readonly PriorityQueue<Timer, (TimeSpan, long)> others = new();
    private TimeSpan lastAscending;
    private long armed;

    /// <summary>Their matches, in no particular order. One with several timers is listed several times.</summary>
    internal IEnumerable<Match> Matches =>
        ascending.Concat(others.UnorderedItems.Select(item => item.Element)).Select(timer => timer.Match);

    internal void Arm(Match match, TimeSpan due)
    {
        match.Timers++;
        if (ascending.Count == 0 || due >= lastAscending)
        {
            lastAscending = due;
            ascending.Enqueue(new(match, due, armed++));
        }
        else
        {
            others.Enqueue(new(match, due, armed), (due, armed++));
        }
    }

    /// <summary>Finds the timer that expires first.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal bool TryPeek(out Timer next) =>
        IsNextInHeap ? others.TryPeek(out next, out _) : ascending.TryPeek(out next);

    /// <summary>Removes the timer that expires first.</summary>
    internal void Disarm() => (IsNextInHeap ? others.Dequeue() : ascending.Dequeue()).Match.Timers--;

    internal void Clear()
    {
        ascending.Clear();
        others.Clear();
    }

    private bool IsNextInHeap => others.Count > 0 && (ascending.Count == 0 || others.Peek().Precedes(ascending.Peek()));

    internal readonly record struct Timer(Match Match, TimeSpan Due, long Number)
    {
        internal bool Precedes(Timer other) => Due != other.Due ? Due < other.Due : Number < other.Number;
    }
}
