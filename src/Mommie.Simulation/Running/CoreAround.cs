using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>A core that lets another one do its work.</summary>
internal abstract class CoreAround(INodeCore core) : INodeCore
{
    /// <inheritdoc/>
    public Principal Me => core.Me;

    /// <inheritdoc/>
    public string Role => core.Role;

    /// <inheritdoc/>
    public virtual TimeSpan? NextDeadline =>
        TimerGap > TimeSpan.Zero && core.NextDeadline < CoreTime + TimerGap ? CoreTime + TimerGap : core.NextDeadline;

    /// <inheritdoc/>
    public IDeadlineClock? DeadlineClock => core.DeadlineClock;

    /// <inheritdoc/>
    public IReadOnlyList<NodeCall> WaitingCalls => core.WaitingCalls;

    /// <inheritdoc/>
    public NodeCounters Counters => core.Counters;

    /// <inheritdoc/>
    public string? SnapshotObstacle => core.SnapshotObstacle;

    /// <inheritdoc/>
    public IEnumerable<WireStatement> HeldStatements => core.HeldStatements;

    IEnumerable<(WireStatement Statement, Principal Payer)> INodeCore.Received => core.Received;

    string? INodeCore.LinkOf(int recordType) => core.LinkOf(recordType);

    /// <summary>The core learns the time only at this interval, so its timers are late. A program must allow for that.</summary>
    internal TimeSpan TimerGap { get; set; }

    /// <summary>The time that the core was last told.</summary>
    protected TimeSpan CoreTime { get; private set; }

    /// <summary>The core that does the work.</summary>
    protected INodeCore Inner => core;

    /// <inheritdoc/>
    public void Start(TimeSpan now) => core.Start(now);

    /// <inheritdoc/>
    public virtual byte[] SaveSnapshot() => core.SaveSnapshot();

    /// <inheritdoc/>
    public virtual void Rebuild() => core.Rebuild();

    /// <inheritdoc/>
    public TimeSpan LoadSnapshot(ReadOnlySpan<byte> snapshot) => core.LoadSnapshot(snapshot);

    /// <inheritdoc/>
    public ReadOnlyMemory<byte> EncodeOutput(NodeCall output) => core.EncodeOutput(output);

    /// <inheritdoc/>
    public NodeCall? DecodeOutput(ReadOnlySpan<byte> bytes) => core.DecodeOutput(bytes);

    /// <inheritdoc/>
    public virtual Intake Deliver(WireStatement statement, bool cited) => core.Deliver(statement, cited);

    /// <inheritdoc/>
    public virtual Intake DeliverCited(WireStatement statement, Principal citer) => core.DeliverCited(statement, citer);

    /// <inheritdoc/>
    public virtual void Call(NodeCall call) => core.Call(call);

    /// <inheritdoc/>
    public NodeCall? Parse(string text, out string? error) => core.Parse(text, out error);

    /// <inheritdoc/>
    public NodeCall Example(string input, long number) => core.Example(input, number);

    /// <inheritdoc/>
    public virtual bool Drop(string input) => core.Drop(input);

    /// <inheritdoc/>
    public virtual void Advance(TimeSpan now)
    {
        if (TimerGap == TimeSpan.Zero || now >= CoreTime + TimerGap)
        {
            CoreTime = now;
            core.Advance(now);
        }
    }

    /// <inheritdoc/>
    public virtual bool Run() => core.Run();

    /// <inheritdoc/>
    public IReadOnlyList<(string Name, string Value)> Variables() => core.Variables();

    /// <inheritdoc/>
    public object? Value(string variable) => core.Value(variable);

    /// <inheritdoc/>
    public ReadOnlyMemory<byte> Field(WireStatement statement, int field) => core.Field(statement, field);

    /// <inheritdoc/>
    public ReadOnlyMemory<byte> Encode(NodeCall call) => core.Encode(call);

    /// <inheritdoc/>
    public NodeCall? Decode(ReadOnlySpan<byte> bytes) => core.Decode(bytes);

    /// <inheritdoc/>
    public string? ApplicationState() => core.ApplicationState();
}
