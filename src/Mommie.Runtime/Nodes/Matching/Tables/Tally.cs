using System.ComponentModel;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// The part of a group that holds its statements while they have the same bytes and one issuer each: the record once, and a bit
/// for each issuer. It stands in for a <see cref="Held{TRecord}"/> per statement until something needs those.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class Tally : MatchElement
{
    internal const int IssuerBits = 4;
    internal const int MaxIssuers = 1 << IssuerBits;

    // The numbers of the issuers in the order in which they came, from the lowest bits up.
    private ulong order;
    private Waits? newIssuers;

    private protected Tally() => IsGroup = true;

    /// <summary>Whether the statements of the group are counted here, rather than held one by one.</summary>
    internal bool IsTallied { get; set; }

    internal IRecord Record { get; private set; } = null!;

    internal ReadOnlyMemory<byte> Bytes { get; private set; }

    internal int Hash { get; private set; }

    internal Voters Voters { get; private set; } = null!;

    /// <summary>Where it is in its <see cref="StatementSet{TRecord}"/>.</summary>
    internal int RecordEntry { get; set; }

    /// <summary>The issuers, as a bitset of their numbers.</summary>
    internal uint Issuers { get; private set; }

    internal int Votes => BitOperations.PopCount(Issuers);

    /// <summary>Whether a match has waited for another issuer.</summary>
    internal bool IsAwaited => newIssuers is not null;

    /// <summary>The element of a statement table as a tally; null if it is a single statement, or null.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Tally? Of(object? element) =>
        Unsafe.As<MatchElement?>(element) is { IsGroup: true } ? Unsafe.As<Tally>(element) : null;

    /// <summary>Begins to count the issuers of a statement's record.</summary>
    internal void Open(WireStatement statement, IRecord record, Voters voters) =>
        (IsTallied, Record, Bytes, Hash, Voters) = (true, record, statement.Record, statement.RecordHash, voters);

    /// <summary>Lets go of the record, once its statements are held one by one and no pending removal refers to the tally.</summary>
    internal void DropTalliedRecord() => (Record, Bytes) = (null!, default);

    internal void NoteArrival() => newIssuers?.Changed();

    internal bool Has(int issuer) => (Issuers >> issuer & 1) != 0;

    /// <summary>Whether one of its statements equals a statement with the same bytes.</summary>
    internal bool Contains(WireStatement other) => Voters.NumberOf(other) is var issuer and >= 0 && Has(issuer);

    internal WireStatement Wire(int issuer) => Voters[issuer].Around(Bytes, Hash);

    internal void AddVote(int issuer)
    {
        order |= (ulong)issuer << (IssuerBits * Votes);
        Issuers |= 1u << issuer;
    }

    internal void RemoveVote(int issuer)
    {
        Issuers &= ~(1u << issuer);
        if (IssuerAt(0) == issuer)
        {
            order >>= IssuerBits;
            return;
        }

        var index = 1;
        while (IssuerAt(index) != issuer)
        {
            index++;
        }

        var earlier = (1UL << (IssuerBits * index)) - 1;
        order = (order & earlier) | ((order >> IssuerBits) & ~earlier);
    }

    private protected Waits IssuerChanges(NodeCore core) => newIssuers ??= Waits.OfGroup(core);

    /// <summary>The envelope of the statement that came at an index.</summary>
    private protected Envelope VoterAt(int index) => Voters[IssuerAt(index)];

    private int IssuerAt(int index) => (int)(order >> (IssuerBits * index)) & (MaxIssuers - 1);
}
