using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication;
using Mommie.Replication.Hosting;
using Xunit;

namespace KeyValueStore.Tests;

/// <summary>A <see cref="TestMachine"/> service in this process: a .NET host per replica, over loopback, with logs on disk.</summary>
internal sealed class LocalService(string keys) : IAsyncDisposable
{
    private readonly Dictionary<string, IHost> hosts = [];

    public TestLog Log { get; } = new();

    public IReadOnlyList<string> Replicas { get; } = ServiceDirectory.Read(keys).Replicas;

    public static LocalService Create(string keys, ReplicationProtocol protocol)
    {
        ServiceKeys.Create(keys, protocol, Scratch.FreeAddress());
        return new(keys);
    }

    public ReplicatedClient<TestCommand, string> Connect(double timeoutSeconds = 90, params string[] clients) =>
        new(
            new()
            {
                Keys = keys,
                Clients = clients,
                Timeout = TimeSpan.FromSeconds(timeoutSeconds),
            },
            Log
        );

    /// <summary>Starts the named replicas, or all.</summary>
    public async Task StartAsync<TMachine>(params string[] names)
        where TMachine : TestMachine
    {
        foreach (var name in names.Length > 0 ? names : Replicas)
        {
            var builder = Host.CreateEmptyApplicationBuilder(new());
            builder.Logging.AddProvider(new Provider(Log));
            builder.Services.AddReplica<TMachine, TestCommand, string>(new() { Keys = keys, Replica = name });
            await (hosts[name] = builder.Build()).StartAsync();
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
