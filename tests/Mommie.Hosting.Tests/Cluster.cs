using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Mommie.Hosting.Tests.Echo;
using Mommie.Runtime;
using Mommie.Runtime.Hosting;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;
using Xunit;

namespace Mommie.Hosting.Tests;

/// <summary>Clients and replicas of <see cref="EchoProgram"/> in one process, connected over loopback.</summary>
internal sealed class Cluster : IAsyncDisposable
{
    private readonly ConcurrentDictionary<Principal, Socket> sockets = [];

    public Cluster(int replicas, int clients = 1)
    {
        Replicas = [.. Enumerable.Range(1, replicas).Select(i => new Principal("r" + i))];
        Clients = [.. Enumerable.Range(1, clients).Select(i => new Principal("c" + i))];
        foreach (var replica in Replicas)
        {
            sockets[replica] = Bind(0);
            Ports[replica] = ((IPEndPoint)sockets[replica].LocalEndPoint!).Port;
        }

        string[] everybody = [.. Replicas.Concat(Clients).Select(p => p.Name)];
        Plan = new()
        {
            Format = 1,
            Program = "Echo",
            ProgramHash = new EchoProgram().Hash,
            Deployment = "loopback",
            DeploymentHash = "10",
            Epoch = "1",
            Verdict = "proved",
            Principals =
            [
                .. Replicas.Select(r => new PlanPrincipal(r.Name, "Replica", "127.0.0.1:" + Ports[r])),
                .. Clients.Select(c => new PlanPrincipal(c.Name, "Client", null)),
            ],
            Roles =
            [
                new("Replica", "R", [.. Replicas.Select(r => r.Name)]),
                new("Client", "C", [.. Clients.Select(c => c.Name)]),
            ],
            Constants = new Dictionary<string, string>(),
            Timeouts = new Dictionary<string, long>(),
            Channels = [],
            Authentication =
            [
                new(null, everybody, everybody, false, [new("PAIR", PlanKeys.Pair, null)], "* -> * : PAIR"),
            ],
            NonRepudiation = [],
        };
    }

    public Plan Plan { get; set; }

    public HostLimits Limits { get; set; } = new();

    public IReadOnlyList<Principal> Replicas { get; }

    public IReadOnlyList<Principal> Clients { get; }

    public Dictionary<Principal, int> Ports { get; } = [];

    public Dictionary<Principal, NodeHost> Hosts { get; } = [];

    public RecordingLogger Log { get; } = new();

    public NodeSetup Setup(Principal self) =>
        new()
        {
            Plan = Plan,
            Program = new EchoProgram(),
            Self = self,
            Notary = new PairNotary(self),
            Socket = Ports.TryGetValue(self, out var port)
                ? sockets.TryRemove(self, out var socket)
                    ? socket
                    : Bind(port)
                : null,
            Limits = Limits,
            Logger = Log,
        };

    /// <summary>Makes directories of keys for a plan in which one mechanism serves everybody.</summary>
    public void MakeKeys(string directory, string mechanism, PlanKeys kind, bool secure, Type? custom = null)
    {
        string[] everybody = [.. Plan.Principals.Select(p => p.Name)];
        var line = new PlanLine(
            null,
            everybody,
            everybody,
            false,
            [new(mechanism, kind, null) { Class = custom?.FullName }],
            "* -> * : " + mechanism
        );
        Plan = Plan with { Authentication = [line], Channels = secure ? [new("TLS", everybody, everybody)] : [] };
        Assert.Null(KeyDirectories.Create(Plan, directory));
        Assert.True(NodeDirectory.Open(directory, Replicas[0].Name, out var made, out _));
        Plan = made.Plan;
        made.Dispose();
    }

    /// <summary>A node with real keys.</summary>
    public NodeSetup SetupFrom(string directory, Principal self, LogMode mode = LogMode.None)
    {
        var own = Setup(self);
        var options = new NodeHostOptions
        {
            Directory = directory,
            Self = self.Name,
            LogMode = mode,
        };
        return NodeSetup.Open(own.Program, options) with { Socket = own.Socket, Limits = Limits, Logger = Log };
    }

    public Task<NodeHost> StartAsync(Principal self) => StartAsync(Setup(self));

    public async Task<NodeHost> StartAsync(NodeSetup setup)
    {
        var host = new NodeHost(setup);
        Hosts[setup.Self] = host;
        await host.StartAsync();
        return host;
    }

    public ClientGateway Gateway() => new([.. Clients.Select(Setup)]);

    public async Task StartReplicasAsync()
    {
        foreach (var replica in Replicas)
        {
            await StartAsync(replica);
        }
    }

    public async Task StopAsync(Principal self)
    {
        Hosts.Remove(self, out var host);
        await host!.DisposeAsync();
    }

    /// <summary>Calls, and waits for the notification.</summary>
    public static async Task<long> AskAsync(NodeHost client, long number)
    {
        var answer = new TaskCompletionSource<NodeCall>(TaskCreationOptions.RunContinuationsAsynchronously);
        void Take(NodeCall output) => answer.TrySetResult(output);
        client.Output += Take;
        await client.CallAsync(EchoProgram.AskFor(number));
        var output = await answer.Task.Soon();
        client.Output -= Take;
        return (long)output.Arguments[0];
    }

    /// <summary>Waits until a node has logged a text.</summary>
    public Task LoggedAsync(string text) =>
        UntilAsync(() => Task.FromResult(Log.Messages.Any(m => m.Text.Contains(text))));

    /// <summary>Waits until something holds.</summary>
    public static async Task UntilAsync(Func<Task<bool>> holds)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (!await holds())
        {
            await Task.Delay(20, patience.Token);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var host in Hosts.Values)
        {
            await host.DisposeAsync();
        }

        foreach (var socket in sockets.Values)
        {
            socket.Dispose();
        }
    }

    public static Socket Bind(int port)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
        return socket;
    }
}
