using Mommie.Runtime.Nodes.Snapshots;

namespace Mommie.Runtime.Nodes.Matching;

// Loading and rebuilding the table.
public sealed partial class StatementTable<TRecord>
{
    internal override IHeldStatement? Load(WireStatement statement, Principal? payer, bool isRetired) =>
        Decode(statement, isStored: true) is { } record
            ? new Held<TRecord>(statement, record, envelopes.Of(statement, payer)) { IsRetired = isRetired }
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
        statements.Clear();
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
            Add(held, statements.EntryOf(held.Wire), wakes: true);
        }
        else
        {
            AddInvisible(held);
        }
    }
}
