using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>A queue that is embedded in its owner, and whose stores need no covariance check.</summary>
/// <typeparam name="T">The type of the elements.</typeparam>
internal struct Fifo<T>()
    where T : class?
{
    // The length is a power of two.
    private Reference[] ring = new Reference[4];
    private int head;

    internal int Count { get; private set; }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Enqueue(T element)
    {
        if (Count == ring.Length)
        {
            Grow();
        }

        ring[(head + Count++) & (ring.Length - 1)] = new(element!);
    }

    /// <summary>Removes the oldest element, of which there must be one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal T Dequeue()
    {
        ref var oldest = ref ring[head];
        var element = oldest.Target;
        oldest = default;

        // A queue that is often empty stays within one cache line.
        head = --Count == 0 ? 0 : (head + 1) & (ring.Length - 1);
        return Unsafe.As<object, T>(ref element);
    }

    /// <summary>The elements, oldest first.</summary>
    internal readonly IEnumerable<T> Copy() => ring[head..].Concat(ring[..head]).Take(Count).Select(e => (T)e.Target);

    private void Grow()
    {
        var larger = new Reference[2 * ring.Length];
        ring.AsSpan(head).CopyTo(larger);
        ring.AsSpan(0, head).CopyTo(larger.AsSpan(ring.Length - head));
        (ring, head) = (larger, 0);
    }
}
