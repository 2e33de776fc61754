using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Nodes;

/// <summary>Nodes with real keys, from the directories that are made for them.</summary>
public sealed class DirectoryTests : IDisposable
{
    private readonly string keys = Directory.CreateTempSubdirectory("mommie-hosting-").FullName;

    public void Dispose() => Directory.Delete(keys, recursive: true);

    [Theory]
    [InlineData("HMAC-SHA256", PlanKeys.Pair, false)]
    [InlineData("ED25519", PlanKeys.Issuer, false)]
    [InlineData("Plain", PlanKeys.Channel, true)]
    public async Task Nodes_talk_by_their_plan(string mechanism, PlanKeys kind, bool secure)
    {
        await using var cluster = new Cluster(replicas: 3);
        cluster.MakeKeys(keys, mechanism, kind, secure);
        foreach (var principal in cluster.Replicas.Concat(cluster.Clients))
        {
            await cluster.StartAsync(cluster.SetupFrom(keys, principal));
        }

        var client = cluster.Hosts[cluster.Clients[0]];
        for (var number = 1; number <= 20; number++)
        {
            Assert.Equal(2 * number, await Cluster.AskAsync(client, number));
        }
    }

    [Fact]
    public async Task Over_a_channel_nobody_talks_without_a_certificate()
    {
        await using var cluster = new Cluster(replicas: 1);
        cluster.MakeKeys(keys, "Plain", PlanKeys.Channel, secure: true);
        var replica = cluster.Replicas[0];
        await cluster.StartAsync(cluster.SetupFrom(keys, replica));
        using var stranger = await Stranger.ConnectAsync(cluster.Ports[replica], TestContext.Current.CancellationToken);
        var refusal = await Assert.ThrowsAsync<Runtime.Hosting.Connections.HandshakeException>(() =>
            stranger.GreetAsync(
                cluster.Plan,
                cluster.Clients[0],
                cluster.Clients[0],
                replica,
                TestContext.Current.CancellationToken
            )
        );
        Assert.Equal("refused: r1 and c1 must connect over TLS", refusal.Message);
    }

    [Fact]
    public async Task A_directory_is_good_for_one_start()
    {
        await using var cluster = new Cluster(replicas: 1);
        cluster.MakeKeys(keys, "HMAC-SHA256", PlanKeys.Pair, secure: false);
        var replica = cluster.Replicas[0];
        await cluster.StartAsync(cluster.SetupFrom(keys, replica));
        await cluster.StopAsync(replica);
        var refusal = await Assert.ThrowsAsync<SettingException>(() =>
            cluster.StartAsync(cluster.SetupFrom(keys, replica))
        );
        Assert.Contains("was started", refusal.Message);
    }

    [Fact]
    public async Task A_node_is_a_service_of_its_host()
    {
        await using var cluster = new Cluster(replicas: 1);
        cluster.MakeKeys(keys, "HMAC-SHA256", PlanKeys.Pair, secure: false);
        var builder = Host.CreateApplicationBuilder();
        builder.Services.AddMommieNode("r1", _ => cluster.SetupFrom(keys, cluster.Replicas[0]));
        builder.Services.AddMommieNode<EchoProgram>(new NodeHostOptions { Directory = keys, Self = "c1" });
        using var host = builder.Build();
        await host.StartAsync(TestContext.Current.CancellationToken);
        Assert.Equal(2, await Cluster.AskAsync(host.Services.GetRequiredKeyedService<NodeHost>("c1"), 1));
        await host.StopAsync(TestContext.Current.CancellationToken);
        Assert.True(host.Services.GetRequiredKeyedService<NodeHost>("r1").Completion.IsCompletedSuccessfully);

        // With default options, it can start again.
        await using var again = new NodeHost(
            NodeSetup.Open(new EchoProgram(), new() { Directory = keys, Self = "c1" })
        );
        await again.StartAsync();
    }

    [Fact]
    public async Task A_node_that_has_to_stop_ends_its_host()
    {
        await using var cluster = new Cluster(replicas: 1);
        var builder = Host.CreateApplicationBuilder();
        var broken = cluster.Setup(cluster.Replicas[0]) with
        {
            Application = (Action<long>)(_ => throw new InvalidOperationException("disk full")),
        };
        builder.Services.AddMommieNode("r1", _ => broken);
        using var host = builder.Build();
        await host.StartAsync(TestContext.Current.CancellationToken);
        var client = await cluster.StartAsync(cluster.Clients[0]);
        await client.CallAsync(EchoProgram.AskFor(1), TestContext.Current.CancellationToken);
        await host.WaitForShutdownAsync(TestContext.Current.CancellationToken).Soon();
        Assert.Equal(NodeService.StoppedExitCode, Environment.ExitCode);
        Environment.ExitCode = 0;
    }
}
