using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime;
using Xunit;

namespace Mommie.Hosting.Tests.Nodes;

/// <summary>They look at the memory of the whole process, so nothing runs beside them.</summary>
[CollectionDefinition(nameof(MemoryTests), DisableParallelization = true)]
[Collection(nameof(MemoryTests))]
[Integration]
public sealed class MemoryTests
{
    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(200_000)]
    [LongData(1_000_000)]
    public async Task Messages_do_not_grow_the_memory(int messages)
    {
        const int Replicas = 3;
        var callsOfRound = messages / (2 * Replicas) / 4;
        await using var cluster = new Cluster(Replicas, clients: 64);
        await cluster.StartReplicasAsync();
        await using var gateway = cluster.Gateway();
        await gateway.StartAsync();
        await gateway.Connected.Soon();
        var before = 0L;
        for (var round = 0; round < 4; round++)
        {
            var left = callsOfRound;
            await gateway.RunAsync(() => Task.WhenAll(cluster.Clients.Select(CallOnAndOnAsync))).Soon(minutes: 2);
            var memory = ManagedHeap.LiveBytes();
            before = round == 0 ? memory : before;
            Assert.InRange(memory, 0, before + (8 << 20));

            async Task CallOnAndOnAsync(Principal client)
            {
                while (left > 0)
                {
                    var number = left--;
                    var answer = await gateway.CallAsync(client, EchoProgram.AskFor(number), CancellationToken.None);
                    Assert.Equal(2L * number, answer.Arguments[0]);
                }
            }
        }
    }

    [Fact]
    [Long]
    public async Task Garbage_stops_no_node_and_fills_no_memory()
    {
        const int Connections = 10_000;
        const int AtOnce = 100;
        await using var cluster = new Cluster(replicas: 3);
        cluster.Limits = new() { UnauthenticatedConnections = 50 };
        await cluster.StartReplicasAsync();
        var client = await cluster.StartAsync(cluster.Clients[0]);
        Assert.Equal(2, await Cluster.AskAsync(client, 1));
        var memory = ManagedHeap.LiveBytes();

        var port = cluster.Ports[cluster.Replicas[0]];
        var left = Connections;
        await Task.WhenAll(Enumerable.Range(0, AtOnce).Select(ThrowAsync)).Soon(minutes: 3);

        Assert.Equal(4, await Cluster.AskAsync(client, 2));
        Assert.All(cluster.Hosts.Values, host => Assert.False(host.Completion.IsCompleted));
        Assert.InRange(ManagedHeap.LiveBytes(), 0, memory + (16 << 20));

        async Task ThrowAsync(int seed)
        {
            var random = new Random(seed);
            while (Interlocked.Decrement(ref left) >= 0)
            {
                using var stranger = await Stranger.ConnectAsync(port, Ending);
                var garbage = new byte[random.Next(1, 2000)];
                random.NextBytes(garbage);
                if (random.Next(2) == 0)
                {
                    // Some of it gets further: it is read as something that should have been a hello.
                    garbage = [.. "MOMMIE\0p"u8, .. garbage];
                }

                try
                {
                    await stranger.Stream.WriteAsync(garbage, Ending);
                }
                catch (IOException)
                {
                    // The node has closed the connection already.
                }
            }
        }
    }
}
