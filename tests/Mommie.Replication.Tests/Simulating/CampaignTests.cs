using Mommie.Replication.Testing.Scenarios;
using Xunit;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>Seeds of the simulator, with every kind of fault.</summary>
[Integration]
public sealed class CampaignTests(ITestOutputHelper output)
{
    [Fact]
    [Campaign(Campaigns.Services)]
    public void No_seed_violates_a_promise()
    {
        const int Runs = 2;
        var (handovers, calls) = (0, 0);
        Seeded.Each(Runs, seed =>
        {
            var run = SimulatedService.Judge(SimulatedService.Setting, seed);
            (handovers, calls) = (handovers + run.Handovers, calls + run.Calls);
        });
        output.WriteLine($"{handovers} handovers, {calls} calls");
        Assert.True(!Seeds.AreFixed || handovers >= Runs, $"only {handovers} handovers");
    }

    // Another process has other string hashes, another temporary directory and cold code.
    [Fact]
    [Long]
    [Campaign(Campaigns.Services)]
    public Task A_seed_gives_the_same_run_in_another_process() =>
        Seeded.EachAsync(
            1,
            async seed =>
            {
                var own = SimulatedService.Summary(SimulatedService.Judge(SimulatedService.Setting, seed));
                var other = await Tool.RunAsync("dotnet", Tool.PathOf(Tool.TestAssembly), "simulate", $"{seed}", "1");
                Assert.Contains(own, other.Split('\n'));
            },
            first: 5
        );

    [Fact]
    public void Shrinking_keeps_only_the_kinds_of_fault_that_a_failure_needs()
    {
        const Troubles Needed = Troubles.Crashes | Troubles.OldFormat;
        Assert.Equal(Needed, SimulatedService.Shrink(Troubles.All, troubles => troubles.HasFlag(Needed)));
    }

    [Fact]
    public void A_service_keeps_format_5_through_a_handover_until_it_is_raised() =>
        Script.Run(
            ReplicationProtocol.Raft,
            async cluster =>
            {
                var caller = cluster.Callers.Probe();
                Assert.Equal("1", await caller.SendAsync("count"));
                Assert.Null((await new SimulatedOperator(cluster).ChangeAsync(new())).Error);
                await Script.SecondsAsync(10);
                Assert.False(cluster.HasLogged("uses service format 6"));
                await cluster.RaiseFormatAsync();
                Assert.Equal("2", await caller.SendAsync("count"));
                Assert.True(cluster.HasLogged("uses service format 6"));
            },
            Troubles.OldFormat
        );

    [Fact]
    public void A_calm_waits_for_a_host_that_is_still_shutting_down() =>
        Script.Run(ReplicationProtocol.Raft, async cluster =>
        {
            var host = cluster["r3"];
            await Cluster.UntilAsync(() => host.IsServing, TimeSpan.FromMinutes(1));
            var stopping = host.Process!;
            host.Terminate();
            stopping.Pause(TimeSpan.FromSeconds(20));
            await new Changes(cluster, new(cluster), new(cluster)).SettleAsync();
            Assert.True(stopping.IsDead && host.IsServing);
        });

    [Fact]
    public void A_Byzantine_member_of_both_epochs_fools_no_caller() =>
        Script.Run(ReplicationProtocol.Pbft, async cluster =>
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
        });

    [Fact]
    [Long]
    public async Task The_plans_are_what_the_script_proves()
    {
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
