namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Numbers the ballots that a quorum is chosen from, issuer by issuer, and limits the work of one search. A ballot is an issuer
/// with one of its records. A quorum has at most one ballot of each issuer.
/// </summary>
internal sealed class Ballots
{
    // Work, not time: a replay has to give up where the original run did.
    private const long MaxWork = 50_000_000;

    private readonly int[] issuerOf;
    private readonly int[] firstOf;
    private long work;

    /// <param name="records">How many records each issuer has.</param>
    /// <param name="needed">The size of the smallest quorum.</param>
    internal Ballots(IReadOnlyList<int> records, int needed)
    {
        issuerOf = [.. records.SelectMany((count, issuer) => Enumerable.Repeat(issuer, count))];
        firstOf = new int[records.Count + 1];
        for (var issuer = 0; issuer < records.Count; issuer++)
        {
            firstOf[issuer + 1] = firstOf[issuer] + records[issuer];
        }

        Needed = needed;
    }

    internal int Count => issuerOf.Length;

    internal int Issuers => firstOf.Length - 1;

    internal int Needed { get; }

    /// <summary>Whether the work limit is reached. The search is then discarded, so any step may stop with any result.</summary>
    internal bool IsExhausted => work > MaxWork;

    /// <summary>Accounts for so many passes over the ballots.</summary>
    internal void Charge(int passes) => work += (long)passes * Count;

    /// <summary>Accounts for an exception, which is slow whatever the number of ballots.</summary>
    internal void ChargeException() => work += 1000;

    internal int IssuerOf(int ballot) => issuerOf[ballot];

    /// <summary>The first ballot of the next issuer.</summary>
    internal int After(int ballot) => firstOf[issuerOf[ballot] + 1];

    /// <summary>All ballots of the same issuer.</summary>
    internal Bits SiblingsOf(int ballot) =>
        SetOf(Enumerable.Range(firstOf[issuerOf[ballot]], After(ballot) - firstOf[issuerOf[ballot]]));

    internal Bits SetOf(IEnumerable<int> ballots) => Bits.Of(Count, ballots);

    internal int IssuersIn(Bits ballots)
    {
        Charge(1);
        var count = 0;
        for (var ballot = ballots.NextFrom(0); ballot >= 0; ballot = ballots.NextFrom(After(ballot)))
        {
            count++;
        }

        return count;
    }
}
