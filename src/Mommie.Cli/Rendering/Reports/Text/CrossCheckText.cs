using Mommie.Api;

namespace Mommie.Cli.Rendering;

/// <summary>A MODEL's cross-check as lines of the text report.</summary>
internal static class CrossCheckText
{
    private const string Label = "cross-check";

    /// <summary>A summary, then one line per search.</summary>
    internal static IEnumerable<ReportFact> Facts(CrossCheckReport report) =>
        report
            .Searches.Select(search => new ReportFact(Label, $"{Subject(search)}: {Result(search, report.MaxStates)}"))
            .Prepend(new ReportFact(Label, Summary(report), IsWarning: !report.Exhausted));

    private static string Summary(CrossCheckReport report)
    {
        if (report.Searches.Count == 0)
            return "skipped: only a MODEL that holds is searched again";
        var budget = $"at most {Words.Count(report.MaxStates, "state")} per search";
        if (report.Searches.Any(search => search.Outcome == CrossCheckOutcome.Violated))
            return $"contradicts the reduced search ({budget})";
        return report.Exhausted
            ? $"confirmed with all reductions off ({budget})"
            : $"incomplete, no violation found ({budget}; to widen: --cross-check-states N)";
    }

    private static string Subject(CrossCheckSearch search)
    {
        var off = search.Off.Count == Verifier.Reductions.Count ? "all reductions" : Words.List(search.Off);
        return $"{search.Property ?? "safety"}, {off} off";
    }

    private static string Result(CrossCheckSearch search, long maxStates)
    {
        var extent =
            Words.Count(search.DistinctStates, "state") + (search.Depth is { } depth ? $", depth {depth}" : "");
        return search.Outcome switch
        {
            CrossCheckOutcome.Exhausted => $"exhausted, {extent}",
            CrossCheckOutcome.Violated => $"violated, {extent}",
            _ when search.DistinctStates >= maxStates => $"over budget, {extent}",
            _ => $"stopped at {extent} ({search.Reason})",
        };
    }
}
