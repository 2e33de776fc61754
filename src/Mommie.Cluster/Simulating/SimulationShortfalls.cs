using Mommie.Api;
using Mommie.Simulation;

namespace Mommie.Cluster.Simulating;

/// <summary>Reports the checks that a simulation has not finished.</summary>
internal static class SimulationShortfalls
{
    internal static IEnumerable<Shortfall> Of(SimulatedSystem system, SimulationResult result)
    {
        if (result.Transitions.Except(result.Fired) is { Count: > 0 } idle)
            yield return new(
                "steps",
                $"{Words.List([.. idle])}, which never fired",
                idle.Count,
                "more --steps or --members, or --calls"
            );
        if (system.IsFaultless)
            yield return new("no-faults", "the check of delivery", result.Runs, "it without --no-faults");
        if (result.CutOff > 0 && system.IsFaultless)
            yield return new("steps", "the rest of the last run, which was still busy", 1, "more --steps");
        else if (result.CutOff > 0)
            yield return new(
                Budgets.Length,
                $"the rest of {Words.Count(result.CutOff, "busy run")}, cut off after at most {Words.Count(result.LatestCut, "step")}",
                result.CutOff,
                $"{Raised(Budgets.Length)} with more --steps"
            );
        if (!system.LooksAtDeployment)
            yield return new("check", "the checks of the deployment's promises", result.Runs, "it without --check");
        if (result.OutOfOwnBudget > 0)
            yield return Unsettled(Budgets.Settling, result.OutOfOwnBudget, Raised(Budgets.Settling));
        if (result.OutOfSharedSteps > 0)
            yield return Unsettled("steps", result.OutOfSharedSteps, "more --steps");
        if (IsUnjudged(system, result) && result.Settling == 0)
            yield return new(
                "steps",
                "the check of delivery, which none of the runs makes",
                result.Runs,
                "more --steps or --runs"
            );
        foreach (var name in system.NotChecked.Where(system.HasGivenUp))
            yield return new(Budgets.Histories, $"{name}, in runs with many open calls", 1, Raised(Budgets.Histories));

        string Raised(string budget) => $"--budget {budget}={10 * Math.Max(1, system.Amounts[budget])}";

        Shortfall Unsettled(string budget, long runs, string option) =>
            new(
                budget,
                $"the checks of delivery or evidence in {Words.Number(runs)} of the {Words.Count(result.Settling, "run")} that make them",
                runs,
                option
            );
    }

    /// <summary>The warning if delivery was to be checked, and never was.</summary>
    internal static IEnumerable<Diagnostic> Warnings(
        SourceText program,
        SimulatedSystem system,
        SimulationResult result
    )
    {
        if (IsUnjudged(system, result))
            yield return Diagnostic.Create(
                "MOM6028",
                Severity.Warning,
                SourceSpan.WholeFile(program.Path),
                "no run was judged for delivery, so a statement that never arrives would go unnoticed",
                result.OutOfOwnBudget > 0 ? $"Raise --budget {Budgets.Settling}=N." : "Allow more --steps or --runs."
            );
    }

    internal static bool IsUnjudged(SimulatedSystem system, SimulationResult result) =>
        system is { LooksAtDeployment: true, IsFaultless: false } && result is { Judged: 0, Failure: null };
}
