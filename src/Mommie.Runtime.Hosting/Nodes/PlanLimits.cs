using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Mommie.Runtime.Modules.Plans;

namespace Mommie.Runtime.Hosting.Nodes;

/// <summary>What the number of a limit in a plan counts.</summary>
internal enum LimitUnit
{
    Items,
    Bytes,
    Microseconds,
}

/// <summary>A property of <see cref="HostLimits"/> that a plan can override with a value from 1 to <see cref="Max"/>.</summary>
internal sealed class PlanLimit(PropertyInfo property)
{
    // Timers reject much longer delays.
    private const long LongestTime = TimeSpan.MicrosecondsPerDay;

    // Limits are multiplied by small factors.
    private const long LargestSize = 1L << 50;

    public string Name => property.Name;

    public LimitUnit Unit =>
        property.PropertyType == typeof(TimeSpan) ? LimitUnit.Microseconds
        : Name.EndsWith("Bytes", StringComparison.Ordinal) ? LimitUnit.Bytes
        : LimitUnit.Items;

    public long Max =>
        Unit == LimitUnit.Microseconds ? LongestTime
        : property.PropertyType == typeof(int) ? 1 << 30
        : LargestSize;

    public void Set(HostLimits limits, long value) =>
        property.SetValue(
            limits,
            Unit == LimitUnit.Microseconds ? TimeSpan.FromMicroseconds(value)
                : property.PropertyType == typeof(int) ? (int)value
                : (object)value
        );
}

/// <summary>The limits that <c>mommie keys --limit</c> writes into a plan.</summary>
internal static class PlanLimits
{
    /// <summary>Every public number and duration of <see cref="HostLimits"/>.</summary>
    public static IEnumerable<PlanLimit> All =>
        typeof(HostLimits)
            .GetProperties()
            .Where(p => p.CanWrite)
            .Where(p =>
                p.PropertyType == typeof(int) || p.PropertyType == typeof(long) || p.PropertyType == typeof(TimeSpan)
            )
            .Select(p => new PlanLimit(p));

    /// <summary>Finds a limit by its name in any case.</summary>
    public static PlanLimit? Find(string name) =>
        All.FirstOrDefault(limit => limit.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Overrides the host's limits with those of a plan.</summary>
    public static bool TryApply(
        Plan plan,
        HostLimits host,
        out HostLimits limits,
        [NotNullWhen(false)] out string? error
    )
    {
        limits = plan.Limits is null ? host : host with { };
        foreach (var (name, value) in plan.Limits ?? Enumerable.Empty<KeyValuePair<string, long>>())
        {
            if (Find(name) is not { } limit || value < 1 || value > limit.Max)
            {
                error = $"the plan sets the limit {name} to {value}, which this runtime does not support";
                return false;
            }

            limit.Set(limits, value);
        }

        error = null;
        return true;
    }
}
