using Xunit;

namespace Mommie.Tests;

/// <summary>The options of <c>./test.sh</c>. No other C# test reads a switch from the environment.</summary>
internal static class TestTier
{
    /// <summary><c>./test.sh --long</c>: every corpus and soak runs at full size.</summary>
    internal static bool IsLong { get; } = IsSet("MOMMIE_LONG");

    /// <summary><c>./test.sh --update</c>: tests rewrite their expected files.</summary>
    internal static bool UpdatesExpected { get; } = IsSet("MOMMIE_UPDATE");

    /// <summary><c>MOMMIE_SEEDS=FIRST:COUNT</c>: the programs of a campaign, instead of its tier's.</summary>
    internal static (int First, int Count)? Seeds { get; } =
        Environment.GetEnvironmentVariable("MOMMIE_SEEDS")?.Split(':') is [var first, var count]
            ? (int.Parse(first), int.Parse(count))
            : null;

    /// <summary>The size of a corpus or soak in the current tier.</summary>
    internal static T Size<T>(T quick, T full) => IsLong ? full : quick;

    /// <summary>Leaves the calling test to the long tier. ./test.sh recognizes the reason, and does not count it as skipped.</summary>
    /// <param name="reason">What makes the test slow.</param>
    internal static void SkipUnlessLong(string reason) => Assert.SkipUnless(IsLong, $"long tier: {reason}");

    /// <summary>Leaves a case of a corpus to the long tier, unless it is in the sample.</summary>
    internal static void Sample<T>(T current, params T[] sample)
    {
        if (!sample.Contains(current))
            SkipUnlessLong("the other tiers run a sample of this corpus");
    }

    /// <summary>The seeds of one block of a campaign that shards divide. The other tiers, and <see cref="Seeds"/>, use block 0.</summary>
    internal static int[] SeedBlock(int block, int size)
    {
        Sample(block, 0);
        Assert.SkipWhen(block > 0 && Seeds is not null, "not applicable: MOMMIE_SEEDS replaces the blocks");
        var (first, count) = Seeds ?? (1 + (block * size), size);
        return [.. Enumerable.Range(first, count)];
    }

    private static bool IsSet(string variable) => Environment.GetEnvironmentVariable(variable) == "1";
}
