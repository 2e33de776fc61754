using Mommie.Runtime.Modules.Plans;

namespace Mommie.Simulation;

/// <summary>
/// Turns a program's fast timers off. A heartbeat keeps every run busy to its full length, and leaves the rest of the program
/// few of the steps. A timer may always be late, so a run without it is still a run of the program.
/// </summary>
internal static class FastTimers
{
    private const long Fast = 100 * TimeSpan.MicrosecondsPerMillisecond;
    private const long Off = 2 * TimeSpan.MicrosecondsPerDay;

    /// <summary>Zero, and then the distinct durations of the fast timers, in microseconds and in ascending order.</summary>
    internal static IEnumerable<long> Thresholds(SimulatedSystem system) =>
        Timers(system)
            .Select(timer => timer.Value)
            .Where(duration => system.VariesSchedules && duration <= Fast)
            .Prepend(0)
            .Distinct()
            .Order();

    /// <summary>The plan without the timers of at most this many microseconds.</summary>
    internal static Plan Without(SimulatedSystem system, long longest)
    {
        if (longest == 0)
        {
            return system.Plan;
        }

        var off = Timers(system).Where(timer => timer.Value <= longest).Select(timer => timer.Key).ToHashSet();
        return system.Plan with
        {
            Timeouts = system.Plan.Timeouts.ToDictionary(t => t.Key, t => off.Contains(t.Key) ? Off : t.Value),
        };
    }

    // A DEADLINE may not be late, so its duration stays.
    private static IEnumerable<KeyValuePair<string, long>> Timers(SimulatedSystem system) =>
        system.Plan.Timeouts.Where(timeout => !system.Program.DeadlineDurations.Contains(timeout.Key));
}
