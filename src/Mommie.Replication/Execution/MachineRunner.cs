using System.Globalization;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Execution;

/// <summary>Runs the user's state machine in its service's format and version.</summary>
internal sealed class MachineRunner
{
    private readonly ICommandExecutor machine;
    private readonly string node;
    private readonly ILogger logger;
    private readonly HashSet<string> costs = [];
    private CodecContext context;
    private CommandJournal? journal;

    /// <param name="create">Constructs the state machine, which may fill dictionaries.</param>
    /// <param name="format">The format in which the service starts.</param>
    /// <param name="node">The name of this replica.</param>
    /// <param name="logger">The log.</param>
    public MachineRunner(Func<ICommandExecutor> create, int format, string node, ILogger logger)
    {
        (this.node, this.logger) = (node, logger);
        context = ContextOf(format);
        using var scope = Enter();
        machine = create();
        journal = NewJournal();
    }

    public int Format => context.Format;

    public bool IsLegacy => context.IsLegacy;

    public int Version { get; private set; } = 1;

    public int LatestVersion => machine.LatestVersion;

    /// <summary>Must enclose <see cref="Apply"/>, <see cref="Query"/> and <see cref="Commit"/>.</summary>
    public Scope Enter() => new(context);

    public Answer Apply(Call command) => journal is null ? machine.Apply(command) : journal.Apply(command);

    public Answer Query(Call query) => machine.Query(query);

    /// <inheritdoc cref="CommandJournal.Commit"/>
    public string? Commit() => journal?.Commit();

    public IReadOnlyList<Page> Snapshot()
    {
        using var scope = Enter();
        var pages = machine.Snapshot();
        journal?.Rebase(pages);
        return pages;
    }

    /// <summary>
    /// A snapshot, or in format 4 the journal if there is none. The protocols discard their logs after a snapshot, so one that cannot be
    /// taken would stop the service for good.
    /// </summary>
    public MachinePages Capture()
    {
        try
        {
            return new(Snapshot(), IsJournal: false);
        }
        catch (Exception e) when (context.IsVerifying)
        {
            using var scope = Enter();
            var isNew = !journal!.IsStandingIn;
            if (MachineFaults.Includes(e) || journal.Encode() is not { } pages)
            {
                throw;
            }

            if (isNew)
            {
                ReplicationLog.Journaling(logger, node, e.Message.TrimEnd('.'), e);
            }

            return new(pages, IsJournal: true);
        }
    }

    public void Restore(MachinePages snapshot, int format, int version)
    {
        context = format == Format ? context : ContextOf(format);
        using var scope = Enter();
        journal = NewJournal();
        UseVersion(version);
        if (snapshot.IsJournal)
        {
            journal!.Restore(snapshot.Pages, pages => Restore(pages, context.Restoring()));
            return;
        }

        Restore(snapshot.Pages, context.Restoring());
        if (context.IsVerifying)
        {
            journal!.Rebase(snapshot.Pages);
        }
    }

    /// <exception cref="NotSupportedException">This build lacks the version.</exception>
    public void UseVersion(int target)
    {
        if (target > machine.LatestVersion)
        {
            throw new NotSupportedException(
                $"the service runs version {target} of the state machine, and this replica implements only up to "
                    + $"{machine.LatestVersion}: install an application whose LatestVersion is at least {target}"
            );
        }

        using var scope = Enter();
        Version = target;
        (journal is null ? (Action<int>)machine.UseVersion : journal.UseVersion)(target);
    }

    /// <summary>
    /// Re-encodes the state in the next format. It goes through a snapshot, since replicas differ in what the old format does not store,
    /// depending on when they last restarted. If it throws, the format stays.
    /// </summary>
    public void RaiseFormat(int target)
    {
        var (pages, old) = (Snapshot(), Format);
        try
        {
            context = ContextOf(target);
            Restore(pages, context.MigratingFrom(old));
            using var scope = Enter();
            journal = NewJournal();
            UseVersion(Version);
            var raised = Snapshot();
            if (context.IsVerifying)
            {
                // Also shows that the new pages can be read, while the old ones are still at hand.
                Restore(new(raised, IsJournal: false), target, Version);
            }
        }
        catch
        {
            Restore(new(pages, IsJournal: false), old, Version);
            throw;
        }
    }

    private CodecContext ContextOf(int format) =>
        new(format, member => ReplicationLog.Lossy(logger, node, format, member)) { Verified = NoteCost };

    private void NoteCost(string cost)
    {
        lock (costs)
        {
            if (costs.Add(cost))
            {
                ReplicationLog.Verifying(logger, node, cost);
            }
        }
    }

    private CommandJournal? NewJournal() =>
        IsLegacy ? null
        : machine.Checked is { } state ? new(machine, state)
        : context.IsVerifying ? new(machine, null)
        : null;

    private void Restore(IReadOnlyList<Page> pages, CodecContext restoring)
    {
        using var scope = new Scope(restoring);
        machine.Restore(pages);
    }

    /// <summary>A codec context and, from format 2 on, the invariant culture: replicas must sort and format alike.</summary>
    internal readonly struct Scope : IDisposable
    {
        private readonly CodecContext.Scope codec;
        private readonly CultureInfo? culture;

        public Scope(CodecContext context)
        {
            codec = context.Enter();
            if (!context.IsLegacy && CultureInfo.CurrentCulture is { Name.Length: > 0 } current)
            {
                (culture, CultureInfo.CurrentCulture) = (current, CultureInfo.InvariantCulture);
            }
        }

        public void Dispose()
        {
            codec.Dispose();
            if (culture is not null)
            {
                CultureInfo.CurrentCulture = culture;
            }
        }
    }
}

/// <summary>The state machine's part of a service's snapshot.</summary>
/// <param name="Pages">Its own snapshot, or a <see cref="CommandJournal"/>.</param>
/// <param name="IsJournal">Which of the two.</param>
internal readonly record struct MachinePages(IReadOnlyList<Page> Pages, bool IsJournal);
