using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// Records from which entry on the INTAKE test also covers a statement's other verifiers. Logs of earlier releases must replay
/// without that. The two rules differ only on a Byzantine statement, so the entry precedes each message that has one, and any
/// other log stays as those releases read it.
/// </summary>
internal sealed class IntakeRule : IDurablePart
{
    private readonly NodeCore core;
    private readonly DurableCore durable;

    /// <summary>Puts a core that has not started under the earlier rule.</summary>
    public IntakeRule(NodeCore core, DurableCore durable)
    {
        (this.core, this.durable) = (core, durable);
        core.TestsOnlyItself = true;
    }

    /// <inheritdoc/>
    public SectionKind? Section => null;

    /// <inheritdoc/>
    public bool Replay(EntryKind kind, ReadOnlySpan<byte> payload)
    {
        core.TestsOnlyItself &= kind != EntryKind.Intake;
        return kind == EntryKind.Intake;
    }

    /// <inheritdoc/>
    public void Recovered()
    {
        core.TestsOnlyItself = false;
        core.DroppedForOthers = () => durable.Log(EntryKind.Intake, []);
    }
}
