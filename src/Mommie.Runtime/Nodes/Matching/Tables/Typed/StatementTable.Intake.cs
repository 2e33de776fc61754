using System.Runtime.CompilerServices;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes.Matching;

// How statements enter the table.
public sealed partial class StatementTable<TRecord>
{
    internal override Intake Take(WireStatement statement, bool cited, Principal payer)
    {
        if (IsView)
        {
            return Intake.NotNeeded;
        }

        if (firstGrouping is null)
        {
            envelopes.PrefetchOf(statement.Issuer);
        }

        var entry = statements.EntryOf(statement);
        var tally = statements.TallyOf(entry);
        return (tally is null ? null : TryVote(tally, statement, payer))
            ?? TakeUncounted(statement, cited, payer, entry);
    }

    private Intake TakeUncounted(WireStatement statement, bool cited, Principal payer, int entry)
    {
        var tally = statements.TallyOf(entry);
        if (tally is null && statements.Find(statement, entry) is { } known)
        {
            return TakeAgain(known, cited);
        }

        if (IsUnread || KeepsOnlyOwn)
        {
            return Intake.NotNeeded;
        }

        var shared = Unsafe.As<TRecord>(tally?.Record) ?? SharedRecord(statement, entry);
        if (
            (shared ?? Decode(statement, isStored: false)) is not { } record
            || core.Outsiders?.Objection(record) is not null
        )
        {
            return Intake.Malformed;
        }

        var envelope = envelopes.Of(this, statement, payer, core);
        if (
            !IsAddressedProperly(envelope, record)
            || (!cited && filters is not null && IsFiltered(envelope.Around(record)))
        )
        {
            return Intake.NotNeeded;
        }

        if (Link is not null)
        {
            return TakeMessage(statement, record, envelope, entry);
        }

        var isDeadOnArrival = IsDead(envelope, record);
        if (isDeadOnArrival && core.Collector.Collects)
        {
            // A host retires what is not needed. That would end the delivery of an own statement that a peer has cited.
            return envelope.Issuer == core.Me ? Intake.Known : Intake.NotNeeded;
        }

        if (!core.Budgets.HasRoom(envelope.Quota!, statement.Record.Length))
        {
            return Intake.OverBudget;
        }

        core.Witness?.Held(core.Me, StatementOf(envelope.Around(record)));
        var mayContainRoot = MayContainRoot(statement);
        if (shared is null && !mayContainRoot && statement.Record.Length <= LongestRemembered)
        {
            if (firstGrouping is not null)
            {
                (lastStatement, lastRecord) = (statement, record);
            }

            Interned?.Remember(statement.Record, record, ordered.Count);
        }

        Add(statement, record, envelope, entry, mayContainRoot, wakes: !isDeadOnArrival);
        return Intake.Held;
    }

    internal override void TakeOwn(WireStatement statement, IRecord record)
    {
        if (Interned is not null && statement.Record.Length <= LongestRemembered && !MayContainRoot(statement))
        {
            Interned.Remember(statement.Record, record, ordered.Count);
        }

        if (IsUnread)
        {
            return;
        }

        var entry = statements.EntryOf(statement);
        if (statements.TallyOf(entry) is { } tally && TryVote(tally, statement, payer: null) is not null)
        {
            return;
        }

        if (statements.Find(statement, entry) is { } known)
        {
            if (known.IsRetired && core.Rules.IndexesRetire)
            {
                Revive(known);
            }

            return;
        }

        var (own, envelope) = ((TRecord)record, envelopes.Of(this, statement, null, core));
        if (!envelope.IsVisible)
        {
            AddInvisible(Hold(statement, own, envelope, MayContainRoot(statement)));
            return;
        }

        if (!envelope.IsForMe)
        {
            core.Witness?.Held(core.Me, StatementOf(envelope.Around(own)));
        }

        Add(statement, own, envelope, entry, MayContainRoot(statement), wakes: !IsDead(envelope, own));
    }

    /// <summary>Decodes the record of a held statement once more.</summary>
    internal TRecord DecodeAgain(WireStatement statement) =>
        Decode(statement, isStored: true)
        ?? throw new NodeStoppedException(
            $"{core.Me} cannot read a {typeof(TRecord).Name} of {statement.Issuer} that it has read before: "
                + "the format of an application type must give the same value for the same bytes"
        );

    private static bool MayContainRoot(WireStatement statement) => ChunkStore.MayContainRoot(statement.Record.Span);

    private Held<TRecord> Hold(WireStatement statement, TRecord record, Envelope envelope, bool mayContainRoot)
    {
        var held = NewHeld().Fill(statement, record, envelope, mayContainRoot);
        held.IsComputed = envelope.Quota is null;
        return held;
    }

    // Statements outlive the garbage around them. The GC moves a run of adjacent objects at nearly the cost of one.
    private Held<TRecord> NewHeld()
    {
        if (blanks.Count == 0)
        {
            for (var i = Math.Min(ordered.Count / 2, MaxBlanks - 1); i >= 0; i--)
            {
                blanks.Enqueue(new());
            }
        }

        return blanks.Dequeue();
    }

    private Intake TakeAgain(Held<TRecord> known, bool cited)
    {
        if (!cited || !known.IsRetired)
        {
            return Intake.Known;
        }

        core.Witness?.Held(core.Me, StatementOf(known.Said));
        Revive(known);
        return Intake.Held;
    }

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

        return lastStatement?.RecordHash == statement.RecordHash && lastStatement.HasRecordOf(statement)
            ? lastRecord
            : null;
    }

    // Null if the bytes are malformed. `isStored`: they come from the node's own snapshot.
    private TRecord? Decode(WireStatement statement, bool isStored)
    {
        var reader = new WireReader(statement.Record.Span, core.Principals) { IsStored = isStored, Interned = core };
        return format.TryRead(ref reader, out var record) && reader.Rest.IsEmpty ? record : null;
    }

    private bool IsAddressedProperly(Envelope envelope, TRecord record)
    {
        if (envelope.IsVisible && !envelope.CanBeSaid)
        {
            envelope.CanBeSaid = CanBeSaid is null || core.Satisfies(CanBeSaid, envelope.Around(record));
        }

        return envelope.CanBeSaid || (envelope.IsVisible && WasAdmitted(envelope.Around(record)));
    }

    // Earlier releases tested no verifier but the node itself, so a replay of their logs admits more.
    private bool WasAdmitted(Said<TRecord> said)
    {
        var own = said.IsFor(core.Me) ? ValueSet.Of(core.Me) : ValueSet<Principal>.Empty;
        if (!core.Satisfies(CanBeSaid!, new Said<TRecord>(said.Issuer, own, said.Auditors, said.Record)))
        {
            return false;
        }

        core.DroppedForOthers?.Invoke();
        return core.TestsOnlyItself;
    }

    // A dead statement wakes no match, so that the firing order does not depend on whether it is still held.
    private void Add(
        WireStatement statement,
        TRecord record,
        Envelope envelope,
        int entry,
        bool mayContainRoot,
        bool wakes
    )
    {
        core.Collector.NoteHeld(statement, mayContainRoot);
        if (firstGrouping is null || !TryCount(statement, record, envelope, entry, mayContainRoot))
        {
            Add(Hold(statement, record, envelope, mayContainRoot), entry, wakes);
        }
        else if (wakes)
        {
            Changes.Changed();
        }
    }

    private void Add(Held<TRecord> held, int entry, bool wakes)
    {
        DropUnusedIndices();
        Link?.Hold(held.Issuer, held.Bytes.Span, held);
        held.Group = statements.FirstOf(entry)?.Group;
        statements.Add(held, entry, mayChain: core.Rules.KeepsArrivalOrder);
        ordered.Add(held, held.Arrival = core.NextArrival());
        Charge(held.Envelope, Budgets.Cost(held.Bytes.Length));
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

        if (Link?.IsHead(held.Issuer, held.Bytes.Span) != false)
        {
            Arrived?.Invoke(held);
        }

        if (!held.IsRetired)
        {
            Show(held, wakes);
        }
    }

    private void Revive(Held<TRecord> held)
    {
        held.IsRetired = false;
        retireIndices.Add(held);
        Arrived?.Invoke(held);
        Show(held, wakes: true);
    }

    private void AddInvisible(Held<TRecord> held)
    {
        if (RetiresOwn && invisible.TryAdd(held.Wire, held))
        {
            held.Arrival = core.NextArrival();
            retireIndices.Add(held);
        }
    }

    private void Charge(Envelope envelope, long bytes)
    {
        if (envelope.Quota is { } quota)
        {
            var change = Math.Sign(bytes);
            var slots = envelope.HasLargeSlot
                ? quota.Count(envelope.Verifiers, change) + quota.Count(envelope.Auditors.Members, change)
                : 0;
            core.Budgets.Charge(quota, bytes + slots);
        }
    }

    private bool IsFiltered(Said<TRecord> said) => filters!.Values.Any(filter => core.Satisfies(filter, said));
}
