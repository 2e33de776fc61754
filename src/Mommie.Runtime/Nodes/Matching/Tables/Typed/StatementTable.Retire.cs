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
        var dead = core.Collector.Dead;
        for (var at = 0; at < ordered.Slots.Length; at++)
        {
            try
            {
                FindDead(ref at, dead);
            }
            catch (Exception e) when (NodeCore.HasNoValue(e))
            {
                // An undefined condition does not hold.
            }
        }

        foreach (var slot in dead)
        {
            Drop(slot);
        }

        dead.Clear();
    }

    /// <summary>A RETIRE of a body: the statements that satisfy its pattern leave the node when the firing ends.</summary>
    /// <param name="site">The number of the RETIRE.</param>
    /// <param name="condition">The pattern, on one statement.</param>
    /// <param name="isLasting">Whether the pattern reads no state: under <see cref="ReplayRules.RetireFiltersArrivals"/> it then filters arrivals.</param>
    public void Retire(int site, Func<Said<TRecord>, bool> condition, bool isLasting)
    {
        if (!core.Rules.IndexesRetire)
        {
            RetireAsFormat2(site, condition, isLasting);
            return;
        }

        var retired = core.RetireFrom(this);
        for (var at = 0; at < ordered.Slots.Length; at++)
        {
            try
            {
                RetireFrom(ref at, condition, retired);
            }
            catch (Exception e) when (core.IsMissing(e))
            {
                // This statement stays; others may go.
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
        if (!core.Rules.IndexesRetire)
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
        if (!core.Rules.IndexesRetire)
        {
            RetireAsFormat2(site, condition, isLasting);
        }
        else
        {
            RetireAmong(retireIndices.Find(issuer, field, read, value), condition);
        }
    }

    internal override void DropFormat1Filters() => filters = null;

    internal override void Remove(ReadOnlySpan<ArrivalOrder.Slot> retired)
    {
        foreach (var slot in retired)
        {
            if (UncountOrFind(slot) is { } held)
            {
                Remove(held);
            }

            core.Effects.Retired(WireOf(slot));
        }
    }

    private static WireStatement WireOf(ArrivalOrder.Slot slot) =>
        Tally.Of(slot.Element)?.Wire(slot.Issuer) ?? Unsafe.As<Held<TRecord>>(slot.Element!).Wire;

    // A scan visits statements that have long left the processor's cache.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void PrefetchAhead(ReadOnlySpan<ArrivalOrder.Slot> slots, int index)
    {
        const int Distance = 8;
        if (index + Distance < slots.Length)
        {
            Prefetch.Object(slots[index + Distance].Element);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool TryRead(ArrivalOrder.Slot slot, out Said<TRecord> said, out bool isRetired)
    {
        if (Tally.Of(slot.Element) is { } tally)
        {
            (said, isRetired) = (tally.Voters[slot.Issuer].Around(Unsafe.As<TRecord>(tally.Record)), false);
            return true;
        }

        var held = Unsafe.As<Held<TRecord>>(slot.Element);
        (said, isRetired) = held is null ? default : (held.Said, held.IsRetired);
        return held is not null;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool IsDead(Envelope envelope, TRecord record) =>
        isDead is not null && core.Collector.IsDead(isDead, envelope.Around(record));

    private bool AwaitsRetire(Principal issuer, bool isRetired) => keepsOwn && issuer == core.Me && !isRetired;

    private IEnumerable<Held<TRecord>> Unretired() =>
        InArrivalOrder().Where(s => !s.IsRetired).Concat(invisible.Values);

    // If a condition throws, `at` is its statement's slot.
    private void FindDead(ref int at, List<ArrivalOrder.Slot> dead)
    {
        var slots = ordered.Slots;
        for (var i = at; i < slots.Length; at = ++i)
        {
            PrefetchAhead(slots, i);
            if (
                TryRead(slots[i], out var said, out var isRetired)
                && !AwaitsRetire(said.Issuer, isRetired)
                && isDead!(said)
            )
            {
                dead.Add(slots[i]);
            }
        }
    }

    private void RetireFrom(ref int at, Func<Said<TRecord>, bool> condition, List<ArrivalOrder.Slot> retired)
    {
        var slots = ordered.Slots;
        for (var i = at; i < slots.Length; at = ++i)
        {
            PrefetchAhead(slots, i);
            if (TryRead(slots[i], out var said, out var isRetired) && !isRetired && condition(said))
            {
                retired.Add(slots[i]);
            }
        }
    }

    // Removes a statement that is still tallied, and returns one that is held by itself. Since its slot was copied, another
    // RETIRE may have removed it, or its tally may have been expanded.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Held<TRecord>? UncountOrFind(ArrivalOrder.Slot slot)
    {
        var element = slot.Element;
        if (Tally.Of(element) is { } tally && (element = ordered.Remove(slot.Arrival, expected: tally)) == tally)
        {
            Uncount(tally, slot.Issuer);
            return null;
        }

        return Unsafe.As<Held<TRecord>>(element);
    }

    // Removes a dead statement, also from a table that keeps retired ones.
    private void Drop(ArrivalOrder.Slot slot)
    {
        if (UncountOrFind(slot) is { } held)
        {
            Remove(held);
            Evict(held);
        }

        if (WireOf(slot) is var statement && statement.Issuer != core.Me)
        {
            core.Release(statement);
        }
    }

    private void RetireAsFormat2(int site, Func<Said<TRecord>, bool> condition, bool isLasting)
    {
        foreach (var held in All.Where(s => !s.IsRetired))
        {
            RetireIf(condition, held);
        }

        if (isLasting && core.Rules.RetireFiltersArrivals)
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
            core.RetireFrom(this).Add(new(held, held.Arrival, issuer: 0));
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
        Hide(statement);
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
