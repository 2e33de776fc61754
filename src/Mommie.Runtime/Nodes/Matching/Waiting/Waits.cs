using System.ComponentModel;

namespace Mommie.Runtime.Nodes.Matching;

/// <summary>Matches that wait for something to change.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class Waiting
{
    private bool isChanged;

    private protected Waiting(NodeCore core, bool isPermanent)
    {
        Core = core;
        if (isPermanent)
        {
            core.WaitLists.Register(this);
        }
    }

    private protected NodeCore Core { get; }

    internal void Mark()
    {
        if (!isChanged)
        {
            isChanged = true;
            Core.HasChanged(this);
        }
    }

    internal void Unmark() => isChanged = false;

    /// <summary>Returns to the state of a new list.</summary>
    internal virtual void Clear() => Unmark();

    /// <summary>Drops the stale places.</summary>
    /// <returns>How many are left.</returns>
    internal abstract int Sweep();

    internal void Wake()
    {
        isChanged = false;
        WakeAll();
    }

    private protected abstract void WakeAll();
}

/// <summary>
/// Matches that wait for one thing to change: a variable that a condition reads, the statements of a type, the issuers that
/// agree on a record.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Waits : Waiting
{
    private const int MinSweep = 16;

    // Places that their matches have left are dropped from the end of the list after this many additions. Otherwise a long
    // list would keep those matches and their statements alive until its next sweep, long enough for the GC to promote them.
    private const int TrimPeriod = Place.DormantAfter;
    private const int MaxKeptCapacity = 1024;

    // Each group of statements may have one of these for as long as it is held.
    private Waiting[] followers = [];
    private Place[] places = [];
    private int count;

    // Places left by the last sweep plus those added since, trimmed or not. Trimming must not move the next sweep: sweeps also
    // drop the matches of retired statements, which a citation can revive.
    private int entered;
    private int sweepAt = MinSweep;
    private bool isAwaited;

    /// <summary>Makes a list that lasts as long as its node.</summary>
    /// <param name="core">The node.</param>
    public Waits(NodeCore core)
        : this(core, isPermanent: true) { }

    private Waits(NodeCore core, bool isPermanent)
        : base(core, isPermanent) { }

    /// <summary>What the matches wait for has changed: they are tried again before anything else fires.</summary>
    public void Changed()
    {
        if (isAwaited)
        {
            Mark();
        }

        foreach (var follower in followers)
        {
            follower.Mark();
        }
    }

    internal static Waits OfGroup(NodeCore core) => new(core, isPermanent: false);

    internal override void Clear()
    {
        base.Clear();
        (places, count, entered, sweepAt, isAwaited) = ([], 0, 0, MinSweep, false);
    }

    internal override int Sweep()
    {
        DropStale(from: 0, dropsGone: true);
        (entered, sweepAt) = (count, Math.Max(MinSweep, 2 * count));
        return count;
    }

    internal void Follow(Waiting follower) => followers = [.. followers, follower];

    internal void Add(Match match)
    {
        if (entered >= sweepAt)
        {
            Sweep();
        }
        else if (entered % TrimPeriod == TrimPeriod - 1)
        {
            Trim();
        }

        if (count == places.Length)
        {
            Array.Resize(ref places, Math.Max(1, 2 * count));
        }

        places[count++] = new(match);
        entered++;
        isAwaited = true;
    }

    private protected override void WakeAll()
    {
        foreach (ref var place in places.AsSpan(0, count))
        {
            place.Wake(Core);
            place = default;
        }

        (count, entered, isAwaited) = (0, 0, false);
        if (places.Length > MaxKeptCapacity)
        {
            places = [];
        }
    }

    private void Trim()
    {
        var from = Math.Max(0, count - (2 * TrimPeriod));
        var recent = Math.Min(count, TrimPeriod);
        for (var i = from; i < count - recent; i++)
        {
            if (i + Place.Lookahead < count)
            {
                Place.PrefetchAhead(places[i + Place.Lookahead], places[i + (Place.Lookahead / 2)]);
            }

            if (places[i].IsCurrent)
            {
                Place.Sleep(ref places[i], Core);
            }
        }

        DropStale(from, dropsGone: false);
    }

    private void DropStale(int from, bool dropsGone)
    {
        var kept = from;
        for (var i = from; i < count; i++)
        {
            if (i + Place.Lookahead < count)
            {
                places[i + Place.Lookahead].PrefetchSubject();
            }

            if (dropsGone ? !places[i].IsStale(Core) : places[i].IsCurrent)
            {
                if (kept < i)
                {
                    places[kept] = places[i];
                }

                kept++;
            }
        }

        places.AsSpan(kept, count - kept).Clear();
        count = kept;
    }
}
