using Mommie.Replication.Codecs;
using Mommie.Replication.Tests.Applications;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Runs the same compiled machines on this library and on builds of releases 0.4.0 and 0.5.0.</summary>
public sealed class ReleasedCodecTests
{
    private const int MachinesPerSeed = 250;

    public static TheoryData<int> Seeds =>
        [.. Enumerable.Range(TestTier.Seeds?.First ?? 101, TestTier.Seeds?.Count ?? 4)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Format_5_handles_what_a_release_did_and_format_4_keeps_its_bytes(int seed)
    {
        TestTier.SkipUnlessLong("it builds two releases");
        var older = await LibraryAsync("RELEASE_0_4", PreviousRelease.Format3Commit);
        var newer = await LibraryAsync("RELEASE_0_5", PreviousRelease.Format4Commit);
        using var campaign = new MachineCampaign(seed, new RandomMachines(seed).Generate(MachinesPerSeed), older);
        var (released3, released4) = (
            campaign.Run(ServiceFormat.Exact, older),
            campaign.Run(ServiceFormat.Verified, newer)
        );
        var (format4, format5) = (campaign.Run(ServiceFormat.Verified), campaign.Run(ServiceFormat.Portable));
        MachineTrial.Report("0.4.0", released3);
        MachineTrial.Report("0.5.0", released4);
        MachineTrial.Report("format 5", format5);
        foreach (var trial in format5.Where(trial => trial.Outcome > TrialOutcome.Refused))
        {
            TestContext.Current.TestOutputHelper?.WriteLine($"{trial}");
        }

        Assert.Multiple(
            () =>
                Assert.All(
                    [released3, released4],
                    trials => Assert.InRange(trials.Count(trial => trial.IsRight), MachinesPerSeed / 3, MachinesPerSeed)
                ),
            () =>
                MachineTrial.AssertNone(
                    MachineTrial.Regressions(released3, format5).Union(MachineTrial.Regressions(released4, format5))
                ),
            () =>
                MachineTrial.AssertNone(
                    format4.Zip(released4, (now, then) => now.DifferenceFrom(then)).OfType<string>()
                )
        );
    }

    [Fact]
    public async Task A_delegate_in_a_static_key_needs_format_5_and_the_release_refuses_it_too()
    {
        TestTier.SkipUnlessLong("it builds a release");
        var released = await LibraryAsync("RELEASE_0_5", PreviousRelease.Format4Commit);
        var machines = new RandomMachines(1).Generate(MachinesPerSeed).FindAll(machine => machine.HasDelegateInKey);
        Assert.NotEmpty(machines);
        using var campaign = new MachineCampaign(1, machines, released);
        MachineTrial.AssertNone(campaign.Run(ServiceFormat.Verified, released).Where(trial => !trial.RefusesDelegate));
        MachineTrial.AssertNone(campaign.Run(ServiceFormat.Verified).Where(trial => !trial.RefusesDelegate));
        MachineTrial.AssertNone(campaign.Run(ServiceFormat.Portable).Where(trial => !trial.IsRight));
    }

    private static async Task<Library> LibraryAsync(string symbol, string commit) =>
        new(symbol, Path.GetDirectoryName(await PreviousRelease.StoreAsync(commit))!);
}
