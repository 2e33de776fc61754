using System.ComponentModel;
using System.Runtime.CompilerServices;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>A held statement of any type.</summary>
internal interface IHeldStatement
{
    WireStatement Wire { get; }

    bool IsRetired { get; }

    /// <summary>Whose quota it is charged to; null for what the node has published itself.</summary>
    Principal? Payer { get; }

    /// <summary>Orders the statements of all tables by their arrival.</summary>
    long Arrival { get; }
}

/// <summary>A base statement as a node holds it.</summary>
/// <typeparam name="TRecord">The type of the record.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Held<TRecord> : MatchElement, IHeldStatement
    where TRecord : class, IRecord
{
    internal Held(WireStatement wire, TRecord record, Envelope envelope)
    {
        Wire = wire;
        Record = record;
        Envelope = envelope;
        Length = wire.Record.Length;
        MayContainRoot = ChunkStore.MayContainRoot(wire.Record.Span);
    }

    /// <summary>The statement as patterns see it.</summary>
    public Said<TRecord> Said
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => new(Envelope.Issuer, Envelope.Verifiers, Envelope.Auditors, Record);
    }

    /// <summary>The statement as it travels.</summary>
    public WireStatement Wire { get; }

    /// <summary>Who vouches.</summary>
    public Principal Issuer => Envelope.Issuer;

    /// <summary>What is said.</summary>
    public TRecord Record { get; internal set; }

    /// <summary>Whether the node said that it will not need the statement again.</summary>
    public bool IsRetired
    {
        get => IsGone;
        internal set => IsGone = value;
    }

    Principal? IHeldStatement.Payer => Envelope.Quota?.Payer;

    long IHeldStatement.Arrival => Arrival;

    internal Envelope Envelope { get; }

    /// <summary>The length of the record's bytes. By the time of its retirement those are out of the processor's cache.</summary>
    internal int Length { get; }

    internal bool MayContainRoot { get; }

    /// <summary>Where it is in its <see cref="StatementSet{TRecord}"/>.</summary>
    internal int Entry { get; set; } = StatementSet<TRecord>.NoEntry;

    /// <summary>The next statement with the same record.</summary>
    internal Held<TRecord>? Sibling { get; set; }

    /// <summary>Its group in the first grouping of its table.</summary>
    internal MatchElement? Group { get; set; }

    internal long Arrival { get; set; }

    /// <summary>Whether <see cref="Record"/> is as a body computed it, rather than decoded from bytes.</summary>
    internal bool IsComputed { get; set; }

    internal override int PayerCount => Envelope.Quota is null ? 0 : 1;

    internal override Principal PayerAt(int index) => Envelope.Quota!.Payer;
}
