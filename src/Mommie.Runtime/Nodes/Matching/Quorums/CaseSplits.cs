namespace Mommie.Runtime.Nodes.Matching;

/// <summary>How each form of <see cref="QuorumRule"/> splits a case. A ballot is given by its number.</summary>
internal static class CaseSplits
{
    // Beyond this a rule is ignored, which only leaves more quorums for the guard itself to refuse.
    private const int MaxCases = 4096;

    // Evaluating an expression of the program for a ballot costs about as much as this many visits of it.
    private const int EvaluationCost = 8;

    // Sums of all ballots and terms stay within Int128.
    private static readonly Int128 MaxWeight = Int128.One << 96;

    /// <summary>Evaluates a part of a guard; false if it is undefined, and the guard with it.</summary>
    internal static bool TryEvaluate<T>(Func<T> part, out T value)
    {
        try
        {
            value = part();
            return true;
        }
        catch (Exception e) when (NodeCore.HasNoValue(e))
        {
            value = default!;
            return false;
        }
    }

    internal static IReadOnlyList<QuorumCase> Conjoin(QuorumCase given, IEnumerable<QuorumRule> rules)
    {
        IReadOnlyList<QuorumCase> cases = [given];
        foreach (var rule in rules.TakeWhile(_ => cases.Count > 0 && !given.Ballots.IsExhausted))
        {
            var finer = cases.SelectMany(rule.Split).Take(MaxCases + 1).ToList();
            cases = finer.Count > MaxCases ? cases : finer;
        }

        return cases;
    }

    internal static IReadOnlyList<QuorumCase> Unite(QuorumCase given, IEnumerable<QuorumCase> alternatives)
    {
        var cases = new List<QuorumCase>();
        foreach (var alternative in alternatives)
        {
            if (ReferenceEquals(alternative, given) || cases.Count == MaxCases || given.Ballots.IsExhausted)
            {
                return [given];
            }

            cases.Add(alternative);
        }

        return cases;
    }

    /// <summary>The allowed ballots for which a condition is defined and true.</summary>
    internal static Bits Satisfying(QuorumCase given, Func<int, bool> condition) =>
        given.Ballots.SetOf(
            ValuesOf(given, condition).Where(static each => each.Value).Select(static each => each.Ballot)
        );

    /// <summary>Some ballot of the quorum has a value for which a rule holds.</summary>
    internal static IReadOnlyList<QuorumCase> ForSomeValue<T>(
        QuorumCase given,
        Func<int, T> value,
        Func<T, QuorumRule> rule
    ) =>
        Unite(
            given,
            from each in ClassesOf(given, value)
            from witnessed in given.WithOneOf(each.Ballots)
            from finer in rule(each.Value).Split(witnessed)
            select finer
        );

    /// <summary>A rule holds for the value of each ballot of the quorum.</summary>
    internal static IReadOnlyList<QuorumCase> ForEachValue<T>(
        QuorumCase given,
        Func<int, T> value,
        Func<T, QuorumRule> rule
    )
    {
        var none = given.Ballots.SetOf([]);
        var blank = new QuorumCase(given.Ballots, given.Allowed, none);
        var companions = Enumerable.Repeat(none, given.Ballots.Count).ToArray();
        var consequences = Enumerable.Repeat<Demand[]>([], given.Ballots.Count).ToArray();
        foreach (var each in ClassesOf(given, value))
        {
            // Of several cases only what they allow is kept: their demands are alternatives.
            var cases = rule(each.Value).Split(blank);
            var tolerated = cases.Aggregate(none, static (all, finer) => all | finer.Allowed);
            var demands = cases is [var only] ? only.AllDemands : [];
            foreach (var ballot in each.Ballots.Members())
            {
                (companions[ballot], consequences[ballot]) = (tolerated, demands);
            }
        }

        var possible = given.Ballots.SetOf(given.Allowed.Members().Where(ballot => companions[ballot][ballot]));
        return [.. given.Within(possible).Select(finer => finer.Implying(companions, consequences))];
    }

    /// <summary>A rule holds for the number of different values that the quorum's ballots add.</summary>
    internal static IReadOnlyList<QuorumCase> ForCount<T>(
        QuorumCase given,
        Func<int, (bool Counts, T Value)> value,
        Func<long, QuorumRule> rule
    )
    {
        var ballots = given.Ballots;
        var classes = ClassesOf(given, value);
        var counted = classes.Where(static each => each.Value.Counts).Select(static each => each.Ballots).ToList();
        var defined = classes.Aggregate(ballots.SetOf([]), static (all, each) => all | each.Ballots);
        var demands = DemandsForCount(ballots, counted);
        return Unite(
            given,
            from narrowed in given.Within(defined)
            from count in Enumerable.Range(0, Math.Min(counted.Count, ballots.Issuers) + 1)
            from finer in rule(count).Split(narrowed)
            select finer.With(demands(count))
        );
    }

    /// <summary>The sum of some terms is at least a number.</summary>
    internal static IReadOnlyList<QuorumCase> ForSum(QuorumCase given, long least, IReadOnlyList<QuorumTerm> terms)
    {
        var (weights, need, defined) = (new Int128[given.Ballots.Count], (Int128)least, given.Allowed);
        foreach (var term in terms)
        {
            if (!TryEvaluate(term.Factor, out var factor))
            {
                return [];
            }

            if (term.Weight is null)
            {
                need -= (Int128)term.Sign * factor;
                continue;
            }

            var values = ValuesOf(given, term.Weight);
            defined &= given.Ballots.SetOf(values.Select(static each => each.Ballot));
            foreach (var (ballot, weight) in values)
            {
                weights[ballot] += (Int128)term.Sign * factor * weight;
                if (Int128.Abs(weights[ballot]) > MaxWeight)
                {
                    return [given];
                }
            }
        }

        return weights.Where(static weight => weight > 0).Aggregate(Int128.Zero, static (a, b) => a + b) < need
            ? []
            : [.. given.Within(defined).Select(finer => finer.With(new SumDemand(given.Ballots, weights, need)))];
    }

    private static Func<int, Demand[]> DemandsForCount(Ballots ballots, List<Bits> classes)
    {
        // If no two issuers share a value, the count is a sum, for which the bounds are tighter.
        if (classes.TrueForAll(each => ballots.IssuersIn(each) == 1))
        {
            var counted = ballots.SetOf(classes.SelectMany(static each => each.Members()));
            return count => SumDemand.Exactly(ballots, count, counted);
        }

        var values = Enumerable.Repeat(-1, ballots.Count).ToArray();
        for (var number = 0; number < classes.Count; number++)
        {
            foreach (var ballot in classes[number].Members())
            {
                values[ballot] = number;
            }
        }

        return count => [new VarietyDemand(ballots, values, count, ballots.SetOf([]))];
    }

    private static List<(T Value, Bits Ballots)> ClassesOf<T>(QuorumCase given, Func<int, T> value)
    {
        var classes = ValuesOf(given, value).GroupBy(static each => each.Value, static each => each.Ballot).ToList();

        // Each class takes a bit for every ballot, and a Byzantine issuer can make both numbers large.
        given.Ballots.Charge(classes.Count / 8);
        return given.Ballots.IsExhausted ? [] : [.. classes.Select(equal => (equal.Key, given.Ballots.SetOf(equal)))];
    }

    // The allowed ballots for which an expression is defined, with its values.
    private static List<(int Ballot, T Value)> ValuesOf<T>(QuorumCase given, Func<int, T> expression)
    {
        given.Ballots.Charge(EvaluationCost);
        var values = new List<(int, T)>();
        foreach (var ballot in given.Allowed.Members().TakeWhile(_ => !given.Ballots.IsExhausted))
        {
            if (TryEvaluate(() => expression(ballot), out var value))
            {
                values.Add((ballot, value));
            }
            else
            {
                given.Ballots.ChargeException();
            }
        }

        return values;
    }
}
