using Mommie.Replication.Epochs;
using Mommie.Replication.Execution;
using Mommie.Replication.Handovers;
using Mommie.Replication.Network;
using Mommie.Replication.Sessions;
using Mommie.Runtime.Modules.Platform;
using Mommie.Runtime.Wire;

namespace Mommie.Replication.Replicas;

/// <summary>The part of a replica's state that its host acts on. Any thread may read it.</summary>
internal sealed record EpochView(
    EpochRecord Record,
    PagedValue? Pinned,
    StagedState? Staged,
    CallerRegistry Callers,
    int Format,
    bool IsNew
)
{
    public static EpochView Of(ReplicatedState state) =>
        new(
            state.Epoch!.Record,
            state.Epoch.Pinned,
            state.Epoch.Staged,
            state.Sessions.Callers,
            state.Format,
            state.IsNew
        );

    public bool IsSameAs(EpochView? other) =>
        ReferenceEquals(Record, other?.Record)
        && ReferenceEquals(Callers, other.Callers)
        && Format == other.Format
        && IsNew == other.IsNew;

    /// <inheritdoc cref="CallerRegistry.KeyOf"/>
    public byte[]? KeyOf(string caller) => Callers.KeyOf(caller, Record.Own.Configuration);
}

/// <summary>Carries a replica's durable state from its event loop to its host.</summary>
/// <param name="initial">The state in which its epoch began.</param>
/// <param name="changed">Called on the event loop after each change.</param>
internal sealed class ReplicaView(EpochView initial, Action changed)
{
    private volatile EpochView current = initial;
    private volatile string? leader;
    private volatile IReadOnlyList<string> peers = [];
    private long stepBegan = Clock.Timestamp;
    private long position;
    private long time;
    private long stateBytes;
    private long digested;
    private long disputed;

    public EpochView Current => current;

    /// <summary>The replica that leads, as far as this one knows.</summary>
    public string? Leader => leader;

    /// <summary>The replicas that it has just heard from.</summary>
    public IReadOnlyList<string> Peers => peers;

    public AnswerBoard Answers { get; } = new();

    /// <summary>The withheld messages of recent envelopes. All epochs of a host share them, since a retry may reach a later one.</summary>
    public AnswerBoard Prose { get; init; } = new();

    /// <inheritdoc cref="DigestQuorum.Disputed"/>
    public long Disputed => Volatile.Read(ref disputed);

    public ConfirmedClock HostClock { get; } = new();

    /// <summary>Pulsed when a credential may have changed.</summary>
    public Signal CallersChanged { get; } = new();

    /// <summary>How long the handover to a successor has been at its present step.</summary>
    public TimeSpan StepAge => Clock.Since(Volatile.Read(ref stepBegan));

    /// <summary>This and the next two follow each batch. That is committed, but need not be on this replica's disk yet.</summary>
    public long Position => Volatile.Read(ref position);

    /// <summary>The service's time.</summary>
    public long Time => Volatile.Read(ref time);

    public long StateBytes => Volatile.Read(ref stateBytes);

    /// <summary>The latest position whose state digest was in the write-ahead log a beat ago, and so has been written.</summary>
    public long Digested
    {
        get => Volatile.Read(ref digested);
        set => Volatile.Write(ref digested, value);
    }

    public void Show(EpochView view)
    {
        if (StepOf(view) != StepOf(current))
        {
            Volatile.Write(ref stepBegan, Clock.Timestamp);
        }

        var hasOtherCallers = !ReferenceEquals(view.Callers, current.Callers);
        current = view;
        if (hasOtherCallers)
        {
            CallersChanged.Pulse();
        }

        changed();
    }

    public void ShowFigures(ReplicatedState state)
    {
        Volatile.Write(ref position, state.Position);
        Volatile.Write(ref time, state.Sessions.Clock.Now);
        Volatile.Write(ref stateBytes, state.Bytes);
    }

    public void ShowDisputed(long position)
    {
        if (Interlocked.Exchange(ref disputed, position) > 0 != position > 0)
        {
            changed();
        }
    }

    public void ShowLeader(string? name)
    {
        if (name != leader)
        {
            leader = name;
            changed();
        }
    }

    public void ShowPeers(IReadOnlyList<string> names)
    {
        if (!names.SequenceEqual(peers))
        {
            peers = names;
            changed();
        }
    }

    private static (long, long?) StepOf(EpochView view) => (view.Record.Serial, view.Record.Departure?.Step);
}
