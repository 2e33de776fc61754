using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Mommie.Replication;
using Mommie.Runtime.Wire;

namespace Mommie.Peers;

/// <summary>A replica on Mommie.Replication with its default options, and a caller in the same process.</summary>
internal sealed class MommieNode(IServiceProvider services) : INode
{
    private readonly Leadership leadership = services.GetRequiredService<Leadership>();
    private readonly ReplicatedClient<byte[], byte[]> client = services.GetRequiredService<
        ReplicatedClient<byte[], byte[]>
    >();

    public bool IsLeader => leadership.IsLeader;

    public IEnumerable<KeyValuePair<int, byte[]>> Contents =>
        services.GetRequiredService<PagedDictionary<int, byte[]>>();

    public static async Task<INode> StartAsync(string keys, string replica)
    {
        var options = new ReplicationOptions { Keys = keys, Replica = replica };
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder
            .Logging.AddConsole(c => c.LogToStandardErrorThreshold = LogLevel.Trace)
            .SetMinimumLevel(LogLevel.Warning);
        builder
            .Services.AddSingleton(Codec.Bytes)
            .AddSingleton(new PagedDictionary<int, byte[]>(new KeyCodec(), Codec.Bytes))
            .AddReplica<Store, byte[], byte[]>(options)
            .AddReplicatedClient<byte[], byte[]>(options);
        var host = builder.Build();
        await host.StartAsync();
        return new MommieNode(host.Services);
    }

    public ValueTask WriteAsync(byte[] command) => new(client.InvokeAsync(command));

    public ValueTask<byte[]> ReadAsync(int key) => new(client.QueryAsync(BitConverter.GetBytes(key)));

    private sealed class Store(PagedDictionary<int, byte[]> entries) : IStateMachine<byte[], byte[]>
    {
        public byte[] Apply(byte[] command)
        {
            if (command.Length == sizeof(int))
            {
                return Query(command);
            }

            entries[Driver.KeyOf(command)] = command[sizeof(int)..];
            return [];
        }

        public byte[] Query(byte[] query) => entries[Driver.KeyOf(query)];

        public IReadOnlyList<Page> Snapshot() => entries.Snapshot();

        public void Restore(IReadOnlyList<Page> pages) => entries.Restore(pages);
    }

    private sealed class KeyCodec : ICodec<int>
    {
        public byte[] Encode(int value) => BitConverter.GetBytes(value);

        public int Decode(ReadOnlySpan<byte> bytes) => BitConverter.ToInt32(bytes);
    }
}
