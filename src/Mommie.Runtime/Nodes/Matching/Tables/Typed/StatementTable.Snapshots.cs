using Mommie.Runtime.Nodes.Snapshots;

namespace Mommie.Runtime.Nodes.Matching;

// Loading and rebuilding the table.
public sealed partial class StatementTable<TRecord>
{
    internal override IHeldStatement? Load(WireStatement statement, Principal? payer, bool isRetired) =>
        Decode(statement, isStored: true) is { } record
            ? new Held<TRecord>(statement, record, envelopes.Of(this, statement, payer, core)) { IsRetired = isRetired }
            : null;

    internal override void Normalise(IHeldStatement statement, Normaliser normaliser)
    {
        if (statement is Held<TRecord> { IsComputed: true } held)
        {
            (held.Record, held.IsComputed) = (normaliser.Normalise(format, held.Record), false);
        }
    }

    internal override void Clear()
    {
        ExpandTallies();
        statements = new();
        ordered.Clear();
        invisible.Clear();
        retireIndices.Clear();
        Array.ForEach(followers, follower => follower.Clear());
    }

    internal override void Reinsert(IHeldStatement statement)
    {
        var held = (Held<TRecord>)statement;
        held.ChargedJoins = default;
        if (held.Envelope.IsVisible)
        {
            var wire = held.Wire;
            core.Collector.NoteHeld(wire);
            Add(held, statements.EntryOf(wire), wakes: true);
        }
        else
        {
            AddInvisible(held);
        }
    }
}
