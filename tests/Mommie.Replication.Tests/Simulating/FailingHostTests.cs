using Mommie.Replication;
using Mommie.Replication.Testing.Scenarios;
using Xunit;
using static KeyValueStore.Tests.Simulating.Script;

namespace KeyValueStore.Tests.Simulating;

/// <summary>Calls go on while a host hangs, and while all are slow.</summary>
public sealed class FailingHostTests
{
    private const int Queries = 20;
    private const double Hung = 2_000_000;

    [Theory]
    [InlineData(ReplicationProtocol.Pbft, 10, 0)]
    [InlineData(ReplicationProtocol.Pbft, 0.4, 5)]
    [InlineData(ReplicationProtocol.Raft, 0.4, 5)]
    public void Queries_leave_their_own_host_if_its_disk_hangs(
        ReplicationProtocol protocol,
        double timeout,
        int mostLost
    ) =>
        Run(
            protocol,
            async cluster =>
            {
                var writer = cluster.Callers.Probe();
                await writer.SendAsync("put", "a", "1");
                var host = cluster.Members.Last(member => member != cluster.Leader());
                var reader = cluster.CallerAt(host, timeout);
                await SecondsAsync(1);
                await reader.QueryAsync("a");
                host.Machine.Disk.Slowdown = Hung;
                var answers = new List<string>();
                while (answers.Count < Queries)
                {
                    await writer.SendAsync("count");
                    answers.Add(TextOf(await reader.QueryAsync("a")));
                    await SecondsAsync(0.2);
                }

                host.Machine.Disk.Slowdown = 1;
                host.Process!.Kill(losesPower: false);
                Assert.InRange(answers.Count(answer => answer != "1"), 0, mostLost);
            }
        );

    // Each call outlasts the last receipt, so the next begins with an empty envelope, which takes as long.
    [Fact]
    public void A_patient_caller_is_answered_by_a_PBFT_service_whose_flushes_take_seconds() =>
        Run(
            ReplicationProtocol.Pbft,
            async cluster =>
            {
                var process = cluster.World.Spawn(new(cluster.World, "c3"));
                var caller = new SimulatedCaller(cluster, process, "c3", TimeSpan.FromSeconds(120));
                await caller.SendAsync("get");
                cluster.Members.ToList().ForEach(host => host.Machine.Disk.Slowdown = 1000);
                foreach (var count in Enumerable.Range(1, 8))
                {
                    Assert.Equal($"{count}", await caller.SendAsync("count"));
                }

                cluster.Members.ToList().ForEach(host => host.Machine.Disk.Slowdown = 1);
                await SecondsAsync(20);
            }
        );

    [Fact]
    public void A_query_that_has_to_be_ordered_keeps_its_timeout() =>
        Run(
            ReplicationProtocol.Pbft,
            async cluster =>
            {
                var process = cluster.World.Spawn(new(cluster.World, "c3"));
                var reader = new SimulatedCaller(cluster, process, "c3", TimeSpan.FromSeconds(2));
                await reader.SendAsync("count");
                await SecondsAsync(1);
                cluster.Members.ToList().ForEach(host => host.Process!.Pause(TimeSpan.FromSeconds(1.2)));
                var start = cluster.World.Now;
                var query = await reader.QueryAsync("", milliseconds: 1200);
                Assert.Equal(nameof(OutcomeUnknownException), TextOf(query));
                Assert.InRange((cluster.World.Now - start).TotalSeconds, 1.7, 2.1);
                await SecondsAsync(10);
            }
        );
}
