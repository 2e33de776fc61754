namespace Mommie.Simulation;

/// <summary>Leaves out what a violation does not need: half of what happened, then quarters, then single things.</summary>
internal sealed class Shortening(SimulatedSystem system, SimulatedRun failing, Violation violation)
{
    // Work, not time: the same run gives the same short one on every machine.
    private const long MostWork = 1_000_000;
    private const int WorkOfARun = 200;

    private long work;

    /// <summary>A shorter tape after which the same is wrong.</summary>
    /// <param name="tape">What nodes were given.</param>
    /// <param name="cancel">Ends it with what there is.</param>
    /// <returns>The shorter tape; null where what happened does not happen again.</returns>
    internal List<Happening>? Shorten(List<Happening> tape, CancellationToken cancel)
    {
        if (Needed(tape) is not { } shortest)
        {
            return null;
        }

        // Without a call, all that it led to is gone.
        foreach (var call in shortest.Where(h => h.Call is not null).Reverse().ToList())
        {
            if (!IsOver(cancel))
            {
                shortest = Needed([.. shortest.Where(h => !ReferenceEquals(h, call))]) ?? shortest;
            }
        }

        var shrinking = new Shrinking(() => shortest.Count, () => IsOver(cancel));
        for (var length = shortest.Count / 2; length > 0; length /= 2)
        {
            shrinking.RemoveRanges(length, TryWithout);
        }

        shrinking.Repeat(() => shrinking.RemoveRanges(1, TryWithout));
        return shortest;

        void TryWithout(int start, int end) =>
            shortest = Needed([.. shortest.Take(start), .. shortest.Skip(end)]) ?? shortest;
    }

    private bool IsOver(CancellationToken cancel) => work > MostWork || cancel.IsCancellationRequested;

    // What of a tape leads to the violation; null where it does not.
    private List<Happening>? Needed(List<Happening> tape)
    {
        if (Useful(tape) is not { } useful)
        {
            return null;
        }

        // A turn in which nothing fired may have told the time.
        return useful.Count == tape.Count ? useful : Useful(useful) ?? tape;
    }

    private List<Happening>? Useful(List<Happening> tape)
    {
        var run = new Rerun(system, failing);
        var useful = run.Run(tape);
        work += tape.Count + WorkOfARun;
        return violation.IsLike(run.Violation) ? useful : null;
    }
}
