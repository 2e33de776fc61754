using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Protocols;
using Mommie.Replication.Replicas;
using Mommie.Runtime.Modules.Keys;
using Mommie.Runtime.Modules.Plans;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Operating;

/// <summary>Orders the survivors of a service. The highest has every write that any of them has applied.</summary>
/// <param name="Epoch">The number of its epoch. Positions go on across handovers, but a deposed epoch may count further.</param>
/// <param name="Term">See <see cref="ServiceProtocol.TermOf"/>. A deposed leader may have logged more than its successor.</param>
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
/// <param name="Divergence">See <see cref="ReplicaFiles.Fault"/>.</param>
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
    /// <param name="directory">The replica's directory.</param>
    /// <param name="path">The backup file.</param>
    /// <param name="bind">Finds the binding of a plan's program.</param>
    /// <param name="cancellation">Ends the work.</param>
    /// <exception cref="SettingException">The directory is not that of one replica.</exception>
    /// <exception cref="Runtime.Modules.Logs.LogException">The replica is running, or its log is missing or damaged.</exception>
    public static RescueReport Write(
        string directory,
        string path,
        Func<Plan, ServiceProtocol> bind,
        CancellationToken cancellation
    )
    {
        var host = PlanFiles.HostOf(PlanFiles.Current(directory));
        var slots = new HostDirectory(directory, "").Slots();

        // A host points the tools at an epoch only some time after that has begun to answer, and before its own replica of it has.
        foreach (var slot in slots.Count > 0 ? Enumerable.Reverse(slots) : [new(directory, null)])
        {
            if (
                ServiceDirectory.Read(slot.Location) is var keys
                && (
                    slot.Proposal is null
                    || keys.Plan.Backup is not null
                    || File.Exists(Path.Combine(slot.Location, KeyFiles.Started))
                )
                && Write(keys with { Protocol = bind(keys.Plan) }, host, path, cancellation) is { } report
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
    private static RescueReport? Write(ServiceDirectory keys, string host, string path, CancellationToken cancellation)
    {
        using var replica = StoppedReplica.Open(keys, host);
        var (chain, files, recorder) = (
            Chain.Load(host),
            new ReplicaFiles(keys.Root),
            new BatchRecorder(keys.Operator)
        );
        var initial = HostDirectory.InitialRecord(keys, chain);

        // A migrated replica has its state before its first start.
        var (term, later) =
            !replica.HasStarted && initial?.Own.Number > 0
                ? (0, [])
                : replica.Recover(
                    recorder,
                    recorder.CaptureReset,
                    $"{path}.scratch-{Guid.NewGuid():N}",
                    core =>
                    {
                        var log = keys.Protocol.LogOf(core);
                        return (
                            log.Term,
                            log.Execute(keys.Protocol.SlotsAfter(log.Applied, core, keys.Replicas.Count)).ToList()
                        );
                    },
                    cancellation
                );
        later.ForEach(request => recorder.Execute(request.Client, request.Op));
        var counter = new PositionCounter(keys.CodecFormat, initial, recorder.Start, files.Skipped);
        var batches = recorder.Batches.Select(counter.Count).ToList();
        if (counter.IsStaging && chain!.Contains(initial!.Own))
        {
            batches.Add(counter.Count(LoggedBatch.Opening(chain, initial.Own)));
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

        // The snapshot of a staging epoch has no format of its own.
        var (version, format) = (
            start?.Version ?? origin?.Header.Version ?? 1,
            Math.Max(start?.CodecFormat ?? 0, keys.CodecFormat)
        );
        var (header, hash) = BackupFile.Write(
            path,
            new(counter.Position, version, IsFinal: false, 0, format, IsRescue: true),
            rescue.ToPages(),
            cancellation
        );
        return new(
            replica.Name,
            header,
            hash,
            new(initial?.Own.Number ?? 0, term, counter.Position),
            batches.Count,
            later.Count,
            files.Fault,
            files.Executing is { } position && !files.Skipped.Contains(position) ? position : null
        );
    }
}
