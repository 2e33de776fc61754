using System.Text.RegularExpressions;
using Mommie.Runtime;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>Checks that each DEADLINE passes exactly when its duration has gone by, counted from its last setting.</summary>
internal static partial class DeadlineOracle
{
    /// <summary>
    /// The program with two variables beside each DEADLINE: how often it was set, and to which DURATION. Setting a running deadline
    /// may change nothing else, and the oracle must not rely on the node to report it.
    /// </summary>
    internal static string WithCounters(string text)
    {
        var durations = Duration().Matches(text).Select(found => found.Groups[1].Value).ToList();
        var declared = Declaration()
            .Replace(Counter().Replace(text, ""), "$0 VAR Int ${name}Sets <- 0; VAR Int ${name}Duration <- 0;");
        return Setting()
            .Replace(declared, found =>
            {
                var (name, duration) = (found.Groups[1].Value, durations.IndexOf(found.Groups[2].Value));
                return $"{found.Value} {name}Sets <- {name}Sets + 1; {name}Duration <- {duration};";
            });
    }

    /// <summary>The first disagreement in a run of such a program, or null.</summary>
    internal static string? Compare(Modelled model, Schedule run, Action<string> count)
    {
        var passes = model
            .Tree.Nodes.SelectMany(node => node.Transitions)
            .Where(t => t.Passes is not null)
            .ToDictionary(t => t.Name, t => t.Passes!.Value);
        var expiries = new Dictionary<(Principal Node, string Deadline), TimeSpan>();
        foreach (var (index, step) in run.Steps.Index().Where(s => s.Item.Firing is not null))
        {
            if (passes.TryGetValue(step.Transition!, out var deadline))
            {
                count("deadlines that pass");
                if (!expiries.Remove((step.Node, deadline), out var expiry) || step.Time < expiry)
                    return $"a deadline passes early: {deadline} at step {index + 1}";
                if (!run.IsFirstTimeFrom(expiry, step.Time))
                    return $"a deadline passes late: {deadline} at step {index + 1}";
            }
            else if (expiries.Any(e => e.Key.Node == step.Node && e.Value <= step.Time))
            {
                return $"a firing misses that a deadline has passed: {step.Transition} at step {index + 1}";
            }

            foreach (var name in SetBy(model, step.Firing!))
            {
                count(expiries.ContainsKey((step.Node, name)) ? "deadlines set while running" : "deadlines set");
                expiries[(step.Node, name)] = step.Time + LengthOf(model, step.Firing!, name);
            }
        }

        return run is { IsRestless: false, IsEndless: false, Stopped: null } && expiries.Count > 0
            ? $"a deadline never passes: {expiries.Keys.First()}"
            : null;
    }

    /// <summary>The deadlines that a firing of such a program has set.</summary>
    internal static IEnumerable<string> SetBy(Modelled model, NodeFiring firing)
    {
        var changed = firing.After.Except(firing.Before).Select(v => v.Name).ToList();
        return model.Tree.Clock.Deadlines.Select(d => d.DeadlineName).Where(name => changed.Contains(name + "Sets"));
    }

    private static TimeSpan LengthOf(Modelled model, NodeFiring firing, string deadline)
    {
        var index = (long)firing.After.Single(v => v.Name == deadline + "Duration").Value;
        return model.Setting.Durations[model.Tree.Durations[(int)index]];
    }

    [GeneratedRegex(@"DURATION (\w+);")]
    private static partial Regex Duration();

    [GeneratedRegex(@"DEADLINE (?<name>d\d+);")]
    private static partial Regex Declaration();

    [GeneratedRegex(@"\b(d\d+) <- (\w+);")]
    private static partial Regex Setting();

    // The shrinker prints a program with its counters, and may have removed some.
    [GeneratedRegex(@"(VAR Int )?\bd\d+(Sets|Duration) <- [^;]*;")]
    private static partial Regex Counter();
}
