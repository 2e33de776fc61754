using System.ComponentModel;
using Mommie.Runtime.Nodes.Matching;
using Mommie.Runtime.Wire;
using Mommie.Runtime.Wire.Chunks;

namespace Mommie.Runtime.Nodes;

// Runs the bodies of enabled matches, and undoes those that have no value.
public abstract partial class NodeCore
{
    private const int MaxFirings = 10_000;

    private long firings;
    private long undone;
    private UndoneFiring? lastUndone;

    /// <summary>Whether a delay that is over lets its transition fire, or is only being looked at.</summary>
    internal bool MayFire { get; private set; }

    /// <summary>Numbers the firings, undone ones included.</summary>
    internal long Attempt { get; set; }

    internal long Firings => firings;

    // What counts towards the limit of one Run.
    private long Attempts => Rules.SkipsUndoneFirings ? firings + undone : firings;

    /// <inheritdoc/>
    public bool Run()
    {
        var (last, pause) = (Attempts + MaxFirings, firings + firingLimit ?? long.MaxValue);
        if (Setting.DeadlinesFollowTimers)
        {
            DeadlineTime?.Reading = Now;
        }

        // After a restart, INIT may read a STABLE deadline.
        while (!isInitialised && firings < pause && DeadlineTime?.Due() is { } overdue)
        {
            Fire(overdue);
        }

        if (!isInitialised && firings < pause)
        {
            isInitialised = true;
            if (!Fire(null))
            {
                throw new NodeStoppedException(
                    $"INIT of {Me} evaluates an undefined expression ({SourceLine}): {lastUndone!.Cause}"
                );
            }
        }

        while (Attempts < last)
        {
            if (firings >= pause)
            {
                return true;
            }

            Settle();

            // No other firing may see a deadline running that is due.
            if (DeadlineTime?.Due() is { } passing)
            {
                Fire(passing);
                continue;
            }

            if (agenda.Count == 0)
            {
                Collector.Collect();
                DropIdleTimers();
                if (Rules.DropsDeadState)
                {
                    WaitLists.SweepIfDue();
                }

                return false;
            }

            if (agenda.Dequeue() is { } match)
            {
                match.IsQueued = false;
                FireOne(match);
            }
        }

        Collector.Collect();
        return true;
    }

    /// <summary>Remembers the variables before a firing.</summary>
    protected abstract void Save();

    /// <summary>Gives the variables the values that they had before the firing.</summary>
    protected abstract void Undo();

    // Fires the first enabled instance of a match whose body is defined.
    private void FireOne(Match match)
    {
        if (match.IsDone)
        {
            Account(match);
            return;
        }

        if (!FindToFire(match))
        {
            Account(match);
            return;
        }

        var hasFired = Fire(match) || FireAnother(match);
        match.Transition.EndTurn();
        if (!hasFired)
        {
            match.WaitFor(match.Reads);
            Account(match);
        }
        else if (match is { IsDone: true, Account: null, IsQueued: false })
        {
            agenda.Enqueue(null);
        }
        else
        {
            // Other instances may be enabled by the same statements.
            Consider(match);
        }
    }

    // After a firing was undone.
    private bool FireAnother(Match match)
    {
        while (Rules.SkipsUndoneFirings)
        {
            match.SkipChosen();
            if (!FindToFire(match))
            {
                break;
            }

            if (Fire(match))
            {
                return true;
            }
        }

        return false;
    }

    private bool FindToFire(Match match)
    {
        MayFire = true;
        var found = Find(match);
        MayFire = false;
        return found;
    }

    private void RollBack(UndoneFiring firing)
    {
        Undo();
        effects.Begin(isWatched: false);
        if (Rules.SkipsUndoneFirings)
        {
            // No variable has changed in the end. Two failing matches would otherwise wake each other for ever.
            while (changes.Count > 0)
            {
                changes.Dequeue().Unmark();
            }
        }

        undone++;
        lastUndone = firing;
        Setting.Undone?.Invoke(firing);
        Witness?.RolledBack(Me, firing);
    }

    // False where the body had no value and everything is as before. INIT has no match.
    private bool Fire(Match? match)
    {
        Attempt++;
        Save();
        effects.Begin(Witness is not null);
        var before = Witness is null ? null : Values();
        Continuity?.Enter(Values());
        HasCalled = TakesCall = false;
        try
        {
            if (match is null)
            {
                Begin();
            }
            else
            {
                match.Fire();
            }
        }
        catch (NodeStoppedException)
        {
            throw;
        }
        catch (Exception e) when (HasNoValue(e) && !HasCalled)
        {
            RollBack(UndoneFiring.Of(NameOf(match), SourceLine, e));
            return false;
        }
        catch (Exception e)
        {
            throw new NodeStoppedException($"{NameOf(match)} at {Me} cannot continue ({SourceLine}): {e.Message}", e);
        }

        firings++;
        Continuity?.Leave(NameOf(match), Values());
        stableChanges += HasChangedStable() ? 1 : 0;
        Collector.NoteFiring();
        if (Witness is not null)
        {
            match?.Message?.Report();
            Report(match, before!);
        }

        match?.HasFired();
        match?.Message?.Consume();
        effects.Carry();
        return true;
    }

    private void Report(Match? match, IReadOnlyList<(string Name, object Value)> before) =>
        Witness!.Fired(
            new(
                Me,
                NameOf(match),
                match?.Transition.Line ?? 0,
                match?.Bindings ?? [],
                before,
                Values(),
                effects.Published!,
                effects.Outputs!
            )
        );

    private static string NameOf(Match? match) => match?.Transition.Name ?? "INIT";
}
