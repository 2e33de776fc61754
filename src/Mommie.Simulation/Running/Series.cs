namespace Mommie.Simulation;

/// <summary>
/// Runs with consecutive seeds and the same timers, which have a simulation's steps to themselves. So adding a heartbeat to a
/// program adds a series, and takes nothing from the runs without it.
/// </summary>
/// <param name="TimersOff">The timers of at most this many microseconds are off; 0 in the first series, which has them all.</param>
/// <param name="Runs">The runs so far.</param>
/// <param name="Steps">Their steps, apart from those in which they settled.</param>
/// <param name="SettlingSteps">The steps in which they settled.</param>
internal sealed record Series(long TimersOff, long Runs = 0, long Steps = 0, long SettlingSteps = 0)
{
    private const int WeightedShare = 4;

    /// <summary>Whether its runs have <see cref="SwarmWeights"/>.</summary>
    internal bool IsWeighted { get; init; }

    /// <summary>How many of the simulation's steps it has used up. A weighted series gets a quarter as many as the others.</summary>
    internal long Spent => IsWeighted ? Steps * WeightedShare : Steps;

    internal Series After(SimulatedRun run)
    {
        var settling = run.Settling?.Steps ?? 0;
        return this with
        {
            Runs = Runs + 1,
            Steps = Steps + Math.Max(run.Steps - settling, 1),
            SettlingSteps = SettlingSteps + settling,
        };
    }
}
