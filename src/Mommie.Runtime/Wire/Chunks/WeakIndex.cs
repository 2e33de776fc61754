namespace Mommie.Runtime.Wire.Chunks;

/// <summary>Finds objects by id for as long as something else keeps them alive.</summary>
/// <param name="keepsAll">Keeps them alive itself, so that the garbage collector cannot affect a simulated run.</param>
internal sealed class WeakIndex<T>(bool keepsAll)
    where T : class
{
    private const int FirstSweep = 1024;

    private readonly Dictionary<ChunkId, WeakReference<T>> items = [];
    private readonly List<T>? kept = keepsAll ? [] : null;
    private int sweepAt = FirstSweep;

    public T? Find(ChunkId id) => items.TryGetValue(id, out var weak) && weak.TryGetTarget(out var item) ? item : null;

    public T Add(ChunkId id, T item)
    {
        items[id] = new(item);
        kept?.Add(item);
        if (items.Count >= sweepAt)
        {
            Sweep();
        }

        return item;
    }

    private void Sweep()
    {
        foreach (var (id, weak) in items)
        {
            if (!weak.TryGetTarget(out _))
            {
                items.Remove(id);
            }
        }

        sweepAt = Math.Max(FirstSweep, 2 * items.Count);
    }
}
