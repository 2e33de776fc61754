using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>Reads outside the log.</summary>
[Integration]
public sealed class QueryTests : IDisposable
{
    private readonly Scratch scratch = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(ReplicationProtocol.Raft)]
    [LongData(ReplicationProtocol.Pbft)]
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

            // Only Query refuses this, so the replica has answered by itself. Under PBFT, a slow one is bypassed through the log.
            await Assert.ThrowsAsync<CommandRejectedException>(async () =>
            {
                do
                {
                    await reader.QueryAsync(new("version"), Cancel);
                } while (protocol == ReplicationProtocol.Pbft);
            });

            // In the log, this fault would stop the replicas.
            if (protocol == ReplicationProtocol.Raft)
            {
                await Assert.ThrowsAsync<CommandFailedException>(() => reader.QueryAsync(new("disk"), Cancel));
            }
        }
    }

    public void Dispose() => scratch.Dispose();
}
