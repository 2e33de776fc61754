using Mommie.Replication.Sessions;
using Mommie.Replication.Testing.Scenarios;
using Xunit;
using static Mommie.Replication.Tests.Simulating.Script;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>A clock that was wrong must not give later calls a distant deadline.</summary>
public sealed class ClockTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_timeout_is_settled_after_one_host_was_ahead_for_a_call(bool startsAhead) =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            var (lone, writer) = await BeginAsync(cluster);
            var wrong = cluster.Members.Single(host => host != lone && host != cluster.Leader());
            wrong.Machine.ClockLead = Hour;
            if (startsAhead)
            {
                await wrong.ShutDownAsync();
                wrong.Start();
                await Cluster.UntilAsync(() => wrong.IsServing, Hour);
            }

            Assert.Equal("1", await cluster.CallerAt(wrong).SendAsync("count"));
            wrong.Machine.ClockLead = default;
            await writer.SendAsync("get");
            await OvertakeAsync(cluster, lone, writer);
        });

    [Fact]
    public void A_timeout_is_settled_after_the_caller_was_behind_for_a_call() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            var (lone, writer) = await BeginAsync(cluster);
            lone.Machine.ClockLead = -Hour;
            Assert.Equal("1", await writer.SendAsync("count"));
            lone.Machine.ClockLead = default;
            await OvertakeAsync(cluster, lone, writer);
        });

    [Fact]
    public void A_timeout_is_settled_once_the_time_has_been_rewound() => Run(ReplicationProtocol.Raft, async cluster =>
        {
            var (lone, writer) = await BeginAsync(cluster);
            cluster.Members.ToList().ForEach(host => host.Machine.ClockLead = Hour);
            await SecondsAsync(1);
            Assert.Equal("1", await writer.SendAsync("count"));
            cluster.Members.ToList().ForEach(host => host.Machine.ClockLead = default);
            await SecondsAsync(2.5);
            await OvertakeAsync(cluster, lone, writer);
        });

    [Fact]
    public void A_host_that_stays_ahead_says_so_and_its_callers_are_served() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            var (wrong, caller) = await BeginAsync(cluster);
            wrong.Machine.ClockLead = Hour;
            await SecondsAsync(6);
            Assert.Equal(["1", "1"], [await caller.SendAsync("count"), TextOf(await caller.QueryAsync(""))]);
            Assert.InRange(ServiceClock.Local - cluster.Leader().Host!.Current!.View.Time, 0, 1000);
            Assert.True(cluster.HasLogged($"{wrong.Name} has a clock that is 3600 s ahead"));
        });

    private static async Task<(SimulatedHost Lone, SimulatedCaller Writer)> BeginAsync(Cluster cluster)
    {
        await cluster.Callers.Probe().SendAsync("put", "a", "first");
        var lone = cluster.Members.Last(host => host != cluster.Leader());
        var writer = cluster.CallerAt(lone, 2.5);
        await writer.SendAsync("get");
        await SecondsAsync(1);
        return (lone, writer);
    }

    // The network holds a write back until it has timed out, a read has missed it, and a newer one has been answered.
    private static async Task OvertakeAsync(Cluster cluster, SimulatedHost lone, SimulatedCaller writer)
    {
        var (other, network) = (cluster.CallerAt(cluster.Leader()), cluster.World.Network);
        network.Cuts.UnionWith(cluster.Members.Where(host => host != lone).Select(host => (lone.Name, host.Name)));
        Assert.Equal(nameof(OutcomeUnknownException), await writer.SendAsync("put", "a", "late"));
        lone.Process!.Pause(TimeSpan.FromSeconds(5));
        Assert.Equal("first", TextOf(await other.QueryAsync("a")));
        await other.SendAsync("put", "a", "newer");
        network.Cuts.Clear();
        network.Retransmit();
        await SecondsAsync(10);
        Assert.Equal("newer", await other.SendAsync("get", "a"));
    }
}
