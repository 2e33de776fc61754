using Mommie.Api;

namespace Mommie.Gate;

/// <summary>
/// Decides which gaps of a program fail the gate. <c>verify</c> knows only the MODELs that it has searched, so the records of
/// the long ones and the coverage of the walks complete its gaps.
/// </summary>
/// <param name="observed">The program's results.</param>
/// <param name="strict">Whether stated gaps fail too.</param>
internal sealed class GapReview(Observation observed, bool strict)
{
    private const string Unfired = "MOM4019";
    private const string Unchecked = "MOM4013";
    private const string StaleLine = "MOM4064";
    private const string NothingChecked = "MOM8005";

    private readonly Baseline baseline = observed.Baseline;
    private readonly VerifyReport report = observed.Report;

    /// <summary>Whether the program has, or in a skipped MODEL may have, a gap that only its entry excuses.</summary>
    internal bool NeedsInheritance =>
        baseline.InheritsGaps
        && (
            Gaps.Any(gap => !IsStated(gap))
            || observed.Skipped.Any(model => model.Gaps is null)
            || report.Diagnostics.Any(IsOfEmptyCheck)
        );

    private IReadOnlyList<string> Proved => baseline.Entry?.Proved ?? [];

    private IReadOnlyList<ModelEntry> Results =>
        field ??= [.. report.Models.Concat(observed.Walked).Select(Expectations.Of), .. observed.Skipped];

    private IReadOnlyList<Found> Gaps =>
        field ??= [
            .. OfSearchedModels()
                .Concat(OfSkippedModels())
                .Concat(OfAllModels())
                .Where(gap => !IsProvedInstead(gap.Line))
                .DistinctBy(gap => IsExpectation(gap.Line) ? gap.Line : gap.Warning.Message),
        ];

    /// <summary>Whether an update may record a program that has this error. The gate finds it again, and <c>proved</c> may end it.</summary>
    internal static bool IsRecordable(Diagnostic error) => error.Code is Unchecked or NothingChecked;

    /// <summary>The warnings and errors of the report, with an error for each gap that fails the gate.</summary>
    internal IEnumerable<Diagnostic> Findings()
    {
        var failing = Gaps.Where(Fails).Select(gap => gap.Warning).Distinct().ToList();
        var excused = report.Gaps.Where(gap => IsProvedInstead(gap.Line)).Select(WarningOf).ToList();
        var others = report
            .Diagnostics.Where(d => d.Severity != Severity.Info && !failing.Contains(d) && !excused.Contains(d))
            .Where(d => d.Code != NothingChecked || IsOfEmptyCheck(d))
            .Select(d => d.Code == StaleLine || (d.Code == NothingChecked && !baseline.InheritsGaps) ? d.AsError() : d);
        return [.. others, .. failing.Select(warning => warning.AsError())];
    }

    // MODELs that were not searched, and proofs of invariants, make it untrue that nothing is checked.
    private bool IsOfEmptyCheck(Diagnostic diagnostic) =>
        diagnostic.Code == NothingChecked && Results.Count == report.Models.Count && Proved.Count == 0;

    private bool Fails(Found gap) => strict || (!IsStated(gap) && (!baseline.InheritsGaps || HasCeasedToFire(gap)));

    private bool IsStated(Found gap) => baseline.Now.StatedGaps.Contains(gap.Line);

    // A conditional proof leaves the claim unchecked for all other constants.
    private bool IsProvedInstead(string line) =>
        baseline.Entry is { Assume.Count: 0 } && Proved.Any(claim => line == Line("UNCHECKED", claim));

    // Otherwise any edit under the manifest of an earlier release could add a gap.
    private bool HasCeasedToFire(Found gap) =>
        baseline.HidesEdits
        && report
            .Models.SelectMany(m => m.Coverage)
            .Any(c =>
                gap.Line == Line("UNFIRED", c.Transition)
                && baseline.Entry!.Models.Any(m => m.Walks is null && !m.NeverFired.Contains(c.Transition))
            );

    private Diagnostic? WarningOf(Gap gap) =>
        report.Diagnostics.FirstOrDefault(d => d.Message == gap.What && d.Span.Equals(gap.Span));

    private IEnumerable<Found> OfSearchedModels() =>
        from gap in report.Gaps
        select new Found(gap.Line, WarningOf(gap) ?? Warning(Unfired, gap.What, gap.Line, gap.Span));

    // Deleting an EXPECT line changes no hash, so the MODEL is not searched again.
    private IEnumerable<Found> OfSkippedModels() =>
        from model in observed.Skipped
        from line in model.Gaps ?? []
        select new Found(line, Warning(Unfired, $"MODEL {model.Name} had a gap when it was last searched", line));

    // The conditions are those of `verify`, which says nothing here unless it has searched every MODEL and one holds.
    private IEnumerable<Found> OfAllModels()
    {
        var isPartial = Results.Count > report.Models.Count;
        var isDecided = report.Models.All(m => m.Verdict != ModelVerdict.Undecided || m.HasGap);
        if (Results.Count == 0 || !isDecided || !(strict || (isPartial && Results.Any(m => m.Verdict != "violated"))))
            yield break;
        foreach (var name in Common(Results.Select(m => m.NeverFired)))
            yield return OfProgram(Unfired, $"no MODEL fires {name}, so its effects are unchecked", "UNFIRED", name);
        foreach (var claim in baseline.Now.Claims)
        {
            var name = claim.Split(' ')[^1];
            var deciding = baseline
                .Now.Models.Select(m => (m.Checks, Result: Results.FirstOrDefault(r => r.Name == m.Name)))
                // A violated MODEL decides only the claim that it violates.
                .Where(m => m.Result?.Violated is { } violated ? violated == name : m.Checks.Contains(claim))
                .Select(m => m.Result)
                .ToList();
            var parts = Common(deciding.OfType<ModelEntry>().Select(m => m.Vacuous ?? []));
            if (deciding.Count == 0)
                yield return OfProgram(Unchecked, $"no MODEL checks {name}", "UNCHECKED", name);
            else if (parts.FirstOrDefault(part => part.StartsWith($"{name}: ", StringComparison.Ordinal)) is { } part)
                yield return OfProgram(
                    "MOM4016",
                    $"`{part}` is vacuous in every MODEL that checks it",
                    "VACUOUS",
                    name
                );
        }
    }

    private static IEnumerable<string> Common(IEnumerable<IEnumerable<string>> lists) =>
        lists.DefaultIfEmpty([]).Aggregate(Enumerable.Intersect);

    // Any other line has items of one MODEL.
    private static bool IsExpectation(string line) => line.StartsWith("EXPECT ", StringComparison.Ordinal);

    private static string Line(string kind, string subject) => $"EXPECT {kind} {subject};";

    private Found OfProgram(string code, string message, string kind, string subject) =>
        new(Line(kind, subject), Warning(code, message, Line(kind, subject)));

    private Diagnostic Warning(string code, string message, string line, SourceSpan? span = null) =>
        Diagnostic.Create(
            code,
            Severity.Warning,
            span ?? SourceSpan.WholeFile(report.Program),
            message,
            baseline.Now.StatedGaps.Contains(line) ? "Close the gap, or run the gate without --strict."
                : IsExpectation(line) ? $"If that is intended, add this line to the program: {line}"
                : $"If that is intended, add this line to the MODEL: {line}"
        );

    private sealed record Found(string Line, Diagnostic Warning);
}
