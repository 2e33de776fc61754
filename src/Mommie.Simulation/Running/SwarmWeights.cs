using Mommie.Runtime.Modules.Plans;

namespace Mommie.Simulation;

/// <summary>
/// The runs of one <see cref="Series"/> favour some INPUTs and timers over others, as the model checker's walks favour transitions. A node fires whatever
/// is enabled, so calls and timers are all that a run can weigh.
/// </summary>
/// <param name="system">The program.</param>
/// <param name="dice">Decides the weights; null in the other runs.</param>
internal sealed class SwarmWeights(SimulatedSystem system, Dice? dice)
{
    private const int MostInputDoublings = 8;
    private const int MostTimerDoublings = 3;

    /// <summary>Whether the program has anything to weigh.</summary>
    internal static bool Apply(SimulatedSystem system) =>
        system.VariesSchedules
        && (
            system.Plan.Timeouts.Keys.Except(system.Program.DeadlineDurations).Any()
            || system.Program.Roles.Any(role => role.Inputs.Count > 1)
        );

    /// <summary>The plan with some timers late. A DEADLINE may not be late, so its duration stays.</summary>
    internal Plan Delay(Plan plan) =>
        plan with
        {
            Timeouts = plan.Timeouts.ToDictionary(
                timer => timer.Key,
                timer =>
                    system.Program.DeadlineDurations.Contains(timer.Key) || timer.Value > TimeSpan.MicrosecondsPerDay
                        ? timer.Value
                        : timer.Value * WeightOf(timer.Key, MostTimerDoublings)
            ),
        };

    /// <summary>One of the INPUTs, by its weight.</summary>
    internal string Pick(Dice choosing, IReadOnlyList<string> inputs)
    {
        var rest = choosing.Next(inputs.Sum(input => WeightOf(input, MostInputDoublings)));
        return inputs.First(input => (rest -= WeightOf(input, MostInputDoublings)) < 0);
    }

    private int WeightOf(string name, int mostDoublings) => dice?.Weight(name, mostDoublings) ?? 1;
}
