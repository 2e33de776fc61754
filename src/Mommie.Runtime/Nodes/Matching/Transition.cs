using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>What the matches of one transition share.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class TransitionState
{
    // After this many firings at one time, a REPEATS waits for the shortest period.
    private const int MaxRepetitions = 100;

    private (TimeSpan At, int Count) repetitions;

    private protected TransitionState(NodeCore core, string name, int line, bool isDelayed)
    {
        Core = core;
        Name = name;
        Line = line;
        IsDelayed = isDelayed;
    }

    /// <summary>The name of the transition.</summary>
    public string Name { get; }

    /// <summary>Its line in the program.</summary>
    public int Line { get; }

    /// <summary>The file of that line, if the program imports it.</summary>
    public string? File { get; init; }

    /// <summary>Whether it has EVERY: an instance is never marked as fired, and its timer restarts when it fires.</summary>
    public bool IsPeriodic { get; init; }

    /// <summary>
    /// Whether it has REPEATS. It is periodic with a period of zero, but pauses after a burst. The node then comes to rest, serves
    /// its peers, and gives the other instances their turn.
    /// </summary>
    public bool Repeats { get; init; }

    /// <summary>Whether it has a pattern on a linked type: a firing consumes that message, and no instance is marked as fired.</summary>
    public bool TakesMessage { get; init; }

    /// <summary>Whether the elements of a match determine its one instance, so that no name is chosen for it.</summary>
    public bool HasOneInstance { get; init; }

    /// <summary>Whether rules prune its search for a quorum. It may then fire where code without them did not.</summary>
    public bool HasQuorumRules
    {
        get;
        init => Core.HasQuorumRules |= field = value;
    }

    internal NodeCore Core { get; }

    /// <summary>Its number in <see cref="WaitLists"/>; negative unless its matches can become dormant.</summary>
    internal int Number { get; private set; } = -1;

    internal bool IsDelayed { get; }

    internal bool MayRepeatAtOnce => Repeats && (repetitions.At != Core.Now || repetitions.Count < MaxRepetitions);

    /// <summary>Lets the node drop a match that waits long, and make it anew when it is woken.</summary>
    /// <typeparam name="TRecord">The record type of the transition's one pattern.</typeparam>
    /// <param name="make">Makes the match of a statement.</param>
    public void RecreateWith<TRecord>(Func<Held<TRecord>, Match> make)
        where TRecord : class, IRecord => Number = Core.WaitLists.Register(statement => make((Held<TRecord>)statement));

    /// <summary>The values of a FOR, in the order in which a simulated node tries them.</summary>
    /// <typeparam name="T">Their type.</typeparam>
    /// <param name="site">Distinguishes the FORs of a node.</param>
    /// <param name="values">The values.</param>
    /// <returns>The same values.</returns>
    public IEnumerable<T> InAnyOrder<T>(int site, IEnumerable<T> values) =>
        Core.Shuffler?.Shuffle(values, site, Core.Now, Core.Firings) ?? values;

    internal void CountRepetition() => repetitions = (Core.Now, repetitions.At == Core.Now ? repetitions.Count + 1 : 1);

    /// <summary>A snapshot does not store the count, so the node that saves one forgets it too.</summary>
    internal void ForgetRepetitions() => repetitions = default;

    /// <summary>A match has had its turn to fire.</summary>
    internal abstract void EndTurn();

    internal abstract void ForgetDeadlines();

    internal abstract void ForgetFired();
}

/// <summary>What the matches of one transition share, with the instances that have fired.</summary>
/// <typeparam name="TInstance">The values of the names that make an instance.</typeparam>
/// <param name="core">The node.</param>
/// <param name="name">The name of the transition.</param>
/// <param name="line">Its line in the program.</param>
/// <param name="isDelayed">Whether it has to be enabled for a time before it fires.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Transition<TInstance>(NodeCore core, string name, int line, bool isDelayed = false)
    : TransitionState(core, name, line, isDelayed),
        ICollectable
    where TInstance : notnull
{
    private const int MinSweep = 256;

    private Func<TInstance, bool>? isDead;
    private int sweepAt = MinSweep;

    int ICollectable.Count => Fired.Count;

    internal FiredSet<TInstance> Fired { get; } = new();

    /// <summary>The instance that is about to fire. Only one match fires at a time.</summary>
    internal TInstance? Chosen { get; set; }

    /// <summary>The instances of the match being fired that were undone in the present state; null if there are none.</summary>
    internal HashSet<TInstance>? Skipped { get; set; }

    /// <summary>The enabled instances that the search under way has passed over; null unless it is pruned.</summary>
    internal HashSet<TInstance>? Passed { get; set; }

    /// <summary>While matches are being rebuilt: the deadlines that their instances had. Otherwise null.</summary>
    internal Dictionary<TInstance, TimeSpan>? Deadlines { get; private set; }

    /// <summary>Lets the node forget fired instances.</summary>
    /// <param name="isDead">Whether an instance can never be enabled again.</param>
    public void CollectWhen(Func<TInstance, bool> isDead)
    {
        this.isDead = isDead;
        Core.Collector.Register(this);
    }

    void ICollectable.Sweep() => Sweep();

    // The node sweeps seldom if something else of it never dies. The dead instances here need not wait for that.
    internal void AddFired(TInstance instance, int hash)
    {
        if (Fired.Count >= sweepAt && isDead is not null && Core.Collector.Collects)
        {
            Sweep();
        }

        Fired.AddNew(instance, hash);
    }

    internal bool IsDead(TInstance instance) => Core.Collector.IsDead(isDead, instance);

    /// <summary>Whether the next sweep would forget the instance, as it does one whose firing has moved a counter past it.</summary>
    internal bool IsCollectable(TInstance instance) =>
        isDead is not null && Core.Collector.Collects && IsDead(instance);

    // Several matches may share an instance. It fires at the earliest of their deadlines.
    internal void KeepDeadline(TInstance instance, TimeSpan due)
    {
        Deadlines ??= [];
        Deadlines[instance] = Deadlines.TryGetValue(instance, out var other) && other < due ? other : due;
    }

    internal override void ForgetDeadlines() => Deadlines = null;

    internal override void ForgetFired() => Fired.RemoveWhere(static _ => true);

    internal override void EndTurn() => (Chosen, Skipped) = (default, null);

    private void Sweep()
    {
        Fired.RemoveWhere(IsDead);
        sweepAt = MinSweep + (2 * Fired.Count);
    }
}
