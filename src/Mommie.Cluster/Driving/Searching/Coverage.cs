using Mommie.Simulation;

namespace Mommie.Cluster.Driving;

/// <summary>Sums the transitions that runs have exercised, and steers later runs towards the rare ones.</summary>
/// <param name="transitions">All transitions, in the program's order.</param>
internal sealed class Coverage(IReadOnlyList<string> transitions)
{
    private readonly Dictionary<string, List<Dice>> swarms = transitions.ToDictionary(t => t, _ => new List<Dice>());

    /// <summary>Each transition, with the number of runs that have exercised it.</summary>
    internal IReadOnlyList<(string Transition, int Runs)> Counts => [.. transitions.Select(t => (t, swarms[t].Count))];

    /// <summary>Counts a valid run with the weights of <paramref name="swarm"/>.</summary>
    internal void Add(Dice swarm, IEnumerable<string> unexercised)
    {
        foreach (var transition in transitions.Except(unexercised))
            swarms[transition].Add(swarm);
    }

    /// <summary>
    /// The weights for the next run. One run in three takes those of a run that exercised the rarest transition: what no run has
    /// reached yet is likeliest to lie beyond that one. The others draw their own.
    /// </summary>
    internal Dice NextSwarm(Dice dice)
    {
        var exercised = transitions
            .Select(t => swarms[t])
            .Where(runs => runs.Count > 0)
            .OrderBy(runs => runs.Count)
            .ToList();
        var hasRare = exercised.Count > 0 && 2 * exercised[0].Count <= exercised[^1].Count;
        return hasRare && dice.Chance(1 / 3.0) ? dice.Of(exercised[0]) : dice.Other(0);
    }
}
