using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>Simulates proved deployments of random programs with tiny quotas, floods and withheld acknowledgements.</summary>
[Long]
public sealed class QuotaCampaignTests
{
    private const int DeploymentsPerProgram = 5;
    private const int RunsPerPair = 4;

    private readonly Tally tally = new();

    [Fact]
    [Campaign(Campaigns.Deployments)]
    public void No_faulty_node_uses_up_what_a_correct_one_needs()
    {
        foreach (var (one, built, prover) in DeploymentOracle.Cases(6, DeploymentsPerProgram))
        {
            var before = tally["pairs"];
            Seeded.Check(one.Seed, () => Examine(one, built, prover));
            Seeds.Judged(tally["pairs"] - before);
        }

        tally.Conclude();
        if (!Seeds.AreFixed)
            return;
        Assert.InRange(tally["pairs"], 5, int.MaxValue);
        Assert.InRange(tally["runs with a full quota"], tally["runs"] / 20, int.MaxValue);
    }

    private void Examine(Deployments.Case one, Built built, Proof.Proof.Prover prover)
    {
        if (built.Program is not { } program)
            return;
        var oracle = new DeploymentOracle(one, program, prover, tally);
        foreach (var (index, deployment) in one.Deployments.Index())
        {
            if (oracle.CompareUnderPressure(deployment, RunsPerPair) is { } difference)
                tally.Find($"seed {one.Seed}, deployment {index}: {difference}\n{one.Program}\n{deployment}");
        }
    }
}
