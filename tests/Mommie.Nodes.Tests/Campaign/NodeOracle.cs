using Mommie.Api;
using Mommie.Runtime.Nodes;

namespace Mommie.Nodes.Tests.Campaign;

/// <summary>Compares a run of generated nodes with the reference semantics, in both directions.</summary>
internal static class NodeOracle
{
    /// <summary>How many prefixes of a run are replayed to check its timers.</summary>
    private const int MaxPrefixes = 10;

    /// <summary>Whether the run is refused because of the program: the order of a FOREACH matters.</summary>
    internal static bool IsOrderDependent(ReplayReport report) =>
        !report.Accepted && report.Diagnostics[^1].Message.Contains("the order of FOREACH matters");

    /// <summary>The first disagreement, or null.</summary>
    internal static string? Compare(Modelled model, Schedule run, ReplayReport report)
    {
        if (run.StopCause is { } cause && !NodeCore.HasNoValue(cause))
            return $"internal error: {cause}";
        if (!report.Accepted)
            return $"not a run of the program: {report.Diagnostics[^1].Message}";
        if (run.IsRestless && report.Enabled.Count == 0)
            return "does not come to rest";
        if (run is { IsRestless: false, Stopped: null } && run.LeftOut(report) is { } left)
            return $"rests before {left}";
        return EarlyTimer(model, run);
    }

    // Every DURATION is a second. A transition must be enabled in each state of the second before it fires.
    private static string? EarlyTimer(Modelled model, Schedule run)
    {
        var timed = model
            .Tree.Nodes.SelectMany(node => node.Transitions)
            .Where(t => t.Delay is { Value.Times: null })
            .Select(t => t.Name)
            .ToHashSet();
        var demands =
            from firing in run.Steps.Index()
            where timed.Contains(firing.Item.Transition ?? "")
            from earlier in Window(run.Steps, firing.Index)
            group firing by earlier;
        foreach (var demand in demands.Take(MaxPrefixes))
        {
            var enabled = run.Replay(demand.Key + 1).Enabled;
            foreach (var (index, step) in demand)
                if (!enabled.Any(e => e.StartsWith($"{step.Node}: {step.Transition}(", StringComparison.Ordinal)))
                    return $"fires early: {step.Transition} at step {index + 1} is disabled after step {demand.Key + 1}";
        }

        return null;
    }

    // The node's steps in the second before a firing, and the last one before that second.
    private static IEnumerable<int> Window(IReadOnlyList<TraceStep> steps, int firing)
    {
        var start = steps[firing].Time - TimeSpan.FromSeconds(1);
        for (var i = firing - 1; i >= 0; i--)
        {
            if (steps[i].Node != steps[firing].Node)
                continue;
            yield return i;
            if (steps[i].Time <= start)
                yield break;
        }
    }
}
