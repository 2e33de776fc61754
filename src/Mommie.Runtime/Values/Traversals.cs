using System.ComponentModel;

namespace Mommie.Runtime;

/// <summary>CLOSURE, SORT, GREATEST and LEAST.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Traversals
{
    private static readonly Comparer<ValueSeq<long>> Lexicographic = Comparer<ValueSeq<long>>.Create(
        static (a, b) => a.Items.SequenceCompareTo(b.Items)
    );

    /// <summary><c>CLOSURE x IN U FROM S : e</c>, which visits only its result.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <param name="start">The set <c>S</c>.</param>
    /// <param name="universe">The set <c>U</c>.</param>
    /// <param name="step">The successors of a member.</param>
    /// <returns>The members, nearest first.</returns>
    public static ValueSet<T> Closure<T>(ValueSet<T> start, ValueSet<T> universe, Func<T, ValueSet<T>> step)
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(start);
        ArgumentNullException.ThrowIfNull(universe);
        ArgumentNullException.ThrowIfNull(step);
        var reached = start;
        var waiting = new Queue<T>(start);
        while (waiting.TryDequeue(out var member))
        {
            foreach (var next in step(member))
            {
                if (universe.Contains(next) && !reached.Contains(next))
                {
                    reached = reached.Add(next);
                    waiting.Enqueue(next);
                }
            }
        }

        return reached;
    }

    /// <summary>The same for a step that has been evaluated on the whole universe, because it may be undefined.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <param name="start">The set <c>S</c>.</param>
    /// <param name="steps">The successors of each member of the universe.</param>
    /// <returns>The members, nearest first.</returns>
    public static ValueSet<T> Closure<T>(ValueSet<T> start, ValueMap<T, ValueSet<T>> steps)
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(steps);
        return Closure(start, steps.Domain, member => steps.GetValueOrDefault(member, ValueSet<T>.Empty));
    }

    /// <summary><c>SORT x IN S BY k, ...</c>.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <param name="keys">The keys of each member.</param>
    /// <returns>The members, ascending by their keys.</returns>
    /// <exception cref="SpecificationException">Two members have the same keys.</exception>
    public static ValueSeq<T> Sort<T>(ValueMap<T, ValueSeq<long>> keys)
        where T : notnull
    {
        var sorted = keys.OrderBy(entry => entry.Value, Lexicographic).ToList();
        for (var i = 1; i < sorted.Count; i++)
        {
            if (sorted[i - 1].Value == sorted[i].Value)
            {
                var (first, second) = (Show.Text(sorted[i - 1].Key), Show.Text(sorted[i].Key));
                throw new SpecificationException(
                    $"SORT: {first} and {second} have equal sort keys, so their order is undefined"
                );
            }
        }

        return sorted.Select(entry => entry.Key).ToValueSeq();
    }

    /// <summary><c>GREATEST x IN S BY k, ...</c>, in one pass.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <typeparam name="TKey">An integer or a tuple of keys.</typeparam>
    /// <param name="members">The set <c>S</c>.</param>
    /// <param name="key">The key of a member.</param>
    /// <returns>The member with the greatest key.</returns>
    /// <exception cref="SpecificationException">The set is empty, or two members have that key.</exception>
    public static T Greatest<T, TKey>(IEnumerable<T> members, Func<T, TKey> key)
        where TKey : struct, IComparable<TKey> => Extreme(members, key, "GREATEST", sign: 1);

    /// <summary><c>LEAST x IN S BY k, ...</c>, in one pass.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <typeparam name="TKey">An integer or a tuple of keys.</typeparam>
    /// <param name="members">The set <c>S</c>.</param>
    /// <param name="key">The key of a member.</param>
    /// <returns>The member with the least key.</returns>
    /// <exception cref="SpecificationException">The set is empty, or two members have that key.</exception>
    public static T Least<T, TKey>(IEnumerable<T> members, Func<T, TKey> key)
        where TKey : struct, IComparable<TKey> => Extreme(members, key, "LEAST", sign: -1);

    private static T Extreme<T, TKey>(IEnumerable<T> members, Func<T, TKey> key, string word, int sign)
        where TKey : struct, IComparable<TKey>
    {
        ArgumentNullException.ThrowIfNull(members);
        ArgumentNullException.ThrowIfNull(key);
        using var rest = members.GetEnumerator();
        if (!rest.MoveNext())
        {
            throw new SpecificationException($"{word} of the empty set is undefined");
        }

        var (best, bestKey, rival, isTied) = (rest.Current, key(rest.Current), rest.Current, false);
        while (rest.MoveNext())
        {
            var own = key(rest.Current);
            var order = sign * own.CompareTo(bestKey);
            if (order > 0)
            {
                (best, bestKey, isTied) = (rest.Current, own, false);
            }
            else if (order == 0 && !EqualityComparer<T>.Default.Equals(rest.Current, best))
            {
                (rival, isTied) = (rest.Current, true);
            }
        }

        return isTied
            ? throw new SpecificationException(
                $"{word}: {Show.Text(best)} and {Show.Text(rival)} tie at the extreme key, so the choice is undefined"
            )
            : best;
    }
}
