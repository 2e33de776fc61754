using Mommie.Api;
using Mommie.Simulation.Costing;

namespace Mommie.Cluster.Optimizing;

/// <summary>A line in which an alternative differs from the chosen deployment.</summary>
/// <param name="Section">Its section.</param>
/// <param name="Subject">What precedes the colon.</param>
/// <param name="Value">What follows it; null if the alternative has no such line.</param>
internal sealed record Change(string Section, string Subject, string? Value);

/// <summary>A deployment that was tried.</summary>
/// <param name="Changes">How it differs from the chosen one; empty for that one.</param>
/// <param name="Estimated">Null if it is not proved or does not complete the workload.</param>
/// <param name="Measured">Null unless it ran as a real cluster.</param>
/// <param name="Obstacle">Why it could not be chosen; null if it could.</param>
/// <param name="IsBaseline">Whether the search started from it.</param>
internal sealed record Alternative(
    IReadOnlyList<Change> Changes,
    Figures? Estimated,
    Figures? Measured,
    string? Obstacle,
    bool IsBaseline
)
{
    /// <summary>The obstacle of one that gives up too much throughput.</summary>
    internal const string TooSlow = "too slow";
}

/// <summary>What <c>optimize</c> chose, and from what.</summary>
internal sealed record OptimizationReport
{
    /// <summary>The name of the program.</summary>
    internal required string Program { get; init; }

    /// <summary>What was minimised.</summary>
    internal required Objective Objective { get; init; }

    /// <summary>How many clients made the load; null if the workload was a calls file.</summary>
    internal required int? Clients { get; init; }

    /// <summary>The chosen deployment: formatted and proved. Null after an interrupt, which leaves only the best candidate so far.</summary>
    internal required string? Text { get; init; }

    /// <summary>How the command ends.</summary>
    internal ExitCode Code => Text is null ? ExitCode.Undecided : ExitCode.Ok;

    /// <summary>The lines that were decided, each with its reason.</summary>
    internal required IReadOnlyList<(Change Line, string Reason)> Decisions { get; init; }

    /// <summary>Everything that was tried: the chosen deployment, then the others from the cheapest on.</summary>
    internal required IReadOnlyList<Alternative> Alternatives { get; init; }

    /// <summary>The mechanisms whose tokens the workload needs under the chosen deployment.</summary>
    internal required IReadOnlyList<string> Mechanisms { get; init; }

    /// <summary>This machine's prices.</summary>
    internal required Prices Prices { get; init; }

    /// <summary>Remarks and warnings.</summary>
    internal required IReadOnlyList<Diagnostic> Diagnostics { get; init; }
}
