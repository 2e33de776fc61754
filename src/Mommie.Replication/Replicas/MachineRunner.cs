using System.Globalization;
using Microsoft.Extensions.Logging;
using Mommie.Replication.Codecs;
using Mommie.Replication.Messages;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

/// <summary>Runs the user's state machine in its service's format and version.</summary>
internal sealed class MachineRunner
{
    private readonly ICommandExecutor machine;
    private readonly Action<string> warn;
    private readonly Lazy<UndoJournal?> journal;
    private CodecContext context;

    /// <param name="create">Constructs the state machine, which may fill dictionaries.</param>
    /// <param name="format">The format in which the service starts.</param>
    /// <param name="node">The name of this replica.</param>
    /// <param name="logger">The log.</param>
    public MachineRunner(Func<ICommandExecutor> create, int format, string node, ILogger logger)
    {
        warn = member => ReplicationLog.Lossy(logger, node, member);
        context = new(format, warn);
        using var scope = Enter();
        machine = create();
        journal = new(() => machine.Checked is { } state ? new(machine, state) : null);
    }

    public int Format => context.Format;

    public bool IsLegacy => context.IsLegacy;

    public int Version { get; private set; } = 1;

    public int LatestVersion => machine.LatestVersion;

    private UndoJournal? Journal => IsLegacy ? null : journal.Value;

    /// <summary>Must enclose <see cref="Apply"/>, <see cref="Query"/> and <see cref="Commit"/>.</summary>
    public Scope Enter() => new(context);

    public Answer Apply(Call command) => Journal is { } undoable ? undoable.Apply(command) : machine.Apply(command);

    public Answer Query(Call query) => machine.Query(query);

    /// <inheritdoc cref="UndoJournal.Commit"/>
    public string? Commit() => Journal?.Commit();

    public IReadOnlyList<Page> Snapshot()
    {
        using var scope = Enter();
        var pages = machine.Snapshot();
        Journal?.Rebase(pages);
        return pages;
    }

    public void Restore(IReadOnlyList<Page> pages, int format, int version)
    {
        context = format == Format ? context : new(format, warn);
        UseVersion(version);
        Restore(pages, new(format, warn) { IsRestoring = true });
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
        machine.UseVersion(target);
        Journal?.Rebase(null);
    }

    /// <summary>
    /// Re-encodes the state in the latest format. It goes through a snapshot, since replicas differ in what format 1 does not
    /// store, depending on when they last restarted. If it throws, the format stays.
    /// </summary>
    public void RaiseFormat()
    {
        var (pages, legacy) = (Snapshot(), context);
        try
        {
            context = new(CodecContext.LatestFormat);
            Restore(pages, new(Format) { IsMigrating = true });
            Snapshot();
        }
        catch
        {
            Restore(pages, legacy.Format, Version);
            throw;
        }
    }

    private void Restore(IReadOnlyList<Page> pages, CodecContext restoring)
    {
        using var scope = new Scope(restoring);
        machine.Restore(pages);
        Journal?.Rebase(null);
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
