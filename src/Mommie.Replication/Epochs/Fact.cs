using System.Text;

namespace Mommie.Replication.Epochs;

/// <summary>What a replica states about a handover, once it has executed and flushed the command that makes it true.</summary>
internal enum FactKind
{
    /// <summary>The old epoch has pinned a state, and still serves.</summary>
    Pinned,

    /// <summary>The old epoch has stopped in this state, and may yet resume.</summary>
    Frozen,

    /// <summary>The old epoch has waited too long at this step.</summary>
    Stalled,

    /// <summary>The old epoch has ended for good, in the state of this step.</summary>
    Sealed,

    /// <summary>No proposal up to this serial number can be sealed, other than the successor, if one is named.</summary>
    Superseded,

    /// <summary>The new epoch holds the state of this step. At step 0, it orders commands.</summary>
    Loaded,

    /// <summary>The new epoch serves, and holds the chain.</summary>
    Opened,
}

/// <param name="Kind">What is stated.</param>
/// <param name="Epoch">The id of the signer's epoch.</param>
/// <param name="Successor">The id of the new epoch.</param>
/// <param name="Step">Counts the states that the old epoch has pinned for it.</param>
/// <param name="Root">The Merkle root of that state.</param>
/// <param name="Bytes">For <see cref="FactKind.Loaded"/>: how much that step has imported.</param>
internal sealed record Fact(FactKind Kind, string Epoch, string Successor, long Step, string Root = "", long Bytes = 0)
{
    public byte[] Encode() =>
        Encoding.UTF8.GetBytes(FormattableString.Invariant($"{Kind}\n{Epoch}\n{Successor}\n{Step}\n{Root}\n{Bytes}"));
}

/// <summary>One replica's signature of a fact.</summary>
internal sealed class Vote(string signer, byte[] signature)
{
    // A host looks at the same votes in every step of its mover.
    private volatile Verdict? verdict;

    public string Signer => signer;

    public byte[] Signature => signature;

    public bool IsValid(Fact fact, byte[]? key)
    {
        if (verdict is not { } known || known.Fact != fact || known.Key != key)
        {
            verdict = known = new(fact, key, SigningKey.Verify(key, Purpose.Fact, fact.Encode(), Signature));
        }

        return known.IsValid;
    }

    private sealed record Verdict(Fact Fact, byte[]? Key, bool IsValid);
}

/// <summary>A fact with signatures. It is valid once they include an honest replica's.</summary>
internal sealed record Certificate(Fact Fact, IReadOnlyList<Vote> Votes)
{
    /// <summary>Combines the votes that hosts offer into valid certificates of an epoch.</summary>
    public static IEnumerable<Certificate> Collect(
        IEnumerable<Certificate> offered,
        Epoch signers,
        Func<Fact, bool> isWanted
    ) =>
        from part in offered
        where part.Fact.Epoch == signers.Id && isWanted(part.Fact)
        group part by part.Fact into same
        let votes = ValidVotes(same.Key, same.SelectMany(part => part.Votes), signers).Take(signers.Witnesses).ToList()
        where votes.Count == signers.Witnesses
        select new Certificate(same.Key, votes);

    public bool IsValid(Epoch signers) =>
        Fact.Epoch == signers.Id
        && Votes.Count == signers.Witnesses
        && ValidVotes(Fact, Votes, signers).Count() == signers.Witnesses;

    /// <summary>Whether every member that has a key has signed it.</summary>
    public bool IsUnanimous(Epoch signers) =>
        Fact.Epoch == signers.Id
        && Votes.Count >= signers.Witnesses
        && Votes.Count == signers.Configuration.Seated.Count()
        && ValidVotes(Fact, Votes, signers).Count() == Votes.Count;

    public static IEnumerable<Vote> ValidVotes(Fact fact, IEnumerable<Vote?> votes, Epoch signers) =>
        votes
            .OfType<Vote>()
            .Where(vote => vote.IsValid(fact, signers.Configuration.Find(vote.Signer)?.SigningKey))
            .DistinctBy(vote => vote.Signer);
}
