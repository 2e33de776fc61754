namespace Mommie.Runtime.Nodes.Matching;

/// <summary>The weights of the ballots that are taken add up to at least <see cref="Need"/>.</summary>
internal sealed record SumDemand : Demand
{
    private readonly Ballots ballots;
    private readonly Int128[] weights;
    private readonly int[] heaviestFirst;

    internal SumDemand(Ballots ballots, Int128[] weights, Int128 need)
    {
        (this.ballots, this.weights, Need) = (ballots, weights, need);
        heaviestFirst = [.. Enumerable.Range(0, weights.Length).OrderByDescending(ballot => weights[ballot])];
        ballots.Charge(10);
    }

    private Int128 Need { get; init; }

    /// <summary>At least so many of some ballots are taken.</summary>
    internal static SumDemand AtLeast(Ballots ballots, int count, Bits some) =>
        new(ballots, [.. Enumerable.Range(0, ballots.Count).Select(ballot => (Int128)(some[ballot] ? 1 : 0))], count);

    /// <summary>Exactly so many of some ballots are taken.</summary>
    internal static Demand[] Exactly(Ballots ballots, int count, Bits some)
    {
        var least = AtLeast(ballots, count, some);
        return [least, new SumDemand(ballots, [.. least.weights.Select(static weight => -weight)], -count)];
    }

    /// <summary>A demand that the two imply. It detects that they compete for the same places in the quorum.</summary>
    internal SumDemand Plus(SumDemand other) =>
        new(ballots, [.. weights.Zip(other.weights, static (a, b) => a + b)], Need + other.Need);

    internal override Demand After(int ballot) =>
        weights[ballot] == 0 ? this : this with { Need = Need - weights[ballot] };

    internal override Outlook Assess(Bits allowed, int left) =>
        Extreme(allowed, left, isGreatest: true) < Need ? Outlook.Impossible
        : Extreme(allowed, left, isGreatest: false) >= Need ? Outlook.Met
        : Outlook.Open;

    internal override Bits Narrow(Bits allowed, int left)
    {
        var least = Need - Extreme(allowed, left - 1, isGreatest: true);
        return weights[heaviestFirst[^1]] >= least
            ? allowed
            : allowed & ballots.SetOf(heaviestFirst.TakeWhile(ballot => weights[ballot] >= least));
    }

    // The greatest or least sum of so many ballots of different issuers.
    private Int128 Extreme(Bits allowed, int left, bool isGreatest)
    {
        ballots.Charge(1);
        var isTaken = ballots.Issuers <= 1024 ? stackalloc bool[ballots.Issuers] : new bool[ballots.Issuers];
        var sum = Int128.Zero;
        for (var i = 0; left > 0 && i < heaviestFirst.Length; i++)
        {
            var ballot = heaviestFirst[isGreatest ? i : heaviestFirst.Length - 1 - i];
            if (allowed[ballot] && !isTaken[ballots.IssuerOf(ballot)])
            {
                isTaken[ballots.IssuerOf(ballot)] = true;
                sum += weights[ballot];
                left--;
            }
        }

        return sum;
    }
}
