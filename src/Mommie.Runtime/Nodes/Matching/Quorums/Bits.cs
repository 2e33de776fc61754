using System.Numerics;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>An immutable set of the numbers below some limit. Two sets that are combined have the same limit.</summary>
internal readonly struct Bits : IEquatable<Bits>
{
    private readonly ulong[] words;

    private Bits(ulong[] words) => this.words = words;

    internal int Count => words.Sum(BitOperations.PopCount);

    internal bool this[int number] => (words[number >> 6] >> number & 1) != 0;

    public static Bits operator &(Bits a, Bits b) => a.Combine(b, static (x, y) => x & y);

    public static Bits operator |(Bits a, Bits b) => a.Combine(b, static (x, y) => x | y);

    public static Bits operator -(Bits a, Bits b) => a.Combine(b, static (x, y) => x & ~y);

    public bool Equals(Bits other) => words.AsSpan().SequenceEqual(other.words);

    public override bool Equals(object? obj) => obj is Bits other && Equals(other);

    public override int GetHashCode() => words.Aggregate(0, static (hash, word) => HashCode.Combine(hash, word));

    internal static Bits Of(int limit, IEnumerable<int> members)
    {
        var words = new ulong[(limit + 63) >> 6];
        foreach (var member in members)
        {
            words[member >> 6] |= 1UL << member;
        }

        return new(words);
    }

    /// <summary>The least member that is at least a number; -1 if there is none.</summary>
    internal int NextFrom(int number)
    {
        for (var at = number >> 6; at < words.Length; at++)
        {
            var word = at == number >> 6 ? words[at] & (ulong.MaxValue << number) : words[at];
            if (word != 0)
            {
                return (at << 6) + BitOperations.TrailingZeroCount(word);
            }
        }

        return -1;
    }

    /// <summary>The members that are at least a number.</summary>
    internal Bits From(int number)
    {
        var kept = words.ToArray();
        kept.AsSpan(0, number >> 6).Clear();
        if (number >> 6 < kept.Length)
        {
            kept[number >> 6] &= ulong.MaxValue << number;
        }

        return new(kept);
    }

    internal Bits With(int number)
    {
        var more = words.ToArray();
        more[number >> 6] |= 1UL << number;
        return new(more);
    }

    internal IEnumerable<int> Members()
    {
        for (var member = NextFrom(0); member >= 0; member = NextFrom(member + 1))
        {
            yield return member;
        }
    }

    private Bits Combine(Bits other, Func<ulong, ulong, ulong> combine)
    {
        var combined = new ulong[words.Length];
        for (var i = 0; i < words.Length; i++)
        {
            combined[i] = combine(words[i], other.words[i]);
        }

        return new(combined);
    }
}
