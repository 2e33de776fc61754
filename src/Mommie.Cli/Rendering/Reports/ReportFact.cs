using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>A labelled line that qualifies a verdict, such as a bound or an assumption.</summary>
internal sealed record ReportFact(string Label, string Text, bool IsWarning = false)
{
    /// <summary>What the proof of a claim assumes.</summary>
    internal static IEnumerable<ReportFact> Of(ClaimReport claim) =>
        claim.Needs.Distinct().Select(text => new ReportFact("needs", text));

    /// <summary>What the prover left out.</summary>
    internal static IEnumerable<ReportFact> Of(InductionReport induction)
    {
        var obligations = induction.Obligations.Where(o => o.Status != "no obligation").ToList();
        if (obligations.Count > 0)
            yield return new(
                "obligations",
                string.Join(
                    ", ",
                    obligations
                        .CountBy(o =>
                            o.IsOpen ? "open"
                            : o.Status == "holds" ? "checked"
                            : o.Status
                        )
                        .Select(n => $"{n.Value} {n.Key}")
                )
            );
        if (induction.IsPartial)
        {
            yield return new("not attempted", "the other obligations, so nothing is proved yet");
            yield break;
        }

        if (induction.Claims.Any(c => c.Verdict == ProofVerdict.Proved))
            yield return new(
                "scope",
                "the proofs are of the program; generated code, the runtime and cryptography are only tested"
            );
        // The proof of a PROPERTY includes that claim.
        if (induction.NoErrors is null && !induction.Invariants.Any(c => c.IsProperty))
            yield return new(
                "not attempted",
                "the absence of evaluation errors and failed ASSERTs; the proofs do not assume it"
            );
        if (induction.Temporal.Count > 0)
            yield return new(
                "not attempted",
                $"temporal properties: {string.Join(", ", induction.Temporal)}; select one with `prove --property`"
            );
        if (!induction.HasSecondSolver && induction.Claims.Any(c => c.Verdict == ProofVerdict.Proved))
            yield return new(
                "unconfirmed",
                $"{induction.SecondSolver} is not installed, so only {induction.Solver} checked the proofs"
            );
    }

    /// <summary>What was checked in a MODEL, how, and within which bounds.</summary>
    internal static IEnumerable<ReportFact> Of(ModelReport model, bool verbose) =>
        All(model, verbose).Where(fact => fact.Text.Length > 0);

    private static IEnumerable<ReportFact> All(ModelReport m, bool verbose)
    {
        yield return new("set", m.ModelChanges);
        if (verbose)
            yield return new("checks", string.Join(", ", m.Checked));
        if (m.Search == "depth-first")
            yield return new(
                "searched",
                m.MaxDepth > 0 ? $"depth-first, runs of {Words.Count(m.MaxDepth, "step")} at most" : "depth-first"
            );
        if (m.FoundBy == "walk" && m.Simulation is null)
            yield return new("found by", "a random walk beside the search, so the run may not be the shortest");
        foreach (var fact in RandomWalks(m))
            yield return fact;
        // Reductions do not affect the verdict.
        if (verbose)
            yield return new("reduced by", string.Join(", ", m.Reductions));
        var limits = m.Limits.Select(l => l.Text).ToList();
        if (!verbose && m.Verdict != ModelVerdict.Violated)
            yield return new("bounds", string.Join("; ", m.ChosenBounds));
        foreach (var bound in verbose ? m.Restrictions.Union(limits) : m.Restrictions.Except([.. limits, .. m.Remarks]))
            yield return new("bound", bound + HowToWiden(m, bound));
        foreach (var shortfall in LeftOut.Of(m, verbose))
            yield return new("left out", LeftOut.Text(shortfall));
        if ((verbose && m.Verdict == ModelVerdict.Holds) || m.Simulation is not null)
            yield return new(
                "never fired",
                string.Join(", ", m.Coverage.Where(c => c.Fired == 0).Select(c => c.Transition)),
                IsWarning: true
            );
        foreach (var untaken in m.Simulation?.Untaken ?? [])
            yield return new(
                "never taken",
                $"{untaken.Branch} in {untaken.Transition}, at {untaken.Span.File}({untaken.Span.StartLine},{untaken.Span.StartColumn})",
                IsWarning: true
            );
        foreach (var fact in m.CrossCheck is { } crossCheck ? CrossCheckText.Facts(crossCheck) : [])
            yield return fact;
        if (m.Verdict == ModelVerdict.Undecided && VerificationText.Cause(m) != m.Reason)
            yield return new("undecided", m.Reason ?? "the search did not end", IsWarning: true);
        yield return new("largest", string.Join(", ", m.Largest.Select(Describe)));
        foreach (var suggestion in m.Suggestions)
            yield return new(suggestion.Replaces ? "shrink to" : "shrink with", suggestion.Line);
        if (Findings.Help(m) is { } help)
            yield return new("try", help);
    }

    private static string Describe(StateComponent c)
    {
        var name = c.Kind switch
        {
            "variable" => c.Name,
            "published" or "known" => $"{c.Kind} {c.Name}",
            _ => $"{c.Kind} of {c.Name}",
        };
        return $"{name} ({Words.Count(c.Values, "value")})";
    }

    private static string HowToWiden(ModelReport m, string bound) =>
        m.Limits.FirstOrDefault(l => l.Text == bound) is { } limit ? $" (to widen: {limit.Widen})" : "";

    private static IEnumerable<ReportFact> RandomWalks(ModelReport m)
    {
        if (m.Simulation is not { } s)
            yield break;
        yield return new(
            "simulated",
            $"{Words.Number(s.Made)} of {Words.Count(s.Walks, "random walk")}, seed {s.Seed}, depth {Words.Number(s.Depth)}"
        );
        yield return new(
            "walks",
            $"{Words.Number(s.Ended)} ended in a final state, "
                + (s.Undrawn > 0 ? $"{Words.Number(s.Undrawn)} found no step among too many to list, " : "")
                + $"{Words.Number(s.OutsideBound)} went outside BOUND, "
                + $"{Words.Number(s.CutShort)} cut short at the depth"
                + (s.Brief > 0 ? $", {Words.Number(s.Brief)} briefly continued an earlier walk" : "")
        );
        if (s.Found > m.Violated?.TraceLength)
            yield return new("shortened", $"from {Words.Count(s.Found, "step")}");
        yield return new(
            "steps",
            string.Join(", ", m.Coverage.Where(c => c.Fired > 0).Select(c => $"{c.Transition} {Words.Number(c.Fired)}"))
        );
    }
}
