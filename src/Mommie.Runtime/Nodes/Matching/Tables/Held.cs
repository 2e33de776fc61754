using System.ComponentModel;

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
    private readonly Principal payer;

    internal Held(WireStatement wire, TRecord record, Principal? payer)
    {
        Wire = wire;
        Record = record;
        this.payer = payer ?? default;
    }

    /// <summary>The statement as patterns see it.</summary>
    public Said<TRecord> Said => new(Wire.Issuer, Wire.Verifiers, Wire.Auditors, Record);

    /// <summary>The statement as it travels.</summary>
    public WireStatement Wire { get; }

    /// <summary>Who vouches.</summary>
    public Principal Issuer => Wire.Issuer;

    /// <summary>What is said.</summary>
    public TRecord Record { get; internal set; }

    /// <summary>Whether the node said that it will not need the statement again.</summary>
    public bool IsRetired
    {
        get => IsGone;
        internal set => IsGone = value;
    }

    Principal? IHeldStatement.Payer => Payer;

    long IHeldStatement.Arrival => Arrival;

    internal Principal? Payer => payer.IsNobody ? null : payer;

    internal long Arrival { get; set; }

    /// <summary>Whether <see cref="Record"/> is as a body computed it, rather than decoded from bytes.</summary>
    internal bool IsComputed { get; set; }

    internal override int PayerCount => payer.IsNobody ? 0 : 1;

    internal override Principal PayerAt(int index) => payer;
}
