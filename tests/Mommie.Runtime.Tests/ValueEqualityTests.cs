using Mommie.Runtime.Wire;
using Xunit;

namespace Mommie.Runtime.Tests;

/// <summary>The shortcuts for interned and short values agree with equality by content.</summary>
public sealed class ValueEqualityTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(PrincipalName.MaxInternedLength + 1)]
    public void Principals_are_equal_by_name_whether_or_not_it_is_interned(int length)
    {
        Principal[] all = [new(new string('a', length)), new(new string('b', length)), default];
        foreach (var one in all)
        foreach (var other in all)
            Assert.Equal(one.Name == other.Name, one == (other with { Name = other.Name }));
        Assert.Contains(new Principal(new string('a', length)), all.ToHashSet());
    }

    [Theory]
    [InlineData(4)]
    [InlineData(1022)]
    [InlineData(1023)]
    public void Paged_values_are_equal_if_their_merkle_roots_are(int length)
    {
        PagedValue[] All() =>
            [Of(length), Of(length, 0), Of(0, length), Of(1, length - 1), Of(length - 1, 1), Changed()];
        PagedValue Changed() => new([new Page(Enumerable.Repeat((byte)1, length).ToArray())]);
        static PagedValue Of(params int[] lengths) => new([.. lengths.Select(bytes => new Page(new byte[bytes]))]);

        foreach (var one in All())
        foreach (var other in All())
        {
            Assert.Equal(one.Root.Span.SequenceEqual(other.Root.Span), one.Equals(other));
            Assert.True(!one.Equals(other) || one.GetHashCode() == other.GetHashCode());
        }
    }

    [Fact]
    public void Quantifiers_skip_what_was_removed_and_keep_the_order()
    {
        var map = Integers.Range(0, 99).Select(key => (key, -key)).ToValueMap().Remove(7).Remove(64);
        var set = Integers.Range(0, 99).Remove(7).Remove(64);
        var (entries, members) = (new List<(long, long)>(), new List<long>());
        Assert.True(map.AllEntries((key, value) => Saw(entries, (key, value))));
        Assert.True(set.All(member => Saw(members, member)));
        Assert.Equal(map.Select(entry => (entry.Key, entry.Value)), entries);
        Assert.Equal(set.ToList(), members);
        Assert.Equal((false, false, 8), (map.AnyEntry((key, _) => key == 7), set.Any(x => x == 64), set.MemberAt(7)));

        static bool Saw<T>(List<T> seen, T item)
        {
            seen.Add(item);
            return true;
        }
    }
}
