using System.Collections;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>Elements in the order of their arrival, whatever was removed in between.</summary>
internal sealed class ArrivalOrder
{
    private Slot[] slots = [];
    private int length;

    // The slot after the last one removed. Elements mostly leave in the order in which they came.
    private int cursor;

    internal int Count { get; private set; }

    /// <summary>The elements, with gaps where some were removed. The next change invalidates the span.</summary>
    internal Span<Slot> Slots => slots.AsSpan(0, length);

    /// <summary>Adds an element that arrived after all others.</summary>
    internal void Add(object element, long arrival, int issuer = 0)
    {
        if (length == slots.Length)
        {
            Array.Resize(ref slots, Math.Max(4, 2 * length));
        }

        slots[length++] = new(element, arrival, issuer);
        Count++;
    }

    /// <summary>The first slot that is no earlier than an arrival, in time logarithmic in its distance from the last removal.</summary>
    internal int IndexOf(long arrival) =>
        cursor < length && slots[cursor].Arrival == arrival ? cursor : Search(arrival);

    internal void Remove(long arrival) => RemoveAt(IndexOf(arrival));

    internal void RemoveAt(int index)
    {
        slots[index].Element = null;
        cursor = index + 1;
        if (--Count < length / 2)
        {
            Compact();
        }
    }

    internal void Clear() => (slots, length, cursor, Count) = ([], 0, 0, 0);

    /// <summary>A live view of the elements, all of which must have the type when it is enumerated.</summary>
    internal IReadOnlyCollection<TElement> As<TElement>()
        where TElement : class => new View<TElement>(this);

    private int Search(long arrival)
    {
        var (low, high) = (cursor, cursor);
        for (var step = 1; low > 0 && slots[low - 1].Arrival >= arrival; step *= 2)
        {
            (low, high) = (Math.Max(0, low - step), low - 1);
        }

        for (var step = 1; high < length && slots[high].Arrival < arrival; step *= 2)
        {
            (low, high) = (high + 1, Math.Min(length, high + step));
        }

        while (low < high)
        {
            var middle = (low + high) >>> 1;
            (low, high) = slots[middle].Arrival < arrival ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private void Compact()
    {
        var (kept, keptBeforeCursor) = (0, 0);
        for (var i = 0; i < length; i++)
        {
            if (slots[i].Element is not null)
            {
                slots[kept++] = slots[i];
                keptBeforeCursor += i < cursor ? 1 : 0;
            }
        }

        slots.AsSpan(kept, length - kept).Clear();
        (length, cursor) = (kept, keptBeforeCursor);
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
            for (var i = 0; i < order.length; i++)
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
