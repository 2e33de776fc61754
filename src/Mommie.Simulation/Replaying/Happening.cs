using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Simulation;

/// <summary>
/// One thing that an honest node was given: a statement, a call, or its turn at a time. All of them in their order make the same
/// run of the nodes again, without network and tokens.
/// </summary>
/// <param name="Node">The node.</param>
/// <param name="Statement">A statement that convinced it.</param>
/// <param name="IsCited">Whether it came as evidence.</param>
/// <param name="Call">A call of its application.</param>
/// <param name="Time">The time of its turn.</param>
internal sealed record Happening(Principal Node, WireStatement? Statement, bool IsCited, NodeCall? Call, TimeSpan Time)
{
    /// <summary>Whether the node kept the statement, and did not hold it before.</summary>
    internal bool IsNew { get; init; }

    /// <summary>Who cited the statement, and is charged for it.</summary>
    internal Principal? Citer { get; init; }

    /// <summary>Who is charged in place of the message's issuer, which <see cref="Citer"/> then is; null if that has sent it itself.</summary>
    internal Principal? Forwarder { get; init; }

    /// <summary>Whether the turn ends in a snapshot, which may change the order of later firings.</summary>
    internal bool Rebuilds { get; init; }

    /// <summary>Whether it is the restart step.</summary>
    internal bool Restarts { get; init; }

    /// <inheritdoc cref="IRestartable.FiringLimit"/>
    internal int? FiringLimit { get; init; }

    /// <summary>The clock reading of the turn, if the node has a DEADLINE.</summary>
    internal TimeSpan? Reading { get; init; }

    /// <summary>Gives it to a core.</summary>
    /// <returns>Whether the core was given something new, or fired.</returns>
    internal bool Give(INodeCore core, Watch watch)
    {
        if (Statement is not null)
        {
            return Deliver(core) == Intake.Held;
        }

        if (Call is not null)
        {
            core.Call(Call);
            return true;
        }

        if (Restarts)
        {
            return core.Restartable!.Restart();
        }

        var before = watch.Firings;
        try
        {
            core.Restartable?.FiringLimit = FiringLimit;
            core.Advance(Time);
            if (Reading is { } reading)
            {
                core.DeadlineClock!.Reading = reading;
            }

            if (!core.Run() && Rebuilds)
            {
                core.Rebuild();
                return true;
            }
        }
        catch (NodeStoppedException e)
        {
            watch.Stopped(e);
        }

        return watch.Violation is not null || watch.Firings > before;
    }

    /// <summary>Gives its statement to a core.</summary>
    internal Intake Deliver(INodeCore core) =>
        Forwarder is { } sender ? core.DeliverForwarded(Statement!, IsCited, Citer!.Value, sender)
        : Citer is { } citer ? core.DeliverCited(Statement!, citer)
        : core.Deliver(Statement!, IsCited);
}

/// <summary>A core that writes down what it is given.</summary>
internal sealed class TapedCore(INodeCore core, Action<Happening> tape) : CoreAround(core), INodeCore, IRestartable
{
    /// <summary>Called after each <see cref="Run"/>.</summary>
    internal Action? Ran { get; init; }

    /// <summary>Judges each delivery; null for a shadow.</summary>
    internal QuotaOracle? Quotas { get; init; }

    /// <summary>The core that does the work.</summary>
    internal NodeCore Generated => (NodeCore)Inner;

    IRestartable? INodeCore.Restartable => Inner.Restartable is null ? null : this;

    IReadOnlyList<string> IRestartable.StableVariables => Inner.Restartable!.StableVariables;

    long IRestartable.StableChanges => Inner.Restartable!.StableChanges;

    int? IRestartable.FiringLimit
    {
        get => Inner.Restartable!.FiringLimit;
        set => Inner.Restartable!.FiringLimit = value;
    }

    void IRestartable.Prepare(Action? reset) => Inner.Restartable!.Prepare(reset);

    bool IRestartable.Restart()
    {
        tape(new(Me, null, false, null, CoreTime) { Restarts = true });
        return Inner.Restartable!.Restart();
    }

    /// <inheritdoc/>
    public override Intake Deliver(WireStatement statement, bool cited) =>
        Deliver(new(Me, statement, cited, null, default));

    /// <inheritdoc/>
    public override Intake DeliverCited(WireStatement statement, Principal citer) =>
        Deliver(new(Me, statement, true, null, default) { Citer = citer });

    Intake INodeCore.DeliverForwarded(WireStatement statement, bool cited, Principal issuer, Principal sender) =>
        Deliver(new(Me, statement, cited, null, default) { Citer = issuer, Forwarder = sender });

    /// <inheritdoc/>
    public override byte[] SaveSnapshot()
    {
        var snapshot = base.SaveSnapshot();
        tape(new(Me, null, false, null, CoreTime) { Rebuilds = true });
        return snapshot;
    }

    /// <inheritdoc/>
    public override void Rebuild()
    {
        base.Rebuild();
        tape(new(Me, null, false, null, CoreTime) { Rebuilds = true });
    }

    /// <inheritdoc/>
    public override void Call(NodeCall call)
    {
        tape(new(Me, null, false, call, default));
        base.Call(call);
    }

    /// <inheritdoc/>
    public override bool Run()
    {
        tape(
            new(Me, null, false, null, CoreTime)
            {
                FiringLimit = Inner.Restartable?.FiringLimit,
                Reading = DeadlineClock?.Reading,
            }
        );
        var hasMore = base.Run();
        Ran?.Invoke();
        return hasMore;
    }

    // A refused statement has not arrived. On the tape, it would reach a rerun, whose quotas have their full size.
    private Intake Deliver(Happening delivery)
    {
        var intake = Quotas?.Deliver(Generated, delivery) ?? delivery.Deliver(Inner);
        if (intake != Intake.OverBudget)
        {
            tape(delivery with { IsNew = intake == Intake.Held });
        }

        return intake;
    }
}
