using Mommie.Api;
using Mommie.Simulation;

namespace Mommie.Cluster.Simulating;

/// <summary>Reports what violates nothing but may leave callers waiting: undefined triggers, skipped candidates and stalled runs.</summary>
internal static class SimulationWarnings
{
    /// <summary>The warnings about a program.</summary>
    internal static IEnumerable<Diagnostic> Of(SourceText program, SimulationResult result)
    {
        foreach (var failed in result.FailedTriggers)
            yield return Undefined(program, failed);
        foreach (var cut in result.Cuts)
            yield return Skipped(program, cut);
        if (result.FirstStalled is { } first)
            yield return Stalled(program.Path, result.Stalled, first, hasCuts: result.Cuts.Count > 0);
    }

    private static Diagnostic Undefined(SourceText program, FailedTrigger failed) =>
        Diagnostic.Create(
            "MOM6140",
            Severity.Warning,
            ProgramLines.SpanOf(program, failed.Error.File, failed.Error.Line),
            $"the trigger of {failed.Error.Transition} was undefined at {failed.Node} in the run with seed {failed.Seed}: {failed.Error.Cause}",
            "Guard the expression with an earlier conjunct. `mommie verify` reports such an error as a violation."
        );

    private static Diagnostic Skipped(SourceText program, CutInRun found) =>
        Diagnostic.Create(
            "MOM6027",
            Severity.Warning,
            ProgramLines.SpanOf(program, found.File, found.Line),
            $"{found}, so that transition may be enabled and never fire",
            found.IsOfQuorums
                ? "Move conditions on single statements into the pattern's WHERE, or use a guard that prunes the search (docs/matching.md)."
                : "Equate fields inside the patterns, or RETIRE statements, so that fewer partial matches are pending."
        );

    private static Diagnostic Stalled(string path, long runs, StalledRun first, bool hasCuts) =>
        Diagnostic.Create(
            "MOM6025",
            Severity.Warning,
            SourceSpan.WholeFile(path),
            $"{Words.Count(runs, "fault-free run")} became idle with unanswered calls: "
                + $"{Words.Count(first.Open.Count, "call")} in the run with seed {first.Seed}, "
                + $"such as {first.Open[0].Call} at {first.Open[0].Node}",
            hasCuts
                ? "Nodes skipped candidates (MOM6027), which may be the cause."
                : "An instance of a transition fires once, so the same values never trigger it again, and equal statements count as one: check that each call publishes a distinct statement."
        );
}
