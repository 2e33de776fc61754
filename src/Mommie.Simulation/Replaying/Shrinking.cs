namespace Mommie.Simulation;

/// <summary>Delta debugging of a failing run, for `simulate` and `drive`.</summary>
/// <param name="count">The number of steps in the shortest failing run so far.</param>
/// <param name="isOver">Whether the budget is spent.</param>
internal sealed class Shrinking(Func<int> count, Func<bool> isOver)
{
    /// <summary>Offers each range of a size for removal. It starts at the end, since fewer steps depend on late ones.</summary>
    /// <param name="size">The number of steps in a range.</param>
    /// <param name="tryWithout">Takes the start and the end of a range, and removes it if the run still fails.</param>
    internal void RemoveRanges(int size, Action<int, int> tryWithout)
    {
        for (var end = count(); end > 0 && !isOver(); end = Math.Min(end - size, count()))
        {
            tryWithout(Math.Max(end - size, 0), end);
        }
    }

    /// <summary>Repeats a pass until it removes nothing.</summary>
    internal void Repeat(Action pass)
    {
        for (var before = int.MaxValue; count() < before && !isOver(); )
        {
            before = count();
            pass();
        }
    }
}
