using System.Collections.Immutable;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Operating;

/// <summary>What was read from a stopped replica.</summary>
/// <param name="Replica">Its name.</param>
/// <param name="Header">The backup's header.</param>
/// <param name="Hash">The backup's hash.</param>
/// <param name="Batches">How many batches the restored service will execute.</param>
/// <param name="Unconfirmed">How many of those the replica had not yet seen committed.</param>
/// <param name="Divergence">Why the replica was stopped as diverged; null if it was not.</param>
internal sealed record RescueReport(
    string Replica,
    BackupHeader Header,
    string Hash,
    int Batches,
    int Unconfirmed,
    string? Divergence
);

/// <summary>Writes a backup from the directory of one stopped replica.</summary>
internal static class ReplicaRescuer
{
    /// <exception cref="SettingException">The directory is not that of one replica.</exception>
    /// <exception cref="Runtime.Modules.Logs.LogException">The replica is running, or its log is missing or damaged.</exception>
    public static async Task<RescueReport> WriteAsync(string directory, string path, CancellationToken cancellation)
    {
        var keys = ServiceDirectory.Read(PlanFiles.Current(directory));
        using var replica = OpenReplica(keys);
        var files = new ReplicaFiles(keys.Root);
        var recorder = new Recorder(keys.Operator, files.Skipped);
        var unconfirmed = Replay(keys, replica, recorder, path + ".scratch", cancellation);
        var origin =
            recorder.Start is null && keys.Plan.Backup is not null
                ? BackupFile.Read(Path.Combine(keys.Root, BackupFile.Name))
                : null;
        var start = recorder.Start is { } snapshot ? ServiceSnapshot.Split(snapshot).Header : null;
        var rescue = new Rescue(
            origin is null ? null : (origin.Header, origin.Pages),
            recorder.Start,
            [.. recorder.Batches],
            HostDirectory.InitialRecord(keys, Chain.Load(PlanFiles.HostOf(keys.Root)))
        );
        var content = new PinnedSnapshot(recorder.Position, rescue.ToPages());
        var header = new BackupHeader(
            recorder.Position,
            start?.Version ?? origin?.Header.Version ?? 1,
            IsFinal: false,
            content.Length,
            start?.CodecFormat ?? keys.CodecFormat,
            IsRescue: true
        );
        var hash = await BackupFile
            .WriteAsync(path, header, PartsOf(content, cancellation).ToAsyncEnumerable())
            .NoContext();
        return new(replica.Name, header, hash, recorder.Batches.Count, unconfirmed, files.Diverged);
    }

    // The directory may have any name. It holds the secrets of one principal only.
    private static NodeDirectory OpenReplica(ServiceDirectory keys)
    {
        if (!File.Exists(Path.Combine(keys.Root, KeyFiles.Plan)))
        {
            throw new SettingException(
                $"it holds several principals: name one replica's directory, such as {keys.DirectoryOf(keys.Replicas[0])}"
            );
        }

        var named = Path.GetFileName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(PlanFiles.HostOf(keys.Root))));
        string? firstError = null;
        foreach (var name in keys.Replicas.OrderBy(name => name != named))
        {
            if (NodeDirectory.Open(keys.Root, name, out var replica, out var error))
            {
                return replica;
            }

            firstError ??= error;
        }

        throw new SettingException($"it is no replica's directory: {firstError}");
    }

    private static int Replay(
        ServiceDirectory keys,
        NodeDirectory replica,
        Recorder recorder,
        string scratch,
        CancellationToken cancellation
    )
    {
        var copy = Directory.CreateDirectory($"{scratch}-{Guid.NewGuid():N}");
        try
        {
            var application = keys.Protocol.Application(recorder, null);
            var later = OfflineReplay.Run(
                keys.Protocol.Program,
                replica,
                application,
                recorder.CaptureReset,
                copy.FullName,
                core => keys.Protocol.Unexecuted(core, keys.Replicas.Count).ToList(),
                cancellation
            );
            later.ForEach(request => recorder.Execute(request.Client, request.Op));
            return later.Count;
        }
        finally
        {
            copy.Delete(recursive: true);
        }
    }

    private static IEnumerable<ReadOnlyMemory<byte>> PartsOf(PinnedSnapshot content, CancellationToken cancellation)
    {
        for (var offset = 0L; offset < content.Length; )
        {
            cancellation.ThrowIfCancellationRequested();
            var part = content.Read(offset);
            offset += part.Length;
            yield return part;
        }
    }

    /// <summary>Stands in for the state, and keeps the last real snapshot and the batches since.</summary>
    private sealed class Recorder(string operatorName, HashSet<long> skipped) : IReplicatedState
    {
        private static readonly PagedValue Nothing = new([]);

        private readonly List<Action> resets = [];

        public PagedValue? Start { get; private set; }

        public ImmutableList<LoggedBatch> Batches { get; private set; } = [];

        public long Position { get; private set; }

        public PagedValue Execute(string client, PagedValue op)
        {
            Batches = Batches.Add(new(client, client == operatorName, skipped.Contains(++Position), op));
            return Nothing;
        }

        // A replica that restarts goes back to a snapshot of its own, so each names the point at which it was taken.
        public PagedValue Snapshot()
        {
            resets.Add(CaptureReset());
            return new([new(BitConverter.GetBytes(resets.Count - 1))]);
        }

        public void Restore(PagedValue snapshot)
        {
            if (snapshot.Pages is [{ Bytes.Length: sizeof(int) } point])
            {
                resets[BitConverter.ToInt32(point.Bytes.Span)]();
            }
            else if (snapshot.Pages.Count > 0)
            {
                (Start, Position, Batches) = (snapshot, ServiceSnapshot.Split(snapshot).Header.Position, []);
            }
        }

        public Action CaptureReset()
        {
            var saved = (Start, Position, Batches);
            return () => (Start, Position, Batches) = saved;
        }
    }
}
