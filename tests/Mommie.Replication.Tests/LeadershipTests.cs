using Mommie.Replication.Protocols;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Who leads, and leadership transfer.</summary>
public sealed class LeadershipTests : IDisposable
{
    private readonly Scratch scratch = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [Integration]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public async Task A_leader_hands_over_and_the_application_is_told(ReplicationProtocol protocol)
    {
        await using var service = LocalService.Create(scratch["keys"], protocol);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        await client.InvokeAsync(new("count"), Cancel);
        var first = await service.LeaderAsync();
        var (leader, follower) = (
            service.LeadershipOf(first),
            service.LeadershipOf(service.Replicas.First(r => r != first))
        );
        Assert.False(await follower.TransferAsync(Cancel));

        var told = follower.WatchAsync(Cancel).FirstAsync(name => name is not null && name != first, Cancel).AsTask();
        Assert.True(await leader.TransferAsync(Cancel));
        Assert.False(leader.IsLeader);
        Assert.Equal(leader.Leader, await told.WaitAsync(TimeSpan.FromSeconds(60), Cancel));
        Assert.Equal("2", await client.InvokeAsync(new("count"), Cancel));
    }

    [Theory]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public void The_warm_up_has_calls_answered_under_two_leaders(ReplicationProtocol protocol) =>
        Assert.Equal(["r1", "r2"], LeaderWarmUp.Run(ServiceProtocol.Of(protocol)));

    public void Dispose() => scratch.Dispose();
}
