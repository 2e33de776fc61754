using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests;

public sealed partial class ReplayTests
{
    [Fact]
    public void Random_programs_with_timers_and_sequences_do_what_they_say()
    {
        foreach (var seeds in Enumerable.Range(0, TestTier.Size(10, 500)).Chunk(100))
        {
            var models = seeds
                .Select(seed => ServiceGenerator.generate(seed).Replace("PROGRAM T", $"PROGRAM T{seed}"))
                .Select(text => Modelled.Of(text).Single())
                .ToList();
            Check([.. models.Zip(Generated.All(models))], runs: 2, steps: 60);
        }
    }
}
