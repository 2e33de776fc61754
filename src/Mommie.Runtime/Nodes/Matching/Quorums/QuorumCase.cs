namespace Mommie.Runtime.Nodes.Matching;

/// <summary>One way in which a quorum can satisfy a guard: a conjunction of constraints on its ballots.</summary>
/// <param name="Ballots">The ballots.</param>
/// <param name="Allowed">Those that it may take.</param>
/// <param name="Required">It takes one of these from each of their issuers, whose other ballots are not allowed.</param>
internal sealed record QuorumCase(Ballots Ballots, Bits Allowed, Bits Required)
{
    internal Demand[] Demands { get; init; } = [];

    /// <summary>For each ballot, those that may be in a quorum with it; null if all may. The relation is symmetric.</summary>
    internal Bits[]? Companions { get; private init; }

    /// <summary>For each ballot, what is demanded of a quorum that has it; null if nothing is.</summary>
    internal Demand[][]? Consequences { get; private init; }

    /// <summary>Whether the one instance that its quorums enable needs no further quorum; null if that instance is unknown.</summary>
    internal Func<bool>? IsSettled { get; init; }

    /// <summary>The demands, with that for the required ballots.</summary>
    internal Demand[] AllDemands =>
        Required.Count == 0 ? Demands : [.. Demands, SumDemand.AtLeast(Ballots, Ballots.IssuersIn(Required), Required)];

    internal static QuorumCase Unconstrained(Ballots ballots) =>
        new(ballots, ballots.SetOf(Enumerable.Range(0, ballots.Count)), ballots.SetOf([]));

    /// <summary>Allows only some ballots. Returns this very case if that changes nothing, and none if too few remain.</summary>
    internal QuorumCase[] Within(Bits some)
    {
        var allowed = Allowed & some;
        return allowed.Equals(Allowed) ? [this]
            : Ballots.IssuersIn(allowed) < Ballots.Needed ? []
            : Ballots.IssuersIn(Required & allowed) < Ballots.IssuersIn(Required) ? []
            : [this with { Allowed = allowed }];
    }

    /// <summary>Demands at least one of some allowed ballots.</summary>
    internal QuorumCase[] WithOneOf(Bits some) =>
        some.Equals(Allowed)
            ? [this]
            : Ballots.IssuersIn(some) switch
            {
                0 => [],
                1 => (this with { Required = Required | some }).Within(
                    (Allowed - Ballots.SiblingsOf(some.NextFrom(0))) | some
                ),
                _ => [With(SumDemand.AtLeast(Ballots, 1, some))],
            };

    internal QuorumCase With(params Demand[] more) => this with { Demands = [.. Demands, .. more] };

    /// <summary>Adds what follows from taking each ballot.</summary>
    /// <param name="companions">For each ballot, those that it tolerates. The relation need not be symmetric.</param>
    /// <param name="consequences">For each ballot, what it demands.</param>
    internal QuorumCase Implying(Bits[] companions, Demand[][] consequences)
    {
        Ballots.Charge(Ballots.Count);
        if (Ballots.IsExhausted)
        {
            return this;
        }

        var ballots = Enumerable.Range(0, Ballots.Count).ToList();
        return this with
        {
            Companions = [.. ballots.Select(Mutual)],
            Consequences =
                consequences.All(static demands => demands.Length == 0) ? Consequences
                : Consequences is null ? consequences
                : [.. ballots.Select(Demand[] (ballot) => [.. Consequences[ballot], .. consequences[ballot]])],
        };

        Bits Mutual(int ballot) =>
            Ballots.SetOf(companions[ballot].Members().Where(other => companions[other][ballot]))
            & (Companions?[ballot] ?? Allowed - Ballots.SiblingsOf(ballot));
    }
}
