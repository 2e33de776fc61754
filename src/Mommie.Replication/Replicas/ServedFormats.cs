using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Protocols;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Replicas;

/// <summary>Keeps a host from serving a directory that needs <c>mommie migrate</c>.</summary>
internal static class ServedFormats
{
    /// <summary>Whether the files alone show that hosts serve an epoch. The plan of a raised service still names its first format.</summary>
    public static bool IsKnownToBeServed(ServiceDirectory keys) =>
        ServiceProtocol.Runs(keys.Plan)
        && (keys.Format >= ServiceFormat.Portable || new ReplicaFiles(keys.Root).IsRaised);

    /// <summary>Checks a directory before anything writes to it, so that its own release can still open it.</summary>
    /// <exception cref="SettingException">It needs a migration.</exception>
    public static void Require(HostDirectory host)
    {
        var chain = Chain.Load(host.Location);
        if (
            host.Chosen(chain) is not { } slot
            || ServiceDirectory.Read(slot.Location) is var keys && IsKnownToBeServed(keys)
        )
        {
            return;
        }

        if (!ServiceProtocol.Runs(keys.Plan))
        {
            throw Refusal(keys, $"runs the superseded program {keys.Plan.Program}");
        }

        if (!keys.HasSessions)
        {
            throw Refusal(keys, $"began in service format {keys.Format}");
        }

        using var replica = StoppedReplica.Open(keys, host.Location);
        var recorder = new BatchRecorder(keys.Operator);
        if (replica.HasStarted)
        {
            replica.Recover(
                recorder,
                recorder.CaptureReset,
                Path.Combine(host.Location, "scratch"),
                _ => true,
                default
            );
        }

        var counter = new PositionCounter(
            keys.CodecFormat,
            HostDirectory.InitialRecord(keys, chain),
            recorder.Start,
            new ReplicaFiles(keys.Root).Skipped
        );
        Require(keys, counter.FormatAfter(recorder.Batches));
    }

    /// <summary>Checks the highest format that a replay has reached. Only the application can tell whether a step was refused.</summary>
    /// <exception cref="SettingException">The directory needs a migration.</exception>
    public static void Confirm(ServiceDirectory keys, int format)
    {
        if (!IsKnownToBeServed(keys))
        {
            Require(keys, format);
            new ReplicaFiles(keys.Root).MarkRaised();
        }
    }

    private static void Require(ServiceDirectory keys, int format)
    {
        if (format < ServiceFormat.Portable)
        {
            throw Refusal(keys, $"has service format {format}");
        }
    }

    private static SettingException Refusal(ServiceDirectory keys, string reason) =>
        new(
            $"the service in {keys.Root} {reason}, which this release does not serve. Its data is unchanged. Stop all replicas, gather "
                + "their directories and the operator's in one directory DIR, and run `mommie migrate DIR -- COMMAND`, where COMMAND starts this application"
        );
}
