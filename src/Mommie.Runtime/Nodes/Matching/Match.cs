using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>
/// Statements that together may enable a transition: one for each of its patterns, or a call. It is tried when they have
/// come; where a condition is false it waits until something changes that the condition reads.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class Match
{
    // One element, or an array of those of a join. Null if there is none, or if the release generated the match.
    private object? elements;

    // At how many places it waits; the count stops at 2.
    private byte places;

    /// <summary>Changes whenever the match is tried: places at which it waited before do not count any more.</summary>
    internal int Ticket { get; private set; }

    internal bool IsQueued { get; set; }

    /// <summary>How many timers refer to it. Each has it tried again, even one that it no longer needs.</summary>
    internal int Timers { get; set; }

    /// <summary>Whether it replaces a dormant match. It then stays, lest a list that is woken often make it anew each time.</summary>
    internal bool HasSlept { get; set; }

    /// <summary>Its statement, if a place may keep that instead of the match: only that place refers to the match.</summary>
    internal MatchElement? SleepingElement =>
        places == 1 && !HasSlept && !IsQueued && Timers == 0 && !HasDelays && Transition.Number >= 0
            ? Unsafe.As<MatchElement>(elements)
            : null;

    /// <summary>Whether its transition has AFTER or EVERY.</summary>
    internal bool IsDelayed { get; private protected init; }

    internal bool IsJoin { get; private set; }

    /// <summary>Whether its one instance has fired, so that a search would find nothing and wait for nothing.</summary>
    internal bool IsDone { get; private protected set; }

    /// <summary>The elements of a join.</summary>
    internal MatchElement[] Elements => Unsafe.As<MatchElement[]>(elements!);

    /// <summary>The account that a waiting join is charged to.</summary>
    internal JoinQuotas.Account? Account { get; set; }

    /// <summary>Whether one of its elements was retired or taken.</summary>
    internal bool IsGone
    {
        get
        {
            if (!IsJoin)
            {
                return Unsafe.As<MatchElement>(elements)?.IsGone == true;
            }

            foreach (var element in Elements)
            {
                if (element.IsGone)
                {
                    return true;
                }
            }

            return false;
        }
    }

    /// <summary>Whether a change or a timer will wake it.</summary>
    internal bool IsWaiting => places > 0 || HasDelays;

    private protected virtual bool HasDelays => false;

    /// <summary>What all matches of the transition share.</summary>
    internal abstract TransitionState Transition { get; }

    /// <summary>Everything that the conditions and the body of the transition read and that can change.</summary>
    protected internal abstract Waits[] Reads { get; }

    /// <summary>The names that the trigger binds, with the values of the choice that <see cref="Search"/> made.</summary>
    protected internal abstract (string Name, object Value)[] Bindings { get; }

    /// <summary>Runs the body of the transition with the choice that <see cref="Search"/> made.</summary>
    protected internal abstract void Fire();

    /// <summary>Looks for an instance that is enabled, and says where to wait if there is none.</summary>
    protected internal abstract void Search();

    internal void Bind(ReadOnlySpan<MatchElement> to)
    {
        IsJoin = to.Length != 1;
        elements = to switch
        {
            [var one] => one,
            [var first, var second] => new[] { first, second },
            _ => to.ToArray(),
        };
    }

    /// <summary>Starts loading its elements.</summary>
    internal void PrefetchElements()
    {
        if (!IsJoin)
        {
            Prefetch.Object(elements);
            return;
        }

        foreach (var element in Elements)
        {
            Prefetch.Object(element);
        }
    }

    /// <summary>Enters a wait list.</summary>
    /// <returns>The ticket under which it waits there.</returns>
    internal int Enlist()
    {
        places = (byte)Math.Min(places + 1, 2);
        return Ticket;
    }

    internal void LeaveWaitLists()
    {
        Ticket++;
        places = 0;
    }

    /// <summary>Stops waiting for anything.</summary>
    internal virtual void Abandon() => LeaveWaitLists();

    /// <summary>Hands the deadlines that lie ahead to the transition, for the matches that replace this one.</summary>
    internal virtual void KeepDeadlines() { }

    /// <summary>Looks for an instance that may fire now.</summary>
    /// <returns>Whether there is one.</returns>
    internal abstract bool Find();

    /// <summary>Whether the delay of some instance may be over at a time.</summary>
    internal abstract bool MayBeDueAt(TimeSpan time);

    /// <summary>The instance found has fired.</summary>
    internal abstract void HasFired();

    /// <summary>The firing of the instance found was undone: the next search looks for another one.</summary>
    internal virtual void SkipChosen() { }

    /// <summary>Whether a condition has no value for a choice: the choice is not enabled, others may be.</summary>
    /// <param name="exception">What ended the search.</param>
    /// <returns>Whether that is all that it says.</returns>
    protected bool IsMissing(Exception exception) => Transition.Core.IsMissing(exception);

    /// <summary>Waits until one of several things changes.</summary>
    /// <param name="changes">What the condition reads that is false.</param>
    protected internal void WaitFor(params ReadOnlySpan<Waits> changes)
    {
        foreach (var change in changes)
        {
            change.Add(this);
        }
    }
}

/// <summary>A <see cref="Match"/> whose instances are told apart by values.</summary>
/// <typeparam name="TInstance">The values of the names that make an instance.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class Match<TInstance> : Match
    where TInstance : notnull
{
    // A period of zero would never let the node rest.
    private static readonly TimeSpan MinPeriod = TimeSpan.FromMilliseconds(1);

    private readonly Transition<TInstance> transition;
    private Delays<TInstance>? delays;
    private bool isChosen;

    // Whether the search that is under way has found an enabled instance of a delayed transition.
    private bool isLooking;

    // The hash of the instance, if there is only one; otherwise that of the one last looked up.
    private int hash;

    /// <summary>Makes a match.</summary>
    /// <param name="transition">The transition.</param>
    protected Match(Transition<TInstance> transition)
    {
        ArgumentNullException.ThrowIfNull(transition);
        this.transition = transition;
        IsDelayed = transition.IsDelayed;
    }

    internal override TransitionState Transition => transition;

    private protected override bool HasDelays => delays is not null;

    internal override bool MayBeDueAt(TimeSpan time) => delays?.MayBeDueAt(time) == true;

    internal override void Abandon()
    {
        base.Abandon();
        delays = null;
    }

    internal override void KeepDeadlines()
    {
        foreach (var (instance, due) in delays?.All.Where(delay => delay.Due > transition.Core.Now) ?? [])
        {
            transition.KeepDeadline(instance, due);
        }
    }

    internal override bool Find()
    {
        isChosen = false;
        if (!IsDelayed)
        {
            Search();
            return isChosen;
        }

        isLooking = false;
        try
        {
            Search();
        }
        finally
        {
            // A search that has found what fires now leaves out the rest: the match is looked at again after the firing.
            if (!isChosen && !(isLooking && delays!.End()))
            {
                delays = null;
            }
        }

        return isChosen;
    }

    internal override void SkipChosen() => (transition.Skipped ??= []).Add(transition.Chosen!);

    internal override void HasFired()
    {
        var chosen = transition.Chosen!;
        delays?.Remove(chosen);

        // A call is part of its instance, and never comes again.
        if (transition.Core.TakesCall)
        {
            return;
        }

        if (transition.IsPeriodic)
        {
            RestartPeriodElsewhere(chosen);
        }
        else
        {
            transition.Fired.Add(chosen, hash != 0 ? hash : FiredSet<TInstance>.HashOf(chosen));
            IsDone = transition.HasOneInstance && !IsDelayed && !transition.Core.ReplaysFormat2;
        }
    }

    /// <summary>Whether an instance has fired at this node before.</summary>
    /// <param name="instance">The instance.</param>
    /// <returns>Whether it has.</returns>
    protected bool IsFired(TInstance instance)
    {
        var fired = transition.Fired;
        if (hash == 0 || !transition.HasOneInstance)
        {
            hash = fired.Count == 0 ? 0 : FiredSet<TInstance>.HashOf(instance);
        }

        return hash != 0 && fired.Contains(instance, hash);
    }

    /// <summary>As <see cref="IsFired"/>, but with the same answer before and after a dead instance is collected.</summary>
    /// <param name="instance">The instance.</param>
    /// <returns>Whether it has fired and is not dead.</returns>
    protected bool IsFiredAndLive(TInstance instance) => IsFired(instance) && !transition.IsDead(instance);

    /// <summary>
    /// As <see cref="IsFiredAndLive"/>, for a search whose conditions all hold. The match then waits only for another instance,
    /// whereas in old logs it waited for its conditions too.
    /// </summary>
    /// <param name="instance">The instance.</param>
    /// <returns>Whether it has fired.</returns>
    protected bool IsSpent(TInstance instance) => !transition.Core.ReplaysFormat2 && IsFiredAndLive(instance);

    /// <summary>Says that an instance is enabled.</summary>
    /// <param name="instance">The instance.</param>
    /// <returns>Whether it fires now, so that nothing else has to be looked for.</returns>
    protected bool Choose(TInstance instance)
    {
        if (IsFired(instance))
        {
            return false;
        }

        if (!IsDelayed)
        {
            return TryPick(instance);
        }

        if (!isLooking)
        {
            isLooking = true;
            (delays ??= new()).Begin();
        }

        if (!delays!.TryFind(instance, out var due))
        {
            due = Deadline(instance);
            delays.Add(instance, due);
            transition.Core.WakeAt(due, this);
        }

        if (due > transition.Core.Now)
        {
            return false;
        }

        if (!transition.Core.MayFire)
        {
            transition.Core.Queue(this);
            return false;
        }

        return TryPick(instance);
    }

    /// <summary>How long the instance that is being chosen must have been enabled without interruption.</summary>
    /// <returns>The time.</returns>
    protected virtual TimeSpan Delay() => TimeSpan.Zero;

    private TimeSpan Deadline(TInstance instance)
    {
        if (transition.Deadlines?.TryGetValue(instance, out var kept) == true)
        {
            return kept;
        }

        var delay = Delay();
        return transition.Core.Now + (transition.IsPeriodic && delay < MinPeriod ? MinPeriod : delay);
    }

    // An instance fires once a period, however many matches enable it.
    private void RestartPeriodElsewhere(TInstance instance)
    {
        foreach (var other in transition.Core.TimedMatches(transition))
        {
            if (((Match<TInstance>)other).delays?.Remove(instance) == true)
            {
                transition.Core.Consider(other);
            }
        }
    }

    private bool TryPick(TInstance instance)
    {
        if (transition.Core.MayFire)
        {
            transition.Chosen = instance;
        }

        return isChosen = transition.Skipped?.Contains(instance) != true;
    }
}
