using System.ComponentModel;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Matches that wait for a bound to pass a number of their own, as in <c>req.stamp > last[c]</c>: a change of the bound wakes
/// those alone for which the condition holds now, however many others wait.
/// </summary>
/// <typeparam name="TKey">What the bound depends on besides the node's variables.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Thresholds<TKey> : Waiting
    where TKey : notnull
{
    private readonly Dictionary<TKey, ThresholdQueue> waiting = [];
    private readonly ThresholdQueues queues;
    private readonly Func<TKey, long> bound;
    private readonly Func<ValueMap<TKey, long>>? bounds;
    private readonly List<int> changed = [];
    private ValueMap<TKey, long>? seen;
    private int addsUntilSweep = ThresholdQueues.MinSweep;

    /// <summary>Waits for the bound of a condition.</summary>
    /// <param name="core">The node.</param>
    /// <param name="bound">The bound.</param>
    /// <param name="holds">The condition, on a match's number and the bound.</param>
    /// <param name="isLargestFirst">Whether the condition holds of larger numbers first.</param>
    /// <param name="changes">What the bound reads.</param>
    public Thresholds(
        NodeCore core,
        Func<TKey, long> bound,
        Func<long, long, bool> holds,
        bool isLargestFirst,
        params ReadOnlySpan<Waits> changes
    )
        : base(core, isPermanent: true)
    {
        this.bound = bound;
        queues = new(core, holds, isLargestFirst);
        foreach (var change in changes)
        {
            change.Follow(this);
        }
    }

    /// <summary>Waits for the entries of a map: a change of one entry costs the same however many there are.</summary>
    /// <param name="core">The node.</param>
    /// <param name="bounds">The map.</param>
    /// <param name="holds">The condition, on a match's number and its entry.</param>
    /// <param name="isLargestFirst">Whether the condition holds of larger numbers first.</param>
    /// <param name="changes">Says that the map has changed.</param>
    public Thresholds(
        NodeCore core,
        Func<ValueMap<TKey, long>> bounds,
        Func<long, long, bool> holds,
        bool isLargestFirst,
        params ReadOnlySpan<Waits> changes
    )
        : this(core, bounds, key => bounds()[key], holds, isLargestFirst, changes) { }

    /// <summary>The same for a bound that is computed from one entry of a map.</summary>
    /// <param name="core">The node.</param>
    /// <param name="bounds">The map.</param>
    /// <param name="bound">The bound. Of the node's state it reads only the map's entry for its key.</param>
    /// <param name="holds">The condition, on a match's number and the bound.</param>
    /// <param name="isLargestFirst">Whether the condition holds of larger numbers first.</param>
    /// <param name="changes">Says that the map has changed.</param>
    public Thresholds(
        NodeCore core,
        Func<ValueMap<TKey, long>> bounds,
        Func<TKey, long> bound,
        Func<long, long, bool> holds,
        bool isLargestFirst,
        params ReadOnlySpan<Waits> changes
    )
        : this(core, bound, holds, isLargestFirst, changes) => this.bounds = bounds;

    /// <summary>Lets a match wait.</summary>
    /// <param name="match">The match.</param>
    /// <param name="key">What its bound depends on.</param>
    /// <param name="number">Its number.</param>
    public void Add(Match match, TKey key, long number)
    {
        ArgumentNullException.ThrowIfNull(match);
        if (!Core.ReplaysFormat2 && --addsUntilSweep < 0)
        {
            Sweep();
        }

        queues.Add(ref CollectionsMarshal.GetValueRefOrAddDefault(waiting, key, out _), match, number);
    }

    internal override void Clear()
    {
        base.Clear();
        waiting.Clear();
        (seen, addsUntilSweep) = (null, ThresholdQueues.MinSweep);
    }

    // Also drops the keys at which nothing waits any more.
    internal override int Sweep()
    {
        var left = 0;
        foreach (var key in waiting.Keys)
        {
            ref var queue = ref CollectionsMarshal.GetValueRefOrNullRef(waiting, key);
            left += queues.Sweep(ref queue);
            if (queue.IsEmpty)
            {
                waiting.Remove(key);
            }
        }

        addsUntilSweep = ThresholdQueues.MinSweep + left;
        return left;
    }

    private protected override void WakeAll()
    {
        (var before, seen) = (seen, bounds?.Invoke());
        if (waiting.Count == 0)
        {
            return;
        }

        // In old logs several keys are woken in the order of the table.
        changed.Clear();
        if (before is not null && seen!.TryAddChanges(before, changed) && (changed.Count == 1 || !Core.ReplaysFormat2))
        {
            foreach (var position in changed)
            {
                TakeDue(seen.KeyAt(position));
            }
        }
        else
        {
            foreach (var key in waiting.Keys)
            {
                TakeDue(key);
            }
        }

        queues.WakeTaken();
    }

    // A bound without a value ends every delay that depends on it.
    private void TakeDue(TKey key)
    {
        ref var queue = ref CollectionsMarshal.GetValueRefOrNullRef(waiting, key);
        if (!Unsafe.IsNullRef(ref queue) && !queue.IsEmpty)
        {
            queues.TakeDue(ref queue, Core.TryValue(bound, key, out var now) ? now : null);
        }
    }
}
