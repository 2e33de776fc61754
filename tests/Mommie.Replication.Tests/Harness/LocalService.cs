using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Directories;
using Mommie.Replication.Hosting;
using Mommie.Runtime.Hosting;
using Xunit;

namespace Mommie.Replication.Tests;

/// <summary>A <see cref="TestMachine"/> service in this process: a .NET host per replica, over loopback, with logs on disk.</summary>
internal sealed class LocalService(string keys, IReadOnlyList<string>? replicas = null) : IAsyncDisposable
{
    /// <summary>The timeout of a call that must be answered. It only ends a test that hangs, so no machine is too slow for it.</summary>
    public const double PatienceSeconds = 600;

    private readonly Dictionary<string, IHost> hosts = [];

    public TestLog Log { get; } = new();

    public IReadOnlyList<string> Replicas { get; } = replicas ?? ServiceDirectory.Read(keys).Replicas;

    /// <summary>The limits of the replicas that are started next.</summary>
    public HostLimits Limits { get; set; } = new();

    public static LocalService Create(string keys, ReplicationProtocol protocol)
    {
        ServiceKeys.Create(keys, protocol, Scratch.FreeAddress());
        return new(keys);
    }

    public ReplicatedClient<TestCommand, string> Connect(
        double timeoutSeconds = PatienceSeconds,
        params string[] clients
    ) =>
        new(
            new()
            {
                Keys = keys,
                Clients = clients,
                Timeout = TimeSpan.FromSeconds(timeoutSeconds),
            },
            Log
        );

    /// <summary>A caller in the process of a replica.</summary>
    public ReplicatedClient<TestCommand, string> ConnectAt(string replica, double timeoutSeconds = PatienceSeconds) =>
        new(
            new()
            {
                Keys = keys,
                Replica = replica,
                Timeout = TimeSpan.FromSeconds(timeoutSeconds),
            },
            Log
        );

    public Leadership LeadershipOf(string name) => hosts[name].Services.GetRequiredService<Leadership>();

    public ReplicaHost HostOf(string name) =>
        hosts[name].Services.GetServices<IHostedService>().OfType<ReplicaHost>().Single();

    public NodeHost NodeOf(string name) => hosts[name].Services.GetRequiredService<Func<NodeHost>>()();

    /// <summary>Waits until a running replica names a leader that runs too.</summary>
    public async Task<string> LeaderAsync()
    {
        while (true)
        {
            if (await NodeOf(hosts.Keys.First()).LeaderAsync() is { } leader && hosts.ContainsKey(leader))
            {
                return leader;
            }

            await Task.Delay(50, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Waits until each running replica has logged all that any has executed so far, and a digest of that state.</summary>
    public async Task LoggedEverywhereAsync()
    {
        var views = hosts.Keys.Select(name => HostOf(name).Current!.View).ToList();
        var position = views.Max(view => view.Position);
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(PatienceSeconds));
        while (views.Exists(view => view.Digested < position))
        {
            await Task.Delay(50, patience.Token);
        }
    }

    /// <summary>Stops a replica as a kill would: it hands nothing over, and loses what it has not flushed.</summary>
    public async Task KillAsync(string name)
    {
        var node = HostOf(name).Current!.Node;
        node.SkipFinalSnapshot();
        await node.Completion;
        await StopAsync(name);
    }

    /// <summary>Starts the named replicas, or all.</summary>
    public Task StartAsync<TMachine>(params string[] names)
        where TMachine : TestMachine =>
        StartAsync((services, options) => services.AddReplica<TMachine, TestCommand, string>(options), names);

    /// <summary>The same for any application.</summary>
    public async Task StartAsync(Action<IServiceCollection, ReplicationOptions> addReplica, params string[] names)
    {
        foreach (var name in names.Length > 0 ? names : Replicas)
        {
            var builder = Host.CreateEmptyApplicationBuilder(new());
            builder.Logging.AddProvider(new Provider(Log));
            addReplica(
                builder.Services,
                new()
                {
                    Keys = keys,
                    Replica = name,
                    Limits = Limits,
                }
            );
            var host = builder.Build();
            try
            {
                await host.StartAsync();
                hosts[name] = host;
            }
            catch
            {
                await ((IAsyncDisposable)host).DisposeAsync();
                throw;
            }
        }
    }

    /// <summary>Runs <c>mommie reconfigure</c>, and starts the replicas whose directories it makes.</summary>
    public async Task<string> ReconfigureAsync(string[] joining, params string[] options)
    {
        var change = Tool.MommieAsync(["reconfigure", "--keys", keys, .. options]);
        foreach (var name in joining)
        {
            while (!File.Exists(Path.Combine(keys, name, "host.json")))
            {
                await Task.Delay(20);
                if (change.IsFaulted)
                    await change;
                Assert.False(change.IsCompleted);
            }

            await StartAsync<TestMachine>(name);
        }

        return await change;
    }

    /// <summary>Waits until every running replica has erased its earlier epochs.</summary>
    public async Task RetiredAsync()
    {
        var running = hosts.Keys.Select(HostOf).ToList();
        for (
            var waits = 0;
            !running.TrueForAll(host => host.Slots is [{ Proposal: { } only }] && only.Epoch.Number == host.Number);
            waits++
        )
        {
            Assert.True(waits < 1200, $"{Log}");
            await Task.Delay(50);
        }
    }

    /// <summary>Stops the named replicas, or all, in order.</summary>
    public async Task StopAsync(params string[] names)
    {
        foreach (var name in names.Length > 0 ? names : [.. hosts.Keys])
        {
            hosts.Remove(name, out var host);
            await host!.StopAsync();
            await ((IAsyncDisposable)host).DisposeAsync();

            // A replica that had to stop sets it, and it would be the test runner's.
            Environment.ExitCode = 0;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        TestContext.Current.TestOutputHelper?.WriteLine($"{Log}");
    }

    private sealed class Provider(ILogger log) : ILoggerProvider
    {
        public ILogger CreateLogger(string categoryName) => log;

        public void Dispose() { }
    }
}
