using Mommie.Replication.Codecs;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Runs single templates in format 5, in each form of machine. A failure here is a minimal example.</summary>
[Long]
public sealed class TypeTemplateTests
{
    [Fact]
    public void Commands_and_states_may_hold_NodaTime_and_Protobuf_types() =>
        MachineTrial.AssertNone(Run(new RandomMachines(0).Each(LibraryTemplates.All)).Where(trial => !trial.IsRight));

    [Fact]
    public void A_static_object_means_the_same_in_every_process_and_build()
    {
        MachineTrial.AssertNone(
            Run(new RandomMachines(0).Each(StaticTemplates.Portable)).Where(trial => !trial.IsRight)
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Each_exception_names_its_fix_and_the_fix_works(bool isFixed)
    {
        var trials = Run(new RandomMachines(0, isFixed).Each(StaticTemplates.Exceptions));
        MachineTrial.AssertNone(trials.Where(trial => !trial.IsRight && (isFixed || !trial.NamesFix)));
    }

    [Fact]
    public void A_caller_in_format_4_still_recognises_static_objects_after_the_upgrade()
    {
        TypeTemplate[] all = [.. StaticTemplates.Portable, .. StaticTemplates.Exceptions];
        var machines = new RandomMachines(0, appliesFixes: true).Each(all);
        using var campaign = new MachineCampaign(0, machines.FindAll(one => one.Form.HasFlag(MachineForm.Sent)));
        campaign.KeepCallersOld();
        var before = campaign.Run(ServiceFormat.Verified);
        Assert.Contains(before, trial => trial.IsRight);
        MachineTrial.AssertNone(MachineTrial.Regressions(before, campaign.Run(ServiceFormat.Verified, upgrades: true)));
    }

    private static List<MachineTrial> Run(List<GeneratedMachine> machines)
    {
        using var campaign = new MachineCampaign(0, machines);
        return campaign.Run(ServiceFormat.Portable);
    }
}
