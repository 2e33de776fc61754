using System.ComponentModel;
using System.Runtime.CompilerServices;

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

/// <summary>A held statement whose type is on a LINK.</summary>
internal interface IHeldMessage
{
    /// <summary>
    /// Whether it may be taken now. Only a head has matches. Those of a backlog would wait in their thousands, and the quota of joins
    /// could drop the one that the link needs.
    /// </summary>
    bool IsHead { get; }

    /// <summary>Makes its matches, now that it is the head.</summary>
    void Offer();

    void Report();

    void Consume();
}

/// <summary>A base statement as a node holds it.</summary>
/// <typeparam name="TRecord">The type of the record.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Held<TRecord> : MatchElement, IHeldStatement, IHeldMessage
    where TRecord : class, IRecord
{
    // The host pins the content of a Merkle root for as long as this very object lives. Any other statement is made anew.
    private WireStatement? pinning;
    private TRecord? record;

    /// <summary>Makes a blank, for <see cref="Fill(WireStatement, TRecord, Matching.Envelope, bool)"/>.</summary>
    internal Held() { }

    /// <summary>The statement as patterns see it.</summary>
    public Said<TRecord> Said
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Envelope.Around(Record);
    }

    /// <summary>The statement as it travels.</summary>
    public WireStatement Wire => pinning ?? Envelope.Around(Bytes, Hash);

    /// <summary>Who vouches.</summary>
    public Principal Issuer => Envelope.Issuer;

    /// <summary>What is said.</summary>
    public TRecord Record
    {
        get => record ?? DecodeAgain();
        internal set => record = value;
    }

    /// <summary>Whether the node said that it will not need the statement again.</summary>
    public bool IsRetired
    {
        get => IsGone;
        internal set => IsGone = value;
    }

    /// <summary>Whether the node is a verifier.</summary>
    public bool IsForMe => Envelope.IsForMe;

    Principal? IHeldStatement.Payer => Envelope.Quota?.Payer;

    long IHeldStatement.Arrival => Arrival;

    internal Envelope Envelope { get; set; } = null!;

    internal ReadOnlyMemory<byte> Bytes { get; private set; }

    /// <summary>The <see cref="WireStatement.RecordHash"/> of the statement.</summary>
    internal int Hash { get; private set; }

    internal override bool IsGoneForGood => IsGone && !((StatementTable<TRecord>)Envelope.Table).KeepsRetired;

    internal bool MayContainRoot => pinning is not null;

    /// <summary>Where it is in its <see cref="StatementSet{TRecord}"/>.</summary>
    internal int Entry { get; set; } = HashTable.None;

    /// <summary>Whether it is found through the entry of its record, like all others that say the same.</summary>
    internal bool IsChained => Entry >= 0;

    /// <summary>The next statement with the same record.</summary>
    internal Held<TRecord>? Sibling { get; set; }

    /// <summary>Its group in the first grouping of its table.</summary>
    internal MatchElement? Group { get; set; }

    /// <summary>Whether <see cref="Record"/> is as a body computed it, rather than decoded from bytes.</summary>
    internal bool IsComputed { get; set; }

    internal override IHeldMessage? AsMessage => Envelope.Table.Link is null ? null : this;

    internal override int PayerCount => Envelope.Quota is null ? 0 : 1;

    /// <summary>Whether all of a constant set are auditors. The answer is cached.</summary>
    /// <param name="auditors">The set.</param>
    /// <returns>Whether they are.</returns>
    public bool HasAuditors(ValueSet<Principal> auditors) => Envelope.HasAuditors(auditors);

    /// <summary>Whether the issuer is in a constant set. The answer is cached.</summary>
    /// <param name="issuers">The set.</param>
    /// <returns>Whether it is.</returns>
    public bool HasIssuerIn(ValueSet<Principal> issuers) => Envelope.HasIssuerIn(issuers);

    bool IHeldMessage.IsHead => !IsGone && Envelope.Table.Link!.IsHead(Issuer, Bytes.Span);

    void IHeldMessage.Offer() => ((StatementTable<TRecord>)Envelope.Table).Arrived?.Invoke(this);

    void IHeldMessage.Report() => ((StatementTable<TRecord>)Envelope.Table).Report(this);

    void IHeldMessage.Consume() => ((StatementTable<TRecord>)Envelope.Table).Consume(this);

    internal Held<TRecord> Fill(WireStatement wire, TRecord record, Envelope envelope, bool mayContainRoot)
    {
        if (mayContainRoot)
        {
            pinning = wire;
        }

        return Fill(wire.Record, wire.RecordHash, record, envelope);
    }

    internal Held<TRecord> Fill(ReadOnlyMemory<byte> bytes, int hash, TRecord record, Envelope envelope)
    {
        (Bytes, Hash, this.record, Envelope) = (bytes, hash, record, envelope);
        return this;
    }

    internal override Principal PayerAt(int index) => Envelope.Quota!.Account;

    // The sets of a computed record have another order than those of a decoded one, and a root's record pins its content.
    internal override void DropRecord()
    {
        if (!IsComputed && !MayContainRoot)
        {
            record = null;
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private TRecord DecodeAgain() => record = ((StatementTable<TRecord>)Envelope.Table).DecodeAgain(Wire);
}
