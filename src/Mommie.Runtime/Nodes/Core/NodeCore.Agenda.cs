using System.ComponentModel;
using System.Runtime.CompilerServices;
using Mommie.Runtime.Nodes.Deadlines;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes;

// Which matches are tried next, and which wait for a change or a timer.
public abstract partial class NodeCore
{
    // Beyond this many untried matches a new one is tried at once, so that a large join is never held whole.
    private const int MaxBacklog = 16_384;

    private readonly Timers timers = new();

    // Null is a match that has fired for good. It only counts towards the backlog.
    private Fifo<Match?> agenda = new();
    private Fifo<Waiting> changes = new();
    private Fifo<Match> delayed = new();

    // The first evaluation error in the current search of a match, if there is a witness.
    private Exception? triggerError;

    /// <inheritdoc/>
    public TimeSpan? NextDeadline =>
        Setting.DeadlinesFollowTimers && DeadlineTime?.NextExpiry is { } expiry && !(NextTimer < expiry)
            ? expiry
            : NextTimer;

    IDeadlineClock? INodeCore.DeadlineClock => DeadlineTime;

    /// <summary>Null unless the NODE has a DEADLINE.</summary>
    internal DeadlineClock? DeadlineTime { get; set; }

    internal WaitLists WaitLists { get; } = new();

    private TimeSpan? NextTimer =>
        timers.TryPeek(out var next) && !(Collector.Deadline < next.Due) ? next.Due : Collector.Deadline;

    /// <inheritdoc/>
    public void Advance(TimeSpan now)
    {
        Now = now;
        while (timers.TryPeek(out var next) && next.Due <= now)
        {
            timers.Disarm();
            Queue(next.Match);
        }
    }

    /// <summary>Tries a match soon.</summary>
    /// <param name="match">The match.</param>
    public void Consider(Match match)
    {
        ArgumentNullException.ThrowIfNull(match);
        if (match.IsDelayed)
        {
            delayed.Enqueue(match);
        }
        else
        {
            Queue(match);
        }
    }

    /// <summary>Tries a new match soon.</summary>
    /// <param name="match">The match.</param>
    /// <param name="elements">What it is made of.</param>
    public void Consider(Match match, params ReadOnlySpan<MatchElement> elements)
    {
        ArgumentNullException.ThrowIfNull(match);
        match.Bind(elements);
        if (agenda.Count + delayed.Count < MaxBacklog || !Rules.ChargesJoinsAndCiters)
        {
            Consider(match);
            return;
        }

        if (Find(match))
        {
            Queue(match);
        }

        Account(match);
    }

    internal void HasChanged(Waiting waiting) => changes.Enqueue(waiting);

    internal void Queue(Match match)
    {
        if (!match.IsQueued)
        {
            match.IsQueued = true;
            agenda.Enqueue(match);
        }
    }

    /// <summary>The matches of a transition whose timers are armed or have just expired.</summary>
    internal List<Match> TimedMatches(TransitionState transition) =>
        [.. timers.Matches.Concat(agenda.Copy().OfType<Match>()).Where(m => m.Transition == transition)];

    internal void WakeAt(TimeSpan due, Match match) => timers.Arm(match, due);

    // A join is charged for as long as it waits. One that finds no room is dropped.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Account(Match match)
    {
        if (match.IsJoin && !match.IsQueued && Rules.ChargesJoinsAndCiters)
        {
            AccountJoin(match);
        }
    }

    private void AccountJoin(Match match)
    {
        if (!match.IsWaiting || match.IsGone)
        {
            JoinQuotas.Refund(match);
        }
        else if (match.Account is null && !JoinQuotas.TryCharge(match))
        {
            match.Abandon();
            cuts++;
            NoteCut(match, CutKind.Joins);
        }
    }

    private bool Find(Match match)
    {
        match.LeaveWaitLists();
        triggerError = null;
        try
        {
            return match.Message?.IsHead != false && match.Find();
        }
        catch (Exception e) when (IsMissing(e))
        {
            // A condition without a value: this choice is not enabled until something that it reads changes.
            match.WaitFor(match.Reads);
            return false;
        }
        finally
        {
            if (hasCutQuorums)
            {
                hasCutQuorums = false;
                NoteCut(match, CutKind.Quorums);
            }

            if (triggerError is { } error)
            {
                var line = new SourceLine(match.Transition.Line, match.Transition.File);
                Witness?.TriggerFailed(Me, UndoneFiring.Of(NameOf(match), line, error));
            }
        }
    }

    // Nearly every delay is interrupted. Its timer would wake the node for nothing, and make it write to its log.
    private void DropIdleTimers()
    {
        while (
            timers.TryPeek(out var next)
            && (!next.Match.MayBeDueAt(next.Due) || (next.Match.IsGone && Rules.DropsDeadState))
        )
        {
            timers.Disarm();
        }
    }

    // Everything that waits for what has changed is tried again; delays begin, and end, before the next firing.
    private void Settle()
    {
        while (changes.Count > 0 || delayed.Count > 0)
        {
            while (changes.Count > 0)
            {
                changes.Dequeue().Wake();
            }

            // A search makes no match and changes nothing.
            while (delayed.Count > 0)
            {
                var match = delayed.Dequeue();
                Find(match);
                Account(match);
            }
        }
    }
}
