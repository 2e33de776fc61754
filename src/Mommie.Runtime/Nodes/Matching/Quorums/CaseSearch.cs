namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Enumerates the quorums of one size that satisfy a case, in lexicographic order of their ballots. It is a depth-first search
/// that abandons a prefix as soon as a bound shows that no completion satisfies the case.
/// </summary>
internal sealed class CaseSearch
{
    private const int MaxPairedSums = 6;

    private readonly Ballots ballots;
    private readonly int size;
    private readonly List<Frame> path = [];
    private readonly HashSet<Remainder> deadEnds = [];
    private long found;

    /// <param name="wanted">The case.</param>
    /// <param name="demands">What <see cref="DemandsOf"/> returned for it.</param>
    /// <param name="size">The size of the quorums.</param>
    internal CaseSearch(QuorumCase wanted, Demand[] demands, int size)
    {
        (Case, ballots, this.size) = (wanted, wanted.Ballots, size);
        if (Assess(wanted.Allowed, demands, size) is { } all)
        {
            path.Add(new(all, found));
        }
    }

    internal QuorumCase Case { get; }

    /// <summary>The demands of a case, and the sums that they imply.</summary>
    internal static Demand[] DemandsOf(QuorumCase wanted)
    {
        var demands = wanted.AllDemands;
        var sums = demands.OfType<SumDemand>().ToList();
        var pairs = sums.Take(MaxPairedSums).SelectMany((sum, i) => sums.Take(i).Select(sum.Plus));
        SumDemand[] total = sums.Count > 2 ? [sums.Aggregate(static (a, b) => a.Plus(b))] : [];
        return [.. demands, .. pairs, .. total];
    }

    /// <summary>The ballots of the next quorum; null if there is none, or the work limit is reached.</summary>
    internal int[]? Next()
    {
        while (path.Count > 0 && !ballots.IsExhausted)
        {
            var frame = path[^1];
            frame.Ballot = frame.Rest.Allowed.NextFrom(frame.Ballot + 1);
            if (frame.Ballot < 0 || ballots.Issuers - ballots.IssuerOf(frame.Ballot) < frame.Rest.Left)
            {
                Backtrack(frame);
            }
            else if (Take(frame) is { } rest && !deadEnds.Contains(rest))
            {
                if (path.Count == size)
                {
                    found++;
                    return [.. path.Select(static taken => taken.Ballot)];
                }

                path.Add(new(rest, found));
            }
        }

        return null;
    }

    private void Backtrack(Frame frame)
    {
        path.RemoveAt(path.Count - 1);

        // A consequence depends on all ballots taken so far, which the remainder does not record.
        if (frame.FoundBefore == found && Case.Consequences is null)
        {
            deadEnds.Add(frame.Rest);
        }
    }

    private Remainder? Take(Frame frame)
    {
        var ballot = frame.Ballot;
        var allowed = frame.Rest.Allowed.From(ballots.After(ballot));
        var demands = frame.Rest.Demands.Select(demand => demand.After(ballot));
        if (Case.Consequences?[ballot] is { Length: > 0 } consequences)
        {
            ballots.Charge(consequences.Length);
            demands = demands.Union(consequences.Select(Caught));
        }

        return Assess(
            Case.Companions is null ? allowed : allowed & Case.Companions[ballot],
            demands,
            frame.Rest.Left - 1
        );

        Demand Caught(Demand demand) => path.Aggregate(demand, static (rest, taken) => rest.After(taken.Ballot));
    }

    // Null if no quorum can be completed.
    private Remainder? Assess(Bits allowed, IEnumerable<Demand> demands, int left)
    {
        ballots.Charge(2);
        if (ballots.IssuersIn(allowed) < left || (Case.Companions is not null && !HasColours(allowed, left)))
        {
            return null;
        }

        var open = new List<Demand>();
        foreach (var demand in demands)
        {
            switch (demand.Assess(allowed, left))
            {
                case Outlook.Impossible:
                    return null;
                case Outlook.Open:
                    open.Add(demand);
                    allowed = demand.Narrow(allowed, left);
                    break;
            }
        }

        return new(allowed, open, left);
    }

    // Colours the ballots greedily so that no two of a colour are companions. A quorum has at most one of each colour.
    private bool HasColours(Bits uncoloured, int needed)
    {
        ballots.Charge(8 + (ballots.Count / 64));
        for (; needed > 0 && uncoloured.NextFrom(0) >= 0; needed--)
        {
            var colour = uncoloured;
            for (var ballot = colour.NextFrom(0); ballot >= 0; ballot = colour.NextFrom(ballot + 1))
            {
                colour -= Case.Companions![ballot];
            }

            uncoloured -= colour;
        }

        return needed == 0;
    }

    /// <summary>What a prefix leaves to do. Prefixes with equal remainders have the same completions.</summary>
    private sealed record Remainder(Bits Allowed, List<Demand> Demands, int Left)
    {
        public bool Equals(Remainder? other) =>
            Left == other?.Left && Allowed.Equals(other.Allowed) && Demands.SequenceEqual(other.Demands);

        public override int GetHashCode() => Demands.Aggregate(HashCode.Combine(Allowed, Left), HashCode.Combine);
    }

    /// <summary>One place in the quorum.</summary>
    private sealed class Frame(Remainder rest, long foundBefore)
    {
        internal Remainder Rest => rest;

        internal long FoundBefore => foundBefore;

        /// <summary>The ballot that is being tried there.</summary>
        internal int Ballot { get; set; } = -1;
    }
}
