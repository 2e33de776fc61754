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
        var dead = default(Bucket<Held<TRecord>>);
        foreach (var slot in ordered.Slots)
        {
            if (slot.Element is { } held && !AwaitsRetire(held) && IsDead(held))
            {
                dead.Add(held);
            }
        }

        foreach (var held in dead)
        {
            Remove(held);
            Evict(held);
            if (held.Issuer != core.Me)
            {
                core.Release(held.Wire);
            }
        }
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

        foreach (var slot in ordered.Slots)
        {
            if (slot.Element is { IsRetired: false } held)
            {
                RetireIf(condition, held);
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

    internal override void DropFormat1Filters() => filters.Clear();

    internal override void Remove(MatchElement statement) => Remove((Held<TRecord>)statement);

    private bool IsDead(Held<TRecord> held) => isDead is not null && core.Collector.IsDead(isDead, held.Said);

    private bool AwaitsRetire(Held<TRecord> held) => keepsOwn && held.Issuer == core.Me && !held.IsRetired;

    private IEnumerable<Held<TRecord>> Unretired() => ordered.Where(s => !s.IsRetired).Concat(invisible.Values);

    private void RetireAsFormat2(int site, Func<Said<TRecord>, bool> condition, bool isLasting)
    {
        foreach (var held in All.Where(s => !s.IsRetired))
        {
            RetireIf(condition, held);
        }

        if (isLasting && core.ReplaysFormat1)
        {
            core.Then(() => filters[site] = condition);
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
            core.Retire(this, held, held.Wire);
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
            ordered.Remove(statement);
            core.WaitLists.NoteRetired(statement.Length, statement.MayContainRoot);
            Charge(statement, -Budgets.Cost(statement.Length));
            foreach (var follower in followers)
            {
                follower.Remove(statement);
            }
        }
    }
}
