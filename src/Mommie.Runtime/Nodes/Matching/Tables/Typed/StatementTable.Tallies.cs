using System.Runtime.CompilerServices;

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
        && views.Length == 0
        && SharesOwnRecords
        && !KeepsRetired
        && retireIndices.IsEmpty
        && core.Rules.CompactsMatches
        && !core.HoldsOneByOne;

    // False if the statement has to be held by itself. Its record then has no tally.
    private bool TryCount(WireStatement statement, TRecord record, Envelope envelope, int entry, bool mayContainRoot)
    {
        var tally = statements.TallyOf(entry);
        if (tally is null && entry != StatementSet<TRecord>.NoEntry)
        {
            return false;
        }

        var issuer = IsOnlyCounted ? (voters ??= new()).Admit(envelope) : -1;
        if (issuer < 0)
        {
            ExpandTallies();
            return false;
        }

        if ((tally ?? (mayContainRoot ? null : Open(statement, record))) is not { } open)
        {
            return false;
        }

        CountIn(open, issuer, envelope);
        return true;
    }

    // The usual vote has a tallied record, and an envelope that has passed all checks before. Null if it is unusual.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Intake? TryVote(Tally tally, WireStatement statement, Principal? payer)
    {
        var voter = tally.Voters.NumberOf(statement);
        if (voter < 0)
        {
            return null;
        }

        if (tally.Has(voter))
        {
            return Intake.Known;
        }

        var envelope = tally.Voters[voter];
        var isPaid = envelope.Quota is { } quota
            ? quota.Payer == payer && core.Budgets.HasRoom(quota, tally.Bytes.Length)
            : payer is null;
        if (
            !isPaid
            || core.Witness is not null
            || core.Outsiders is { AreInState: true }
            || !core.Rules.CompactsMatches
            || IsDead(envelope, Unsafe.As<TRecord>(tally.Record))
        )
        {
            return null;
        }

        core.Collector.NoteHeld(tally.Bytes.Length);
        CountIn(tally, voter, envelope);
        Changes.Changed();
        return Intake.Held;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void CountIn(Tally tally, int voter, Envelope envelope)
    {
        var arrival = core.NextArrival();
        talliedSince = Math.Min(talliedSince, arrival);
        var isFirst = tally.Issuers == 0;
        tally.AddVote(voter);
        ordered.Add(tally, arrival, voter);
        Charge(envelope, Budgets.Cost(tally.Bytes.Length));
        if (isFirst || tally.IsAwaited || tally.HasCutJoins)
        {
            firstGrouping!.Added(tally);
        }
    }

    private Tally? Open(WireStatement statement, TRecord record)
    {
        if (firstGrouping!.TryOpen(record) is not { } tally)
        {
            return null;
        }

        tally.Open(statement, record, voters!);
        statements.Add(tally);
        return tally;
    }

    // The statement has left the arrival order.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Uncount(Tally tally, int voter)
    {
        tally.RemoveVote(voter);
        core.WaitLists.NoteRetired(tally.Bytes.Length, mayContainRoot: false);
        Charge(tally.Voters[voter], -Budgets.Cost(tally.Bytes.Length));
        if (tally.Issuers == 0)
        {
            Close(tally);
        }
    }

    private void Close(Tally tally)
    {
        statements.Remove(tally);
        firstGrouping!.Emptied(tally);
    }

    private void ExpandTallies()
    {
        if (HasTallies)
        {
            var slots = ordered.Since(talliedSince);
            foreach (ref var slot in slots)
            {
                if (Tally.Of(slot.Element) is { } tally)
                {
                    slot.Element = Expand(tally, slot.Issuer, slot.Arrival);
                }
            }

            // A group may outlive its first statement, and must not keep that record outside any quota.
            foreach (var slot in core.HasPendingRemovals ? [] : slots)
            {
                Tally.Of(Unsafe.As<Held<TRecord>?>(slot.Element)?.Group)?.DropTalliedRecord();
            }

            talliedSince = NoTally;
        }

        // A pending RETIRE may still read the old numbers.
        voters = null;
    }

    private Held<TRecord> Expand(Tally tally, int issuer, long arrival)
    {
        var envelope = tally.Voters[issuer];
        var held = NewHeld().Fill(tally.Bytes, tally.Hash, (TRecord)tally.Record, envelope);
        (held.Arrival, held.Group, held.IsComputed) = (arrival, tally, envelope.Quota is null);
        statements.Add(held, tally.RecordEntry, mayChain: true);
        firstGrouping!.Expand(tally, held);
        return held;
    }
}
