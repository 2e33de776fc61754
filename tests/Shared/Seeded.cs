using Xunit.Sdk;

namespace Mommie.Tests;

/// <summary>Runs the cases of <see cref="Seeds"/>, so that a failure says how to repeat it.</summary>
internal static partial class Seeded
{
    /// <summary>How many programs to compile together. A campaign looks at the clock only between batches.</summary>
    internal static int BatchSize => TestTier.Size(50, 5);

    /// <summary>Judges each seed of <see cref="Seeds.Draw"/>.</summary>
    internal static void Each(int count, Action<int> check, int first = 1)
    {
        foreach (var seed in Seeds.Draw(count, first))
        {
            Check(seed, () => check(seed));
            Seeds.Judged();
        }
    }

    /// <inheritdoc cref="Each"/>
    internal static async Task EachAsync(int count, Func<int, Task> check, int first = 1)
    {
        foreach (var seed in Seeds.Draw(count, first))
        {
            await CheckAsync(seed, () => check(seed));
            Seeds.Judged();
        }
    }

    /// <summary>Judges a sample of a corpus, except for the cases that do not fit. A case's seed is its position.</summary>
    internal static void Sample<T>(IEnumerable<T> corpus, int count, Action<T> check, Func<T, bool>? fits = null)
    {
        foreach (var (index, one) in Seeds.Sample(corpus.Index(), count).Where(c => fits?.Invoke(c.Item) ?? true))
        {
            Check(index + 1, () => check(one), _ => $"in {one}");
            Seeds.Judged();
        }
    }

    /// <summary>A seed's case of a corpus. Consecutive seeds visit each case once, and neighbours far apart.</summary>
    internal static T Pick<T>(IReadOnlyList<T> corpus, int seed)
    {
        const long Prime = 7_919;
        return corpus[(int)(seed * Prime % corpus.Count)];
    }

    /// <summary>Whether to take a case of so many minutes: never in a test, and always if its seed was chosen.</summary>
    internal static bool HasMinutes(int minutes) => Seeds.Campaign?.HasRoomFor(minutes) ?? !Seeds.AreFixed;

    /// <summary>Runs one case. A failure gets the seed, and whatever <paramref name="describe"/> adds.</summary>
    internal static void Check(int seed, Action check, Func<Exception, string>? describe = null)
    {
        try
        {
            check();
        }
        catch (Exception failure) when (failure is not SkipException)
        {
            throw Named(seed, failure, describe?.Invoke(failure));
        }
    }

    /// <summary>Runs one case. A failure gets the seed.</summary>
    internal static async Task CheckAsync(int seed, Func<Task> check)
    {
        try
        {
            await check();
        }
        catch (Exception failure) when (failure is not SkipException)
        {
            throw Named(seed, failure);
        }
    }

    private static XunitException Named(int seed, Exception failure, string? detail = null) =>
        new($"seed {seed} (MOMMIE_SEEDS={seed}:1): {failure.Message}\n{detail}", failure);
}
