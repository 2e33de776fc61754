using Mommie.Api;

namespace Mommie.Gate;

/// <summary>What the gate found out about one program.</summary>
/// <param name="Baseline">The program, and its entry in the manifest on disk.</param>
/// <param name="Report">The MODELs that were searched, and the deployments.</param>
/// <param name="Outputs">What the program generates.</param>
/// <param name="Walked">The MODELs that were checked by random walks.</param>
internal sealed record Observation(
    Baseline Baseline,
    VerifyReport Report,
    ProgramOutputs Outputs,
    IReadOnlyList<ModelReport> Walked
)
{
    /// <summary>The records of the long MODELs that were not searched.</summary>
    internal IReadOnlyList<ModelEntry> Skipped =>
        [
            .. (Baseline.Entry?.Models ?? []).Where(m =>
                m.Walks is null && Baseline.Model(m.Name) is not null && Model(m.Name) is null
            ),
        ];

    /// <summary>The result of a MODEL, or null if it was skipped.</summary>
    internal ModelReport? Model(string name) => Report.Models.Concat(Walked).FirstOrDefault(m => m.Name == name);
}
