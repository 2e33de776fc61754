using Mommie.Replication.Codecs;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>
/// Restoring commutes with <c>Apply</c>: a replica that restarts, in a process with other statics or from another build, has the pages and
/// answers of one that never does. Callers see what they would without the library.
/// </summary>
[Integration]
public sealed class RestoreCommutesTests
{
    private static readonly int MachinesPerSeed = TestTier.Size(30, 60);

    private static readonly TypeTemplate[] OfFormat5 =
    [
        .. StaticTemplates.Portable,
        .. StaticTemplates.Exceptions,
        .. LibraryTemplates.All,
    ];

    [Fact]
    [Campaign(Campaigns.Codec)]
    public void A_restored_replica_behaves_as_one_that_never_stopped_also_across_an_upgrade() =>
        Seeded.Each(1, JudgeMachines);

    [Fact]
    [Long]
    public void The_same_trials_find_the_losses_of_format_3_and_an_upgrade_adds_none()
    {
        string[] lost = ["static initial state", "collection expression", "file type", "overriding collection"];
        var generated = new RandomMachines(1).Generate(1_000);
        var machines = lost.SelectMany(feature => generated.Where(one => one.Features.Contains(feature)).Take(12));
        using var campaign = new MachineCampaign(1, [.. machines.Distinct()]);
        var format3 = campaign.Run(ServiceFormat.Exact);
        var faults = format3.FindAll(trial => trial.Outcome > TrialOutcome.Refused);
        Assert.All(lost, feature => Assert.Contains(faults, trial => trial.Machine.Features.Contains(feature)));
        AssertUpgradeBreaksNothing(campaign, ServiceFormat.Exact, format3);
    }

    private static void JudgeMachines(int seed)
    {
        using var campaign = new MachineCampaign(seed, new RandomMachines(seed).Generate(MachinesPerSeed));
        var format5 = campaign.Run(ServiceFormat.Portable);
        MachineTrial.AssertNone(format5.Where(trial => trial.IsFault));

        var format4 = campaign.Run(ServiceFormat.Verified);
        var supported = format4.FindAll(trial => !trial.Machine.Templates.Intersect(OfFormat5).Any());
        MachineTrial.AssertNone(
            supported.Where(trial =>
                trial.Machine.HasDelegateInKey ? !trial.RefusesDelegate : !trial.IsRight && !trial.RefusesUnstorable
            )
        );
        AssertUpgradeBreaksNothing(campaign, ServiceFormat.Verified, format4);
        if (Seeds.AreFixed)
        {
            Assert.InRange(format5.Count(trial => trial.IsRight), MachinesPerSeed * 3 / 4, MachinesPerSeed);
            Assert.NotEmpty(supported);
            Assert.Contains(format4.Zip(format5), pair => TakesCallersStaticForReplicas(pair.First, pair.Second));
        }
        else
        {
            AssertUpgradeBreaksNothing(campaign, ServiceFormat.Exact, campaign.Run(ServiceFormat.Exact));
        }
    }

    // A known fault of format 4, which shows that the trials can find one.
    private static bool TakesCallersStaticForReplicas(MachineTrial format4, MachineTrial format5) =>
        format4.Outcome is TrialOutcome.Wrong or TrialOutcome.Diverged
        && format5.IsRight
        && format4.Machine.Features.Any(feature =>
            feature is "static of the process" or "static record of the process"
        );

    private static void AssertUpgradeBreaksNothing(MachineCampaign campaign, int format, List<MachineTrial> before) =>
        MachineTrial.AssertNone(MachineTrial.Regressions(before, campaign.Run(format, upgrades: true)));
}
