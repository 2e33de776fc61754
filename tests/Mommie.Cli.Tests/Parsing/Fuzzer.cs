using Xunit;

namespace Mommie.Cli.Tests.Parsing;

/// <summary>Runs a property for 300 seeds, or for those of a campaign.</summary>
internal static class Fuzzer
{
    /// <summary>The property returns whether its input was accepted; both outcomes must be common.</summary>
    internal static void Run(Func<Random, bool> property)
    {
        const int Count = 300;
        var accepted = 0;
        Seeded.Each(Count, seed => accepted += property(new Random(seed)) ? 1 : 0, first: 0);
        if (Seeds.AreFixed)
            Assert.InRange(accepted, Count / 50, Count - (Count / 50));
    }

    internal static T Pick<T>(this Random random, params IReadOnlyList<T> items) => items[random.Next(items.Count)];

    /// <summary>Flips a bit, truncates, or deletes, repeats or inserts a few bytes.</summary>
    internal static byte[] Mutate(this Random random, byte[] bytes)
    {
        var start = random.Next(bytes.Length);
        var end = Math.Min(bytes.Length, start + random.Next(1, 40));
        return random.Next(5) switch
        {
            0 => [.. bytes[..start], (byte)(bytes[start] ^ (1 << random.Next(8))), .. bytes[(start + 1)..]],
            1 => bytes[..start],
            2 => [.. bytes[..start], .. bytes[end..]],
            3 => [.. bytes[..end], .. bytes[start..]],
            _ =>
            [
                .. bytes[..start],
                .. random.GetItems("\"\\/(){}[],:= \t\r\n\0u9é"u8, random.Next(1, 4)),
                .. bytes[start..],
            ],
        };
    }
}
