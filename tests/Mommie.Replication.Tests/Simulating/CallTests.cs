using Mommie.Replication.Sessions;
using Mommie.Replication.Testing.Scenarios;
using Xunit;
using static Mommie.Replication.Tests.Simulating.Script;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>What callers see of timeouts, clocks and slow calls.</summary>
public sealed class CallTests
{
    private const string Unknown = nameof(OutcomeUnknownException);

    // The host that has the write cannot reach its peers until the reader has seen it absent.
    [Theory]
    [InlineData(ReplicationProtocol.Raft, false)]
    [InlineData(ReplicationProtocol.Pbft, false)]
    [InlineData(ReplicationProtocol.Pbft, true)]
    public void A_write_that_timed_out_and_that_a_read_has_missed_never_takes_effect(
        ReplicationProtocol protocol,
        bool readsAtHost
    ) => Run(protocol, async cluster =>
        {
            await cluster.Callers.Probe().SendAsync("put", "a", "first");
            var lone = cluster.Members.Last(host => host != cluster.Leader());
            var (writer, reader) = (
                cluster.CallerAt(lone, 2),
                readsAtHost ? cluster.CallerAt(cluster.Leader()) : cluster.Callers.Probe()
            );
            await Task.WhenAll(writer.SendAsync("get"), reader.QueryAsync("a"));
            await SecondsAsync(1.5);
            cluster.World.Network.Cuts.UnionWith(
                cluster.Members.Where(host => host != lone).Select(host => (lone.Name, host.Name))
            );
            Assert.Equal(Unknown, await writer.SendAsync("put", "a", "late"));
            Assert.Equal("first", TextOf(await reader.QueryAsync("a")));
            lone.Process!.Kill(losesPower: false);
            cluster.World.Network.Cuts.Clear();
            cluster.World.Network.Retransmit();
            await SecondsAsync(10);
            Assert.Equal("first", await reader.SendAsync("get", "a"));
        });

    [Theory]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public void The_time_recovers_after_clocks_have_jumped(ReplicationProtocol protocol) =>
        Run(protocol, async cluster =>
        {
            var caller = cluster.Callers.Probe();
            await caller.SendAsync("count");
            foreach (var lead in new[] { TimeSpan.FromDays(1), TimeSpan.Zero })
            {
                foreach (var host in cluster.Members)
                {
                    host.Machine.ClockLead = lead;
                    await SecondsAsync(0.5);
                    Assert.NotEqual(Unknown, await cluster.CallerAt(host).SendAsync("count"));
                }

                await SecondsAsync(15);
            }

            Assert.NotEqual(Unknown, await caller.SendAsync("count"));
            Assert.InRange(ServiceClock.Local - cluster.Leader().Host!.Current!.View.Time, 0, 30_000);
            Assert.True(cluster.HasLogged("s ahead of its own clock"));
        });

    [Fact]
    public void A_slow_command_or_query_is_answered_once_and_costs_no_election() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            await cluster.Callers.Probe().SendAsync("count");
            var leader = cluster.Leader();
            var caller = cluster.CallerAt(leader);
            Assert.Equal("2", await caller.SendAsync("count", milliseconds: 2500));
            await SecondsAsync(15);
            var query = await caller.QueryAsync("", milliseconds: 4000);
            Assert.Equal(("2", 1, leader), (TextOf(query), query.QueryRuns, cluster.Leader()));
            Assert.True(cluster.HasLogged("or Apply or Snapshot is slow") && cluster.HasLogged("or Query is slow"));

            query = await cluster.Callers.Probe().QueryAsync("", milliseconds: 9000);
            Assert.Equal(("2", 1), (TextOf(query), query.QueryRuns));
        });

    [Fact]
    public void Raft_never_flushes_when_idle_and_for_reads_only_to_keep_the_time() =>
        Run(ReplicationProtocol.Raft, async cluster =>
        {
            var caller = cluster.Callers.Probe();
            async Task<long> FlushesAsync() => (await cluster.Leader().Host!.Current!.Node.StatusAsync()).Flushes;
            await caller.SendAsync("put", "a", "1");
            await SecondsAsync(5);
            var before = await FlushesAsync();
            await SecondsAsync(20);
            Assert.Equal(before, await FlushesAsync());

            var (end, reads) = (cluster.World.Now + TimeSpan.FromSeconds(2), 0);
            for (; cluster.World.Now < end; reads++)
            {
                Assert.Equal("1", TextOf(await caller.QueryAsync("a")));
            }

            Assert.InRange(reads, 200, int.MaxValue);
            Assert.InRange(await FlushesAsync() - before, 1, 45);
        });

    [Fact]
    public void A_leader_without_a_majority_answers_no_query() => Run(ReplicationProtocol.Raft, async cluster =>
        {
            await cluster.Callers.Probe().SendAsync("count");
            var leader = cluster.Leader();
            var (caller, others) = (
                cluster.CallerAt(leader, 1),
                cluster.Members.Where(host => host != leader).ToList()
            );
            Assert.Equal("1", TextOf(await caller.QueryAsync("")));
            await Task.WhenAll(others.Select(host => host.ShutDownAsync()));
            Assert.Equal(
                "no answer within 1 s: a query changes nothing, so it is safe to ask again",
                Assert.IsType<OutcomeUnknownException>((await caller.QueryAsync("")).Error).Message
            );
            others.ForEach(host => host.Start());
        });
}
