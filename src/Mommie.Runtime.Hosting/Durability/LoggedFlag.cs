using Mommie.Runtime.Modules.Logs;
using Mommie.Runtime.Nodes;

namespace Mommie.Runtime.Hosting.Durability;

/// <summary>
/// Records from which entry on a core follows a rule that changes its firings, so that each entry replays as it was written.
/// Whether the rule applies depends on the generated code rather than on the runtime, and so it is not a log format. The log of a
/// core that never had the rule never mentions it.
/// </summary>
internal sealed class LoggedFlag : IDurablePart
{
    private readonly DurableCore durable;
    private readonly EntryKind entry;
    private readonly SectionKind section;
    private readonly Action<bool>? apply;
    private bool isSet;
    private bool isRecovered;

    // The core has not started. `apply` is null if its code lacks the rule.
    private LoggedFlag(DurableCore durable, EntryKind entry, SectionKind section, Action<bool>? apply)
    {
        (this.durable, this.entry, this.section, this.apply) = (durable, entry, section, apply);
        Set(false);
    }

    /// <inheritdoc/>
    public SectionKind? Section => isSet || !isRecovered ? section : null;

    /// <summary>Whether searches for quorums are pruned. A pruned search can find a quorum that the unpruned one gave up on.</summary>
    public static LoggedFlag QuorumPruning(DurableCore durable) =>
        new(
            durable,
            EntryKind.Pruning,
            SectionKind.Pruning,
            durable.Inner is NodeCore { HasQuorumRules: true } core ? isOn => core.PrunesQuorums = isOn : null
        );

    /// <summary>Whether hand-written bodies follow their body specs, whose RETIREs change what the node holds and fires.</summary>
    public static LoggedFlag BodySpecs(DurableCore durable) =>
        new(
            durable,
            EntryKind.BodySpecs,
            SectionKind.BodySpecs,
            durable.Inner is NodeCore { HasBodyFirings: true } core ? isOn => core.FollowsBodySpecs = isOn : null
        );

    /// <inheritdoc/>
    public void Load(SnapshotReader reader) => Set(true);

    /// <inheritdoc/>
    public bool Replay(EntryKind kind, ReadOnlySpan<byte> payload)
    {
        if (kind == entry)
        {
            Set(
                payload is [<= 1 and var flag]
                    ? flag == 1
                    : throw new LogException(
                        $"the log of {durable.Me} is malformed: an entry of kind {(int)entry} has an unknown value"
                    )
            );
        }

        return kind == entry;
    }

    /// <summary>Logs a change. It precedes every entry that depends on it, so it needs no flush of its own.</summary>
    public void Recovered()
    {
        isRecovered = true;
        if (isSet != (apply is not null))
        {
            Set(!isSet);
            durable.Log(entry, [isSet ? (byte)1 : (byte)0]);
        }
    }

    private void Set(bool value)
    {
        isSet = value;
        apply?.Invoke(value);
    }
}
