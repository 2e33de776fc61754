using Mommie.Api;

namespace Mommie.Tooling;

/// <summary>The prover's verdicts as findings, and the words that its renderers share.</summary>
internal static class ClaimFindings
{
    /// <summary>The name of a claim in a table.</summary>
    internal static string Name(ClaimReport claim) => claim.Invariant ?? "(no errors)";

    /// <summary>What follows a verdict, such as <c>, given `fix`</c>; empty without assumptions.</summary>
    internal static string Given(IReadOnlyList<string> assumed) =>
        assumed.Count == 0 ? "" : $", given {string.Join(" and ", assumed.Select(text => $"`{text}`"))}";

    /// <summary>A note for each result that is conditional, for the formats that have only diagnostics.</summary>
    internal static IEnumerable<Diagnostic> Conditions(VerifyReport report)
    {
        if (report.Induction is not { Assumed.Count: > 0 } induction)
            return [];
        var only = $"only{Given(induction.Assumed)[1..]}";
        return induction.IsPartial
            ? [Note(SourceSpan.WholeFile(report.Program), $"the obligations are checked {only}")]
            : induction
                .Claims.Where(claim => claim.Verdict == ProofVerdict.Proved)
                .Select(claim => Note(claim.Span, $"{claim.Invariant ?? "the absence of errors"} is proved {only}"));

        static Diagnostic Note(SourceSpan span, string message) =>
            Diagnostic.Create("MOM4013", Severity.Info, span, message, null);
    }

    /// <summary>The findings of all claims that are not proved, except runs that a MODEL already reports.</summary>
    internal static IEnumerable<Finding> Of(InductionReport report)
    {
        foreach (var claim in report.Claims)
        {
            if (claim.Run is { IsFromModelCheck: false } run)
                yield return Findings.Of(run.Violation);
            if (claim.Obstacle is { } obstacle)
                yield return new(obstacle, Flow(claim.Counterexample));
        }

        foreach (
            var approximation in report.Claims.SelectMany(c => c.Approximations).DistinctBy(d => (d.Span, d.Message))
        )
            yield return Findings.Plain(approximation);
    }

    /// <summary>The labelled parts of a counterexample to induction, in reading order. Empty parts are left out.</summary>
    internal static IEnumerable<(string Label, IReadOnlyList<string> Lines)> Parts(InductionCounterexample c)
    {
        (string Label, IReadOnlyList<string> Lines)[] parts =
        [
            ("instance", c.Instance.Count == 0 ? [] : [string.Join(", ", c.Instance)]),
            (
                c.Transition switch
                {
                    null => "initially",
                    "" => "state",
                    _ => "before",
                },
                c.Before
            ),
            ("step", c.Transition is null or "" ? [] : [Step(c, c.Transition)]),
            ("lie", c.Lies),
            ("changes", c.Changes),
            ("violates", [c.Violated]),
            ("candidate", c.Suggestions),
        ];
        return parts.Where(part => part.Lines.Count > 0);
    }

    private static string Step(InductionCounterexample c, string transition)
    {
        var name = c.Node is null ? transition : $"{c.Node}: {transition[(transition.IndexOf('.') + 1)..]}";
        return c.Bindings.Count == 0
            ? name
            : $"{name}({string.Join(", ", c.Bindings.Select(b => $"{b.Name} = {b.Value}"))})";
    }

    /// <summary>A counterexample to induction as the steps of a finding.</summary>
    internal static List<FlowStep> Flow(InductionCounterexample? c) =>
        c is null
            ? []
            : [.. Parts(c).SelectMany(p => p.Lines, (p, line) => new FlowStep(c.Span, $"{p.Label}: {line}"))];
}
