namespace Mommie.Runtime.Nodes.Links;

/// <summary>The sequence numbers of one issuer's messages that a node has consumed: a prefix, and intervals beyond it.</summary>
internal sealed class UsedNumbers
{
    // Intervals that overlap compare equal, so a point finds the interval that contains it.
    private static readonly Comparer<(long First, long Last)> ByOverlap = Comparer<(long First, long Last)>.Create(
        (a, b) =>
            a.Last < b.First ? -1
            : a.First > b.Last ? 1
            : 0
    );

    private readonly SortedSet<(long First, long Last)> intervals = new(ByOverlap);

    /// <summary>The lowest number that has not been used.</summary>
    internal long Next { get; private set; }

    /// <summary>The used numbers above <see cref="Next"/>. An ordered link has none.</summary>
    internal IReadOnlyCollection<(long First, long Last)> Intervals => intervals;

    internal bool Contains(long number) => number < Next || intervals.Contains((number, number));

    /// <summary>Adds numbers of which none has been used.</summary>
    internal void Add(long first, long last)
    {
        if (intervals.TryGetValue((last + 1, last + 1), out var above))
        {
            intervals.Remove(above);
            last = above.Last;
        }

        if (first == Next)
        {
            Next = last + 1;
            return;
        }

        if (intervals.TryGetValue((first - 1, first - 1), out var below))
        {
            intervals.Remove(below);
            first = below.First;
        }

        intervals.Add((first, last));
    }
}
