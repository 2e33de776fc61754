using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Mommie.Replication;
using Mommie.Runtime.Hosting;

namespace Mommie.Benchmarks.Loopback;

/// <summary>The processes of a service on Mommie.Replication, as scripts/bench-peers.py starts them.</summary>
internal static class ServiceMember
{
    /// <summary>The clients' arguments are the number of client objects, then the open calls of each.</summary>
    public static IMember Create(string directory, string name, bool hasLog, string[] arguments)
    {
        var options = new ReplicationOptions
        {
            Keys = directory,
            LogMode = hasLog ? LogMode.Group : LogMode.None,
            Timeout = TimeSpan.FromMinutes(1),
        };
        var counts = Array.ConvertAll(arguments, count => int.Parse(count, CultureInfo.InvariantCulture));
        return name == Member.Clients
            ? new Clients(options, counts[0], counts[1])
            : new Replica(options with { Replica = name });
    }

    /// <summary>Counts commands and returns nothing, like the null services in other systems' benchmarks.</summary>
    private sealed class Counter() : StateMachine<long, byte[], byte[]>(0)
    {
        public override byte[] Apply(byte[] command)
        {
            State++;
            return [];
        }
    }

    private sealed class Replica : IMember
    {
        private readonly IHost host;

        public Replica(ReplicationOptions options)
        {
            var builder = Host.CreateEmptyApplicationBuilder(new());
            builder.Services.AddSingleton(Codec.Bytes).AddReplica<Counter, byte[], byte[]>(options);
            host = builder.Build();
        }

        public Task StartAsync() => host.StartAsync();

        public void Go() { }

        public Task<long> StopAsync() => Task.FromResult(0L);

        public Task<string> StateAsync() => Task.FromResult("");

        public async ValueTask DisposeAsync()
        {
            await host.StopAsync();
            host.Dispose();
        }
    }

    /// <summary>One client object has the default principals; each of several has a principal of its own.</summary>
    private sealed class Clients(ReplicationOptions options, int count, int callsEach) : IMember
    {
        private static readonly byte[] Command = new byte[24];

        private readonly List<ReplicatedClient<byte[], byte[]>> clients =
        [
            .. Enumerable
                .Range(1, count)
                .Select(i => count == 1 ? options : options with { Clients = [$"c{i}"] })
                .Select(own => new ReplicatedClient<byte[], byte[]>(own, null, Codec.Bytes, Codec.Bytes)),
        ];

        private Task calling = Task.CompletedTask;
        private volatile bool isOpen;
        private long answered;

        public Task StartAsync() => Task.WhenAll(clients.Select(client => client.InvokeAsync(Command)));

        public void Go()
        {
            isOpen = true;
            calling = Task.WhenAll(clients.SelectMany(c => Enumerable.Repeat(c, callsEach)).Select(CallAsync));
        }

        public async Task<long> StopAsync()
        {
            isOpen = false;
            await calling;
            return answered;
        }

        public Task<string> StateAsync() => Task.FromResult("");

        public async ValueTask DisposeAsync()
        {
            foreach (var client in clients)
            {
                await client.DisposeAsync();
            }
        }

        private async Task CallAsync(ReplicatedClient<byte[], byte[]> client)
        {
            while (isOpen)
            {
                await client.InvokeAsync(Command);
                Interlocked.Increment(ref answered);
            }
        }
    }
}
