namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The ballots that are taken have exactly so many different values.</summary>
/// <param name="Ballots">The ballots.</param>
/// <param name="Values">The number of each ballot's value; -1 if it adds none.</param>
/// <param name="Wanted">How many different values.</param>
/// <param name="Seen">The values of the ballots taken so far.</param>
internal sealed record VarietyDemand(Ballots Ballots, int[] Values, int Wanted, Bits Seen) : Demand
{
    internal override Demand After(int ballot) =>
        Values[ballot] < 0 ? this : this with { Seen = Seen.With(Values[ballot]) };

    internal override Outlook Assess(Bits allowed, int left)
    {
        var missing = Wanted - Seen.Count;
        if (missing < 0 || missing > left)
        {
            return Outlook.Impossible;
        }

        if (left == 0)
        {
            return Outlook.Met;
        }

        Ballots.Charge(4);
        var repeats = 0;
        var unseen = new int[Values.Length];
        foreach (var ballot in allowed.Members())
        {
            if (Values[ballot] < 0 || Seen[Values[ballot]])
            {
                repeats++;
            }
            else
            {
                unseen[Values[ballot]]++;
            }
        }

        // The most frequent new values leave the most ballots to fill the quorum with.
        Array.Sort(unseen);
        var best = unseen.TakeLast(missing).Where(static count => count > 0).ToList();
        return best.Count == missing && repeats + best.Sum() >= left ? Outlook.Open : Outlook.Impossible;
    }
}
