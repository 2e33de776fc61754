using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using DotNext.IO;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.Membership;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;

namespace Mommie.Peers;

/// <summary>A replica on dotNext's Raft as it is shipped: followers acknowledge entries before they flush them.</summary>
internal sealed class DotNextNode(IRaftCluster cluster, ConcurrentDictionary<int, byte[]> entries) : INode
{
    public bool IsLeader => !cluster.LeadershipToken.IsCancellationRequested;

    public IEnumerable<KeyValuePair<int, byte[]>> Contents => entries;

    /// <param name="root">The directory of all replicas.</param>
    /// <param name="index">This replica, from 0.</param>
    /// <param name="firstPort">The port of the first.</param>
    /// <param name="log">One of four settings of the write-ahead log, from 0. The benchmark tries each.</param>
    public static async Task<INode> StartAsync(string root, int index, int firstPort, int log)
    {
        var directory = Path.Combine(root, $"r{index + 1}");
        var members = Enumerable.Range(firstPort, 3).Select(port => new IPEndPoint(IPAddress.Loopback, port)).ToList();
        var store = new Store(new(Path.Combine(directory, "snapshots")));
        await store.RestoreAsync();
        var options = new WriteAheadLog.Options
        {
            Location = Path.Combine(directory, "log"),
            ChunkSize = log == 0 ? 4096 : 2 << 20,
            MemoryManagement =
                log < 2
                    ? WriteAheadLog.MemoryManagementStrategy.SharedMemory
                    : WriteAheadLog.MemoryManagementStrategy.PrivateMemory,
            NoBuffering = log == 3,
            ConcurrencyLevel = 256,
        };
        var configuration = new RaftCluster.TcpConfiguration(members[index])
        {
            ColdStart = false,
            ConfigurationStorage = null,
        };
        var initial = (
            (InMemoryClusterConfigurationStorage<EndPoint>)configuration.ConfigurationStorage!
        ).CreateInitialConfigurationBuilder();
        members.ForEach(member => initial.Add(member));
        initial.Build();

        var cluster = new RaftCluster(configuration) { AuditTrail = new WriteAheadLog(options, store) };
        await cluster.StartAsync(CancellationToken.None);
        return new DotNextNode(cluster, store.Entries);
    }

    public ValueTask WriteAsync(byte[] command) => cluster.ReplicateAsync(command.AsMemory());

    public async ValueTask<byte[]> ReadAsync(int key)
    {
        await cluster.ApplyReadBarrierAsync(ReadBarrierType.Strong);
        return entries[key];
    }

    private sealed class Store(DirectoryInfo snapshots) : SimpleStateMachine(snapshots)
    {
        private const int EntryBytes = sizeof(int) + Driver.ValueBytes;
        private const int SnapshotPeriod = 10_000;

        public ConcurrentDictionary<int, byte[]> Entries { get; } = new();

        protected override ValueTask<bool> ApplyAsync(LogEntry entry, CancellationToken token)
        {
            if (entry.TryGetPayload(out var payload) && payload.Length == EntryBytes)
            {
                Span<byte> command = stackalloc byte[EntryBytes];
                payload.CopyTo(command);
                Put(command);
            }

            return new(entry.Index % SnapshotPeriod == 0);
        }

        protected override ValueTask PersistAsync(IAsyncBinaryWriter writer, CancellationToken token)
        {
            var buffer = new ArrayBufferWriter<byte>(Driver.Keys * EntryBytes);
            foreach (var (key, value) in Entries)
            {
                BitConverter.TryWriteBytes(buffer.GetSpan(sizeof(int)), key);
                buffer.Advance(sizeof(int));
                buffer.Write(value.AsSpan());
            }

            return writer.Invoke(buffer.WrittenMemory, token);
        }

        protected override async ValueTask RestoreAsync(FileInfo snapshotFile, CancellationToken token)
        {
            var bytes = await File.ReadAllBytesAsync(snapshotFile.FullName, token);
            Entries.Clear();
            for (var at = 0; at < bytes.Length; at += EntryBytes)
            {
                Put(bytes.AsSpan(at, EntryBytes));
            }
        }

        private void Put(ReadOnlySpan<byte> command) =>
            Entries[Driver.KeyOf(command)] = command[sizeof(int)..].ToArray();
    }
}
