using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>What <c>replay</c> says besides its diagnostics.</summary>
/// <param name="Report">The result.</param>
/// <param name="Paths">The files that were read.</param>
/// <param name="IsPlain">Whether they are plain logs.</param>
internal sealed record ReplaySummary(ReplayReport Report, IReadOnlyList<string> Paths, bool IsPlain)
{
    private const int MostFieldsListed = 10;

    /// <summary>The report's, after those of a map.</summary>
    internal IReadOnlyList<Diagnostic> Diagnostics { get; init; } = Report.Diagnostics;

    /// <summary>The report's verdict, unless a gap in the input or an interrupt leaves it undecided.</summary>
    internal ExitCode Code { get; init; } = ExitCodes.Of(Report.Verdict);

    /// <summary>Whether the command has <c>--invariants</c>.</summary>
    internal bool AsksForInvariants { get; init; }

    /// <summary>The report's, after those of the files and the map.</summary>
    internal IReadOnlyList<RunGap> Gaps { get; init; } = [];

    internal UncheckedSection Stated { get; init; } = UncheckedSection.None;

    internal IEnumerable<string> Lines =>
        [.. Report.Accepted ? OfValid() : [], .. LeftOut.Lines(Report.LeftOut), .. GapList.Lines];

    internal object Json =>
        JsonText.Merge(
            new
            {
                Files = Paths,
                Plain = IsPlain,
                Report.Model,
            },
            CommonJson.Changes(Report.ModelChanges),
            new
            {
                Valid = Report.Accepted,
                Report.Steps,
                Report.Covered,
                Report.Trusted,
                Report.Holding,
                Report.Unexercised,
                Deviations = DeviationList.Json(Report.Deviations),
                IgnoredFields = Report.Ignored,
                Report.SkippedLines,
                LeftOut = Report.LeftOut.Select(CommonJson.Of),
                Gaps = GapList.Json,
            }
        );

    private GapList GapList => new(Gaps, Stated, Code);

    private IEnumerable<string> OfValid()
    {
        var steps = Words.Count(Report.Steps, IsPlain ? "event" : "step");
        var what = Paths is [var one]
            ? $"{one}: {steps} of {Words.Model(Report.Model, Report.ModelChanges)}"
            : $"{Paths.Count} {(IsPlain ? "logs" : "traces")} merged: {steps}";
        var trusted =
            Report.Nodes.Count > 0
                ? $"; covers {Words.List(Report.Nodes)}, and trusts the statements of other nodes"
                : "";
        yield return $"{what}, all valid{trusted}";
        if (Report.ModelChanges.Length > 0)
            yield return $"set: {Words.Printable(Report.ModelChanges)}";
        if (Report.Verdict == Verdict.Refuted)
            yield return "violated: the program allows this run, but an INVARIANT does not";
        else if (Report.Recorded.Length > 0)
            yield return $"it is a counterexample, and ends as it records: {Report.Recorded}";
        if (Report.Holding.Count > 0)
            yield return $"holds in the runs that were tried: {string.Join(", ", Report.Holding)}";
        if (AsksForInvariants && Report is { Verdict: Verdict.Ok, Holding.Count: 0, Gaps.Count: 0 })
            yield return "the program has no INVARIANT";
        if (Report.Unexercised.Count > 0)
            yield return $"never exercised: {string.Join(", ", Report.Unexercised)}";
        foreach (var line in DeviationList.Lines(Report.Deviations))
            yield return line;
        if (Report.SkippedLines > 0)
            yield return $"skipped {Words.Count(Report.SkippedLines, "line")} without an event";
        if (Report.Ignored.Count > 0)
            yield return $"ignored fields: {string.Join(", ", Report.Ignored.Take(MostFieldsListed))}{(Report.Ignored.Count > MostFieldsListed ? ", ..." : "")}";
    }
}
