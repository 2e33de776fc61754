using Mommie.Api;

namespace Mommie.Tooling;

/// <summary>A diagnostic together with the steps that lead to it: a counterexample or an attack.</summary>
/// <param name="Diagnostic">Where and what.</param>
/// <param name="Flow">The steps, in order; empty where there are none.</param>
internal sealed record Finding(Diagnostic Diagnostic, IReadOnlyList<FlowStep> Flow);

/// <summary>One step of a finding.</summary>
internal sealed record FlowStep(SourceSpan Span, string Text);

/// <summary>A report as a list of places and messages: what MSBuild and SARIF print.</summary>
internal static class Findings
{
    /// <summary>The findings of a verification, input errors first.</summary>
    internal static IReadOnlyList<Finding> Of(VerifyReport report)
    {
        var all = report.Diagnostics.Select(Plain).ToList();
        foreach (var model in report.Models)
        {
            if (model.Violated is not null)
                all.Add(Of(model.Violated));
            // A gap has a warning of its own.
            if (model is { Verdict: ModelVerdict.Undecided, HasGap: false })
                all.Add(Plain(Undecided(model)));
            all.AddRange(model.Reachable.Where(r => r.Witness is null).Select(r => Plain(r.Diagnostic)));
            all.AddRange(NeverFired(model).Where(d => report.Gaps.All(gap => !gap.Span.Equals(d.Span))).Select(Plain));
        }

        foreach (var deployment in report.Deployments)
        {
            foreach (var obligation in deployment.Obligations)
            {
                if (obligation.Verdict != ProofVerdict.Proved || obligation.Vacuous)
                    all.Add(Of(deployment, obligation));
            }
        }

        if (report.Induction is { } induction)
            all.AddRange(ClaimFindings.Of(induction));
        return all;
    }

    /// <summary>What the run of a trace file violates.</summary>
    internal static IReadOnlyList<Finding> Of(TraceReport trace) =>
        trace.Violation.Property.Length == 0 ? [] : [Of(trace.Violation)];

    /// <summary>A diagnostic without steps.</summary>
    internal static Finding Plain(Diagnostic diagnostic) => new(diagnostic, []);

    /// <summary>A violated invariant or property, on its conjunct.</summary>
    internal static Finding Of(Violation v) =>
        new(
            v.Diagnostic,
            v.Trace.Where(step => step.Number > 0)
                .Select(step => new FlowStep(step.Span, $"{step.Number}. {Words.Title(step)}"))
                .ToList()
        );

    /// <summary>A MODEL without a verdict.</summary>
    internal static Diagnostic Undecided(ModelReport model) =>
        Diagnostic.Create(
            "MOM4012",
            Severity.Warning,
            model.Span,
            $"MODEL {model.Name} is undecided: {model.Reason ?? "the search did not end"}",
            model.Suggestions.Count > 0
                ? $"Shrink the MODEL with one of: {string.Join(" ", model.Suggestions.Select(s => s.Line))}"
                : Help(model)
        );

    /// <summary>What would decide a MODEL whose search did not end; null where nothing is known.</summary>
    internal static string? Help(ModelReport model)
    {
        if (model is not { Verdict: ModelVerdict.Undecided, HasGap: false, Simulation: null, DistinctStates: >= 1000 })
            return null;
        var smaller = model.HasByzantine
            ? "restrict what Byzantine nodes say (LIES AT MOST n; or LIES X x {{ ... }}), use a smaller INT or fewer members (--set tries an item)"
            : "use a smaller INT, fewer calls or fewer members (--set tries an item)";
        return model.Suggestions.Count > 0
            ? "--simulate 60s looks for violations by random walks."
            : $"--simulate 60s looks for violations by random walks; to exhaust the MODEL, {smaller}.";
    }

    /// <summary>Transitions that never fired: a trigger that is never true checks nothing.</summary>
    internal static IEnumerable<Diagnostic> NeverFired(ModelReport model) =>
        model.Verdict != ModelVerdict.Holds
            ? []
            : model
                .Coverage.Where(c => c.Fired == 0)
                .Select(c =>
                    Diagnostic.Create(
                        "MOM4007",
                        Severity.Warning,
                        c.Span,
                        $"{c.Transition} never fires in MODEL {model.Name}: its effects were not checked",
                        null
                    )
                );

    /// <summary>An obligation that is not proved, on the guilty line of the deployment.</summary>
    internal static Finding Of(DeploymentReport deployment, ObligationReport obligation)
    {
        var word = obligation.Verdict switch
        {
            ProofVerdict.Refuted => "refuted",
            ProofVerdict.Undecided => "undecided",
            _ => "vacuous",
        };
        var span = obligation.Line.StartLine > 0 ? obligation.Line : SourceSpan.WholeFile(deployment.File);
        var severity = obligation.Verdict == ProofVerdict.Undecided ? Severity.Warning : Severity.Error;
        var code = obligation.Vacuous ? "MOM8109" : obligation.Diagnostic;
        return new(
            Diagnostic
                .Create(
                    code,
                    severity,
                    span,
                    $"{obligation.Code} is {word} for {obligation.Site}: {obligation.Reason}",
                    obligation.Mend
                )
                .WithFixes(obligation.Fixes),
            obligation.Attack.Select((step, i) => new FlowStep(span, $"{i + 1}. {step}")).ToList()
        );
    }
}
