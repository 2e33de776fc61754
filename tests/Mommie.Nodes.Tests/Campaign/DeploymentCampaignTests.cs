using Mommie.Testing.Random;
using Xunit;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>Proves random deployments of random programs, and compares each verdict with the simulator's attacks.</summary>
public sealed class DeploymentCampaignTests
{
    private const int BatchSize = 50;
    private const int DeploymentsPerProgram = 5;
    private const int ProgramsPerShard = 165;

    private readonly Tally tally = new();

    [Fact]
    public void Attacks_break_the_refuted_deployments_and_no_proved_one() =>
        Run(TestTier.Seeds ?? (1, TestTier.Size(8, ProgramsPerShard)), skipped: 0);

    [Fact]
    public void So_they_do_in_further_programs()
    {
        TestTier.SkipUnlessLong("it continues the long tier's programs");
        Run((1, ProgramsPerShard), skipped: ProgramsPerShard);
    }

    private void Run((int First, int Count) seeds, int skipped)
    {
        var (first, size) = seeds;
        var cases = Enumerable
            .Range(first, 2 * (skipped + size) + 10)
            .Select(seed => Deployments.generate(seed, DeploymentsPerProgram)?.Value)
            .OfType<Deployments.Case>();
        foreach (var batch in cases.Skip(skipped).Take(size).Chunk(BatchSize))
        {
            using var prover = DeploymentOracle.NewProver();
            foreach (var (one, built) in batch.Zip(Batch.BuildSimulated(batch.Select(c => (c.Name, c.Program)))))
                Examine(one, built, prover, prints: size == 1);
            if (size > BatchSize)
                Tally.Say(
                    $"up to seed {batch[^1].Seed}: {tally["pairs"]} pairs, {tally["proved"]} proved, {tally["refuted"]} refuted"
                );
        }

        tally.Conclude();
        if (TestTier.Seeds is not null)
            return;
        var least = tally["pairs"] / TestTier.Size(5, 3);
        Assert.InRange(tally["pairs"], TestTier.Size(20, 1_500 / 2), int.MaxValue);
        Assert.InRange(tally["proved"], least, int.MaxValue);
        Assert.InRange(tally["refuted"], least, int.MaxValue);
    }

    private void Examine(Deployments.Case one, Built built, Proof.Proof.Prover prover, bool prints)
    {
        if (prints)
            Tally.Say(one.Program);
        if (built.Fault is { } fault)
            tally.Find($"seed {one.Seed}: {fault}");
        if (built.Program is not { } program)
            return;
        var oracle = new DeploymentOracle(one, program, prover, tally);
        foreach (var (index, deployment) in one.Deployments.Index())
        {
            if (oracle.Compare(deployment) is not { } difference)
                continue;
            tally.Find($"seed {one.Seed}, deployment {index}: {difference}");
            Tally.Say($"{difference}\n{deployment}");
        }
    }
}
