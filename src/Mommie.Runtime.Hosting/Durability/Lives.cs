using Mommie.Runtime.Hosting.Observing;
using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// Records whether the write-ahead log of a node that may RESTART holds all of its firings. If the node may have lost some, it
/// takes the restart step after recovery. A node whose restarts are bounded is fully durable, and only replays these entries.
/// </summary>
/// <param name="setup">What the node is made of.</param>
/// <param name="core">Its core; null if that cannot restart.</param>
/// <param name="forget">Empties the host's part of the state, after the core's.</param>
internal sealed class Lives(NodeSetup setup, IRestartable? core, Action forget) : IDurablePart
{
    private bool mayBeIncomplete;

    /// <summary>The payload of an entry.</summary>
    internal enum Mark : byte
    {
        /// <summary>No effect has left without its causes on disk, and none will.</summary>
        Complete = 0,

        /// <summary>From here on, effects wait only for STABLE variables.</summary>
        Running = 1,

        /// <summary>The restart step.</summary>
        Restart = 2,
    }

    /// <inheritdoc/>
    public SectionKind? Section => SectionKind.Lives;

    /// <summary>Whether this start releases effects early. A trace needs every firing, and an offline replay changes nothing.</summary>
    public bool IsRelaxed { get; } =
        core is not null && setup is { Trace: null, IsOffline: false } && setup.MayRestart(setup.Self);

    /// <inheritdoc/>
    public void Save(SnapshotWriter writer) => writer.Flag(mayBeIncomplete);

    /// <inheritdoc/>
    public void Load(SnapshotReader reader) => mayBeIncomplete = reader.Flag();

    /// <inheritdoc/>
    public bool Replay(EntryKind kind, ReadOnlySpan<byte> payload)
    {
        if (kind == EntryKind.Life)
        {
            Apply(
                payload is [<= (byte)Mark.Restart and var mark]
                    ? (Mark)mark
                    : throw new LogException(
                        $"the log of {setup.Self} is malformed: it has an unknown start or stop marker"
                    )
            );
        }

        return kind == EntryKind.Life;
    }

    /// <summary>Ends recovery. Nothing may leave the node before what this logs is flushed.</summary>
    public void Begin(EntryWriter entries)
    {
        // This includes a bounded node that crashed under an earlier release. Its lost firings cannot be recovered, and with
        // half of its volatile state it would be in no run of the program at all.
        if (mayBeIncomplete && !setup.IsOffline)
        {
            Log(entries, Mark.Restart);
            OperationLog.Restarted(setup.Logger, setup.Self);
        }

        if (IsRelaxed || mayBeIncomplete)
        {
            Log(entries, IsRelaxed ? Mark.Running : Mark.Complete);
        }
    }

    /// <summary>The node has stopped in order, and all its entries are about to be flushed.</summary>
    public void End(EntryWriter entries)
    {
        if (mayBeIncomplete)
        {
            Log(entries, Mark.Complete);
        }
    }

    private void Log(EntryWriter entries, Mark mark)
    {
        Apply(mark);
        entries.OfPart(EntryKind.Life, [(byte)mark]);
    }

    private void Apply(Mark mark)
    {
        if (mark != Mark.Restart)
        {
            mayBeIncomplete = mark == Mark.Running;
            return;
        }

        (
            core
            ?? throw new LogException(
                $"{setup.Self} must discard its volatile state to restart, but its application cannot be reset: start it with the application that wrote its log"
            )
        ).Restart();
        forget();
    }
}
