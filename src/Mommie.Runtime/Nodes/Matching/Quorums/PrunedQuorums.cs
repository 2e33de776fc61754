namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The quorums of a group that a rule admits, in the order of <see cref="Patterns.QuorumsOf"/>.</summary>
/// <typeparam name="TRecord">The type of the records.</typeparam>
internal sealed class PrunedQuorums<TRecord>
    where TRecord : IRecord
{
    private static readonly Comparer<int[]> Lexicographic = Comparer<int[]>.Create(
        static (a, b) => a.AsSpan().SequenceCompareTo(b)
    );

    private readonly List<(Principal Issuer, TRecord Record)> records;
    private readonly Ballots ballots;
    private bool hasFailed;

    /// <param name="issuers">The issuers, each with its records.</param>
    /// <param name="needed">The size of the smallest quorum.</param>
    internal PrunedQuorums(IReadOnlyList<KeyValuePair<Principal, List<TRecord>>> issuers, int needed)
    {
        records = [.. issuers.SelectMany(static issuer => issuer.Value.Select(record => (issuer.Key, record)))];
        ballots = new([.. issuers.Select(static issuer => issuer.Value.Count)], needed);
    }

    /// <summary>Whether the enumeration has ended before its last quorum.</summary>
    internal bool HasGivenUp => hasFailed || ballots.IsExhausted;

    internal IEnumerable<ValueMap<Principal, TRecord>> Admitted(
        Func<QuorumRules<TRecord>, QuorumRule> rule,
        bool exactly
    )
    {
        var cases = CasesOf(rule)
            .TakeWhile(_ => !HasGivenUp)
            .Select(static each => (each, CaseSearch.DemandsOf(each)))
            .ToList();
        for (var size = exactly ? ballots.Needed : ballots.Issuers; size >= ballots.Needed && !HasGivenUp; size--)
        {
            foreach (var quorum in Merge(cases, size))
            {
                yield return quorum.Select(ballot => records[ballot]).ToValueMap();
            }
        }
    }

    private IReadOnlyList<QuorumCase> CasesOf(Func<QuorumRules<TRecord>, QuorumRule> rule)
    {
        try
        {
            return rule(new(records)).Split(QuorumCase.Unconstrained(ballots));
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // A rule may call an EXTERN on a record that the guard would have refused before that call. Only the guard's own
            // exceptions stop the node.
            hasFailed = true;
            return [];
        }
    }

    // Stops as soon as one search gives up: its next quorum might come before those of the others.
    private IEnumerable<int[]> Merge(List<(QuorumCase Case, Demand[] Demands)> cases, int size)
    {
        var next = new PriorityQueue<CaseSearch, int[]>(Lexicographic);
        foreach (var (each, demands) in cases.TakeWhile(_ => !HasGivenUp))
        {
            Advance(new(each, demands, size));
        }

        int[] last = [];
        while (!HasGivenUp && next.TryDequeue(out var search, out var quorum))
        {
            if (!quorum.AsSpan().SequenceEqual(last) && search.Case.IsSettled?.Invoke() != true)
            {
                yield return last = quorum;
            }

            Advance(search);
        }

        void Advance(CaseSearch search)
        {
            if (search.Case.IsSettled?.Invoke() != true && search.Next() is { } quorum)
            {
                next.Enqueue(search, quorum);
            }
        }
    }
}
