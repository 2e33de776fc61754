using System.Numerics;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// All statements of a group, if they have the same bytes and one issuer each: the record once, and a bit for each issuer. It
/// stands in for a <see cref="Held{TRecord}"/> per statement until something needs those.
/// </summary>
/// <param name="statement">The first statement.</param>
/// <param name="record">Its record.</param>
/// <param name="voters">The numbering of the issuers.</param>
internal sealed class Tally(WireStatement statement, IRecord record, Voters voters)
{
    internal const int IssuerBits = 4;
    internal const int MaxIssuers = 1 << IssuerBits;

    // The numbers of the issuers in the order in which they came, from the lowest bits up.
    private ulong order;

    internal IRecord Record => record;

    internal ReadOnlyMemory<byte> Bytes { get; } = statement.Record;

    internal int Hash { get; } = statement.RecordHash;

    internal Voters Voters => voters;

    internal MatchElement? Group { get; set; }

    /// <summary>Where it is in its <see cref="StatementSet{TRecord}"/>.</summary>
    internal int Entry { get; set; }

    /// <summary>The issuers, as a bitset of their numbers.</summary>
    internal uint Issuers { get; private set; }

    internal int Count => BitOperations.PopCount(Issuers);

    internal bool Has(int issuer) => (Issuers >> issuer & 1) != 0;

    /// <summary>The envelope of the statement that came at an index.</summary>
    internal Envelope EnvelopeAt(int index) => voters[IssuerAt(index)];

    /// <summary>Whether one of its statements equals a statement with the same bytes.</summary>
    internal bool Contains(WireStatement other) =>
        voters.NumberOf(other.Issuer) is var issuer and >= 0 && Has(issuer) && voters[issuer].Fits(other);

    internal WireStatement Wire(int issuer) => voters[issuer].Around(Bytes, Hash);

    internal void Add(int issuer)
    {
        order |= (ulong)issuer << (IssuerBits * Count);
        Issuers |= 1u << issuer;
    }

    internal void Remove(int issuer)
    {
        var index = 0;
        while (IssuerAt(index) != issuer)
        {
            index++;
        }

        var earlier = (1UL << (IssuerBits * index)) - 1;
        order = (order & earlier) | ((order >> IssuerBits) & ~earlier);
        Issuers &= ~(1u << issuer);
    }

    private int IssuerAt(int index) => (int)(order >> (IssuerBits * index)) & (MaxIssuers - 1);
}
