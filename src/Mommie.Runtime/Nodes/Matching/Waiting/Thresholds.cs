using System.ComponentModel;
using Mommie.Runtime.Sharing;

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
    private readonly ThresholdQueues queues;
    private readonly Func<TKey, long> bound;
    private readonly EntryChanges<TKey>? entries;

    // The position of a key is the number of its queue.
    private HashTable<TKey> keys = new();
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

    /// <summary>Waits for the entries of a map variable: a change of one entry costs the same however many there are.</summary>
    /// <param name="core">The node.</param>
    /// <param name="bounds">The variable.</param>
    /// <param name="bound">The bound. Of the node's state it reads only the variable's entry for its key.</param>
    /// <param name="holds">The condition, on a match's number and the bound.</param>
    /// <param name="isLargestFirst">Whether the condition holds of larger numbers first.</param>
    /// <param name="changes">Says that the variable has changed.</param>
    public Thresholds(
        NodeCore core,
        MapVariable<TKey, long> bounds,
        Func<TKey, long> bound,
        Func<long, long, bool> holds,
        bool isLargestFirst,
        params ReadOnlySpan<Waits> changes
    )
        : this(core, bound, holds, isLargestFirst, changes)
    {
        ArgumentNullException.ThrowIfNull(bounds);
        entries = new(bounds);
    }

    /// <summary>Lets a match wait.</summary>
    /// <param name="match">The match.</param>
    /// <param name="key">What its bound depends on.</param>
    /// <param name="number">Its number.</param>
    public void Add(Match match, TKey key, long number)
    {
        ArgumentNullException.ThrowIfNull(match);
        if (Core.Rules.DropsDeadState && --addsUntilSweep < 0)
        {
            Sweep();
        }

        var hash = SetParts<TKey>.HashOf(key);
        var queue = QueueOf(key, hash);
        if (queue == HashTable.None)
        {
            queues.Open(queue = keys.Add(hash, key));
        }

        queues.Add(queue, match, number);
    }

    internal override void Clear()
    {
        base.Clear();
        queues.Clear();
        entries?.Reset();
        (keys, addsUntilSweep) = (new(), ThresholdQueues.MinSweep);
    }

    // Also drops the keys at which nothing waits any more.
    internal override int Sweep()
    {
        var left = queues.SweepBacklog();
        for (var queue = 0; queue < keys.Length; queue++)
        {
            if (keys.IsInUse(queue))
            {
                left += queues.Sweep(queue);
                if (queues.IsEmpty(queue))
                {
                    keys.RemoveAt(queue);
                }
            }
        }

        addsUntilSweep = ThresholdQueues.MinSweep + left;
        return left;
    }

    private protected override void WakeAll()
    {
        // In old logs several keys are woken in the order of the table.
        if (entries is { AreKnown: true } && (entries.Keys.Length == 1 || Core.Rules.KeepsArrivalOrder))
        {
            foreach (var key in entries.Keys)
            {
                if (QueueOf(key, SetParts<TKey>.HashOf(key)) is var queue and not HashTable.None)
                {
                    TakeDue(queue);
                }
            }
        }
        else
        {
            for (var queue = 0; queue < keys.Length; queue++)
            {
                TakeDue(queue);
            }
        }

        entries?.Clear();
        queues.WakeTaken();
    }

    private int QueueOf(TKey key, int hash)
    {
        foreach (var queue in keys.Find(hash))
        {
            if (SetParts<TKey>.AreEqual(keys[queue], key))
            {
                return queue;
            }
        }

        return HashTable.None;
    }

    // A bound without a value ends every delay that depends on it.
    private void TakeDue(int queue)
    {
        if (!queues.IsEmpty(queue))
        {
            queues.TakeDue(queue, Core.TryValue(bound, keys[queue], out var now) ? now : null);
        }
    }
}
