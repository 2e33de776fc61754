using System.Collections;
using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>Elements in the order of their arrival, whatever was removed in between.</summary>
internal sealed class ArrivalOrder
{
    private Slot[] slots = [];

    // The slots in use are those from start to end. Elements mostly leave at the start, which moves nothing.
    private int start;
    private int end;

    // The slot after the last one removed. Elements mostly leave in the order in which they came.
    private int cursor;

    internal int Count { get; private set; }

    /// <summary>The elements, with gaps where some were removed. The next change invalidates the span.</summary>
    internal Span<Slot> Slots => slots.AsSpan(start, end - start);

    /// <summary>Adds an element that arrived after all others.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Add(object element, long arrival, int issuer = 0)
    {
        if (end == slots.Length)
        {
            MakeRoom();
        }

        slots[end++] = new(element, arrival, issuer);
        Count++;
    }

    /// <summary>The slots from an arrival on.</summary>
    internal Span<Slot> Since(long arrival) => slots.AsSpan(Search(arrival)..end);

    /// <summary>Removes the element that arrived at a time, in time logarithmic in its distance from the last removal.</summary>
    /// <param name="arrival">The time.</param>
    /// <param name="expected">What the element must be; null if it may be any.</param>
    /// <returns>The element, even if it is another one and stays; null if there is none.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal object? Remove(long arrival, object? expected = null)
    {
        var (all, at) = (slots, cursor);
        if (at >= end || all[at].Arrival != arrival)
        {
            at = Search(arrival);
            if (at == end || all[at].Arrival != arrival)
            {
                return null;
            }
        }

        var element = all[at].Element;
        if (element is not null && (expected is null || element == expected))
        {
            (all[at].Element, cursor) = (null, at + 1);
            Count--;
            if (at == start)
            {
                start = at + 1;
            }
            else if (2 * Count < end - start)
            {
                Compact();
            }
        }

        return element;
    }

    internal void Clear() => (slots, start, end, cursor, Count) = ([], 0, 0, 0, 0);

    /// <summary>A live view of the elements, all of which must have the type when it is enumerated.</summary>
    internal IReadOnlyCollection<TElement> As<TElement>()
        where TElement : class => new View<TElement>(this);

    // The first slot that is no earlier than an arrival.
    private int Search(long arrival)
    {
        var (low, high) = (cursor, cursor);
        for (var step = 1; low > start && slots[low - 1].Arrival >= arrival; step *= 2)
        {
            (low, high) = (Math.Max(start, low - step), low - 1);
        }

        for (var step = 1; high < end && slots[high].Arrival < arrival; step *= 2)
        {
            (low, high) = (high + 1, Math.Min(end, high + step));
        }

        while (low < high)
        {
            var middle = (low + high) >>> 1;
            (low, high) = slots[middle].Arrival < arrival ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private void MakeRoom()
    {
        if (2 * Count < slots.Length)
        {
            Compact();
        }
        else
        {
            Array.Resize(ref slots, Math.Max(4, 2 * slots.Length));
        }
    }

    private void Compact()
    {
        var (all, kept, keptBeforeCursor) = (slots, 0, 0);
        for (var i = start; i < end; i++)
        {
            if (all[i].Element is not null)
            {
                all[kept++] = all[i];
                keptBeforeCursor += i < cursor ? 1 : 0;
            }
        }

        all.AsSpan(Math.Max(kept, start)..end).Clear();
        (start, end, cursor) = (0, kept, keptBeforeCursor);
    }

    /// <summary>An element or a gap. For a statement in a <see cref="Tally"/>, the tally and the number of the issuer.</summary>
    internal struct Slot(object element, long arrival, int issuer)
    {
        private readonly long stamp = (arrival << Tally.IssuerBits) | (uint)issuer;

        internal object? Element { get; set; } = element;

        internal readonly long Arrival => stamp >> Tally.IssuerBits;

        internal readonly int Issuer => (int)stamp & (Tally.MaxIssuers - 1);
    }

    private sealed class View<TElement>(ArrivalOrder order) : IReadOnlyCollection<TElement>
        where TElement : class
    {
        public int Count => order.Count;

        public IEnumerator<TElement> GetEnumerator()
        {
            for (var i = order.start; i < order.end; i++)
            {
                if (order.slots[i].Element is { } element)
                {
                    yield return (TElement)element;
                }
            }
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
