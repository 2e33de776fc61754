using System.Runtime.CompilerServices;

namespace Mommie.Runtime;

/// <summary>
/// A mutable map from principals, without removal. The members of a role are interned one after the other, so they have adjacent
/// slots and a lookup reads one cache line.
/// </summary>
/// <typeparam name="TValue">The type of the values.</typeparam>
internal struct PrincipalMap<TValue>()
{
    // Open addressing with growing steps, which leave a run of adjacent principals quickly. At most half full.
    private Slot[] slots = new Slot[2];
    private int count;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal readonly bool TryGetValue(Principal key, out TValue value)
    {
        ref var slot = ref Find(slots, key);
        value = slot.Value;
        return slot.IsUsed;
    }

    /// <summary>The value of a key; the default value for a new one. The next addition invalidates the reference.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal ref TValue GetOrAdd(Principal key)
    {
        ref var slot = ref Find(slots, key);
        return ref slot.IsUsed ? ref slot.Value : ref Add(key);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ref Slot Find(Slot[] slots, Principal key)
    {
        for (int at = key.Ordinal, step = 1; ; at += step++)
        {
            ref var slot = ref slots[at & (slots.Length - 1)];
            if (!slot.IsUsed || key == slot.Key)
            {
                return ref slot;
            }
        }
    }

    private ref TValue Add(Principal key)
    {
        if (2 * ++count > slots.Length)
        {
            var larger = new Slot[2 * slots.Length];
            foreach (var old in slots.Where(slot => slot.IsUsed))
            {
                Find(larger, old.Key) = old;
            }

            slots = larger;
        }

        ref var added = ref Find(slots, key);
        (added.Key, added.IsUsed) = (key, true);
        return ref added.Value;
    }

    private struct Slot
    {
        internal Principal Key;
        internal TValue Value;
        internal bool IsUsed;
    }
}
