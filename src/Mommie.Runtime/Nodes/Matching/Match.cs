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
    // Null if there is none, or if the release generated the match.
    private MatchElement? first;

    // The second element if there are two; otherwise null, or an array of all the others.
    private object? others;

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
        places == 1 && !HasSlept && !IsQueued && Timers == 0 && !HasDelays && Transition.Number >= 0 ? first : null;

    /// <summary>Whether its transition has AFTER or EVERY.</summary>
    internal bool IsDelayed { get; private protected init; }

    internal bool IsJoin { get; private set; }

    internal ushort ElementCount { get; private set; }

    /// <summary>Whether its one instance has fired, so that a search would find nothing and wait for nothing.</summary>
    internal bool IsDone { get; private protected set; }

    /// <summary>The account that a waiting join is charged to.</summary>
    internal JoinQuotas.Account? Account { get; set; }

    /// <summary>Whether one of its elements was retired or taken.</summary>
    internal bool IsGone
    {
        get
        {
            for (var i = 0; i < ElementCount; i++)
            {
                if (ElementAt(i).IsGone)
                {
                    return true;
                }
            }

            return false;
        }
    }

    /// <summary>The element that a firing consumes, if the transition has a linked pattern.</summary>
    internal IHeldMessage? Message
    {
        get
        {
            for (var i = 0; Transition.TakesMessage && i < ElementCount; i++)
            {
                if (ElementAt(i).AsMessage is { } message)
                {
                    return message;
                }
            }

            return null;
        }
    }

    /// <summary>Whether a change or a timer will wake it.</summary>
    internal bool IsWaiting => places > 0 || HasDelays;

    private protected virtual bool HasDelays => false;

    /// <summary>What all matches of the transition share.</summary>
    internal TransitionState Transition { get; private protected init; } = null!;

    /// <summary>Everything that the conditions and the body of the transition read and that can change.</summary>
    protected internal abstract Waits[] Reads { get; }

    /// <summary>The names that the trigger binds, with the values of the choice that <see cref="Search"/> made.</summary>
    protected internal abstract (string Name, object Value)[] Bindings { get; }

    /// <summary>Runs the body of the transition with the choice that <see cref="Search"/> made.</summary>
    protected internal abstract void Fire();

    /// <summary>Looks for an instance that is enabled, and says where to wait if there is none.</summary>
    protected internal abstract void Search();

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Bind(ReadOnlySpan<MatchElement> to)
    {
        (IsJoin, ElementCount) = (to.Length != 1, (ushort)to.Length);
        if (to.Length > 0)
        {
            first = to[0];
        }

        if (to.Length > 1)
        {
            others = to.Length == 2 ? to[1] : to[1..].ToArray();
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal MatchElement ElementAt(int index) =>
        index == 0 ? first!
        : ElementCount == 2 ? Unsafe.As<MatchElement>(others!)
        : Unsafe.As<MatchElement[]>(others!)[index - 1];

    /// <summary>Starts loading its elements.</summary>
    internal void PrefetchElements()
    {
        Prefetch.Object(first);
        if (IsJoin)
        {
            Prefetch.Object(others);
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

    private Delays<TInstance>? delays;
    private bool isChosen;

    // Whether the search that is under way has found an enabled instance of a delayed transition.
    private bool isLooking;

    // Whether the search that is under way has looked up the one instance, and found that it has not fired.
    private bool isUnfired;

    // The hash of the instance, if there is only one; otherwise that of the one last looked up.
    private int hash;

    /// <summary>Makes a match.</summary>
    /// <param name="transition">The transition.</param>
    protected Match(Transition<TInstance> transition)
    {
        ArgumentNullException.ThrowIfNull(transition);
        (Transition, IsDelayed) = (transition, transition.IsDelayed);
    }

    private Transition<TInstance> State => Unsafe.As<Transition<TInstance>>(Transition);

    private protected override bool HasDelays => delays is not null;

    internal override bool MayBeDueAt(TimeSpan time) => delays?.MayBeDueAt(time) == true;

    internal override void Abandon()
    {
        base.Abandon();
        delays = null;
    }

    internal override void KeepDeadlines()
    {
        foreach (var (instance, due) in delays?.All.Where(delay => delay.Due > State.Core.Now) ?? [])
        {
            State.KeepDeadline(instance, due);
        }
    }

    internal override bool Find()
    {
        isChosen = isUnfired = false;
        State.Passed = null;
        if (IsDelayed)
        {
            SearchDelayed();
        }
        else
        {
            Search();
        }

        return isChosen;
    }

    /// <summary>Whether <see cref="Choose"/> would refuse an instance, and change nothing, for the rest of this search.</summary>
    internal bool IsSettled(TInstance instance) => IsFired(instance) || (State.Passed ??= []).Contains(instance);

    internal override void SkipChosen() => (State.Skipped ??= []).Add(State.Chosen!);

    internal override void HasFired()
    {
        var chosen = State.Chosen!;
        delays?.Remove(chosen);

        // A call or a message is consumed, and never comes again.
        if (State.Core.TakesCall || State.TakesMessage)
        {
            return;
        }

        if (State.Repeats)
        {
            State.CountRepetition();
        }

        if (State.IsPeriodic)
        {
            RestartPeriodElsewhere(chosen);
        }
        else
        {
            IsDone = State.HasOneInstance && !IsDelayed && State.Core.Rules.CompactsMatches;
            if (!IsDone || !State.IsCollectable(chosen))
            {
                State.AddFired(chosen, hash != 0 ? hash : FiredSet<TInstance>.HashOf(chosen));
            }
        }
    }

    /// <summary>Whether an instance has fired at this node before.</summary>
    /// <param name="instance">The instance.</param>
    /// <returns>Whether it has.</returns>
    protected bool IsFired(TInstance instance)
    {
        if (isUnfired)
        {
            return false;
        }

        var fired = State.Fired;
        if (hash == 0 || !State.HasOneInstance)
        {
            hash = fired.Count == 0 ? 0 : FiredSet<TInstance>.HashOf(instance);
        }

        var isFired = hash != 0 && fired.Contains(instance, hash);
        isUnfired = !isFired && State.HasOneInstance;
        return isFired;
    }

    /// <summary>As <see cref="IsFired"/>, but with the same answer before and after a dead instance is collected.</summary>
    /// <param name="instance">The instance.</param>
    /// <returns>Whether it has fired and is not dead.</returns>
    protected bool IsFiredAndLive(TInstance instance) => IsFired(instance) && !State.IsDead(instance);

    /// <summary>
    /// As <see cref="IsFiredAndLive"/>, for a search whose conditions all hold. The match then waits only for another instance,
    /// whereas in old logs it waited for its conditions too.
    /// </summary>
    /// <param name="instance">The instance.</param>
    /// <returns>Whether it has fired.</returns>
    protected bool IsSpent(TInstance instance) => State.Core.Rules.CompactsMatches && IsFiredAndLive(instance);

    /// <summary>Says that an instance is enabled.</summary>
    /// <param name="instance">The instance.</param>
    /// <returns>Whether it fires now, so that nothing else has to be looked for.</returns>
    protected bool Choose(TInstance instance)
    {
        if ((isUnfired || !IsFired(instance)) && (!IsDelayed || IsDue(instance)) && TryPick(instance))
        {
            return true;
        }

        State.Passed?.Add(instance);
        return false;
    }

    /// <summary>How long the instance that is being chosen must have been enabled without interruption.</summary>
    /// <returns>The time.</returns>
    protected virtual TimeSpan Delay() => TimeSpan.Zero;

    private void SearchDelayed()
    {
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
    }

    // Starts the delay of an enabled instance, unless it is running.
    private bool IsDue(TInstance instance)
    {
        if (!isLooking)
        {
            isLooking = true;
            (delays ??= new()).Begin();
        }

        if (!delays!.TryFind(instance, out var due))
        {
            due = Deadline(instance);
            delays.Add(instance, due);
            if (!State.Repeats || due > State.Core.Now)
            {
                State.Core.WakeAt(due, this);
            }
        }

        if (due > State.Core.Now)
        {
            return false;
        }

        if (!State.Core.MayFire)
        {
            State.Core.Queue(this);
        }

        return State.Core.MayFire;
    }

    private TimeSpan Deadline(TInstance instance)
    {
        if (State.Deadlines?.TryGetValue(instance, out var kept) == true)
        {
            return kept;
        }

        var delay = PlanTime.Saturate(Delay());
        return State.Core.Now + (State.IsPeriodic && !State.MayRepeatAtOnce && delay < MinPeriod ? MinPeriod : delay);
    }

    // An instance fires once a period, however many matches enable it.
    private void RestartPeriodElsewhere(TInstance instance)
    {
        foreach (var other in State.Core.TimedMatches(State))
        {
            if (((Match<TInstance>)other).delays?.Remove(instance) == true)
            {
                State.Core.Consider(other);
            }
        }
    }

    private bool TryPick(TInstance instance)
    {
        if (State.Core.MayFire)
        {
            State.Chosen = instance;
        }

        return isChosen = State.Skipped?.Contains(instance) != true;
    }
}
