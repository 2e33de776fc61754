using Mommie.Replication.Replicas;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A replica that differs from its peers, or from its own log.</summary>
public sealed class DivergenceTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly Scratch scratch = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    // r1 has the shortest timeouts, and is the first primary.
    [Theory]
    [Integration]
    [InlineData(ReplicationProtocol.Raft, "note")]
    [LongData(ReplicationProtocol.Raft, "label")]
    [LongData(ReplicationProtocol.Pbft, "label")]
    public async Task A_diverged_leader_stops_for_good_and_the_others_keep_the_write(
        ReplicationProtocol protocol,
        string verb
    )
    {
        await using var service = LocalService.Create(scratch["keys"], protocol);
        await service.StartAsync<TrimmingTestMachine>("r1");
        await service.StartAsync<TestMachine>([.. service.Replicas.Skip(1)]);
        while (await service.LeaderAsync() is not "r1" and var other)
        {
            await service.StopAsync(other);
            await service.LeaderAsync();
            await service.StartAsync<TestMachine>(other);
        }

        await using var client = service.Connect();
        await client.InvokeAsync(new("count"), Cancel);
        await client.InvokeAsync(new("count"), Cancel);
        await client.InvokeAsync(new(verb, "a", " x "), Cancel);
        var stop = await Assert.ThrowsAsync<InvalidDataException>(() =>
            service.NodeOf("r1").Completion.WaitAsync(Patience, Cancel)
        );
        Assert.Contains("r1 has diverged", stop.Message);
        Assert.Equal(" x ", await client.InvokeAsync(new("get", "a"), Cancel));
        await service.StopAsync("r1");
        var refusal = await Assert.ThrowsAsync<SettingException>(() => service.StartAsync<TestMachine>("r1"));
        Assert.Contains("does not start", refusal.Message);
    }

    [Fact]
    public void Only_a_quorum_of_other_replicas_outvotes_one()
    {
        var digests = new DigestQuorum("r1", ["r1", "r2", "r3", "r4"], quorum: 2);
        digests.Add("r1", new(1, 5, 0));
        Assert.All(Enumerable.Range(1, 1000), client => Assert.Null(digests.Add($"c{client}", new(1, 6, 0))));
        Assert.All(Enumerable.Range(0, 3), _ => Assert.False(digests.Add("r2", new(1, 6, 0))!.IsOutvoted));
        Assert.False(digests.Add("r3", new(1, 7, 0))!.IsOutvoted);
        Assert.Equal(["r2", "r4"], digests.Add("r4", new(1, 6, 0))!.Peers);
        Assert.True(digests.Add("r4", new(1, 6, 0))!.IsOutvoted);
        Assert.False(digests.Add("r3", new(1, 5, 0))!.IsOutvoted);
    }

    [Fact]
    public void Clients_that_report_false_digests_are_ignored()
    {
        var log = new TestLog();
        var replica = DirectReplica.Of(() => new TestMachine(), log);
        for (var position = 0; position < 100; position++)
        {
            replica.Execute(
                $"c{position}",
                new Mommie.Replication.Messages.CallBatch(-1, new(position, 666, 666), []).Encode()
            );
        }

        Assert.Empty(log.Lines);
    }

    [Theory]
    [Integration]
    [LongData("label")]
    [InlineData("note")]
    public async Task No_replica_recovers_another_history_than_it_logged(string verb)
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await using (var client = service.Connect())
        {
            await client.InvokeAsync(new("count"), Cancel);
            await client.InvokeAsync(new("count"), Cancel);
            await client.InvokeAsync(new(verb, "a", " x "), Cancel);
        }

        await service.LoggedEverywhereAsync();
        foreach (var name in service.Replicas)
        {
            await service.KillAsync(name);
        }

        foreach (var name in service.Replicas)
        {
            await Assert.ThrowsAsync<LogException>(() => service.StartAsync<TrimmingTestMachine>(name));
        }
    }

    public void Dispose() => scratch.Dispose();
}
