using System.Collections;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>Elements in the order of their arrival, whatever was removed in between. Removal takes amortised constant time.</summary>
/// <typeparam name="TElement">A statement or a group. It is in one such list at most.</typeparam>
internal sealed class ArrivalOrder<TElement> : IReadOnlyCollection<TElement>
    where TElement : MatchElement
{
    private Slot[] slots = [];
    private int length;

    public int Count { get; private set; }

    /// <summary>The elements, with gaps where some were removed. The next change invalidates the span.</summary>
    internal ReadOnlySpan<Slot> Slots => slots.AsSpan(0, length);

    public IEnumerator<TElement> GetEnumerator()
    {
        for (var i = 0; i < length; i++)
        {
            if (slots[i].Element is { } element)
            {
                yield return element;
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    internal void Add(TElement element)
    {
        if (length == slots.Length)
        {
            Array.Resize(ref slots, Math.Max(4, 2 * length));
        }

        element.Slot = length;
        slots[length++] = new(element);
        Count++;
    }

    internal void Remove(TElement element)
    {
        slots[element.Slot] = default;
        if (--Count < length / 2)
        {
            Compact();
        }
    }

    internal void Clear() => (slots, length, Count) = ([], 0, 0);

    private void Compact()
    {
        var kept = 0;
        foreach (var slot in Slots)
        {
            if (slot.Element is { } element)
            {
                element.Slot = kept;
                slots[kept++] = slot;
            }
        }

        slots.AsSpan(kept, length - kept).Clear();
        length = kept;
    }

    /// <summary>An element or a gap. A store into an array of structs needs no covariance check.</summary>
    internal readonly record struct Slot(TElement? Element);
}
