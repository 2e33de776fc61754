namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The keys of a map whose entries may have changed since a threshold last looked.</summary>
/// <typeparam name="TKey">The type of the keys.</typeparam>
internal sealed class EntryChanges<TKey>
    where TKey : notnull
{
    private readonly List<int> positions = [];
    private bool areKnown;
    private TKey[] keys = new TKey[1];
    private int count;

    /// <summary>Is told of each change by a variable.</summary>
    internal EntryChanges(MapVariable<TKey, long> variable) => variable.Watch(this);

    internal ReadOnlySpan<TKey> Keys => new(keys, 0, count);

    /// <summary>False if any entry may have changed, not only those of <see cref="Keys"/>.</summary>
    internal bool AreKnown => areKnown;

    /// <summary>Notes one key. Beyond a limit it is cheaper to examine all.</summary>
    internal void Note(TKey key, int limit)
    {
        areKnown &= count <= limit;
        if (!areKnown)
        {
            return;
        }

        if (count == keys.Length)
        {
            Array.Resize(ref keys, 2 * count);
        }

        keys[count++] = key;
    }

    internal void Note<TValue>(ValueMap<TKey, TValue> before, ValueMap<TKey, TValue> after)
        where TValue : notnull
    {
        positions.Clear();
        areKnown = areKnown && after.TryAddChanges(before, positions);
        foreach (var position in positions)
        {
            Note(after.KeyAt(position), after.Length);
        }
    }

    /// <summary>The threshold has looked.</summary>
    internal void Clear()
    {
        while (count > 0)
        {
            keys[--count] = default!;
        }

        areKnown = true;
    }

    /// <summary>Returns to the state of a new one.</summary>
    internal void Reset() => areKnown = false;
}
