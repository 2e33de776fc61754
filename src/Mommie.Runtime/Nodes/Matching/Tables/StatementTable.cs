using System.ComponentModel;
using Mommie.Runtime.Nodes.Links;
using Mommie.Runtime.Nodes.Snapshots;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The statements of one record type that a node holds, and how it publishes its own.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class StatementTable
{
    private protected StatementTable(NodeCore core, Type recordType)
    {
        RecordType = recordType;
        Changes = new(core);
    }

    /// <summary>Changes with every statement that comes.</summary>
    public Waits Changes { get; }

    internal Type RecordType { get; }

    /// <summary>Null unless the records recur inside others.</summary>
    internal InternedRecords? Interned { get; private protected init; }

    /// <summary>Null unless the type is on a LINK.</summary>
    internal LinkEnd? Link { get; private protected init; }

    internal abstract int Count { get; }

    /// <summary>Whether a RELAY or GOSSIP forwards the type.</summary>
    internal abstract bool IsOfRelayedType { get; }

    /// <summary>Whether some statements may be in a <see cref="Tally"/>.</summary>
    internal abstract bool HasTallies { get; }

    internal abstract IEnumerable<Statement> Statements { get; }

    /// <summary>Everything that a snapshot holds of the table.</summary>
    internal abstract IEnumerable<IHeldStatement> Entries { get; }

    internal abstract Intake Take(WireStatement statement, bool cited, Principal payer);

    /// <summary>Decodes a statement of a snapshot, for <see cref="Reinsert"/>; null if its record is refused.</summary>
    internal abstract IHeldStatement? Load(WireStatement statement, Principal? payer, bool isRetired);

    /// <summary>Gives a statement the record that a loaded node would have.</summary>
    internal abstract void Normalise(IHeldStatement statement, Normaliser normaliser);

    /// <summary>Empties the table, its groups and its indices, without retiring anything.</summary>
    internal abstract void Clear();

    /// <summary>Adds a statement that the node has held before, whatever the quota.</summary>
    internal abstract void Reinsert(IHeldStatement statement);

    internal abstract void DropFormat1Filters();

    internal abstract WireStatement Make(Publication publication);

    internal abstract void TakeOwn(WireStatement statement, IRecord record);

    /// <summary>Removes what a RETIRE has matched, and tells the host of each statement.</summary>
    internal abstract void Remove(ReadOnlySpan<ArrivalOrder.Slot> retired);

    internal abstract WireStatement? Find(Statement statement);

    /// <summary>Whether the table keeps a statement that the node has retired.</summary>
    internal abstract bool IsRetired(WireStatement statement);

    internal abstract ReadOnlyMemory<byte> Field(ReadOnlyMemory<byte> record, int field);

    /// <summary>Moves the statements to the accounts that the node's ledger now names.</summary>
    internal abstract void Recharge();
}
