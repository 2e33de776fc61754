namespace Mommie.Simulation;

/// <summary>How far a run got with going on without faults, to check delivery and evidence.</summary>
/// <param name="Steps">The steps that it took.</param>
/// <param name="IsJudged">Whether every statement arrived, or delivery stood still and was judged.</param>
/// <param name="Cut">What ended it before both checks were made.</param>
internal sealed record Settling(int Steps, bool IsJudged, SettlingCut Cut);

internal enum SettlingCut
{
    None,

    /// <summary>The run used its own <see cref="Budgets.Settling"/>.</summary>
    OwnBudget,

    /// <summary>The steps that all runs share for settling were used up.</summary>
    SharedSteps,
}
