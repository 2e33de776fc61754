using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime.Hosting;
using Xunit;

namespace Mommie.Hosting.Tests.Connections;

public sealed class FrameAuthenticationTests
{
    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    [Fact]
    [Integration]
    public async Task Corruption_on_a_multiplexed_connection_loses_no_call()
    {
        await using var cluster = new Cluster(replicas: 1, clients: 4);
        cluster.Limits = new()
        {
            ShortestPause = TimeSpan.FromMilliseconds(2),
            LongestPause = TimeSpan.FromMilliseconds(50),
            HandshakeTime = TimeSpan.FromMilliseconds(500),
            SilenceTime = TimeSpan.FromSeconds(1.5),
        };
        await cluster.StartReplicasAsync();
        var (random, faults) = (new Random(1), 0);
        using var proxy = new FaultyProxy(cluster.Ports[cluster.Replicas[0]], (bytes, _) =>
        {
            lock (random)
            {
                return random.Next(20) == 0 && faults++ < 20 ? Corruption.Apply(bytes, random) : bytes;
            }
        });
        await using var gateway = new ClientGateway([.. cluster.Clients.Select(c => Behind(proxy, cluster.Setup(c)))]);
        await gateway.StartAsync();
        await Task.WhenAll(
                cluster.Clients.Select(async client =>
                {
                    for (var number = 1L; Volatile.Read(ref faults) < 22; number++)
                    {
                        var answer = await gateway.CallAsync(client, EchoProgram.AskFor(number), Ending);
                        Assert.Equal(2 * number, answer.Arguments[0]);
                    }
                })
            )
            .Soon();
        Assert.Equal(0, (await cluster.Hosts[cluster.Replicas[0]].StatusAsync()).Refused);
    }

    [Fact]
    public async Task The_network_cannot_change_a_hello()
    {
        await using var cluster = new Cluster(replicas: 1);
        await cluster.StartReplicasAsync();
        using var proxy = new FaultyProxy(cluster.Ports[cluster.Replicas[0]], (bytes, _) =>
        {
            // A hello ends with the random part of its nonce.
            if (bytes.AsSpan().IndexOf("e5c0"u8) >= 0)
            {
                bytes[^1] ^= 1;
            }

            return bytes;
        });
        await cluster.StartAsync(Behind(proxy, cluster.Setup(cluster.Clients[0])));
        await cluster.LoggedAsync("the peer failed to authenticate as c1");
        Assert.DoesNotContain(cluster.Log.Messages, m => m.Text.Contains("is connected"));
    }

    [Fact]
    public async Task A_peer_of_an_earlier_protocol_is_refused_and_both_ends_say_why()
    {
        await using var cluster = new Cluster(replicas: 1);
        await cluster.StartReplicasAsync();
        using var older = await Stranger.ConnectAsync(cluster.Ports[cluster.Replicas[0]], Ending);
        older.Nonce = Guid.NewGuid();
        var refusal = await Assert.ThrowsAsync<Runtime.Hosting.Connections.HandshakeException>(() =>
            older.GreetAsync(cluster.Plan, cluster.Clients[0], cluster.Clients[0], cluster.Replicas[0], Ending)
        );
        Assert.Contains("c1 runs a release before 0.5.0", refusal.Message);
        await cluster.LoggedAsync("c1 runs a release before 0.5.0");
    }

    private static NodeSetup Behind(FaultyProxy proxy, NodeSetup setup) =>
        setup with
        {
            Plan = setup.Plan with
            {
                Principals =
                [
                    .. setup.Plan.Principals.Select(p => p.Address is null ? p : p with { Address = proxy.Address }),
                ],
            },
        };
}
