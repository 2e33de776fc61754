using Mommie.Api;
using Mommie.Cluster.Faults;
using Mommie.Cluster.Measuring;
using Mommie.Cluster.Processes;
using Mommie.Runtime.Hosting;

namespace Mommie.Cluster;

/// <summary>What came of a run.</summary>
internal sealed record RunReport
{
    /// <summary>The name of the program.</summary>
    internal required string Program { get; init; }

    /// <summary>The name of the deployment.</summary>
    internal required string Deployment { get; init; }

    /// <summary><c>proved</c>, <c>refuted</c> or <c>undecided</c>.</summary>
    internal required string Verdict { get; init; }

    /// <summary>What nodes kept on disk.</summary>
    internal LogMode LogMode { get; init; }

    /// <summary>Calls made, or OUTPUTs that a file of calls expects.</summary>
    internal long Requests { get; init; }

    /// <summary>How many of them were answered, or came.</summary>
    internal long Answered { get; init; }

    /// <summary>What a load has measured; null where there was none.</summary>
    internal Measurement? Load { get; init; }

    /// <summary>What was seen of the processes meanwhile.</summary>
    internal required Observations Observed { get; init; }

    /// <summary>What the processes that still ran held at the end; empty if the run was interrupted.</summary>
    internal IReadOnlyList<Footprint> Footprints { get; init; } = [];

    /// <summary>Whether replicas have the same state; null where there is nothing to compare.</summary>
    internal bool? StatesEqual { get; init; }

    /// <summary>What was compared.</summary>
    internal required IReadOnlyList<string> Compared { get; init; }

    /// <summary>Everybody, in the order of the plan.</summary>
    internal required IReadOnlyList<PrincipalReport> Principals { get; init; }

    /// <summary>What has failed because it was asked for.</summary>
    internal required IReadOnlyList<FaultRecord> Faults { get; init; }

    /// <summary>What else happened.</summary>
    internal required IReadOnlyList<string> Notes { get; init; }

    /// <summary>How the deployment could be made faster; null if nothing stands out.</summary>
    internal string? Advice { get; init; }

    /// <summary>What is wrong, and what one should know.</summary>
    internal required IReadOnlyList<Diagnostic> Diagnostics { get; init; }

    /// <summary>How the command ends.</summary>
    internal required ExitCode Code { get; init; }
}

/// <summary>What came of a principal.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Role">The type of its role.</param>
/// <param name="Condition"><c>live</c>, <c>killed</c> or <c>stopped</c>.</param>
/// <param name="State">How its node was at the end; null where it did not run any more.</param>
/// <param name="Counts">What it has sent, received, made and checked during the load; null where that is not known.</param>
/// <param name="Calls">What it has seen of the load; null for who makes none.</param>
internal sealed record PrincipalReport(
    string Name,
    string Role,
    string Condition,
    NodeState? State,
    Counts? Counts,
    ClientMeasurement? Calls
);
