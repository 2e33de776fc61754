using Mommie.Api;

namespace Mommie.Gate;

/// <summary>A finding that <i>holds</i> or <i>proved</i> was lost, with what shows why.</summary>
/// <param name="Finding">The gate's diagnostic.</param>
internal sealed record Regression(Diagnostic Finding)
{
    /// <summary>The run that violates a MODEL.</summary>
    internal Violation? Run { get; init; }

    /// <summary>The obligation of a deployment that an attack refutes, or that is undecided.</summary>
    internal (DeploymentReport Deployment, ObligationReport Obligation)? Attack { get; init; }

    /// <summary>The invariants and lemmas whose open obligations leave a claim undecided.</summary>
    internal IReadOnlyList<ClaimReport> OpenClaims { get; init; } = [];

    /// <summary>The finding with the steps of its run, attack or first counterexample to induction.</summary>
    internal Finding WithSteps() =>
        new(
            Finding,
            Run is not null ? Findings.Of(Run).Flow
                : Attack is var (deployment, obligation) ? Findings.Of(deployment, obligation).Flow
                : ClaimFindings.Flow(OpenClaims.Select(c => c.Counterexample).FirstOrDefault(c => c is not null))
        );
}
