using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>Proves random deployments of random programs, and compares each verdict with the simulator's attacks.</summary>
[Integration]
public sealed class DeploymentCampaignTests
{
    private const int DeploymentsPerProgram = 5;

    private readonly Tally tally = new();

    private int Judged => tally["proved"] + tally["refuted, and broken"];

    [Fact]
    [Campaign(Campaigns.Deployments)]
    public void Attacks_break_the_refuted_deployments_and_no_proved_one()
    {
        foreach (var (one, built, prover) in DeploymentOracle.Cases(3, DeploymentsPerProgram))
        {
            var before = Judged;
            Examine(one, built, prover);
            Seeds.Judged(Judged - before);
        }

        tally.Conclude();
        if (!Seeds.AreFixed)
            return;
        Assert.InRange(tally["pairs"], 8, int.MaxValue);
        Assert.InRange(tally["proved"], tally["pairs"] / 5, int.MaxValue);
        Assert.InRange(tally["refuted"], tally["pairs"] / 5, int.MaxValue);
    }

    private void Examine(Deployments.Case one, Built built, Proof.Proof.Prover prover)
    {
        if (built.Fault is { } fault)
            tally.Find($"seed {one.Seed}: {fault}");
        if (built.Program is not { } program)
            return;
        var oracle = new DeploymentOracle(one, program, prover, tally);
        foreach (var (index, deployment) in one.Deployments.Index())
        {
            if (oracle.Compare(deployment) is { } difference)
                tally.Find($"seed {one.Seed}, deployment {index}: {difference}\n{one.Program}\n{deployment}");
        }
    }
}
