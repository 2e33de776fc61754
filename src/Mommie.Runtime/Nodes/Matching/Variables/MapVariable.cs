using System.ComponentModel;
using System.Runtime.CompilerServices;
using Mommie.Runtime.Sharing;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>A MAP variable that is updated in place. What it owns are leaves of the map's trie.</summary>
/// <typeparam name="TKey">The type of the keys.</typeparam>
/// <typeparam name="TValue">The type of the values.</typeparam>
/// <param name="core">The node.</param>
/// <param name="changes">The matches that wait for the variable.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class MapVariable<TKey, TValue>(NodeCore core, Waits changes) : CollectionVariable(core, changes)
    where TKey : notnull
    where TValue : notnull
{
    private const int MinIndexed = 16;

    private readonly List<(int Position, Option<TValue> Before)> journal = [];
    private ValueMap<TKey, TValue> map = ValueMap<TKey, TValue>.Empty;
    private EntryChanges<TKey>[] watchers = [];

    // The map before the firing, but for the writes in the journal. Those after an assignment cannot reach it.
    private ValueMap<TKey, TValue> saved = ValueMap<TKey, TValue>.Empty;
    private bool wasAssigned;

    // A leaf is owned if it was copied in the present epoch.
    private long[] leafEpochs = [];
    private long epoch = 1;

    // The hashes of all values, and of some former ones. Null until they are asked for.
    private HashSet<int>? valueHashes;

    /// <summary>The map as an immutable value.</summary>
    public ValueMap<TKey, TValue> Value
    {
        get
        {
            epoch++;
            return map;
        }
        set
        {
            BeginJournal();
            wasAssigned = true;
            Replace(value);
        }
    }

    /// <summary>The map for one lookup or quantifier. It must not be kept, compared or hashed.</summary>
    public ValueMap<TKey, TValue> Borrowed => map;

    /// <summary><c>m[k] &lt;- v</c>.</summary>
    /// <param name="key">The key, new or not.</param>
    /// <param name="value">Its new value.</param>
    public void Set(TKey key, TValue value)
    {
        var position = map.PositionOf(key);
        Update(position < 0 ? map.Length : position, key, value);
        if (valueHashes is { } hashes && hashes.Add(SetParts<TValue>.HashOf(value)) && hashes.Count > 4 * map.Count)
        {
            valueHashes = null;
        }
    }

    /// <summary><c>m &lt;- MAP{ k: m[k] | k IN DOMAIN(m), c }</c>. The keys have room to grow back to their present number.</summary>
    /// <param name="condition">Which keys stay.</param>
    public void Retain(Func<TKey, bool> condition)
    {
        ArgumentNullException.ThrowIfNull(condition);
        var kept = new MapBuilder<TKey, TValue>(SetParts<TKey>.WithRoom(map.Count), map.Count);
        for (var position = 0; position < map.Length; position++)
        {
            if (map.At(position) is { IsSome: true } value && condition(map.KeyAt(position)))
            {
                kept.TryAdd(map.KeyAt(position), value.Value, out _);
            }
        }

        Value = kept.ToMap(keepsRoom: true);
    }

    /// <summary>False if no key has the value, which spares a search for it.</summary>
    /// <param name="value">The value.</param>
    /// <returns>Whether some key may have it.</returns>
    public bool MayHold(TValue value) =>
        (valueHashes is null && map.Count < MinIndexed)
        || (valueHashes ??= [.. map.Select(entry => SetParts<TValue>.HashOf(entry.Value))]).Contains(
            SetParts<TValue>.HashOf(value)
        );

    internal void Watch(EntryChanges<TKey> watcher) => watchers = [.. watchers, watcher];

    private protected override void Restore()
    {
        for (var i = journal.Count - 1; i >= 0; i--)
        {
            saved = saved.Restore(journal[i].Position, journal[i].Before);
        }

        Replace(saved);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void BeginJournal()
    {
        if (BeginChange())
        {
            journal.Clear();
            (saved, wasAssigned) = (map, false);
        }
    }

    private void Update(int position, TKey key, TValue value)
    {
        BeginJournal();
        var before = map.At(position);
        if (!wasAssigned && position < saved.Length)
        {
            journal.Add((position, before));
        }

        var leaf = position >> Trie<TValue>.Bits;
        if (leaf >= leafEpochs.Length)
        {
            Array.Resize(ref leafEpochs, 2 * (leaf + 1));
        }

        var ownsLeaf = leafEpochs[leaf] == epoch;
        if (ownsLeaf && before.IsSome)
        {
            map.Overwrite(position, value);
        }
        else
        {
            map = map.Update(position, key, value, ownsLeaf);
            leafEpochs[leaf] = epoch;
        }

        foreach (var watcher in watchers)
        {
            watcher.Note(key, limit: map.Length);
        }
    }

    private void Replace(ValueMap<TKey, TValue> value)
    {
        foreach (var watcher in watchers)
        {
            watcher.Note(map, value);
        }

        (map, valueHashes) = (value, null);
        epoch++;
    }
}
