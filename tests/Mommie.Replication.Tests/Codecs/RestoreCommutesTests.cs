using Mommie.Replication.Codecs;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>
/// Restoring commutes with <c>Apply</c>: a replica that restarts, in a process with other statics or from another build, has the pages and
/// answers of one that never does. Callers see what they would without the library.
/// </summary>
public sealed class RestoreCommutesTests(RestoreCommutesTests.Campaigns campaigns)
    : IClassFixture<RestoreCommutesTests.Campaigns>
{
    /// <summary>The long tier's seeds come in blocks, one to a shard.</summary>
    public static TheoryData<int> Blocks => [0, 1, 2, 3];

    public static MatrixTheoryData<int, int> Upgrades =>
        new([ServiceFormat.Exact, ServiceFormat.Verified], Blocks.Select(row => row.Data));

    [Theory]
    [MemberData(nameof(Blocks))]
    public void A_restored_replica_behaves_as_one_that_never_stopped(int seedBlock)
    {
        var all = campaigns.Run(seedBlock, ServiceFormat.Portable);
        MachineTrial.Report("format 5", all);
        MachineTrial.AssertNone(all.Where(trial => trial.IsFault));
        Assert.InRange(all.Count(trial => trial.IsRight), all.Count * 3 / 4, all.Count);
    }

    [Theory]
    [MemberData(nameof(Blocks))]
    public void So_it_does_in_format_4_for_the_types_that_format_4_supports(int seedBlock)
    {
        TypeTemplate[] later = [.. StaticTemplates.Portable, .. StaticTemplates.Exceptions, .. LibraryTemplates.All];
        var all = campaigns
            .Run(seedBlock, ServiceFormat.Verified)
            .FindAll(trial => !trial.Machine.Templates.Intersect(later).Any());
        Assert.NotEmpty(all);
        MachineTrial.AssertNone(
            all.Where(trial =>
                trial.Machine.HasDelegateInKey ? !trial.RefusesDelegate : !trial.IsRight && !trial.RefusesUnstorable
            )
        );
    }

    [Fact]
    public void The_same_trials_find_that_format_4_takes_a_callers_static_for_the_replicas() =>
        Assert.Contains(
            campaigns.Run(0, ServiceFormat.Verified).Zip(campaigns.Run(0, ServiceFormat.Portable)),
            pair =>
                pair is { First.Outcome: TrialOutcome.Wrong or TrialOutcome.Diverged, Second.IsRight: true }
                && pair.First.Machine.Features.Any(feature =>
                    feature is "static of the process" or "static record of the process"
                )
        );

    [Fact]
    public void The_same_trials_find_the_losses_of_format_3()
    {
        TestTier.SkipUnlessLong("it needs hundreds of machines");
        var faults = campaigns.Run(0, ServiceFormat.Exact).FindAll(trial => trial.Outcome > TrialOutcome.Refused);
        Assert.All(
            ["static initial state", "collection expression", "file type", "overriding collection"],
            feature => Assert.Contains(faults, trial => trial.Machine.Features.Contains(feature))
        );
    }

    [Theory]
    [MemberData(nameof(Upgrades))]
    public void An_upgrade_in_mid_run_breaks_nothing_that_worked(int format, int seedBlock)
    {
        TestTier.Sample(format, ServiceFormat.Verified);
        var upgraded = campaigns.Run(seedBlock, format, upgrades: true);
        MachineTrial.Report($"upgraded from encoding {format}", upgraded);
        MachineTrial.AssertNone(MachineTrial.Regressions(campaigns.Run(seedBlock, format), upgraded));
    }

    /// <summary>The tier's machines, and the runs that several tests share.</summary>
    public sealed class Campaigns : IDisposable
    {
        private readonly Dictionary<(int, int, bool), List<MachineTrial>> runs = [];
        private readonly Dictionary<int, MachineCampaign> bySeed = [];

        public void Dispose() => bySeed.Values.ToList().ForEach(campaign => campaign.Dispose());

        internal List<MachineTrial> Run(int block, int format, bool upgrades = false)
        {
            var seeds = TestTier.SeedBlock(block, TestTier.Size(1, 2));
            return runs[(block, format, upgrades)] =
                runs.GetValueOrDefault((block, format, upgrades))
                ?? [.. seeds.SelectMany(seed => Of(seed).Run(format, upgrades: upgrades))];
        }

        private MachineCampaign Of(int seed) =>
            bySeed[seed] =
                bySeed.GetValueOrDefault(seed) ?? new(seed, new RandomMachines(seed).Generate(TestTier.Size(30, 250)));
    }
}
