using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

// How statements leave the table: by RETIRE, or because they are dead.
public sealed partial class StatementTable<TRecord>
{
    /// <summary>Lets the node drop statements, and refuse them when they arrive.</summary>
    /// <param name="isDead">Whether no trigger, KNOWN or citation can ever use a statement again.</param>
    /// <param name="keepsOwn">Whether the node's own must stay for a RETIRE, which ends their delivery.</param>
    public void CollectWhen(Func<Said<TRecord>, bool> isDead, bool keepsOwn)
    {
        (this.isDead, this.keepsOwn) = (isDead, keepsOwn);
        core.Collector.Register(this);
    }

    void ICollectable.Sweep()
    {
        var slots = ordered.Slots;
        var dead = core.Collector.Dead;
        for (var i = 0; i < slots.Length; i++)
        {
            PrefetchAhead(slots, i);
            if (
                TryRead(slots[i], out var said, out var isRetired)
                && !AwaitsRetire(said.Issuer, isRetired)
                && IsDead(said)
            )
            {
                dead.Add(slots[i].Arrival);
            }
        }

        foreach (var arrival in dead)
        {
            var statement = Drop(ordered.IndexOf(arrival));
            if (statement.Issuer != core.Me)
            {
                core.Release(statement);
            }
        }

        dead.Clear();
    }

    /// <summary>A RETIRE of a body: the statements that satisfy its pattern leave the node when the firing ends.</summary>
    /// <param name="site">The number of the RETIRE.</param>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <param name="isLasting">Whether the pattern reads no state: under <see cref="NodeCore.ReplaysFormat1"/> it then filters arrivals.</param>
    public void Retire(int site, Func<Said<TRecord>, bool> condition, bool isLasting)
    {
        if (core.ReplaysFormat2)
        {
            RetireAsFormat2(site, condition, isLasting);
            return;
        }

        var slots = ordered.Slots;
        for (var i = 0; i < slots.Length; i++)
        {
            PrefetchAhead(slots, i);
            if (TryRead(slots[i], out var said, out var isRetired) && !isRetired && core.Satisfies(condition, said))
            {
                RetireAt(slots[i]);
            }
        }

        foreach (var (_, held) in invisible)
        {
            RetireIf(condition, held);
        }
    }

    /// <summary>A RETIRE whose pattern fixes the issuer.</summary>
    /// <param name="issuer">The issuer.</param>
    /// <param name="site">As for <see cref="Retire"/>.</param>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <param name="isLasting">As for <see cref="Retire"/>.</param>
    public void RetireOf(Principal issuer, int site, Func<Said<TRecord>, bool> condition, bool isLasting)
    {
        if (core.ReplaysFormat2)
        {
            RetireAsFormat2(site, condition, isLasting);
        }
        else
        {
            RetireAmong(retireIndices.Find(issuer), condition);
        }
    }

    /// <summary>A RETIRE whose pattern fixes a field, and perhaps the issuer.</summary>
    /// <typeparam name="TKey">The type of the field.</typeparam>
    /// <param name="issuer">The issuer; null if it is not fixed.</param>
    /// <param name="field">The number of the field; -1 for the whole record.</param>
    /// <param name="read">Reads the field.</param>
    /// <param name="value">The value.</param>
    /// <param name="site">As for <see cref="Retire"/>.</param>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <param name="isLasting">As for <see cref="Retire"/>.</param>
    public void RetireWith<TKey>(
        Principal? issuer,
        int field,
        Func<TRecord, TKey> read,
        TKey value,
        int site,
        Func<Said<TRecord>, bool> condition,
        bool isLasting
    )
        where TKey : notnull
    {
        if (core.ReplaysFormat2)
        {
            RetireAsFormat2(site, condition, isLasting);
        }
        else
        {
            RetireAmong(retireIndices.Find(issuer, field, read, value), condition);
        }
    }

    internal override void DropFormat1Filters() => filters = null;

    internal override void Remove(MatchElement statement) => Remove((Held<TRecord>)statement);

    internal override void Remove(long arrival)
    {
        // Two RETIREs of one body may match the same statement, and a PUBLISH between them may have expanded its tally.
        var index = ordered.IndexOf(arrival);
        if (
            index < ordered.Slots.Length
            && ordered.Slots[index] is { Element: { } element } slot
            && slot.Arrival == arrival
        )
        {
            if (element is Tally tally)
            {
                Uncount(tally, index);
            }
            else
            {
                Remove((Held<TRecord>)element);
            }
        }
    }

    // A scan visits statements that have long left the processor's cache.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void PrefetchAhead(Span<ArrivalOrder.Slot> slots, int index)
    {
        const int Distance = 12;
        if (index + (2 * Distance) < slots.Length)
        {
            Prefetch.Object(slots[index + (2 * Distance)].Element);
        }

        if (index + Distance < slots.Length && slots[index + Distance].Element is { } element)
        {
            var tally = element as Tally;
            Prefetch.Object(tally?.Record ?? Unsafe.As<Held<TRecord>>(element).DecodedRecord);
            Prefetch.Object(tally?.Group);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool TryRead(ArrivalOrder.Slot slot, out Said<TRecord> said, out bool isRetired)
    {
        if (slot.Element is Tally tally)
        {
            (said, isRetired) = (tally.Voters[slot.Issuer].Around(Unsafe.As<TRecord>(tally.Record)), false);
            return true;
        }

        var held = Unsafe.As<Held<TRecord>>(slot.Element);
        (said, isRetired) = held is null ? default : (held.Said, held.IsRetired);
        return held is not null;
    }

    private bool IsDead(in Said<TRecord> said) => isDead is not null && core.Collector.IsDead(isDead, said);

    private bool AwaitsRetire(Principal issuer, bool isRetired) => keepsOwn && issuer == core.Me && !isRetired;

    private IEnumerable<Held<TRecord>> Unretired() =>
        InArrivalOrder().Where(s => !s.IsRetired).Concat(invisible.Values);

    private void RetireAt(ArrivalOrder.Slot slot)
    {
        if (slot.Element is Tally tally)
        {
            core.Retire(slot.Arrival, tally.Wire(slot.Issuer));
        }
        else
        {
            var held = Unsafe.As<Held<TRecord>>(slot.Element!);
            core.Retire(held, held.Wire);
        }
    }

    // Removes a dead statement, also from a table that keeps retired ones.
    private WireStatement Drop(int index)
    {
        var slot = ordered.Slots[index];
        if (slot.Element is Tally tally)
        {
            Uncount(tally, index);
            return tally.Wire(slot.Issuer);
        }

        var held = Unsafe.As<Held<TRecord>>(slot.Element!);
        Remove(held);
        Evict(held);
        return held.Wire;
    }

    private void RetireAsFormat2(int site, Func<Said<TRecord>, bool> condition, bool isLasting)
    {
        foreach (var held in All.Where(s => !s.IsRetired))
        {
            RetireIf(condition, held);
        }

        if (isLasting && core.ReplaysFormat1)
        {
            core.Then(() => (filters ??= [])[site] = condition);
        }
    }

    private void RetireAmong(Bucket<Held<TRecord>> candidates, Func<Said<TRecord>, bool> condition)
    {
        foreach (var held in candidates)
        {
            RetireIf(condition, held);
        }
    }

    private void RetireIf(Func<Said<TRecord>, bool> condition, Held<TRecord> held)
    {
        if (core.Satisfies(condition, held))
        {
            core.Retire(held, held.Wire);
        }
    }

    private void Remove(Held<TRecord> statement)
    {
        // Two RETIREs of one body may match the same statement.
        if (statement.IsRetired)
        {
            return;
        }

        statement.IsRetired = true;
        retireIndices.Remove(statement);
        core.JoinQuotas.Refund(statement);
        if (!statement.Envelope.IsVisible)
        {
            invisible.Remove(statement.Wire);
        }
        else if (!KeepsRetired)
        {
            Evict(statement);
        }
    }

    private void Evict(Held<TRecord> statement)
    {
        if (statements.Remove(statement))
        {
            ordered.Remove(statement.Arrival);
            core.WaitLists.NoteRetired(statement.Bytes.Length, statement.MayContainRoot);
            Charge(statement.Envelope, -Budgets.Cost(statement.Bytes.Length));
            foreach (var follower in followers)
            {
                follower.Remove(statement);
            }
        }
    }
}
