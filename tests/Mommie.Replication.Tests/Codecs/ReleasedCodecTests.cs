using Mommie.Replication.Codecs;
using Mommie.Replication.Tests.Applications;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Runs the same compiled machines on this library and on builds of releases 0.4.0 to 0.6.0.</summary>
[Long]
public sealed class ReleasedCodecTests
{
    private const int MachinesPerSeed = 40;

    [Fact]
    [Campaign(Campaigns.Codec)]
    public async Task Format_5_handles_what_a_release_did_and_formats_4_and_5_keep_their_bytes()
    {
        var format3 = await LibraryAsync("RELEASE_0_4", PreviousRelease.Format3Commit);
        var format4 = await LibraryAsync("RELEASE_0_5", PreviousRelease.Format4Commit);
        var format5 = await LibraryAsync("RELEASE_0_6", PreviousRelease.Format5Commit);
        Seeded.Each(1, seed => Compare(seed, format3, format4, format5), first: 101);
    }

    [Fact]
    public async Task A_delegate_in_a_static_key_needs_format_5_and_the_release_refuses_it_too()
    {
        var released = await LibraryAsync("RELEASE_0_5", PreviousRelease.Format4Commit);
        var machines = new RandomMachines(1).Generate(250).FindAll(machine => machine.HasDelegateInKey);
        Assert.NotEmpty(machines);
        using var campaign = new MachineCampaign(1, machines, released);
        MachineTrial.AssertNone(campaign.Run(ServiceFormat.Verified, released).Where(trial => !trial.RefusesDelegate));
        MachineTrial.AssertNone(campaign.Run(ServiceFormat.Verified).Where(trial => !trial.RefusesDelegate));
        MachineTrial.AssertNone(campaign.Run(ServiceFormat.Portable).Where(trial => !trial.IsRight));
    }

    private static void Compare(int seed, Library library3, Library library4, Library library5)
    {
        using var campaign = new MachineCampaign(seed, new RandomMachines(seed).Generate(MachinesPerSeed), library3);
        var released3 = campaign.Run(ServiceFormat.Exact, library3);
        var released4 = campaign.Run(ServiceFormat.Verified, library4);
        var released5 = campaign.Run(ServiceFormat.Portable, library5);
        var format4 = campaign.Run(ServiceFormat.Verified);
        var format5 = campaign.Run(ServiceFormat.Portable);
        Assert.Multiple(
            () =>
                MachineTrial.AssertNone(
                    MachineTrial.Regressions(released3, format5).Union(MachineTrial.Regressions(released4, format5))
                ),
            () => AssertSameBytes(format4, released4),
            () => AssertSameBytes(format5, released5)
        );
        if (Seeds.AreFixed)
        {
            Assert.All([released3, released4, released5], trials =>
                Assert.InRange(trials.Count(trial => trial.IsRight), MachinesPerSeed / 3, MachinesPerSeed)
            );
        }
    }

    private static void AssertSameBytes(List<MachineTrial> present, List<MachineTrial> released) =>
        MachineTrial.AssertNone(present.Zip(released, (now, then) => now.DifferenceFrom(then)).OfType<string>());

    private static async Task<Library> LibraryAsync(string symbol, string commit) =>
        new(symbol, Path.GetDirectoryName(await PreviousRelease.StoreAsync(commit))!);
}
