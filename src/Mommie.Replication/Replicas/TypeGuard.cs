using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Directories;
using Mommie.Replication.Execution;
using Mommie.Replication.Messages;
using Mommie.Runtime.Nodes;

namespace Mommie.Replication.Replicas;

/// <summary>Keeps a build whose types do not fit from running a host's replicas (ADR 0091). All epochs of the host share it.</summary>
/// <remarks>
/// The file changes only after this build has loaded the service's state. So a build that is refused, or that fails to recover,
/// leaves the description of the one that wrote the data.
/// </remarks>
/// <param name="name">The name of the replica.</param>
/// <param name="file">The stored description.</param>
/// <param name="acceptsChanges">Turns a refusal into a warning.</param>
/// <param name="logger">The log.</param>
internal sealed class TypeGuard(string name, TypeFile file, bool acceptsChanges, ILogger logger)
{
    /// <summary>Is part of every refusal.</summary>
    public const string Refusal = "refuses this build";

    private readonly Lock gate = new();
    private TypeDescription? built;
    private TypeDescription? stored;
    private List<string> differences = [];
    private bool isAdmitted;
    private volatile bool isConfirmed;
    private volatile int version;
    private volatile byte[]? recorded;

    /// <summary>Whether the build has types to describe, and may reach a version for which it has nothing to compare them with.</summary>
    public bool NeedsMembers =>
        built is not null && (stored?.Version ?? 0) < Math.Max(1, built.LatestVersion) && !isConfirmed;

    /// <summary>Whether <see cref="Confirm"/> has anything left to do.</summary>
    public bool IsPending => !isConfirmed;

    /// <summary>The answer to <see cref="Epochs.Request.Types"/>.</summary>
    public Answer Answer =>
        recorded is { } text ? Answer.Ok(text) : Answer.Reject($"{name} has no description of its types");

    /// <summary>Whether an exception is a guard's refusal of a build.</summary>
    public static bool HasRefused(Exception? cause) =>
        cause is not null && (cause.Data.Contains(nameof(TypeGuard)) || HasRefused(cause.InnerException));

    /// <summary>Checks the declarations, before the log is replayed. Only the first successful call counts.</summary>
    /// <param name="machine">The state machine.</param>
    /// <param name="hasData">False if any file is left over from another service.</param>
    /// <exception cref="SettingException">The build is refused.</exception>
    /// <exception cref="NotSupportedException">It lacks the service's application version.</exception>
    public void Admit(MachineRunner machine, bool hasData)
    {
        if (isAdmitted)
        {
            return;
        }

        built = machine.Roots.Count == 0 ? null : Describe(machine);
        stored = hasData && built is not null ? ReadStored() : null;
        machine.RequireVersion(stored?.Version ?? 1);
        differences = stored is null ? [] : TypeDifferences.UpTo(stored.Version ?? 1, stored, built!);
        if (differences.Count > 0)
        {
            Object($"its types differ from those in {file.Path}", differences, isRefusal: true);
        }

        (version, isAdmitted) = (stored?.Version ?? 0, true);
    }

    /// <summary>Compares the build with the members' descriptions. Fewer than f + 1 of them may be wrong themselves.</summary>
    /// <exception cref="SettingException">The build is refused.</exception>
    public void Compare(List<(string Member, TypeDescription Types)> members, int witnesses)
    {
        var against = members
            .Where(one => (one.Types.Version ?? 1) > (stored?.Version ?? 0))
            .Select(one => (one.Member, Found: TypeDifferences.UpTo(one.Types.Version ?? 1, one.Types, built!)))
            .Where(one => one.Found.Count > 0)
            .ToList();
        if (against.Count > 0)
        {
            Object(
                $"its types differ from those of {string.Join(", ", against.Select(one => one.Member))}",
                against[0].Found,
                isRefusal: against.Count >= witnesses
            );
        }
    }

    /// <summary>Records the description, once the locked machine holds the service's state.</summary>
    /// <exception cref="SettingException">A stored value is unreadable.</exception>
    public void Confirm(MachineRunner machine)
    {
        if (isConfirmed)
        {
            return;
        }

        // Values also name what no declaration shows, such as a comparer's class. So the state is read once by each new build.
        if (
            built is not null
            && (stored is null || differences.Count > 0 || built.Build != stored.Build)
            && machine.FindUnreadable() is [_, ..] failures
        )
        {
            Object("it cannot read its state", [.. failures, .. differences], isRefusal: true);
        }

        Record(machine.Version);
        isConfirmed = true;
    }

    /// <summary>Notes a switch, before its answer leaves the replica. Replaying an older part of the log does not lower the version.</summary>
    public void Follow(int current)
    {
        if (isConfirmed && current > version)
        {
            Record(current);
        }
    }

    private SettingException Refuse(string reason) =>
        new($"{name} {Refusal}{reason}") { Data = { [nameof(TypeGuard)] = true } };

    private TypeDescription? Describe(MachineRunner machine)
    {
        if (machine.ObjectionsToTypes() is { } objections)
        {
            throw Refuse($", because it stores types that are not plain data: {objections}");
        }

        try
        {
            return machine.Describe() with { Build = machine.Build };
        }
        catch (Exception e) when (!LocalFaults.Includes(e))
        {
            // An exempt type that is never written may be anything.
            ReplicationLog.NoDescription(
                logger,
                name,
                machine.IsPlain ? throw Refuse($": {e.Message}. {machine.AdviceToExempt([null])}") : e.Message
            );
            return null;
        }
    }

    private TypeDescription? ReadStored()
    {
        try
        {
            return file.Read();
        }
        catch (InvalidDataException e)
        {
            return acceptsChanges
                ? null
                : throw new SettingException(
                    $"{e.Message}. Copy another replica's, or delete it if this build's types have not changed"
                );
        }
    }

    private void Object(string reason, List<string> causes, bool isRefusal)
    {
        // A Byzantine member chooses some of these names.
        var list = string.Concat(TypeDifferences.List(causes).Take(4096).Select(c => char.IsControl(c) ? '?' : c));
        if (isRefusal && !acceptsChanges)
        {
            throw Refuse(
                $", because {reason}: {list}. No data has changed, so the service's present build can start here. "
                    + "To start regardless, set ReplicationOptions.AcceptChangedTypes"
            );
        }

        ReplicationLog.ChangedTypes(logger, name, reason, list);
    }

    // A description that cannot be written must not stop the replica. The old one stays, and only makes the next check weaker.
    private void Record(int current)
    {
        lock (gate)
        {
            version = Math.Max(version, current);
            var description = built is null ? null : built with { Version = version };
            recorded = description?.Write();
            try
            {
                if (recorded is null || stored?.Write().AsSpan().SequenceEqual(recorded) != true)
                {
                    file.Write(description);
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                ReplicationLog.NoDescription(logger, name, e.Message);
            }
        }
    }
}
