using Mommie.Cluster.Simulating;

namespace Mommie.Cli.Rendering;

/// <summary>What simulated runs have shown, as text for people.</summary>
internal static class SimulationText
{
    /// <summary>How much was tried, and what was looked at.</summary>
    internal static IEnumerable<string> Lines(SimulationReport report)
    {
        var result = report.Result;
        var last = report.Seed + result.Runs - 1;
        yield return $"members: {string.Join(',', report.Members.Select(role => $"{role.Set}={role.Count}"))}";
        yield return $"{Words.Count(result.Runs, "run")} with {(result.Runs == 1 ? "seed" : "seeds")} "
            + $"{report.Seed}{(result.Runs == 1 ? "" : $" to {last}")}: {Words.Count(result.Steps, "step")}, "
            + $"{Words.Number(result.Firings)} firings, {Words.Count(result.Restarts, "restart")}";
        foreach (var series in result.WithoutTimers)
            yield return $"{Words.Count(series.Runs, "further run")} without the timers of at most "
                + FormattableString.Invariant($"{series.TimersOff / 1000.0} ms");
        if (result.Calls > 0)
            yield return $"{Words.Number(result.Answered)} of {Words.Count(result.Calls, "call")} answered";
        if (report.Checked.Count > 0)
            yield return $"checked after each firing: {Words.List([.. report.Checked])}";
        if (result is { Judged: > 0, Failure: null })
            yield return $"checked for delivery: {Words.Count(result.Judged, "run")}";
        foreach (var line in LeftOut.Lines(report.LeftOut))
            yield return line;
        foreach (var (number, step) in result.Failure?.Violation.Attack.Index() ?? [])
            yield return $"  {number + 1}. {step}";
        var found =
            result.Failure is not null ? "violated"
            : report.Doubt is { } doubt ? $"undecided: {doubt}"
            : "nothing is violated";
        yield return $"{report.Program} under {report.Deployment}: {found}";
    }
}
