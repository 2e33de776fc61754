using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Lets generated code state what a guard needs of a quorum. The rules only prune the search: the guard itself is still evaluated
/// on each quorum that they admit. A condition that is undefined does not hold.
/// </summary>
/// <typeparam name="TRecord">The type of the quorum's records.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
[System.Diagnostics.CodeAnalysis.SuppressMessage(
    "Performance",
    "CA1822",
    Justification = "Generated code reaches every rule through one parameter, and so needs no type name."
)]
public sealed class QuorumRules<TRecord>
    where TRecord : IRecord
{
    private readonly IReadOnlyList<(Principal Issuer, TRecord Record)> ballots;

    internal QuorumRules(IReadOnlyList<(Principal Issuer, TRecord Record)> ballots) => this.ballots = ballots;

    /// <summary>Every rule holds.</summary>
    /// <param name="rules">The rules.</param>
    /// <returns>The rule.</returns>
    public QuorumRule All(params QuorumRule[] rules) => new(given => CaseSplits.Conjoin(given, rules));

    /// <summary>Some rule holds.</summary>
    /// <param name="rules">The rules.</param>
    /// <returns>The rule.</returns>
    public QuorumRule Any(params QuorumRule[] rules) =>
        new(given => CaseSplits.Unite(given, rules.SelectMany(rule => rule.Split(given))));

    /// <summary>A condition that does not depend on the quorum holds.</summary>
    /// <param name="condition">The condition.</param>
    /// <returns>The rule.</returns>
    public QuorumRule Given(Func<bool> condition) =>
        new(given => CaseSplits.TryEvaluate(condition, out var holds) && holds ? [given] : []);

    /// <summary>An instance has not fired, and the current search has not found it enabled yet.</summary>
    /// <typeparam name="TInstance">The type of the instances.</typeparam>
    /// <param name="match">The match that is searching.</param>
    /// <param name="instance">The instance.</param>
    /// <returns>The rule.</returns>
    public QuorumRule Unfired<TInstance>(Match<TInstance> match, Func<TInstance> instance)
        where TInstance : notnull =>
        new(given =>
            CaseSplits.TryEvaluate(instance, out var value) && !match.IsSettled(value)
                ? [given with { IsSettled = () => match.IsSettled(value) }]
                : []
        );

    /// <summary>Each member of the quorum satisfies a condition.</summary>
    /// <param name="condition">The condition, on an issuer and its record.</param>
    /// <returns>The rule.</returns>
    public QuorumRule EachMember(Func<Principal, TRecord, bool> condition) =>
        new(given => given.Within(CaseSplits.Satisfying(given, Numbered(condition))));

    /// <summary>Some member of the quorum satisfies a condition.</summary>
    /// <param name="condition">The condition, on an issuer and its record.</param>
    /// <returns>The rule.</returns>
    public QuorumRule SomeMember(Func<Principal, TRecord, bool> condition) =>
        new(given => given.WithOneOf(CaseSplits.Satisfying(given, Numbered(condition))));

    /// <summary>A rule holds for the value of each member of the quorum.</summary>
    /// <typeparam name="T">The type of the values.</typeparam>
    /// <param name="value">The value of an issuer and its record.</param>
    /// <param name="rule">The rule for a value.</param>
    /// <returns>The rule.</returns>
    public QuorumRule EachValue<T>(Func<Principal, TRecord, T> value, Func<T, QuorumRule> rule) =>
        new(given => CaseSplits.ForEachValue(given, Numbered(value), rule));

    /// <summary>A rule holds for the value of some member of the quorum.</summary>
    /// <typeparam name="T">The type of the values.</typeparam>
    /// <param name="value">The value of an issuer and its record.</param>
    /// <param name="rule">The rule for a value.</param>
    /// <returns>The rule.</returns>
    public QuorumRule SomeValue<T>(Func<Principal, TRecord, T> value, Func<T, QuorumRule> rule) =>
        new(given => CaseSplits.ForSomeValue(given, Numbered(value), rule));

    /// <summary>A rule holds for each item of a collection that does not depend on the quorum.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="items">The collection.</param>
    /// <param name="rule">The rule for an item.</param>
    /// <returns>The rule.</returns>
    public QuorumRule EachItem<T>(Func<IEnumerable<T>> items, Func<T, QuorumRule> rule) =>
        new(given => CaseSplits.TryEvaluate(items, out var all) ? CaseSplits.Conjoin(given, all.Select(rule)) : []);

    /// <summary>A rule holds for some item of a collection that does not depend on the quorum.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="items">The collection.</param>
    /// <param name="rule">The rule for an item.</param>
    /// <returns>The rule.</returns>
    public QuorumRule SomeItem<T>(Func<IEnumerable<T>> items, Func<T, QuorumRule> rule) =>
        new(given =>
            CaseSplits.TryEvaluate(items, out var all)
                ? CaseSplits.Unite(given, all.SelectMany(item => rule(item).Split(given)))
                : []
        );

    /// <summary>A rule holds for the number of different values among the members that satisfy a condition.</summary>
    /// <typeparam name="T">The type of the values.</typeparam>
    /// <param name="condition">The condition, on an issuer and its record.</param>
    /// <param name="value">Their value.</param>
    /// <param name="rule">The rule for a number.</param>
    /// <returns>The rule.</returns>
    public QuorumRule Counted<T>(
        Func<Principal, TRecord, bool> condition,
        Func<Principal, TRecord, T> value,
        Func<long, QuorumRule> rule
    )
    {
        var counted = Numbered((issuer, record) => condition(issuer, record) ? (true, value(issuer, record)) : default);
        return new(given => CaseSplits.ForCount(given, counted, rule));
    }

    /// <summary>The sum of some terms is at least a number.</summary>
    /// <param name="least">The number.</param>
    /// <param name="terms">The terms.</param>
    /// <returns>The rule.</returns>
    public QuorumRule AtLeast(long least, params QuorumTerm[] terms) =>
        new(given => CaseSplits.ForSum(given, least, terms));

    /// <summary>A term that is added.</summary>
    /// <param name="factor">A number that does not depend on the quorum.</param>
    /// <param name="weight">If not null, the number is multiplied by the sum of this over the quorum.</param>
    /// <returns>The term.</returns>
    public QuorumTerm Plus(Func<long> factor, Func<Principal, TRecord, long>? weight = null) =>
        new(1, factor, weight is null ? null : Numbered(weight));

    /// <summary>A term that is subtracted.</summary>
    /// <param name="factor">A number that does not depend on the quorum.</param>
    /// <param name="weight">If not null, the number is multiplied by the sum of this over the quorum.</param>
    /// <returns>The term.</returns>
    public QuorumTerm Minus(Func<long> factor, Func<Principal, TRecord, long>? weight = null) =>
        new(-1, factor, weight is null ? null : Numbered(weight));

    private Func<int, T> Numbered<T>(Func<Principal, TRecord, T> read) =>
        ballot => read(ballots[ballot].Issuer, ballots[ballot].Record);
}
