using System.Collections.Immutable;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Hosting.Nodes;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Nodes;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Operating;

/// <summary>Orders the survivors of a service. The highest has every write that any of them has applied.</summary>
/// <param name="Epoch">The number of its epoch. Positions go on across handovers, but a deposed epoch may count further.</param>
/// <param name="Term">See <see cref="Protocols.ServiceProtocol.TermOf"/>. A deposed leader may have logged more than its successor.</param>
/// <param name="Position">How many batches it has logged.</param>
internal readonly record struct Rank(int Epoch, long Term, long Position)
{
    public bool IsAtLeast(Rank other) =>
        (Epoch, Term, Position).CompareTo((other.Epoch, other.Term, other.Position)) >= 0;

    public override string ToString() => $"{Epoch}.{Term}.{Position}";
}

/// <summary>What was read from a stopped replica.</summary>
/// <param name="Replica">Its name.</param>
/// <param name="Header">The backup's header.</param>
/// <param name="Hash">The backup's hash.</param>
/// <param name="Rank">Its rank among survivors.</param>
/// <param name="Batches">How many batches the restored service will execute.</param>
/// <param name="Unconfirmed">How many of those the replica had not yet seen committed.</param>
/// <param name="Divergence">Why the replica was stopped as diverged; null if it was not.</param>
/// <param name="Interrupted">The batch that it was executing when it died, unless that is skipped.</param>
internal sealed record RescueReport(
    string Replica,
    BackupHeader Header,
    string Hash,
    Rank Rank,
    int Batches,
    int Unconfirmed,
    string? Divergence,
    long? Interrupted
);

/// <summary>Writes a backup from the directory of one stopped replica.</summary>
internal static class ReplicaRescuer
{
    /// <exception cref="SettingException">The directory is not that of one replica.</exception>
    /// <exception cref="Runtime.Modules.Logs.LogException">The replica is running, or its log is missing or damaged.</exception>
    public static async Task<RescueReport> WriteAsync(string directory, string path, CancellationToken cancellation)
    {
        var host = PlanFiles.HostOf(PlanFiles.Current(directory));
        var chain = Chain.Load(host);
        var slots = new HostDirectory(directory, "").Slots();

        // A host points the tools at an epoch only some time after that has begun to answer, and before its own replica of it has.
        foreach (var slot in slots.Count > 0 ? Enumerable.Reverse(slots) : [new(directory, null)])
        {
            if (
                (slot.Proposal is null || File.Exists(Path.Combine(slot.Location, KeyFiles.Started)))
                && await WriteAsync(ServiceDirectory.Read(slot.Location), host, chain, path, cancellation).NoContext()
                    is { } report
            )
            {
                TypeFile.Beside(path).Write(TypeFile.In(host).TryRead());
                return report;
            }
        }

        throw new SettingException(
            "the replica had not yet received the service's state: use another replica's directory"
        );
    }

    // Null if the replica's epoch is still staging.
    private static async Task<RescueReport?> WriteAsync(
        ServiceDirectory keys,
        string host,
        Chain? chain,
        string path,
        CancellationToken cancellation
    )
    {
        using var replica = OpenReplica(keys, host);
        var (files, initial) = (new ReplicaFiles(keys.Root), HostDirectory.InitialRecord(keys, chain));
        var recorder = new Recorder(keys.Operator);
        var (unconfirmed, term) = Replay(keys, replica, recorder, path + ".scratch", cancellation);
        var counter = new PositionCounter(keys.CodecFormat, initial, recorder.Start, files.Skipped);
        var batches = recorder.Batches.Select(counter.Count).ToList();
        if (counter.IsStaging && chain!.Contains(initial!.Own))
        {
            Call[] seal = [new(CallKind.Certificate, ServiceJson.Write(chain.Links[initial.Own.Number - 1].Sealed))];
            batches.Add(
                counter.Count(
                    new("", IsOperators: false, IsSkipped: false, new CallBatch(-1, default, [.. seal]).Encode())
                )
            );
        }

        if (counter.IsStaging)
        {
            return null;
        }

        var origin =
            recorder.Start is null && keys.Plan.Backup is not null
                ? BackupFile.Read(Path.Combine(keys.Root, BackupFile.Name))
                : null;
        var start = recorder.Start is { } snapshot ? ServiceSnapshot.Split(snapshot).Header : null;
        var rescue = new Rescue(
            origin is null ? null : (origin.Header, origin.Pages),
            recorder.Start,
            batches,
            initial
        );
        var content = new PinnedSnapshot(counter.Position, rescue.ToPages());
        var header = new BackupHeader(
            counter.Position,
            start?.Version ?? origin?.Header.Version ?? 1,
            IsFinal: false,
            content.Length,
            start?.CodecFormat ?? keys.CodecFormat,
            IsRescue: true
        );
        var hash = await BackupFile
            .WriteAsync(path, header, PartsOf(content, cancellation).ToAsyncEnumerable())
            .NoContext();
        return new(
            replica.Name,
            header,
            hash,
            new(initial?.Own.Number ?? 0, term, counter.Position),
            batches.Count,
            unconfirmed,
            files.Diverged,
            files.Executing is { } position && !files.Skipped.Contains(position) ? position : null
        );
    }

    // The directory may have any name. It holds the secrets of one principal only.
    private static NodeDirectory OpenReplica(ServiceDirectory keys, string host)
    {
        if (!File.Exists(Path.Combine(keys.Root, KeyFiles.Plan)))
        {
            throw new SettingException(
                $"it holds several principals: name one replica's directory, such as {keys.DirectoryOf(keys.Replicas[0])}"
            );
        }

        var named = Path.GetFileName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(host)));
        string? firstError = null;
        foreach (var name in keys.Replicas.OrderBy(name => name != named))
        {
            if (NodeDirectory.Open(keys.Root, name, out var replica, out var error))
            {
                return replica;
            }

            firstError ??= error;
        }

        throw new SettingException($"it is not a replica's directory: {firstError}");
    }

    private static (int Unconfirmed, long Term) Replay(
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
            var (later, term) = OfflineReplay.Run(
                keys.Protocol.Program,
                replica,
                application,
                recorder.CaptureReset,
                copy.FullName,
                core => (keys.Protocol.Unexecuted(core, keys.Replicas.Count).ToList(), keys.Protocol.TermOf(core)),
                cancellation
            );
            later.ForEach(request => recorder.Execute(request.Client, request.Op));
            return (later.Count, term);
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
    private sealed class Recorder(string operatorName) : IReplicatedState
    {
        private static readonly PagedValue Nothing = new([]);

        private readonly List<Action> resets = [];

        public PagedValue? Start { get; private set; }

        public ImmutableList<LoggedBatch> Batches { get; private set; } = [];

        public PagedValue Execute(string client, PagedValue op)
        {
            Batches = Batches.Add(new(client, client == operatorName, IsSkipped: false, op));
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
                (Start, Batches) = (snapshot, []);
            }
        }

        public Action CaptureReset()
        {
            var saved = (Start, Batches);
            return () => (Start, Batches) = saved;
        }
    }
}
