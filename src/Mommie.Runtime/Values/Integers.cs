using System.Buffers.Binary;
using System.Security.Cryptography;
using Mommie.Runtime.Sharing;

namespace Mommie.Runtime;

/// <summary>
/// The integers of the language on 64-bit integers. A result that does not fit is an error
/// (<see cref="OverflowException"/>), never another number.
/// </summary>
public static class Integers
{
    private static readonly ulong Key = BinaryPrimitives.ReadUInt64LittleEndian(RandomNumberGenerator.GetBytes(8)) | 1;

    /// <summary>
    /// A hash that differs from process to process. Whoever sends numbers cannot choose many with the same one, as they can
    /// with that of <see cref="long"/>, and so make sets and maps slow.
    /// </summary>
    /// <param name="number">A number.</param>
    /// <returns>Its hash.</returns>
    public static int Hash(long number) => Hash(number, Key);

    // The product alone is linear, so some keys crowd consecutive numbers into a few slots of a table. The rest is a bijection, and so
    // adds no collisions.
    internal static int Hash(long number, ulong key)
    {
        var hash = (uint)(((ulong)number * key) >> 32);
        hash = (hash ^ (hash >> 16)) * 0x85EBCA6B;
        return (int)(hash ^ (hash >> 13));
    }

    /// <summary><c>a + b</c>.</summary>
    /// <param name="a">A number.</param>
    /// <param name="b">A number.</param>
    /// <returns>The sum.</returns>
    public static long Add(long a, long b) => checked(a + b);

    /// <summary><c>a - b</c>.</summary>
    /// <param name="a">A number.</param>
    /// <param name="b">A number.</param>
    /// <returns>The difference.</returns>
    public static long Subtract(long a, long b) => checked(a - b);

    /// <summary><c>a * b</c>.</summary>
    /// <param name="a">A number.</param>
    /// <param name="b">A number.</param>
    /// <returns>The product.</returns>
    public static long Multiply(long a, long b) => checked(a * b);

    /// <summary><c>a / b</c>, Euclidean: the quotient for which the remainder is not negative.</summary>
    /// <param name="a">A number.</param>
    /// <param name="b">A number, not 0.</param>
    /// <returns>The quotient.</returns>
    /// <exception cref="SpecificationException"><paramref name="b"/> is 0.</exception>
    public static long Divide(long a, long b)
    {
        if (b == 0)
        {
            throw new SpecificationException("division by zero");
        }

        var quotient = checked(a / b);
        return a - (quotient * b) >= 0 ? quotient
            : b > 0 ? quotient - 1
            : quotient + 1;
    }

    /// <summary><c>a % b</c>, Euclidean: never negative.</summary>
    /// <param name="a">A number.</param>
    /// <param name="b">A number, not 0.</param>
    /// <returns>The remainder.</returns>
    /// <exception cref="SpecificationException"><paramref name="b"/> is 0.</exception>
    public static long Modulo(long a, long b)
    {
        if (b == 0)
        {
            throw new SpecificationException("division by zero");
        }

        // Many processors divide 32 bits several times faster than 64.
        if ((ulong)(a | b) <= uint.MaxValue)
        {
            return (uint)a % (uint)b;
        }

        // long.MinValue % -1 overflows in hardware; the remainder by -1 is 0.
        var remainder = b == -1 ? 0 : a % b;
        return remainder >= 0 ? remainder
            : b > 0 ? remainder + b
            : remainder - b;
    }

    /// <summary><c>a .. b</c>: the integers from one number to another, both included.</summary>
    /// <param name="first">The smallest.</param>
    /// <param name="last">The largest; the set is empty where it is less than <paramref name="first"/>.</param>
    /// <returns>The set.</returns>
    public static ValueSet<long> Range(long first, long last)
    {
        var numbers = new List<long>();
        for (var n = first; n <= last; n++)
        {
            numbers.Add(n);
            if (n == long.MaxValue)
            {
                break;
            }
        }

        return numbers.ToValueSet();
    }

    /// <summary><c>MIN({ a, b })</c>.</summary>
    /// <param name="a">A number.</param>
    /// <param name="b">A number.</param>
    /// <returns>The smaller.</returns>
    public static long Min(long a, long b) => Math.Min(a, b);

    /// <summary><c>MAX({ a, b })</c>.</summary>
    /// <param name="a">A number.</param>
    /// <param name="b">A number.</param>
    /// <returns>The larger.</returns>
    public static long Max(long a, long b) => Math.Max(a, b);

    /// <summary><c>MIN(S)</c>.</summary>
    /// <param name="numbers">The numbers.</param>
    /// <returns>The smallest.</returns>
    /// <exception cref="SpecificationException">There are none.</exception>
    public static long Min(IReadOnlyCollection<long> numbers) =>
        numbers.Count > 0
            ? Extremes.Of(numbers)?.Min ?? numbers.Min()
            : throw new SpecificationException("MIN({}) is undefined");

    /// <summary><c>MAX(S)</c>.</summary>
    /// <param name="numbers">The numbers.</param>
    /// <returns>The largest.</returns>
    /// <exception cref="SpecificationException">There are none.</exception>
    public static long Max(IReadOnlyCollection<long> numbers) =>
        numbers.Count > 0
            ? Extremes.Of(numbers)?.Max ?? numbers.Max()
            : throw new SpecificationException("MAX({}) is undefined");

    /// <summary><c>SUM(s)</c> of a sequence.</summary>
    /// <param name="terms">The numbers.</param>
    /// <returns>Their sum.</returns>
    /// <exception cref="OverflowException">It is outside 64 bits. A partial sum may be.</exception>
    public static long Sum(IEnumerable<long> terms) =>
        checked((long)terms.Aggregate(Int128.Zero, (total, term) => total + term));

    /// <summary><c>SUM(m)</c> of a map.</summary>
    /// <typeparam name="TKey">The type of its keys.</typeparam>
    /// <param name="terms">The entries.</param>
    /// <returns>The sum of their values.</returns>
    /// <exception cref="OverflowException">It is outside 64 bits. A partial sum may be.</exception>
    public static long Sum<TKey>(IEnumerable<KeyValuePair<TKey, long>> terms) =>
        Sum(terms.Select(entry => entry.Value));

    /// <summary><c>WEIGHT(S, m)</c>.</summary>
    /// <typeparam name="TKey">The type of the members.</typeparam>
    /// <param name="members">The set.</param>
    /// <param name="weights">The weights. A member without one weighs nothing.</param>
    /// <returns>The total weight of the members.</returns>
    /// <exception cref="OverflowException">It is outside 64 bits. A partial sum may be.</exception>
    public static long Weight<TKey>(ValueSet<TKey> members, ValueMap<TKey, long> weights)
        where TKey : notnull => Sum(members.Select(member => weights.GetValueOrDefault(member, 0)));
}
