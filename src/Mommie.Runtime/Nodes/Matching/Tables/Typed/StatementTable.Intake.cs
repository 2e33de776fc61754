using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes.Matching;

// How statements enter the table.
public sealed partial class StatementTable<TRecord>
{
    internal override Intake Take(WireStatement statement, bool cited, Principal payer)
    {
        var entry = statements.EntryOf(statement);
        if (statements.Find(statement, entry) is { } known)
        {
            if (cited && known.IsRetired)
            {
                core.Witness?.Held(core.Me, StatementOf(known));
                Revive(known);
                return Intake.Held;
            }

            return Intake.Known;
        }

        if (IsWriteOnly)
        {
            return Intake.NotNeeded;
        }

        var shared = SharedRecord(statement, entry);
        if ((shared ?? Decode(statement, isStored: false)) is not { } record)
        {
            return Intake.Malformed;
        }

        var held = new Held<TRecord>(statement, record, envelopes.Of(statement, payer));
        if (!IsAddressedProperly(held) || (!cited && filters.Count > 0 && IsFiltered(held)))
        {
            return Intake.NotNeeded;
        }

        var isDeadOnArrival = IsDead(held);
        if (isDeadOnArrival && core.Collector.Collects)
        {
            // A host retires what is not needed. That would end the delivery of an own statement that a peer has cited.
            return held.Issuer == core.Me ? Intake.Known : Intake.NotNeeded;
        }

        if (!core.Budgets.HasRoom(held.Envelope.Quota!, statement))
        {
            return Intake.OverBudget;
        }

        core.Witness?.Held(core.Me, StatementOf(held));
        if (shared is null && IsSmall(statement))
        {
            lastDecoded = (statement, record);
            Interned?.Remember(statement, record, statements.Count);
        }

        Add(held, entry, wakes: !isDeadOnArrival);
        return Intake.Held;
    }

    internal override void TakeOwn(WireStatement statement, IRecord record)
    {
        if (Interned is not null && IsSmall(statement))
        {
            Interned.Remember(statement, record, statements.Count);
        }

        if (IsWriteOnly)
        {
            return;
        }

        var entry = statements.EntryOf(statement);
        if (statements.Find(statement, entry) is { } known)
        {
            if (known.IsRetired && !core.ReplaysFormat2)
            {
                Revive(known);
            }

            return;
        }

        var held = new Held<TRecord>(statement, (TRecord)record, envelopes.Of(statement, null)) { IsComputed = true };
        if (!held.Envelope.IsVisible)
        {
            AddInvisible(held);
            return;
        }

        if (!held.Envelope.IsForMe)
        {
            core.Witness?.Held(core.Me, StatementOf(held));
        }

        Add(held, entry, wakes: !IsDead(held));
    }

    private static bool IsSmall(WireStatement statement) =>
        statement.Record.Length <= LongestRemembered && !ChunkStore.MayContainRoot(statement.Record.Span);

    // The issuers of a quorum send the same bytes: those are decoded once, and held as one record.
    private TRecord? SharedRecord(WireStatement statement, int entry)
    {
        for (var held = statements.FirstOf(entry); held is not null; held = held.Sibling)
        {
            if (SharesOwnRecords || !held.IsComputed)
            {
                return held.Record;
            }
        }

        return
            lastDecoded is var (last, record) && last.RecordHash == statement.RecordHash && last.HasRecordOf(statement)
            ? record
            : null;
    }

    // Null if the bytes are malformed. `isStored`: they come from the node's own snapshot.
    private TRecord? Decode(WireStatement statement, bool isStored)
    {
        var reader = new WireReader(statement.Record.Span, core.Principals) { IsStored = isStored, Interned = core };
        return format.TryRead(ref reader, out var record) && reader.Rest.IsEmpty ? record : null;
    }

    private bool IsAddressedProperly(Held<TRecord> held)
    {
        var envelope = held.Envelope;
        if (envelope.IsVisible && !envelope.CanBeSaid)
        {
            envelope.CanBeSaid = CanBeSaid is null || core.Satisfies(CanBeSaid, held);
        }

        return envelope.CanBeSaid;
    }

    // A dead statement wakes no match, so that the firing order does not depend on whether it is still held.
    private void Add(Held<TRecord> held, int entry, bool wakes)
    {
        core.Collector.NoteHeld(held.Wire);
        held.Group = statements.FirstOf(entry)?.Group;
        statements.Add(held, entry, mayChain: !core.ReplaysFormat2);
        ordered.Add(held);
        held.Arrival = core.NextArrival();
        Charge(held, Budgets.Cost(held.Length));
        if (!held.IsRetired)
        {
            retireIndices.Add(held);
        }

        // A match that is tried at once may build an index, which then has the statement already.
        foreach (var follower in followers)
        {
            follower.Add(held);
        }

        if (wakes)
        {
            Changes.Changed();
        }

        Arrived?.Invoke(held);
    }

    private void Revive(Held<TRecord> held)
    {
        held.IsRetired = false;
        retireIndices.Add(held);
        Arrived?.Invoke(held);
    }

    private void AddInvisible(Held<TRecord> held)
    {
        if (RetiresOwn && invisible.TryAdd(held.Wire, held))
        {
            held.Arrival = core.NextArrival();
            retireIndices.Add(held);
        }
    }

    private void Charge(Held<TRecord> held, long bytes)
    {
        if (held.Envelope.Quota is { } quota)
        {
            core.Budgets.Charge(quota, bytes);
        }
    }

    private bool IsFiltered(Held<TRecord> held)
    {
        foreach (var (_, filter) in filters)
        {
            if (core.Satisfies(filter, held))
            {
                return true;
            }
        }

        return false;
    }
}
