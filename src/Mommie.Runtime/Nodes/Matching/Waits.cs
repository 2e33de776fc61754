namespace Mommie.Runtime.Nodes.Matching;

/// <summary>Matches that wait for something to change.</summary>
public abstract class Waiting
{
    private readonly NodeCore core;
    private bool isChanged;

    private protected Waiting(NodeCore core) => this.core = core;

    internal void Mark()
    {
        if (!isChanged)
        {
            isChanged = true;
            core.HasChanged(this);
        }
    }

    internal void Wake()
    {
        isChanged = false;
        WakeAll();
    }

    private protected abstract void WakeAll();

    // A match may wait at several places: the ticket tells whether it was woken at another one since.
    private protected void Consider(Match match, int ticket)
    {
        if (match.Ticket == ticket)
        {
            core.Consider(match);
        }
    }
}

/// <summary>
/// Matches that wait for one thing to change: a variable that a condition reads, the statements of a type, the issuers that
/// agree on a record.
/// </summary>
/// <param name="core">The node.</param>
public sealed class Waits(NodeCore core) : Waiting(core)
{
    // Each group of statements has one of these for as long as it is held, and mostly nobody waits there.
    private Waiting[] followers = [];
    private List<(Match Match, int Ticket)>? waiting;
    private int sweepAt = 16;

    /// <summary>What the matches wait for has changed: they are tried again before anything else fires.</summary>
    public void Changed()
    {
        if (waiting is not null)
        {
            Mark();
        }

        foreach (var follower in followers)
        {
            follower.Mark();
        }
    }

    internal void Follow(Waiting follower) => followers = [.. followers, follower];

    internal void Add(Match match)
    {
        waiting ??= new(1);
        if (waiting.Count >= sweepAt)
        {
            waiting.RemoveAll(w => w.Match.Ticket != w.Ticket);
            sweepAt = Math.Max(16, 2 * waiting.Count);
        }

        waiting.Add((match, match.Ticket));
    }

    private protected override void WakeAll()
    {
        var woken = waiting ?? [];
        waiting = null;
        foreach (var (match, ticket) in woken)
        {
            Consider(match, ticket);
        }
    }
}

/// <summary>
/// Matches that wait for a bound to pass a number of their own, as in <c>req.stamp > last[c]</c>: a change of the bound wakes
/// those alone for which the condition holds now, however many others wait.
/// </summary>
/// <typeparam name="TKey">What the bound depends on besides the node's variables.</typeparam>
public sealed class Thresholds<TKey> : Waiting
    where TKey : notnull
{
    private readonly Dictionary<TKey, PriorityQueue<(Match Match, int Ticket), long>> waiting = [];
    private readonly NodeCore core;
    private readonly Func<TKey, long> bound;
    private readonly Func<long, long, bool> holds;
    private readonly bool isLargestFirst;

    /// <summary>Waits for the bound of a condition.</summary>
    /// <param name="core">The node.</param>
    /// <param name="bound">The bound.</param>
    /// <param name="holds">The condition, on a match's number and the bound.</param>
    /// <param name="isLargestFirst">Whether the condition holds of larger numbers first.</param>
    /// <param name="changes">What the bound reads.</param>
    public Thresholds(
        NodeCore core,
        Func<TKey, long> bound,
        Func<long, long, bool> holds,
        bool isLargestFirst,
        params ReadOnlySpan<Waits> changes
    )
        : base(core)
    {
        this.core = core;
        this.bound = bound;
        this.holds = holds;
        this.isLargestFirst = isLargestFirst;
        foreach (var change in changes)
        {
            change.Follow(this);
        }
    }

    /// <summary>Lets a match wait.</summary>
    /// <param name="match">The match.</param>
    /// <param name="key">What its bound depends on.</param>
    /// <param name="number">Its number.</param>
    public void Add(Match match, TKey key, long number)
    {
        ArgumentNullException.ThrowIfNull(match);
        if (!waiting.TryGetValue(key, out var queue))
        {
            waiting[key] = queue = new();
        }

        // Who waits elsewhere too leaves its place here behind when it is woken there.
        if (queue.Count >= 16 && queue.Count == queue.EnsureCapacity(0))
        {
            var left = queue.UnorderedItems.Where(w => w.Element.Match.Ticket == w.Element.Ticket).ToList();
            queue.Clear();
            queue.EnsureCapacity(2 * left.Count);
            queue.EnqueueRange(left);
        }

        queue.Enqueue((match, match.Ticket), isLargestFirst ? ~number : number);
    }

    private protected override void WakeAll()
    {
        foreach (var (key, queue) in waiting)
        {
            if (queue.Count > 0)
            {
                // A bound without a value ends every delay that depends on it.
                var hasValue = core.TryValue(bound, key, out var now);
                while (
                    queue.TryPeek(out var next, out var number)
                    && (!hasValue || holds(isLargestFirst ? ~number : number, now))
                )
                {
                    queue.Dequeue();
                    Consider(next.Match, next.Ticket);
                }
            }
        }
    }
}
