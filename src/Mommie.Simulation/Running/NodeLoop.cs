using Mommie.Runtime.Hosting.Loops;

namespace Mommie.Simulation;

/// <summary>The loop of one simulated node: its turns take made-up time, and end when it stops.</summary>
internal sealed class NodeLoop(Scheduler scheduler, Dice dice, Action turned) : ILoop
{
    /// <inheritdoc/>
    public TimeSpan Now => scheduler.Now;

    /// <summary>How long the node takes until it looks at what has come.</summary>
    internal TimeSpan Pace { get; set; } = TimeSpan.FromMicroseconds(50);

    /// <summary>Until when the node is frozen: it gets no turn, and its timers are late.</summary>
    internal TimeSpan PausedUntil { get; set; }

    /// <summary>Whether the node has stopped.</summary>
    internal bool IsStopped { get; set; }

    /// <inheritdoc/>
    public void Ready(ILoopMember member)
    {
        if (member.IsReady)
        {
            return;
        }

        member.IsReady = true;
        At(Now + (Pace * (0.5 + dice.Share())), () =>
        {
            member.IsReady = false;
            member.Turn();
            turned();
        });
    }

    /// <inheritdoc/>
    public void At(TimeSpan due, Action action) => scheduler.At(due, () =>
        {
            if (Now < PausedUntil)
            {
                At(PausedUntil, action);
            }
            else if (!IsStopped)
            {
                action();
            }
        });
}
