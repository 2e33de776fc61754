using System.Collections.Immutable;
using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Handovers;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

/// <summary>The part of a replica's state that its host acts on. Any thread may read it.</summary>
internal sealed record EpochView(
    EpochRecord Record,
    PagedValue? Pinned,
    StagedState? Staged,
    ImmutableSortedDictionary<string, byte[]> Callers
)
{
    public static EpochView? Of(ReplicatedState state) =>
        state.Epoch is { } epoch ? new(epoch.Record, epoch.Pinned, epoch.Staged, state.Sessions.Callers) : null;

    public bool IsSameAs(EpochView? other) => ReferenceEquals(Record, other?.Record) && Callers == other.Callers;
}

/// <summary>Carries a replica's durable state from its event loop to its host.</summary>
/// <param name="changed">Called on the event loop after each change.</param>
internal sealed class ReplicaView(Action changed)
{
    private volatile EpochView? current;
    private volatile string? leader;
    private long stepBegan;

    /// <summary>Null before format 3.</summary>
    public EpochView? Current => current;

    /// <summary>The replica that leads, as far as this one knows.</summary>
    public string? Leader => leader;

    public AnswerBoard Answers { get; } = new();

    /// <summary>How long the handover to a successor has been at its present step.</summary>
    public TimeSpan StepAge => Clock.Since(Volatile.Read(ref stepBegan));

    public void Show(EpochView view)
    {
        if (StepOf(view) != StepOf(current))
        {
            Volatile.Write(ref stepBegan, Clock.Timestamp);
        }

        current = view;
        changed();
    }

    public void ShowLeader(string? name)
    {
        if (name != leader)
        {
            leader = name;
            changed();
        }
    }

    private static (long?, long?) StepOf(EpochView? view) => (view?.Record.Serial, view?.Record.Departure?.Step);
}
