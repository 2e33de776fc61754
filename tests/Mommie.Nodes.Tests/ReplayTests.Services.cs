using Mommie.Testing;
using Xunit;

namespace Mommie.Nodes.Tests;

public sealed partial class ReplayTests
{
    [Fact]
    [Integration]
    [Campaign(Campaigns.Nodes)]
    public void Random_programs_with_timers_and_sequences_do_what_they_say() =>
        CheckRandom(10, seed => ServiceGenerator.generate(seed).Replace("PROGRAM T", $"PROGRAM T{seed}"), runs: 2);
}
