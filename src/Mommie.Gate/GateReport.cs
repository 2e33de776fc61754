using Mommie.Api;

namespace Mommie.Gate;

/// <summary>What the gate found.</summary>
/// <param name="Lines">One line per program, model and deployment, for people.</param>
/// <param name="Findings">Everything that is not as its manifest says; errors make the gate red.</param>
/// <param name="Summary">How much was looked at.</param>
internal sealed record GateReport(IReadOnlyList<string> Lines, IReadOnlyList<Diagnostic> Findings, string Summary)
{
    /// <summary>Whether something was left out because the user wanted no more.</summary>
    internal bool Interrupted { get; init; }

    /// <summary>The first of the findings, with their counterexamples and attacks.</summary>
    internal IReadOnlyList<Regression> Regressions { get; init; } = [];

    /// <summary>The findings after those.</summary>
    internal IReadOnlyList<Diagnostic> OtherFindings => [.. Findings.Skip(Regressions.Count)];

    /// <summary>Green, red, or undecided where it was interrupted and nothing was found so far.</summary>
    internal ExitCode Code =>
        Findings.Any(f => f.Severity == Severity.Error) ? ExitCode.Refuted
        : Interrupted ? ExitCode.Undecided
        : ExitCode.Ok;

    /// <summary>The same in a word.</summary>
    internal string Verdict =>
        Code switch
        {
            ExitCode.Ok => "green",
            ExitCode.Undecided => "undecided",
            _ => "red",
        };
}
