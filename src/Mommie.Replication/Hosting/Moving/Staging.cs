using Mommie.Replication.Directories;
using Mommie.Replication.Epochs;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Modules.Platform;

namespace Mommie.Replication.Hosting;

/// <summary>What a host knows of its troubles with proposed epochs. Thread-safe.</summary>
internal sealed class Staging(HostDirectory directory)
{
    public const string NoSpace = "has run out of disk space";

    private const string Erased = "has erased the epoch";
    private const int RememberedFailures = 4;

    private readonly Lock gate = new();
    private readonly List<Hitch> failures = [];

    /// <summary>A proposed epoch leaves this much of the disk to the one that serves.</summary>
    private static long ReserveBytes => Simulated.Limit("reserve", 4 << 20, 16 << 10);

    public bool IsDiskLow => Disk.FreeBytes(directory.Location) < ReserveBytes;

    /// <summary>Why the next epoch would not fit; null if it may. It holds the state once in its log, and once as a snapshot.</summary>
    public string? LackOfSpace(long stateBytes)
    {
        var (free, needed) = (Disk.FreeBytes(directory.Location), 2 * (stateBytes + ReserveBytes));
        return free < needed
            ? $"its disk has {free >> 20} MiB free, and the next epoch needs at least {(needed >> 20) + 1} MiB"
            : null;
    }

    /// <summary>From now on the host signs nothing for that epoch. The first reason stays.</summary>
    /// <returns>Whether it is the first.</returns>
    public bool GiveUp(Epoch epoch, string reason)
    {
        lock (gate)
        {
            if (HasGivenUp(epoch))
            {
                return false;
            }

            failures.Add(new(epoch.Id, reason, IsFinal: true));
            failures.RemoveRange(0, Math.Max(0, failures.Count - RememberedFailures));
            return true;
        }
    }

    /// <summary>A host that lags may introduce an erased epoch again. That is no failure to report.</summary>
    public void NoteErased(Epoch epoch) => GiveUp(epoch, Erased);

    public bool HasGivenUp(Epoch epoch)
    {
        lock (gate)
        {
            return failures.Exists(failure => failure.Epoch == epoch.Id);
        }
    }

    /// <summary>What the host says when its replica of a proposed epoch has failed.</summary>
    public string ReasonFor(Exception? cause) =>
        IsDiskLow ? NoSpace
        : Replicas.TypeGuard.HasRefused(cause)
            ? "has a build whose types do not fit; its log has the differences (event 106 or 3)"
        : cause?.GetBaseException() is NotSupportedException ? "has a build that lacks the state's version"
        : "cannot run the epoch; its log has the reason (event 106 or 3)";

    /// <summary>The failures, and the members that some staging replicas are not connected to.</summary>
    public List<Hitch> Hitches(IEnumerable<EpochReplica> staging)
    {
        var unconnected =
            from replica in staging
            let epoch = replica.Proposal!.Epoch
            let missing = epoch
                .Configuration.Seated.Select(member => member.Name)
                .Except([directory.Name, .. replica.View.Peers])
                .ToList()
            where missing.Count > 0
            select new Hitch(epoch.Id, $"is not connected to {string.Join(", ", missing)}", IsFinal: false);
        lock (gate)
        {
            return [.. failures.Where(failure => failure.Reason != Erased), .. unconnected];
        }
    }
}
