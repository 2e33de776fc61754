using Mommie.Replication.Testing.Scenarios;
using Xunit;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>Seeds of the simulator, with every kind of fault.</summary>
public sealed class CampaignTests(ITestOutputHelper output)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void No_seed_violates_a_promise()
    {
        var (first, count) = TestTier.Seeds ?? (1, TestTier.Size(4, 150));
        var runs = Enumerable
            .Range(first, count)
            .Select(seed => Scenario.Run(SimulatedService.Setting, (ulong)seed, Cancel) with { Lines = [] })
            .ToList();
        output.WriteLine($"{runs.Sum(run => run.Handovers)} handovers, {runs.Sum(run => run.Calls)} calls");
        Assert.All(runs, run => Assert.True(run.Violations.Count == 0, run.Describe()));
        Assert.InRange(runs.Sum(run => run.Handovers), count, int.MaxValue);
    }

    // Another process has other string hashes, another temporary directory and cold code.
    [Fact]
    public async Task A_seed_gives_the_same_run_in_another_process()
    {
        var count = TestTier.Size(2, 20);
        var other = Tool.RunAsync("dotnet", Tool.PathOf(Tool.TestAssembly), "simulate", "5", $"{count}");
        var own = Enumerable
            .Range(5, count)
            .Reverse()
            .Select(seed => SimulatedService.Summary(Scenario.Run(SimulatedService.Setting, (ulong)seed, Cancel)))
            .Reverse()
            .ToList();
        Assert.Equal(own, (await other).Split('\n').Take(count));
    }

    [Fact]
    public void A_calm_waits_for_a_host_that_is_still_shutting_down() =>
        Script.Run(
            ReplicationProtocol.Raft,
            async cluster =>
            {
                var host = cluster["r3"];
                await Cluster.UntilAsync(() => host.IsServing, TimeSpan.FromMinutes(1));
                var stopping = host.Process!;
                host.Terminate();
                stopping.Pause(TimeSpan.FromSeconds(20));
                await new Changes(cluster, new(cluster), new(cluster)).SettleAsync();
                Assert.True(stopping.IsDead && host.IsServing);
            }
        );

    [Fact]
    public void A_Byzantine_member_of_both_epochs_fools_no_caller() =>
        Script.Run(
            ReplicationProtocol.Pbft,
            async cluster =>
            {
                cluster["r1"].IsByzantine = true;
                cluster.Callers.Start();

                // The random load may make only a handful of calls, so one more caller counts during and after each handover.
                var (caller, count) = (cluster.Callers.Probe(), 0);
                async Task CountAsync()
                {
                    Assert.Equal($"{++count}", await caller.SendAsync("count", "steady"));
                    await Script.SecondsAsync(0.1);
                }

                for (var round = 0; round < 2; round++)
                {
                    var change = new SimulatedOperator(cluster).ChangeAsync(new());
                    while (!change.IsCompleted)
                    {
                        await CountAsync();
                    }

                    Assert.Null((await change).Error);
                    for (var call = 0; call < 10; call++)
                    {
                        await CountAsync();
                    }
                }
            }
        );

    [Fact]
    public async Task The_plans_are_what_the_script_proves()
    {
        TestTier.SkipUnlessLong("proves six deployments");
        using var scratch = new Scratch();
        await Tool.RunAsync(
            "bash",
            "scripts/prove-simulation-plans.sh",
            scratch["Plans"],
            "dotnet",
            Tool.PathOf("mommie.dll")
        );
        static IEnumerable<string> Read(string directory) =>
            Directory.GetFiles(directory).Order(StringComparer.Ordinal).Select(File.ReadAllText);
        Assert.Equal(
            Read(scratch["Plans"]),
            Read(Path.Combine(Repository.Root, "src", "Mommie.Replication.Testing", "Plans"))
        );
    }
}
