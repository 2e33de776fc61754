using System.Collections;
using System.ComponentModel;
using System.Numerics;
using System.Runtime.CompilerServices;
using Mommie.Runtime.Sharing;

namespace Mommie.Runtime;

/// <summary>
/// An immutable finite set. Two sets are equal when they have the same members. It is enumerated in the order in
/// which its members were first added, and no meaning depends on that order.
/// </summary>
/// <typeparam name="T">The type of the members; equality is the default one of the type.</typeparam>
[CollectionBuilder(typeof(ValueSet), nameof(ValueSet.Create))]
public sealed class ValueSet<T> : IReadOnlyCollection<T>, IEquatable<ValueSet<T>>, IValueCollection
    where T : notnull
{
    private readonly SetParts<T> parts;
    private int hash;

    internal ValueSet(SetParts<T> parts) => this.parts = parts;

    /// <summary>The empty set.</summary>
    public static ValueSet<T> Empty { get; } = new(SetParts<T>.Empty);

    /// <summary>The number of members.</summary>
    public int Count => parts.Count;

    /// <summary><c>COUNT(S)</c>: the number of members as an Int.</summary>
    public long Size => parts.Count;

    /// <summary>The members in their order, without an enumerator.</summary>
    internal ReadOnlySpan<T> Members => parts.Removed is null ? parts.Items.AsSpan(0, parts.Length) : this.ToArray();

    internal SetParts<T> Parts => parts;

    /// <summary>Whether the removal of one member makes the set anew.</summary>
    internal bool IsRebuiltByRemoval => parts.Index is null || Count - 1 < parts.Length / 2;

    IEnumerable<object?> IValueCollection.Boxed => this.Cast<object?>();

    /// <summary>Whether two sets have the same members.</summary>
    /// <param name="left">A set.</param>
    /// <param name="right">A set.</param>
    /// <returns>Whether they are equal.</returns>
    public static bool operator ==(ValueSet<T>? left, ValueSet<T>? right) =>
        left is null ? right is null : left.Equals(right);

    /// <summary>Whether two sets differ in a member.</summary>
    /// <param name="left">A set.</param>
    /// <param name="right">A set.</param>
    /// <returns>Whether they differ.</returns>
    public static bool operator !=(ValueSet<T>? left, ValueSet<T>? right) => !(left == right);

    /// <summary><c>x IN S</c>.</summary>
    /// <param name="item">The value looked for.</param>
    /// <returns>Whether it is a member.</returns>
    public bool Contains(T item) => parts.IndexOf(item) >= 0;

    /// <summary><c>EXISTS x IN S : c</c>, evaluated in the order of the members.</summary>
    /// <param name="condition">The condition.</param>
    /// <returns>Whether some member satisfies it.</returns>
    public bool Any(Func<T, bool> condition) => Finds(condition, true);

    /// <summary><c>FORALL x IN S : c</c>, evaluated in the order of the members.</summary>
    /// <param name="condition">The condition.</param>
    /// <returns>Whether every member satisfies it.</returns>
    public bool All(Func<T, bool> condition) => !Finds(condition, false);

    /// <summary>The member at an index of the order of enumeration: <c>ORDER(R)[i]</c> for the set of a role.</summary>
    /// <param name="index">The index, from 0.</param>
    /// <returns>The member.</returns>
    /// <exception cref="SpecificationException">There is no such index.</exception>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public T MemberAt(long index) =>
        parts.Removed is null && (ulong)index < (ulong)parts.Length ? parts.Items[index] : InOrder()[index];

    /// <summary>The index of a member in the order of enumeration, by which <c>p &lt; q</c> compares the principals of a role.</summary>
    /// <param name="item">The member.</param>
    /// <returns>Its index, or -1 if it is not a member.</returns>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public long PositionOf(T item) => parts.Removed is null ? parts.IndexOf(item) : InOrder().PositionOf(item);

    /// <summary>The set with one more member.</summary>
    /// <param name="item">The new member.</param>
    /// <returns>This set where the member is already in it, otherwise a new one.</returns>
    public ValueSet<T> Add(T item) => With(item, out _);

    /// <summary>The set without one member.</summary>
    /// <param name="item">The member to leave out.</param>
    /// <returns>This set where the value is not in it, otherwise a new one.</returns>
    public ValueSet<T> Remove(T item) => Without([item]);

    /// <summary><c>S UNION T</c>.</summary>
    /// <param name="other">The other set.</param>
    /// <returns>The members of either.</returns>
    public ValueSet<T> Union(ValueSet<T> other) =>
        other.Count == 0 ? this
        : Count == 0 ? other
        : With(other.Members);

    /// <summary><c>S INTERSECT T</c>.</summary>
    /// <param name="other">The other set.</param>
    /// <returns>The members of both.</returns>
    public ValueSet<T> Intersect(ValueSet<T> other) => From(this.Where(other.Contains));

    /// <summary><c>S MINUS T</c>.</summary>
    /// <param name="other">The other set.</param>
    /// <returns>The members of this set that are not in the other.</returns>
    public ValueSet<T> Minus(ValueSet<T> other) =>
        other.Count < Count ? Without(other.Members) : From(this.Where(m => !other.Contains(m)));

    /// <summary><c>S SUBSETEQ T</c>.</summary>
    /// <param name="other">The other set.</param>
    /// <returns>Whether every member is in the other set.</returns>
    public bool IsSubsetOf(ValueSet<T> other) =>
        ReferenceEquals(this, other) || (Count <= other.Count && HasOnlyMembersOf(other));

    /// <summary>Whether the sets have the same members.</summary>
    /// <param name="other">The other set.</param>
    /// <returns>Whether they are equal.</returns>
    public bool Equals(ValueSet<T>? other) =>
        ReferenceEquals(this, other)
        || (
            other is not null
            && Count == other.Count
            && (parts.Index is null || other.parts.Index is null || parts.HashSum == other.parts.HashSum)
            && (parts == other.parts || IsSubsetOf(other))
        );

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as ValueSet<T>);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        if (hash == 0)
        {
            var sum = parts.HashSum;
            if (parts.Index is null)
            {
                foreach (var member in Members)
                {
                    sum = unchecked(sum + SetParts<T>.Mix(SetParts<T>.HashOf(member)));
                }
            }

            sum = unchecked(17 + Count + sum);
            hash = sum == 0 ? 1 : sum;
        }

        return hash;
    }

    /// <summary>The set as the language writes it, members in the order of their texts.</summary>
    /// <returns><c>{a, b}</c>.</returns>
    public override string ToString() => Show.Text(this);

    /// <inheritdoc/>
    public IEnumerator<T> GetEnumerator()
    {
        for (var i = 0; i < parts.Length; i++)
        {
            if (!Positions.Contains(parts.Removed, i))
            {
                yield return parts.Items[i];
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    internal static ValueSet<T> From(IEnumerable<T> items)
    {
        var builder = new SetBuilder<T>(SetParts<T>.Empty, (items as IReadOnlyCollection<T>)?.Count ?? 0);
        foreach (var item in items)
        {
            builder.Add(item);
        }

        return Empty.Or(builder.Parts);
    }

    /// <summary>The position of a member among all that the set and those it grew from had; -1 where it is none.</summary>
    internal int IndexOf(T item) => parts.IndexOf(item);

    /// <summary>The set with one more member, and the member's position.</summary>
    internal ValueSet<T> With(T item, out int position)
    {
        if (parts.Index is { } index)
        {
            var hash = SetParts<T>.HashOf(item);
            position = index.IndexOf(item, hash, parts.Length, parts.Removed);
            if (position >= 0)
            {
                return this;
            }

            if (index.TryAppend(item, hash, parts.Length))
            {
                position = parts.Length;
                return new(parts.WithNext(hash));
            }
        }

        return Rebuilt(item, out position);
    }

    private ValueSet<T> Rebuilt(T item, out int position)
    {
        var builder = new SetBuilder<T>(parts, 1);
        position = builder.Add(item);
        return Or(builder.Parts);
    }

    /// <summary>The members in their order. What a version sees of its array never changes, so the sequence can use it.</summary>
    internal ValueSeq<T> InOrder() =>
        parts.Removed is null ? ValueSeq<T>.Sharing(parts.Items, parts.Length) : ValueSeq<T>.From(this);

    /// <summary>The set with more members.</summary>
    internal ValueSet<T> With(ReadOnlySpan<T> items)
    {
        var builder = new SetBuilder<T>(parts, items.Length);
        foreach (var item in items)
        {
            builder.Add(item);
        }

        return Or(builder.Parts);
    }

    /// <summary>As <see cref="Remove"/>, for a <see cref="Nodes.Matching.SetVariable{T}"/> whose set has an index.</summary>
    /// <param name="position">The position of a member.</param>
    /// <param name="ownsRemoved">Whether the caller owns the removed positions, and so this set. Afterwards it does.</param>
    internal ValueSet<T> RemoveAt(int position, bool ownsRemoved)
    {
        var hasRoom = ownsRemoved && Positions.HasRoom(parts.Removed, position);
        var removed = hasRoom ? parts.Removed! : Positions.Copy(parts.Removed, parts.Length);
        Positions.Add(removed, position);
        var sum = unchecked(parts.HashSum - SetParts<T>.Mix(SetParts<T>.HashOf(parts.Items[position])));
        return new(parts with { Count = parts.Count - 1, Removed = removed, HashSum = sum });
    }

    /// <summary>A copy with the members that were removed in place.</summary>
    internal ValueSet<T> Restore(List<int> positions)
    {
        if (parts.Removed is null)
        {
            return this;
        }

        var removed = Positions.Copy(parts.Removed, parts.Length);
        foreach (var position in positions.Where(position => Positions.HasRoom(removed, position)))
        {
            Positions.Remove(removed, position);
        }

        return new(parts with { Removed = removed });
    }

    // Most often asked of two sets of principals that were listed alike.
    private bool HasOnlyMembersOf(ValueSet<T> other)
    {
        var (mine, theirs) = (parts.Items, other.parts.Items);
        var alike = other.parts.Removed is null ? other.parts.Length : 0;
        for (var i = 0; i < parts.Length; i++)
        {
            if (
                !(i < alike && SetParts<T>.AreEqual(mine[i], theirs[i]))
                && !Positions.Contains(parts.Removed, i)
                && !other.Contains(mine[i])
            )
            {
                return false;
            }
        }

        return true;
    }

    private bool Finds(Func<T, bool> condition, bool outcome)
    {
        ArgumentNullException.ThrowIfNull(condition);
        for (var i = 0; i < parts.Length; i++)
        {
            if (!Positions.Contains(parts.Removed, i) && condition(parts.Items[i]) == outcome)
            {
                return true;
            }
        }

        return false;
    }

    // Where there is an index, the removed members stay in it, and the version says which they are. A set of which less than
    // half is left is made anew.
    private ValueSet<T> Without(ReadOnlySpan<T> items)
    {
        if (parts.Index is null)
        {
            return FewWithout(items);
        }

        var (count, sum, removed) = (parts.Count, parts.HashSum, default(ulong[]));
        foreach (var item in items)
        {
            var position = parts.IndexOf(item);
            if (position >= 0)
            {
                removed ??= Positions.Copy(parts.Removed, parts.Length);
                Positions.Add(removed, position);
                sum = unchecked(sum - SetParts<T>.Mix(SetParts<T>.HashOf(item)));
                count--;
            }
        }

        if (removed is null)
        {
            return this;
        }

        var left = new ValueSet<T>(parts with { Count = count, Removed = removed, HashSum = sum });
        return count < parts.Length / 2 ? From(left) : left;
    }

    private ValueSet<T> FewWithout(ReadOnlySpan<T> items)
    {
        var leaving = 0u;
        foreach (var item in items)
        {
            leaving |= parts.IndexOf(item) is var position and >= 0 ? 1u << position : 0;
        }

        var left = new T[Count - BitOperations.PopCount(leaving)];
        for (int from = 0, to = 0; from < Count; from++)
        {
            if ((leaving & (1u << from)) == 0)
            {
                left[to++] = parts.Items[from];
            }
        }

        return Or(new(left, left.Length, left.Length, null, null, 0));
    }

    private ValueSet<T> Or(SetParts<T> changed) => changed.Count == Count ? this : new(changed);
}

/// <summary>Makes sets.</summary>
public static class ValueSet
{
    /// <summary>The set of the given members; a member given twice counts once.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <param name="members">The members.</param>
    /// <returns>The set.</returns>
    public static ValueSet<T> Of<T>(params T[] members)
        where T : notnull => ValueSet<T>.Empty.With(members);

    /// <summary>The set of one principal; the same object each time.</summary>
    /// <param name="member">The principal.</param>
    /// <returns>The set.</returns>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static ValueSet<Principal> Singleton(Principal member) => member.Singleton;

    /// <summary>The set of the given members, for collection expressions: <c>ValueSet&lt;long&gt; s = [1, 2];</c>.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <param name="members">The members.</param>
    /// <returns>The set.</returns>
    public static ValueSet<T> Create<T>(ReadOnlySpan<T> members)
        where T : notnull => ValueSet<T>.Empty.With(members);

    /// <summary>The set of the values of a collection of any kind.</summary>
    /// <typeparam name="T">The type of the members.</typeparam>
    /// <param name="items">The values; one that comes twice counts once.</param>
    /// <returns>The set.</returns>
    public static ValueSet<T> ToValueSet<T>(this IEnumerable<T> items)
        where T : notnull => items as ValueSet<T> ?? ValueSet<T>.From(items);
}

/// <summary>A collection of values, for printing.</summary>
internal interface IValueCollection
{
    IEnumerable<object?> Boxed { get; }

    bool IsSequence => false;
}
