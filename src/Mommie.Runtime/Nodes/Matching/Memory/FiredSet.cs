using System.Collections;
using Mommie.Runtime.Sharing;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The instances of a transition that have fired. Callers keep an instance's hash between a lookup and an addition.</summary>
/// <typeparam name="TInstance">The values of the names that make an instance.</typeparam>
internal sealed class FiredSet<TInstance> : IReadOnlyCollection<TInstance>
    where TInstance : notnull
{
    private const int MinTrimmed = 1024;

    private HashTable<TInstance> instances = new();

    public int Count => instances.Count;

    public IEnumerator<TInstance> GetEnumerator()
    {
        for (var at = 0; at < instances.Length; at++)
        {
            if (instances.IsInUse(at))
            {
                yield return instances[at];
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>The hash of an instance; never 0.</summary>
    internal static int HashOf(TInstance instance) => SetParts<TInstance>.HashOf(instance) | int.MinValue;

    internal bool Contains(TInstance instance, int hash)
    {
        foreach (var at in instances.Find(hash))
        {
            if (SetParts<TInstance>.AreEqual(instances[at], instance))
            {
                return true;
            }
        }

        return false;
    }

    internal void Add(TInstance instance, int hash)
    {
        if (!Contains(instance, hash))
        {
            AddNew(instance, hash);
        }
    }

    /// <summary>Adds an instance that is not in the set.</summary>
    internal void AddNew(TInstance instance, int hash) => instances.Add(hash, instance);

    internal void RemoveWhere(Func<TInstance, bool> condition)
    {
        for (var at = 0; at < instances.Length; at++)
        {
            if (instances.IsInUse(at) && condition(instances[at]))
            {
                instances.RemoveAt(at);
            }
        }

        if (instances.Length > MinTrimmed + (8 * Count))
        {
            instances = instances.Trimmed();
        }
    }
}
