namespace Mommie.Runtime.Nodes.Matching;

// How the statements of a linked type enter and leave the table. Its `Link` knows their numbers.
public sealed partial class StatementTable<TRecord>
{
    /// <summary>Tells the witness of a message that a firing has taken. Messages arrive in any order, but are taken in theirs.</summary>
    internal void Report(Held<TRecord> message) => core.Witness?.Held(core.Me, StatementOf(message.Said));

    internal void Consume(Held<TRecord> message)
    {
        Remove(message);
        Link!.Consume(message.Issuer, message.Bytes.Span);
        if (message.Issuer != core.Me)
        {
            core.Release(message.Wire);
        }
    }

    // Of two messages with one number, which only a Byzantine issuer sends, the first counts.
    private Intake TakeMessage(WireStatement statement, TRecord record, Envelope envelope, int entry)
    {
        var bytes = statement.Record.Span;
        if (!envelope.IsForMe || Link!.HasSeen(statement.Issuer, bytes))
        {
            return statement.Issuer == core.Me ? Intake.Known : Intake.NotNeeded;
        }

        if (!core.Budgets.HasRoom(envelope.Quota!, bytes.Length) && !Link.IsOldest(statement.Issuer, bytes))
        {
            return Intake.OverBudget;
        }

        Add(statement, record, envelope, entry, MayContainRoot(statement), wakes: true);
        return Intake.Held;
    }
}
