using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Mommie.Replication;
using Mommie.Runtime.Hosting;

namespace Mommie.Benchmarks.Loopback;

/// <summary>The processes of a service on Mommie.Replication, as scripts/benchmarks/bench-peers.py starts them.</summary>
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
    /// <remarks>Latencies are recorded only with one open call per client. Batched calls are so cheap that it would show.</remarks>
    private sealed class Clients(ReplicationOptions options, int count, int callsEach) : IMember
    {
        private const int LatencyStep = 50;

        private static readonly byte[] Command = new byte[24];

        private readonly List<ReplicatedClient<byte[], byte[]>> clients = [];
        private readonly ConcurrentQueue<TimeSpan> latencies = [];
        private Task calling = Task.CompletedTask;
        private volatile bool isOpen;
        private long answered;

        // One at a time: on a busy machine, hundreds of concurrent TLS handshakes all miss their deadline, again and again.
        public async Task StartAsync()
        {
            for (var i = 1; i <= count; i++)
            {
                var own = count == 1 ? options : options with { Clients = [$"c{i}"] };
                clients.Add(new(own, null, Codec.Bytes, Codec.Bytes));
                await clients[^1].InvokeAsync(Command);
            }
        }

        public void Go()
        {
            latencies.Clear();
            isOpen = true;
            calling = Task.WhenAll(clients.SelectMany(c => Enumerable.Repeat(c, callsEach)).Select(CallAsync));
        }

        public async Task<long> StopAsync()
        {
            isOpen = false;
            await calling;
            return answered;
        }

        /// <summary>The latencies since the last <see cref="Go"/>, as words of the form MICROSECONDS:CALLS.</summary>
        public Task<string> StateAsync() =>
            Task.FromResult(
                string.Join(
                    ' ',
                    latencies
                        .CountBy(latency => (long)latency.TotalMicroseconds / LatencyStep * LatencyStep)
                        .Select(bucket => FormattableString.Invariant($"{bucket.Key}:{bucket.Value}"))
                )
            );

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
                var start = Stopwatch.GetTimestamp();
                await client.InvokeAsync(Command);
                if (callsEach == 1)
                {
                    latencies.Enqueue(Stopwatch.GetElapsedTime(start));
                }

                Interlocked.Increment(ref answered);
            }
        }
    }
}
