using Mommie.Runtime.Modules.Plans;

namespace Mommie.Simulation;

/// <summary>
/// Slows a program's fast timers in most runs. A heartbeat would keep every run busy to its full length, and leave the rest of
/// the program few of the steps. A timer may always be late, so these are still runs of the program.
/// </summary>
internal static class FastTimers
{
    private const long Fast = 100 * TimeSpan.MicrosecondsPerMillisecond;
    private const long Off = 2 * TimeSpan.MicrosecondsPerDay;
    private const long Stretch = 10;

    /// <summary>The plan of one run: half of the runs turn fast timers off, and a quarter stretch them.</summary>
    internal static Plan PlanOf(SimulatedSystem system, Dice dice)
    {
        var (plan, choice) = (system.Plan, dice.Next(4));

        // The durations of a program with DEADLINEs may be assumed to have an order.
        return
            !system.SlowsTimers
            || system.Program.DeadlineDurations.Count > 0
            || choice == 0
            || plan.Timeouts.Values.All(duration => duration > Fast)
            ? plan
            : plan with
            {
                Timeouts = plan.Timeouts.ToDictionary(
                    timeout => timeout.Key,
                    timeout =>
                        timeout.Value > Fast ? timeout.Value
                        : choice == 1 ? timeout.Value * Stretch
                        : Off
                ),
            };
    }
}
