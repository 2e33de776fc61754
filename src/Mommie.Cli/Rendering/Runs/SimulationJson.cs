using Mommie.Cluster.Simulating;

namespace Mommie.Cli.Rendering;

/// <summary>What simulated runs have shown, as JSON.</summary>
internal static class SimulationJson
{
    /// <summary>All members but the verdict, the run and the diagnostics.</summary>
    internal static object Of(SimulationReport report) =>
        new
        {
            report.Program,
            report.Deployment,
            report.Proof,
            Members = report.Members.ToDictionary(),
            report.Seed,
            report.Result.Runs,
            report.Result.Steps,
            report.Result.SettlingSteps,
            SettlingRuns = report.Result.Settling,
            JudgedRuns = report.Result.Judged,
            RunsWithoutFastTimers = report.Result.WithoutTimers.Sum(series => series.Runs),
            WeightedRuns = report.Result.Weighted,
            report.Result.Firings,
            report.Result.Restarts,
            report.Result.Snapshots,
            report.Result.Calls,
            report.Result.Answered,
            StalledRuns = report.Result.Stalled,
            report.Checked,
            report.NotChecked,
            LeftOut = report.LeftOut.Select(CommonJson.Of),
            Failure = report.Result.Failure is { Violation: var violation } failure
                ? JsonText.Merge(
                    new
                    {
                        failure.Seed,
                        failure.Step,
                        violation.Kind,
                        Invariant = violation.Name,
                        violation.Message,
                    },
                    violation.Attack.Count > 0 ? new { violation.Attack } : null,
                    new { Liars = failure.Liars.Select(p => p.Name) }
                )
                : null,
        };
}
