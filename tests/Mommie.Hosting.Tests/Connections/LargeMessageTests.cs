using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime.Hosting;
using Xunit;

namespace Mommie.Hosting.Tests.Connections;

public sealed class LargeMessageTests
{
    private const int Padding = 20 << 20;

    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    [Fact]
    [Integration]
    public async Task Messages_above_the_frame_limit_cross_plain_and_multiplexed_connections()
    {
        await using var cluster = new Cluster(replicas: 1, clients: 3);
        await cluster.StartAsync(Padded(cluster.Setup(cluster.Replicas[0])));
        Assert.Equal(2, await Cluster.AskAsync(await cluster.StartAsync(Padded(cluster.Setup(cluster.Clients[0]))), 1));

        await using var gateway = new ClientGateway([.. cluster.Clients.Skip(1).Select(c => Padded(cluster.Setup(c)))]);
        await gateway.StartAsync();
        Assert.Equal(
            4L,
            (await gateway.CallAsync(cluster.Clients[1], EchoProgram.AskFor(2), Ending).Soon()).Arguments[0]
        );
    }

    [Fact]
    public async Task A_message_that_the_peer_cannot_take_stays_pending()
    {
        await using var cluster = new Cluster(replicas: 1);
        var (client, replica) = (cluster.Clients[0], cluster.Replicas[0]);
        var listening = cluster.Setup(client) with { Socket = Cluster.Bind(0) };
        var host = await cluster.StartAsync(listening);
        var answer = Cluster.AskAsync(host, 1);
        using (
            var small = await Stranger.ConnectAsync(
                ((System.Net.IPEndPoint)listening.Socket.LocalEndPoint!).Port,
                Ending
            )
        )
        {
            small.MessageBytes = 20;
            await small.GreetAsync(cluster.Plan, replica, replica, client, Ending);
            await cluster.LoggedAsync("It stays pending");
            Assert.Equal(1, (await host.StatusAsync()).Owed);
        }

        await cluster.StartReplicasAsync();
        Assert.Equal(2, await answer);
    }

    [Fact]
    public async Task A_refusal_names_the_node_that_refused()
    {
        await using var cluster = new Cluster(replicas: 1);
        await cluster.StartAsync(Padded(cluster.Setup(cluster.Replicas[0])));
        await (await cluster.StartAsync(cluster.Clients[0])).CallAsync(EchoProgram.AskFor(1), Ending);
        await cluster.LoggedAsync("r1 has refused a statement of c1");
    }

    private static NodeSetup Padded(NodeSetup setup) =>
        setup with
        {
            Notary = new PairNotary(setup.Self) { Padding = Padding },
        };
}
