namespace Mommie.Nodes.Tests.Quorums;

/// <summary>A statement of the issuer <c>n{Issuer}</c>. Its id is its place in the order of arrival.</summary>
internal sealed record Vote(int Id, int Issuer, int A, int B)
{
    /// <summary>Every quorum, in the documented order: larger ones first, then by the arrival of issuers and of their records.</summary>
    internal static IEnumerable<Vote[]> Quorums(IEnumerable<Vote> votes, int size, bool exactly)
    {
        var issuers = votes.GroupBy(vote => vote.Issuer).ToList();
        var ordered = issuers.SelectMany(group => group).ToList();
        return Enumerable
            .Range(1, (1 << ordered.Count) - 1)
            .Select(mask =>
                (Mask: mask, Votes: ordered.Where((_, i) => (mask >> (ordered.Count - 1 - i) & 1) != 0).ToArray())
            )
            .Where(q => q.Votes.DistinctBy(vote => vote.Issuer).Count() == q.Votes.Length)
            .Where(q => exactly ? q.Votes.Length == size : q.Votes.Length >= size)
            .OrderByDescending(q => (q.Votes.Length, q.Mask))
            .Select(q => q.Votes);
    }

    internal void Send(SingleNode node) => node.Hear($"n{Issuer}", $"Vote({Id}, {A}, {B})");
}
