using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>Numbers the issuers in the tallies of one table. Each has one envelope for all its tallied statements.</summary>
internal sealed class Voters
{
    private PerVoter<Principal> issuers;
    private PerVoter<Envelope> envelopes;
    private int count;

    // A quorum asks the same question of each group.
    private Audience asked;
    private uint answer;

    internal Envelope this[int number] => envelopes[number];

    /// <summary>The number of a statement's issuer; -1 if it has none, or another envelope.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal int NumberOf(WireStatement statement) =>
        NumberOf(statement.Issuer) is var number and >= 0 && envelopes[number].Fits(statement) ? number : -1;

    /// <summary>The number of an envelope's issuer; -1 if the issuer has another envelope, or all numbers are taken.</summary>
    internal int Admit(Envelope envelope)
    {
        if (NumberOf(envelope.Issuer) is var known and >= 0)
        {
            return envelopes[known].IsLike(envelope) ? known : -1;
        }

        if (count == Tally.MaxIssuers)
        {
            return -1;
        }

        (issuers[count], envelopes[count], asked) = (envelope.Issuer, envelope, default);
        return count++;
    }

    /// <summary>The bitset of the issuers whose statements a pattern accepts.</summary>
    internal uint Accepted(in Audience audience)
    {
        if (!asked.IsSameAs(audience))
        {
            (asked, answer) = (audience, 0);
            for (var number = 0; number < count; number++)
            {
                answer |= audience.Accepts(envelopes[number]) ? 1u << number : 0;
            }
        }

        return answer;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int NumberOf(Principal issuer) => issuer.IndexIn(((ReadOnlySpan<Principal>)issuers)[..count]);

    [InlineArray(Tally.MaxIssuers)]
    private struct PerVoter<T>
    {
        private T first;
    }
}

/// <summary>What a pattern asks of the envelope of a statement that is visible to the node.</summary>
/// <param name="issuers">Who may be the issuer.</param>
/// <param name="except">Who of those may not; the default value if all may.</param>
/// <param name="mustVerify">Whether the node must be a verifier.</param>
/// <param name="auditors">Who must be an auditor.</param>
internal readonly struct Audience(
    ValueSet<Principal> issuers,
    Principal except,
    bool mustVerify,
    ValueSet<Principal> auditors
)
{
    private readonly ValueSet<Principal> issuers = issuers;
    private readonly Principal except = except;
    private readonly bool mustVerify = mustVerify;
    private readonly ValueSet<Principal> auditors = auditors;

    internal bool IsSameAs(in Audience other) =>
        ReferenceEquals(issuers, other.issuers)
        && ReferenceEquals(auditors, other.auditors)
        && except == other.except
        && mustVerify == other.mustVerify;

    internal bool Accepts(Envelope envelope) =>
        (!mustVerify || envelope.IsForMe)
        && envelope.Issuer != except
        && envelope.HasAuditors(auditors)
        && issuers.Contains(envelope.Issuer);
}
