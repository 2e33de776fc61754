using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Hosting.Monitoring;
using Mommie.Runtime.Hosting.Monitoring.Status;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests.Monitoring;

/// <summary>Status and health checks of nodes hosted in .NET.</summary>
public sealed class MonitoringTests : IDisposable
{
    private readonly string keys = Directory.CreateTempSubdirectory("mommie-monitoring-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(keys, recursive: true);

    [Fact]
    public async Task A_gateway_is_ready_with_a_majority_and_degraded_until_all_are_there()
    {
        await using var cluster = ClusterWithKeys(replicas: 3, clients: 2);
        await ExpectAsync("c2", "ready", HealthStatus.Unhealthy, "no node runs");
        await using var gateway = new ClientGateway([.. cluster.Clients.Select(c => cluster.SetupFrom(keys, c))]);
        await ExpectAsync("c2", "ready", HealthStatus.Unhealthy, "c2 is still starting");
        await ExpectAsync("c2", "live", HealthStatus.Healthy, "");
        await gateway.StartAsync();
        await cluster.StartAsync(cluster.SetupFrom(keys, cluster.Replicas[0]));
        await ExpectAsync("c2", "ready", HealthStatus.Unhealthy, "it reaches 1 of 3 Replica nodes");
        await cluster.StartAsync(cluster.SetupFrom(keys, cluster.Replicas[1]));
        await ExpectAsync("c2", "ready", HealthStatus.Degraded, "c2 is not connected to r3");
        await cluster.StartAsync(cluster.SetupFrom(keys, cluster.Replicas[2]));
        await ExpectAsync("r3", "ready", HealthStatus.Healthy, "");

        Assert.Equal(EndpointOf("c1"), EndpointOf("c2"));
        Assert.Equal(["c1", "c2"], (await StatusClient.AskAsync(EndpointOf("c2"), Cancel))!.Select(r => r.Name));
    }

    [Fact]
    public async Task Only_a_reader_of_the_status_file_gets_an_answer()
    {
        await using var cluster = ClusterWithKeys(replicas: 1);
        await cluster.StartAsync(cluster.SetupFrom(keys, cluster.Replicas[0]));
        var (endpoint, wrong) = (EndpointOf("r1"), new string('0', StatusEndpoint.Digits));
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite,
                File.GetUnixFileMode(StatusFile.PathIn(Path.Combine(keys, "r1")))
            );
        }

        using var silent = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await silent.ConnectAsync(endpoint.Address, Cancel);
        await Assert.ThrowsAnyAsync<IOException>(() =>
            StatusClient.AskAsync(endpoint with { ClientSecret = wrong }, Cancel)
        );
        Assert.Null(await StatusClient.AskAsync(endpoint with { ServerSecret = wrong }, Cancel));
        Assert.Equal(NodePhase.Running, (await StatusClient.AskAsync(endpoint, Cancel))![0].Phase);

        // A second start from the same directory is refused, and leaves the first one reachable.
        await using (
            var second = new NodeHost(
                NodeSetup.Open(
                    new EchoProgram(),
                    new()
                    {
                        Directory = keys,
                        Self = "r1",
                        LogMode = LogMode.None,
                    }
                ) with
                {
                    Socket = Cluster.Bind(0),
                }
            )
        )
        {
            await Assert.ThrowsAsync<SettingException>(second.StartAsync);
        }

        Assert.Equal(endpoint, EndpointOf("r1"));
        await cluster.StopAsync(cluster.Replicas[0]);
        Assert.Null(await StatusClient.AskAsync(endpoint, Cancel));
    }

    [Fact]
    [Integration]
    public async Task A_node_whose_application_hangs_or_throws_is_not_live()
    {
        await using var cluster = ClusterWithKeys(replicas: 1);
        var released = new TaskCompletionSource();
        void Hang(long _)
        {
            released.Task.Wait(TimeSpan.FromMinutes(1));
            throw new InvalidOperationException();
        }

        await cluster.StartAsync(
            cluster.SetupFrom(keys, cluster.Replicas[0]) with
            {
                Application = (Action<long>)Hang,
            }
        );
        var client = await cluster.StartAsync(cluster.SetupFrom(keys, cluster.Clients[0]));
        await client.CallAsync(EchoProgram.AskFor(1), Cancel);
        await ExpectAsync("r1", "live", HealthStatus.Unhealthy, "the event loop of r1 did not respond");
        released.SetResult();
        await ExpectAsync("r1", "live", HealthStatus.Unhealthy, "r1 has stopped: the application threw");
    }

    [Fact]
    [Integration]
    public async Task A_node_whose_disk_stalls_warns_and_is_not_ready_until_it_flushes()
    {
        await using var cluster = ClusterWithKeys(replicas: 1);
        var disk = new Durability.DurabilityTests.SlowLog();
        await cluster.StartAsync(cluster.SetupFrom(keys, cluster.Replicas[0]) with { Log = disk });
        await ExpectAsync("r1", "ready", HealthStatus.Unhealthy, "the disk of r1 has stalled");
        await ExpectAsync("r1", "live", HealthStatus.Healthy, "");
        Assert.Contains(cluster.Log.Messages, message => message.Text.Contains("for its disk to flush"));
        disk.Disk.SetResult();
        await ExpectAsync("r1", "ready", HealthStatus.Healthy, "");
    }

    private Cluster ClusterWithKeys(int replicas, int clients = 1)
    {
        var cluster = new Cluster(replicas, clients)
        {
            Limits = new() { LongestPause = TimeSpan.FromMilliseconds(100) },
        };
        string[] servers = [.. cluster.Replicas.Select(r => r.Name)];
        string[] all = [.. cluster.Plan.Principals.Select(p => p.Name)];
        cluster.Plan = cluster.Plan with
        {
            Authentication =
            [
                new(null, all, servers, false, [new("HMAC-SHA256", PlanKeys.Pair, null)], "* -> R"),
                new(null, servers, all, false, [new("HMAC-SHA256", PlanKeys.Pair, null)], "R -> *"),
            ],
        };
        Assert.Null(Runtime.Modules.Keys.KeyDirectories.Create(cluster.Plan, keys));
        return cluster;
    }

    private StatusEndpoint EndpointOf(string name) =>
        StatusFile.Parse(File.ReadAllText(StatusFile.PathIn(Path.Combine(keys, name))))!.Endpoint;

    private async Task ExpectAsync(string name, string tag, HealthStatus status, string description)
    {
        var services = new ServiceCollection().AddLogging();
        services.AddHealthChecks().AddMommieNodes(Path.Combine(keys, name));
        await using var provider = services.BuildServiceProvider();
        var checks = provider.GetRequiredService<HealthCheckService>();
        await Cluster.UntilAsync(async () =>
        {
            var entry = (await checks.CheckHealthAsync(check => check.Tags.Contains(tag), Cancel))
                .Entries.Single()
                .Value;
            return entry.Status == status && (entry.Description ?? "").Contains(description);
        });
    }
}
