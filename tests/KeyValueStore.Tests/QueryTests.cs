using Mommie.Replication;
using Xunit;

namespace KeyValueStore.Tests;

/// <summary>Reads outside the log.</summary>
public sealed class QueryTests : IDisposable
{
    private readonly Scratch scratch = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(ReplicationProtocol.Raft)]
    [InlineData(ReplicationProtocol.Pbft)]
    public async Task A_query_at_any_replica_sees_the_write_that_another_has_just_answered(ReplicationProtocol protocol)
    {
        await using var service = LocalService.Create(scratch["keys"], protocol);
        await service.StartAsync<TestMachine>();
        await using var writer = service.Connect();
        await writer.InvokeAsync(new("count"), Cancel);
        foreach (var replica in service.Replicas)
        {
            await using var reader = service.ConnectAt(replica);
            for (var i = 0; i < 15; i++)
            {
                var written = await writer.InvokeAsync(new("count"), Cancel);
                Assert.Equal(written, await reader.QueryAsync(new("get"), Cancel));
                Assert.Equal(written, await writer.QueryAsync(new("get"), Cancel));
            }

            // Only Query refuses this, so the replica has answered by itself.
            await Assert.ThrowsAsync<CommandRejectedException>(() => reader.QueryAsync(new("version"), Cancel));
            await Assert.ThrowsAsync<CommandFailedException>(() => reader.QueryAsync(new("disk"), Cancel));
        }
    }

    [Fact]
    public async Task Raft_flushes_neither_for_reads_nor_when_idle()
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        await client.InvokeAsync(new("put", "a", "1"), Cancel);
        var before = await FlushesAsync();

        // The digests of that write take a moment to reach the disk.
        for (var (tries, last) = (0, -1L); last != before; tries++)
        {
            Assert.True(tries < 8, "an idle cluster keeps flushing");
            await Task.Delay(1200, Cancel);
            (last, before) = (before, await FlushesAsync());
        }

        for (var i = 0; i < 200; i++)
        {
            Assert.Equal("1", await client.QueryAsync(new("get", "a"), Cancel));
        }

        Assert.InRange(await FlushesAsync() - before, 0, 12);

        async Task<long> FlushesAsync() =>
            (await Task.WhenAll(service.Replicas.Select(r => service.NodeOf(r).StatusAsync()))).Sum(s => s.Flushes);
    }

    [Fact]
    public async Task A_leader_without_a_majority_answers_no_query()
    {
        await using var service = LocalService.Create(scratch["keys"], ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        var leader = await service.LeaderAsync();
        await using (var patient = service.ConnectAt(leader))
        {
            Assert.Equal("none", await patient.QueryAsync(new("get"), Cancel));
        }

        await service.StopAsync([.. service.Replicas.Where(r => r != leader)]);
        await using var client = service.ConnectAt(leader, timeoutSeconds: 1);
        await Assert.ThrowsAsync<OutcomeUnknownException>(() => client.QueryAsync(new("get"), Cancel));
    }

    [Fact]
    public async Task The_first_version_of_Raft_orders_queries()
    {
        await using var service = LocalService.CreateInFormat1(scratch["keys"], ReplicationProtocol.Raft);
        await service.StartAsync<TestMachine>();
        await using var client = service.Connect();
        await client.InvokeAsync(new("put", "a", "1"), Cancel);
        Assert.Equal("1", await client.QueryAsync(new("get", "a"), Cancel));
    }

    public void Dispose() => scratch.Dispose();
}
