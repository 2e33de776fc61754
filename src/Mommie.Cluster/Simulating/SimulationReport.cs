using Mommie.Api;
using Mommie.Simulation;

namespace Mommie.Cluster.Simulating;

/// <summary>What simulated runs have shown.</summary>
internal sealed record SimulationReport
{
    /// <summary>The name of the program.</summary>
    internal required string Program { get; init; }

    /// <summary>The name of the deployment.</summary>
    internal required string Deployment { get; init; }

    /// <summary><c>proved</c>, <c>refuted</c> or <c>undecided</c>.</summary>
    internal required string Proof { get; init; }

    /// <summary>The seed of the first run.</summary>
    internal required long Seed { get; init; }

    /// <summary>Runs, steps, and the run that went wrong.</summary>
    internal required SimulationResult Result { get; init; }

    /// <summary>The sizes of the roles, by the name of their set.</summary>
    internal required IReadOnlyList<(string Set, int Count)> Members { get; init; }

    /// <summary>The INVARIANTs that were looked at.</summary>
    internal required IReadOnlyList<string> Checked { get; init; }

    /// <summary>Those that were not.</summary>
    internal required IReadOnlyList<string> NotChecked { get; init; }

    /// <summary>The checks that were not finished.</summary>
    internal required IReadOnlyList<Shortfall> LeftOut { get; init; }

    /// <summary>The short form of the run that went wrong; null where none did.</summary>
    internal required TraceReport? Trace { get; init; }

    /// <summary>What is wrong, and what one should know.</summary>
    internal required IReadOnlyList<Diagnostic> Diagnostics { get; init; }

    /// <summary>Why the result is undecided unless something is violated; null if it is not.</summary>
    internal required string? Doubt { get; init; }

    /// <summary>How the command ends.</summary>
    internal ExitCode Code =>
        Result.Failure is not null ? ExitCode.Refuted
        : Doubt is null ? ExitCode.Ok
        : ExitCode.Undecided;
}
