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

        for (var length = shortest.Count / 2; length > 0 && !IsOver(cancel); length /= 2)
        {
            shortest = Without(shortest, length, cancel);
        }

        var before = int.MaxValue;
        while (shortest.Count < before && !IsOver(cancel))
        {
            before = shortest.Count;
            shortest = Without(shortest, 1, cancel);
        }

        return shortest;
    }

    // Leaves out pieces of a length, from the end: what is late depends on what is early.
    private List<Happening> Without(List<Happening> tape, int length, CancellationToken cancel)
    {
        for (var end = tape.Count; end > 0 && !IsOver(cancel); end = Math.Min(end - length, tape.Count))
        {
            var start = Math.Max(end - length, 0);
            tape = Needed([.. tape.Take(start), .. tape.Skip(end)]) ?? tape;
        }

        return tape;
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
