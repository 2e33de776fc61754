using Xunit.Sdk;

namespace Mommie.Tests;

/// <summary>Runs an oracle that reaches a verdict on every seed. A failure names its seed.</summary>
internal static class SeededCases
{
    /// <summary>Judges the seeds of <see cref="Seeds.Draw"/>.</summary>
    internal static void Judge(int count, Action<int> judge, int first = 1)
    {
        foreach (var seed in Seeds.Draw(count, first))
        {
            try
            {
                judge(seed);
            }
            catch (Exception e) when (e is not SkipException)
            {
                throw Failure(seed, e);
            }

            Seeds.Judged();
        }
    }

    /// <inheritdoc cref="Judge"/>
    internal static async Task JudgeAsync(int count, Func<int, Task> judge, int first = 1)
    {
        foreach (var seed in Seeds.Draw(count, first))
        {
            try
            {
                await judge(seed);
            }
            catch (Exception e) when (e is not SkipException)
            {
                throw Failure(seed, e);
            }

            Seeds.Judged();
        }
    }

    private static XunitException Failure(int seed, Exception cause) =>
        new($"seed {seed} failed; MOMMIE_SEEDS={seed}:1 repeats it", cause);
}
