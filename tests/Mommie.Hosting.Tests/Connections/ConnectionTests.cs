using System.Collections.Concurrent;
using System.Net.Sockets;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime.Hosting.Connections;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Connections;

public sealed class ConnectionTests
{
    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Nobody_speaks_for_a_principal_without_its_keys()
    {
        await using var cluster = new Cluster(replicas: 1, clients: 2);
        await cluster.StartReplicasAsync();
        var client = await cluster.StartAsync(cluster.Clients[0]);
        Assert.Equal(2, await Cluster.AskAsync(client, 1));

        using var stranger = await Stranger.ConnectAsync(cluster.Ports[cluster.Replicas[0]], Ending);
        var refusal = await Assert.ThrowsAsync<HandshakeException>(() =>
            stranger.GreetAsync(cluster.Plan, client.Self, cluster.Clients[1], cluster.Replicas[0], Ending)
        );
        Assert.Equal("refused: the peer failed to authenticate as c1", refusal.Message);

        // The connection that was there before is there still.
        Assert.Equal(4, await Cluster.AskAsync(client, 2));
        Assert.Single(cluster.Log.Messages, m => m.Text.Contains("r1 is connected to c1"));
    }

    [Theory]
    [InlineData("program", "the program differs")]
    [InlineData("deployment", "the deployment differs")]
    [InlineData("epoch", "the epoch of the keys differs")]
    public async Task A_difference_is_refused_and_both_ends_say_why(string what, string reason)
    {
        await using var cluster = new Cluster(replicas: 1);
        await cluster.StartReplicasAsync();
        var plan = what switch
        {
            "program" => cluster.Plan with { ProgramHash = "other" },
            "deployment" => cluster.Plan with { DeploymentHash = "other" },
            _ => cluster.Plan with { Epoch = "other" },
        };
        using var stranger = await Stranger.ConnectAsync(cluster.Ports[cluster.Replicas[0]], Ending);
        var client = cluster.Clients[0];
        var refusal = await Assert.ThrowsAsync<HandshakeException>(() =>
            stranger.GreetAsync(plan, client, client, cluster.Replicas[0], Ending)
        );
        Assert.Equal($"refused: {reason} between the two nodes", refusal.Message);
        await Cluster.UntilAsync(() =>
            Task.FromResult(cluster.Log.Messages.Any(m => m.Text.Contains("refused a connection: " + reason)))
        );
    }

    [Fact]
    public async Task Garbage_of_a_principal_closes_its_connection_and_no_other()
    {
        await using var cluster = new Cluster(replicas: 1, clients: 2);
        cluster.Limits = new() { FrameBytes = 1 << 16 };
        await cluster.StartReplicasAsync();
        var client = await cluster.StartAsync(cluster.Clients[0]);
        Assert.Equal(2, await Cluster.AskAsync(client, 1));

        foreach (
            var garbage in (byte[][])
                [
                    [0, 0, 0, 0],
                    [255, 255, 255, 127, 1],
                    [1, 0, 0, 0, 77],
                    [2, 0, 0, 0, 2, 9],
                ]
        )
        {
            using var liar = await ConnectAsync();
            await liar.SendAsync(garbage, Ending);
            Assert.Equal(0, await ReadAsync(liar));
        }

        // A statement without a token is refused, and the connection stays.
        using var other = await ConnectAsync();
        await other.SendAsync(new byte[] { 3, 0, 0, 0, (byte)FrameKind.Statement, 1, 2 }, Ending);
        Assert.NotEqual(0, await ReadAsync(other));
        Assert.Equal(4, await Cluster.AskAsync(client, 2));

        async Task<Stranger> ConnectAsync()
        {
            var stranger = await Stranger.ConnectAsync(cluster.Ports[cluster.Replicas[0]], Ending);
            var name = cluster.Clients[1];
            await stranger.GreetAsync(cluster.Plan, name, name, cluster.Replicas[0], Ending);
            return stranger;
        }

        static async Task<int> ReadAsync(Stranger stranger)
        {
            try
            {
                return await stranger.Stream.ReadAsync(new byte[100], Ending).AsTask().Soon();
            }
            catch (IOException e) when (e.InnerException is SocketException)
            {
                return 0;
            }
        }
    }

    [Fact]
    public async Task No_evidence_is_kept_for_a_statement_that_the_core_does_not_hold()
    {
        await using var cluster = new Cluster(replicas: 1);
        var (client, replica) = (cluster.Clients[0], cluster.Replicas[0]);
        var forgotten = new ConcurrentQueue<WireStatement>();
        var notary = new PairNotary(replica) { Forgotten = forgotten };
        await cluster.StartAsync(cluster.Setup(replica) with { Notary = notary });
        using var stranger = await Stranger.ConnectAsync(cluster.Ports[replica], Ending);
        await stranger.GreetAsync(cluster.Plan, client, client, replica, Ending);

        // Replicas ask for requests alone.
        var reply = EchoProgram.Statement(client, [replica], EchoProgram.Reply, 7);
        var frames = new FrameBuffer();
        var start = frames.Begin(FrameKind.Statement);
        new PairNotary(client).Seal(reply, [], replica, frames);
        frames.End(start);
        await stranger.SendAsync(frames.Written, Ending);
        await Cluster.UntilAsync(() => Task.FromResult(!forgotten.IsEmpty));
        Assert.Equal(reply, Assert.Single(forgotten));
    }
}
