using Mommie.Replication.Codecs;
using Mommie.Replication.Tests.Applications;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Runs the same compiled machines on this library and on a build of the previous release.</summary>
[Long]
public sealed class ReleasedCodecTests
{
    private const int MachinesPerSeed = 40;

    [Fact]
    [Campaign(Campaigns.Codec)]
    public async Task Formats_4_and_5_keep_their_bytes()
    {
        var previous = new Library("PREVIOUS", Path.GetDirectoryName(await PreviousRelease.StoreAsync())!);
        Seeded.Each(1, seed => Compare(seed, previous), first: 101);
    }

    private static void Compare(int seed, Library previous)
    {
        using var campaign = new MachineCampaign(seed, new RandomMachines(seed).Generate(MachinesPerSeed), previous);
        foreach (var format in (int[])[ServiceFormat.Verified, ServiceFormat.Portable])
        {
            var released = campaign.Run(format, previous);
            MachineTrial.AssertNone(
                campaign.Run(format).Zip(released, (now, then) => now.DifferenceFrom(then)).OfType<string>()
            );
            if (Seeds.AreFixed)
            {
                Assert.InRange(released.Count(trial => trial.IsRight), MachinesPerSeed / 3, MachinesPerSeed);
            }
        }
    }
}
