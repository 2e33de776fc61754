using Mommie.Replication.Epochs;
using Mommie.Replication.Network;
using Mommie.Replication.Testing.Scenarios;
using Xunit;
using static Mommie.Replication.Tests.Simulating.Script;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>Handovers at whole hosts, whose state is a singleton of the process.</summary>
public sealed class SharedStateTests
{
    [Theory]
    [Integration]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public void A_host_whose_old_replica_lags_has_every_write(ReplicationProtocol protocol) =>
        Run(protocol, async cluster =>
        {
            var (commands, caller, network) = (
                new SimulatedOperator(cluster),
                cluster.Callers.Probe(),
                cluster.World.Network
            );
            await commands.ChangeAsync(new());
            await SecondsAsync(3);
            var lagging = cluster.Members.Last(host => host != cluster.Leader());
            (network.DeadRoute, network.DeadRouteTarget) = (
                FrontDoor.RouteOf(cluster.Epochs.Head.Tag),
                lagging.Machine
            );
            Assert.Equal("1", await caller.SendAsync("count"));
            Assert.Null((await commands.ChangeAsync(new())).Error);
            await SecondsAsync(3);
            Assert.Equal(0, lagging.Applied.Length);
            Assert.Equal("1", TextOf(await cluster.CallerAt(lagging).QueryAsync("")));
        });

    // Each handover kills the hosts later than the one before.
    [Theory]
    [Integration]
    [InlineData(ReplicationProtocol.Raft, 4)]
    [LongData(ReplicationProtocol.Raft, 1)]
    [LongData(ReplicationProtocol.Pbft, 1)]
    public void Hosts_may_lose_power_at_any_flush_between_the_seal_and_the_erasure(
        ReplicationProtocol protocol,
        int stride
    ) => Run(protocol, async cluster =>
        {
            var (caller, flushes) = (cluster.Callers.Probe(), 0);
            cluster.Epochs.Stepped += fact =>
            {
                foreach (var host in fact.Kind == FactKind.Sealed ? cluster.Members : [])
                {
                    host.Process!.KillAtSync(flushes, losesPower: true);
                }
            };
            for (var count = 1; flushes < 20; count++, flushes += stride)
            {
                Assert.Equal($"{count}", await caller.SendAsync("count"));
                await new SimulatedOperator(cluster).ChangeAsync(new());
                await SecondsAsync(1);
                cluster.Members.ToList().ForEach(host => host.Process!.Reprieve());
                await SettleAsync(cluster, count);
            }
        });

    [Theory]
    [InlineData(ReplicationProtocol.Raft, true)]
    [InlineData(ReplicationProtocol.Raft, false)]
    [InlineData(ReplicationProtocol.Pbft, true)]
    [InlineData(ReplicationProtocol.Pbft, false)]
    public void A_restart_replays_only_the_owner_and_recovers_a_link_that_is_missing(
        ReplicationProtocol protocol,
        bool hasLink
    ) => Run(protocol, async cluster =>
        {
            await cluster.Callers.Probe().SendAsync("count");
            var host = cluster["r2"];
            var (before, running) = (host.Host!.Chain, host.Host);
            var change = new SimulatedOperator(cluster).ChangeAsync(new());
            while (running.Replicas[^1].View.Current.Record.Origin is null)
            {
                await running.Wake.Next;
            }

            await host.ShutDownAsync();
            await change;
            (hasLink ? running.Chain : before).Save(host.Location);
            host.Start();
            while (host.Host is null)
            {
                await SecondsAsync(0.001);
            }

            Assert.Equal(hasLink ? 1 : 2, host.EpochsAtStart);
            await SettleAsync(cluster, 1);
        });

    [Fact]
    [Integration]
    [Campaign(Campaigns.Services)]
    public void Handovers_under_steady_writes_lose_none_even_if_abandoned()
    {
        var setting = SimulatedService.Setting with { Possible = Troubles.OldFormat | Troubles.SmallLimits };
        Seeded.Each(1, seed => SimulatedService.Judge(setting, seed, ChurnAsync));
    }

    // Each pinned state is followed by a write, which a restore of that state would lose.
    private static async Task ChurnAsync(Cluster cluster)
    {
        var (commands, caller, dice) = (new SimulatedOperator(cluster), cluster.Callers.Probe(), cluster.Dice);
        var pending = new List<Task>();
        void Disturb(Fact fact)
        {
            if (fact.Kind is FactKind.Pinned or FactKind.Frozen)
            {
                pending.Add(caller.SendAsync("count"));
            }

            if (fact is { Kind: FactKind.Loaded, Step: 0 } && dice.Chance(0.3))
            {
                pending.Add(commands.CancelAsync());
            }
            else if (dice.Chance(0.02))
            {
                dice.Of(cluster.Members).Process!.Kill(losesPower: true);
            }
        }

        cluster.Epochs.Stepped += fact => cluster.World.After(default, () => Disturb(fact));
        for (var attempt = 0; cluster.Epochs.Handovers < TestTier.Size(4, 10); attempt++)
        {
            Assert.InRange(attempt, 0, 100);
            await commands.ChangeAsync(new());
            await Task.WhenAll(pending);
        }
    }

    private static async Task SettleAsync(Cluster cluster, int count)
    {
        Assert.True(
            await Cluster.UntilAsync(
                () => cluster.Members.All(host => host.IsServing && host.Host!.Slots.Count == 1),
                TimeSpan.FromMinutes(1)
            )
        );
        Assert.Equal(count, cluster.Epochs.Handovers);
        foreach (var host in cluster.Members)
        {
            Assert.Equal($"{count}", TextOf(await cluster.CallerAt(host).QueryAsync("")));
        }
    }
}
