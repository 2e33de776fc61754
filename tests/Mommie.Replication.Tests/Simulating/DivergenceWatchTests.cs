using Mommie.Replication.Testing.Scenarios;
using Xunit;

namespace Mommie.Replication.Tests.Simulating;

/// <summary>Every replica has a state of its own, so none is outvoted, and none stops.</summary>
[Integration]
public sealed class DivergenceWatchTests
{
    [Theory]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public void A_divergence_that_stops_no_replica_ends_the_run(ReplicationProtocol protocol)
    {
        var message = FailureOf(protocol, async cluster =>
        {
            await Script.SecondsAsync(20);
            cluster.World.Report("script", "the run has gone on");
        });
        Assert.Matches(@"^seed 1: r\d has detected that the replicas' states differ", message);
        Assert.Contains("random numbers", message);
    }

    [Fact]
    public void Any_failure_after_a_divergence_names_it_and_has_its_advice() =>
        Assert.Matches(
            @"^seed 1: .*nothing happens\n\nBefore that, r\d has detected .*\n\n.*random numbers",
            FailureOf(ReplicationProtocol.Pbft, _ => throw new TimeoutException("nothing happens"))
        );

    private static string FailureOf(ReplicationProtocol protocol, Func<Cluster, Task> afterwards) =>
        Scenario
            .Run(
                SimulatedService.Setting with
                {
                    Protocol = protocol,
                    Possible = Troubles.None,
                },
                1,
                async cluster =>
                {
                    await cluster.Callers.Probe().SendAsync("random state", "k");
                    Assert.True(
                        await Cluster.UntilAsync(() => cluster.HasLogged("states differ"), TimeSpan.FromMinutes(1))
                    );
                    await afterwards(cluster);
                },
                TestContext.Current.CancellationToken
            )
            .Describe();
}
