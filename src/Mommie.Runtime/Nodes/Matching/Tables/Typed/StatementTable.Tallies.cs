using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes.Matching;

// A table whose statements are only counted keeps them in tallies. Whatever needs single statements expands all tallies first.
// A statement is expanded once at most, and new groups begin as tallies again.
public sealed partial class StatementTable<TRecord>
{
    private const long NoTally = long.MaxValue;

    private ITallyGroups? firstGrouping;
    private Voters? voters;

    // No tallied statement arrived earlier.
    private long talliedSince = NoTally;

    internal override bool HasTallies => talliedSince != NoTally;

    private bool IsOnlyCounted =>
        firstGrouping is not null
        && followers.Length == 1
        && Arrived is null
        && SharesOwnRecords
        && !KeepsRetired
        && retireIndices.IsEmpty
        && !core.ReplaysFormat2
        && !core.HoldsOneByOne;

    // False if the statement has to be held by itself. Its record then has no tally.
    private bool TryCount(WireStatement statement, TRecord record, Envelope envelope, int entry)
    {
        var tally = statements.TallyOf(entry);
        if (tally is null && (entry != StatementSet<TRecord>.NoEntry || firstGrouping is null))
        {
            return false;
        }

        var issuer = IsOnlyCounted ? (voters ??= new()).Admit(envelope) : -1;
        if (issuer < 0)
        {
            ExpandTallies();
            return false;
        }

        if ((tally ?? Open(statement, record)) is not { } open)
        {
            return false;
        }

        var arrival = core.NextArrival();
        talliedSince = Math.Min(talliedSince, arrival);
        open.Add(issuer);
        ordered.Add(open, arrival, issuer);
        Charge(envelope, Budgets.Cost(statement));
        firstGrouping!.Added(open);
        return true;
    }

    private Tally? Open(WireStatement statement, TRecord record)
    {
        var tally = new Tally(statement, record, voters!);
        if (ChunkStore.MayContainRoot(statement.Record.Span) || !firstGrouping!.TryOpen(tally))
        {
            return null;
        }

        statements.Add(tally);
        return tally;
    }

    private void Uncount(Tally tally, int index)
    {
        var issuer = ordered.Slots[index].Issuer;
        tally.Remove(issuer);
        ordered.RemoveAt(index);
        core.WaitLists.NoteRetired(tally.Bytes.Length, mayContainRoot: false);
        Charge(tally.Voters[issuer], -Budgets.Cost(tally.Bytes.Length));
        if (tally.Issuers == 0)
        {
            statements.Remove(tally);
            firstGrouping!.Emptied(tally);
        }
    }

    private void ExpandTallies()
    {
        if (HasTallies)
        {
            foreach (ref var slot in ordered.Slots[ordered.IndexOf(talliedSince)..])
            {
                if (slot.Element is Tally tally)
                {
                    slot.Element = Expand(tally, slot.Issuer, slot.Arrival);
                }
            }

            talliedSince = NoTally;
        }

        voters?.Clear();
    }

    private Held<TRecord> Expand(Tally tally, int issuer, long arrival)
    {
        var envelope = tally.Voters[issuer];
        var held = new Held<TRecord>(tally.Bytes, tally.Hash, (TRecord)tally.Record, envelope)
        {
            Arrival = arrival,
            Group = tally.Group,
            IsComputed = envelope.Quota is null,
        };
        statements.Add(held, tally.Entry, mayChain: true);
        firstGrouping!.Expand(tally, held);
        return held;
    }
}
